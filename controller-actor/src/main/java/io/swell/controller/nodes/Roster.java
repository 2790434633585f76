package io.swell.controller.nodes;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.State;
import io.swell.shared.input.ShortText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one pool from their order to their end, from the provider's listing and the hosts' reports. A new controller
 * rebuilds it from these two, so nothing is ordered twice and nothing is forgotten.
 */
final class Roster {

    /** A node that ends by itself sooner after it has joined counts as a failed start. */
    private static final long STABLE_MICROS = Times.MINUTE;

    private static final int LONGEST_PROBLEM = 300;

    /** What the cluster has seen of a node. */
    enum Stage {
        ORDERED,
        JOINED,
        /** Its process has ended without being told to; the platform may start it again. */
        LOST,
        /** Its process was told to end. */
        LEFT,
        /** Presumably a member that names no pool, such as one of version 0.2. */
        ANONYMOUS
    }

    /** @param isOwn whether this controller gave it, and so knows when */
    private record Order(long micros, boolean isOwn) {}

    /** A node that the provider lists. */
    static final class Entry {

        private final boolean isOwn;
        private NodeListing.Node listed;
        private Stage stage = Stage.ORDERED;
        private long sinceMicros;
        private long runsSinceMicros;
        private boolean ranBeforeThisController;
        private String lastProblem = "";
        private boolean isUnwanted;
        private boolean hasProved;
        private @Nullable HostState host;

        private Entry(NodeListing.Node listed, Order order) {
            this.listed = listed;
            this.sinceMicros = order.micros();
            this.isOwn = order.isOwn();
        }

        String id() {
            return listed.id();
        }

        Stage stage() {
            return stage;
        }

        /** When its stage began. */
        long sinceMicros() {
            return sinceMicros;
        }

        boolean runs() {
            return listed.state() == State.RUNNING;
        }

        boolean isEnding() {
            return listed.state() == State.ENDING;
        }

        String problem() {
            return shortened(listed.problem());
        }

        /** Whether its removal is decided. That is final, since the provider may have begun. */
        boolean isUnwanted() {
            return isUnwanted;
        }

        /** Its process in the cluster; null for none. */
        @Nullable
        HostState host() {
            return host;
        }

        boolean isComing() {
            return (stage == Stage.ORDERED || stage == Stage.LOST) && !isEnding() && !isUnwanted;
        }

        /** Whether the provider may end it now: no replica can be on it. */
        boolean isToRemove() {
            return isUnwanted && !isEnding() && (host == null || host.phase() == Phase.SEALED);
        }
    }

    private final OrderBackoff backoff;
    private final StartTimes startTimes;
    /** From the start of a process to its first report; a JVM takes some seconds. */
    private final StartTimes joinTimes = new StartTimes(4 * Times.SECOND);

    private final long timeoutMicros;
    private final Map<String, Entry> entries = new TreeMap<>();
    /** Orders for which no node is listed, oldest first. */
    private final Deque<Order> unfilled = new ArrayDeque<>();

    private boolean wasListed;
    private int expectedOrdered;
    private int toCancel;
    private int unlisted;

    Roster(OrderBackoff backoff, StartTimes startTimes, long timeoutMicros) {
        this.backoff = backoff;
        this.startTimes = startTimes;
        this.timeoutMicros = timeoutMicros;
    }

    static String shortened(String problem) {
        return ShortText.of(problem.replaceAll("[\\s\\p{Cntrl}]+", " ").strip(), LONGEST_PROBLEM);
    }

    void ordered(int nodes, long now) {
        expectedOrdered += nodes;
        for (int i = 0; i < nodes; i++) {
            unfilled.addLast(new Order(now, true));
        }
    }

    /** Takes in a listing. A node that replaces one which never joined inherits its order, so that the timeout still comes. */
    void listed(NodeListing listing, long now) {
        Map<String, NodeListing.Node> present = new HashMap<>();
        listing.nodes().forEach(node -> present.put(node.id(), node));
        String lastProblem = "";
        for (Entry entry : List.copyOf(entries.values())) {
            NodeListing.Node node = present.get(entry.id());
            if (entry.isComing() && entry.stage == Stage.ORDERED && (node == null || node.state() == State.ENDING)) {
                unfilled.addFirst(new Order(entry.sinceMicros, entry.isOwn));
                lastProblem = entry.lastProblem;
            }
            if (node == null) {
                lost(entry, now);
                entries.remove(entry.id());
            }
        }
        listing.nodes().forEach(node -> take(node, now));
        int live = (int)
                entries.values().stream().filter(entry -> !entry.isEnding()).count();
        int open = Math.max(0, listing.ordered() - live);
        if (unfilled.size() - toCancel > open && listing.ordered() < expectedOrdered) {
            String why = lastProblem.isEmpty() ? shortened(listing.problem()) : lastProblem;
            backoff.failed("a node ended before it had joined" + (why.isEmpty() ? "" : ": " + why), now);
        }
        while (unfilled.size() > open) {
            unfilled.removeFirst();
            toCancel = Math.max(0, toCancel - 1);
        }
        while (unfilled.size() < open) {
            unfilled.addLast(new Order(now, false));
        }
        toCancel = Math.min(toCancel, open);
        expectedOrdered = listing.ordered();
        wasListed = true;
    }

    private void take(NodeListing.Node node, long now) {
        Entry entry = entries.get(node.id());
        if (entry == null) {
            Order order = node.state() == State.ENDING ? null : unfilled.pollFirst();
            entry = new Entry(node, order == null ? new Order(now, false) : order);
            entry.ranBeforeThisController = !wasListed && entry.runs();
            entry.runsSinceMicros = now;
            entries.put(node.id(), entry);
        }
        entry.runsSinceMicros = entry.runs() ? entry.runsSinceMicros : now;
        entry.listed = node;
        entry.lastProblem = node.problem().isEmpty() ? entry.lastProblem : entry.problem();
    }

    /** Takes in the hosts that name this pool, and returns those that have joined since the last call. */
    List<HostState> observe(List<HostState> hosts, long now) {
        Map<String, HostState> byId = new HashMap<>();
        // After a restart in place there are two processes for a while; the one that may get replicas counts.
        hosts.forEach(host -> byId.merge(host.node().id(), host, (one, other) -> isAlive(other) ? other : one));
        List<HostState> joined = new ArrayList<>();
        for (Entry entry : entries.values()) {
            HostState host = byId.remove(entry.id());
            if (host != null && (entry.host == null || !entry.host.process().equals(host.process()))) {
                joined(entry, now);
                joined.add(host);
            }
            entry.host = host;
            advance(entry, now);
        }
        unlisted = (int) byId.values().stream().filter(Roster::isAlive).count();
        return joined;
    }

    private static boolean isAlive(HostState host) {
        return host.reachable() && (host.phase() == Phase.OPEN || host.phase() == Phase.CLOSED);
    }

    private void joined(Entry entry, long now) {
        if (entry.stage == Stage.ORDERED && entry.isOwn) {
            startTimes.add(now - entry.sinceMicros);
            joinTimes.add(now - entry.runsSinceMicros);
        }
        entry.stage = Stage.JOINED;
        entry.sinceMicros = now;
        backoff.joined();
    }

    private void advance(Entry entry, long now) {
        HostState host = entry.host;
        entry.isUnwanted |= host != null && host.phase() == Phase.SEALED;
        if (entry.stage != Stage.JOINED) {
            return;
        }
        if (host == null) {
            lost(entry, now);
        } else if (entry.isOwn && !entry.hasProved && (entry.isUnwanted || now - entry.sinceMicros >= STABLE_MICROS)) {
            entry.hasProved = true;
            backoff.proved();
        }
        if (host == null || host.phase() == Phase.LEAVING) {
            entry.stage = host == null ? Stage.LOST : Stage.LEFT;
            entry.sinceMicros = now;
        }
    }

    private void lost(Entry entry, long now) {
        if (entry.stage == Stage.JOINED && entry.isOwn && !entry.hasProved && !entry.isUnwanted && !entry.isEnding()) {
            backoff.failed(
                    "node " + entry.id() + " was lost " + Times.words(now - entry.sinceMicros) + " after it had joined",
                    now);
        }
    }

    /** Whether a node that is expected takes much longer than the others did, from its order or from the start of its process. */
    boolean isLate(Entry entry, long now) {
        return now - entry.sinceMicros >= lateAfter(startTimes)
                || (entry.runs() && now - Math.max(entry.sinceMicros, entry.runsSinceMicros) >= lateAfter(joinTimes));
    }

    private static long lateAfter(StartTimes times) {
        return times.usualMicros() * 3 / 2 + 5 * Times.SECOND;
    }

    /**
     * Gives up nodes that have not joined in time. A running node is spared if it may be one of the members that name
     * no pool.
     *
     * @param anonymous when each such member first reported; {@link Long#MAX_VALUE} for one of version 0.2
     * @param mayGiveUp false while a member has not reported, which may be any of them
     */
    void giveUpOverdue(List<Long> anonymous, boolean mayGiveUp, long now) {
        int presumed = 0;
        for (Entry entry : entries.values()) {
            if (entry.host != null || entry.isEnding() || entry.isUnwanted) {
                continue;
            }
            boolean isOverdue = now - entry.sinceMicros >= timeoutMicros;
            boolean mayBeAnonymous = entry.stage == Stage.ANONYMOUS
                    || (entry.stage == Stage.ORDERED && entry.runs() && (isOverdue || entry.ranBeforeThisController));
            long candidates = anonymous.stream()
                    .filter(reported -> reported >= entry.sinceMicros)
                    .count();
            if (mayBeAnonymous && candidates > 0 && (presumed < candidates || isOverdue)) {
                entry.stage = Stage.ANONYMOUS;
                presumed++;
            } else if (entry.stage == Stage.ANONYMOUS) {
                entry.stage = Stage.LEFT;
                entry.sinceMicros = now;
            } else if (isOverdue && mayGiveUp) {
                entry.isUnwanted = true;
                String why = entry.lastProblem.isEmpty() ? "" : ": " + entry.lastProblem;
                backoff.failed("node " + entry.id() + " did not join within start-timeout" + why, now);
            }
        }
    }

    /** Gives each node that has no process in the cluster the whole timeout again. */
    void restartTimeouts(long now) {
        entries.values().stream().filter(entry -> entry.host == null).forEach(entry -> entry.sinceMicros = now);
    }

    /** @param problem of the listing */
    void cancelOverdue(String problem, long now) {
        int overdue = (int) unfilled.stream()
                .filter(order -> now - order.micros() >= timeoutMicros)
                .count();
        if (overdue > toCancel) {
            toCancel = overdue;
            backoff.failed("no node came within start-timeout" + (problem.isEmpty() ? "" : ": " + problem), now);
        }
    }

    /**
     * Takes back up to so many orders that are stuck. Others are left to come: their node may be about to join.
     *
     * @param poolIsStuck whether orders without a node are
     */
    void withdrawStuck(int most, boolean poolIsStuck) {
        int cancelled = poolIsStuck ? Math.min(most, unfilled.size() - toCancel) : 0;
        toCancel += cancelled;
        entries.values().stream()
                .filter(entry ->
                        entry.isComing() && !entry.runs() && !entry.problem().isEmpty())
                .limit((long) most - cancelled)
                .forEach(entry -> entry.isUnwanted = true);
    }

    /** The node's removal is decided. */
    void dismiss(String id) {
        Entry entry = entries.get(id);
        if (entry != null) {
            entry.isUnwanted = true;
        }
    }

    /** Orders without a node that are to be cancelled. */
    int toCancel() {
        return toCancel;
    }

    /** Null if the provider does not list it. */
    @Nullable
    Entry find(String id) {
        return entries.get(id);
    }

    /** In order of id. */
    Collection<Entry> entries() {
        return entries.values();
    }

    /** Orders for which no node is listed. */
    int unfilled() {
        return unfilled.size();
    }

    /** Nodes that are expected to join. */
    int coming() {
        return unfilled.size()
                - toCancel
                + (int) entries.values().stream().filter(Entry::isComing).count();
    }

    /** All that {@code max-nodes} limits. A member that is not listed yet fills an order. */
    int total() {
        return entries.size() + Math.max(unfilled.size(), unlisted);
    }
}
