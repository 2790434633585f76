package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.OpenOrders.Order;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.State;
import io.swell.shared.id.ProcessId;
import io.swell.shared.text.ShortText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each machine of one pool from its launch to its termination, by the provider's listing and the hosts' reports. A new
 * controller rebuilds it from these two, so nothing is ordered twice and nothing is forgotten.
 *
 * <pre>
 * order ─► ORDERED ─► JOINED ─┬─► LOST ─┬─► JOINED again, if the platform restarts its process
 *           │  ▲              └─► LEFT ─┘
 *           ▼  │
 *        ANONYMOUS
 * </pre>
 *
 * In any stage a node may be <i>ending</i>, by the provider's word, or <i>unwanted</i>, by Swell's. Without a process in the cluster it may
 * be <i>overdue</i>, and no longer counts as room, or <i>spared</i>, because it may be one of the {@code Strangers}. A <i>surge</i> node
 * belongs to the platform's own rollout: it fills no order, is not counted on, and is never given up.
 */
public final class MachineTracker {

    /** A node that ends by itself sooner after it has joined counts as a failed start. */
    private static final long STABLE_MICROS = Times.MINUTE;

    /** A process that the provider reports as ended is unreachable within this time. Otherwise the report was of an earlier one. */
    private static final long CONFIRMATION_MICROS = 15 * Times.SECOND;

    private static final int LONGEST_PROBLEM = 300;

    /** What the cluster has seen of a node. */
    public enum Stage {
        ORDERED,
        JOINED,
        /** Its process has ended without being told to; the platform may start it again. */
        LOST,
        /** Its process was told to end. */
        LEFT,
        /** Presumably one of the {@code Strangers}. */
        ANONYMOUS
    }

    /** Who ordered a node. */
    private enum Origin {
        /** It ran before this controller did. */
        INHERITED,
        FOREIGN,
        /** This controller; its loss would be a failed start. */
        OWN_ON_TRIAL,
        OWN
    }

    /** Whether Swell keeps a node. */
    private enum Verdict {
        WANTED,
        UNWANTED,
        SEALED,
        /** Needed after all. It is wanted again once no call to the provider can end it, and it has given up its seal. */
        RECALLED
    }

    /** @param node empty if the order never got one */
    record FailedStart(String node, String why) {}

    /** A node that the provider lists. */
    public static final class Entry {

        private Origin origin;
        private Verdict verdict = Verdict.WANTED;
        private NodeListing.Node listed;
        private Stage stage = Stage.ORDERED;
        private long sinceMicros;
        private long runsSinceMicros;
        private String lastProblem = "";
        private boolean isOverdue;
        /** Whether two members claim it. */
        private boolean isShared;
        /** Whether a member that has not reported, or a stranger, may run on it. */
        private boolean isSpared;

        /** Whether its process has crashed with replicas in it, which says nothing of the next node. */
        private boolean crashedWithReplicas;

        /** Whether the provider has reported the exit of its last process. */
        private boolean hasExited;

        private long presumedMicros;
        private Termination termination = new Termination();

        private @Nullable HostState host;

        private Entry(NodeListing.Node listed, Order order) {
            this.listed = listed;
            this.sinceMicros = order.micros();
            this.origin = order.isOwn() ? Origin.OWN_ON_TRIAL : Origin.FOREIGN;
        }

        private boolean isOwn() {
            return origin == Origin.OWN_ON_TRIAL || origin == Origin.OWN;
        }

        private void dismiss() {
            verdict = isUnwanted() ? verdict : Verdict.UNWANTED;
        }

        public String id() {
            return listed.id();
        }

        public Stage stage() {
            return stage;
        }

        /** When its stage began. */
        public long sinceMicros() {
            return sinceMicros;
        }

        public boolean runs() {
            return listed.state() == State.RUNNING;
        }

        public boolean isEnding() {
            return listed.state() == State.ENDING;
        }

        public String problem() {
            return shortened(listed.problem());
        }

        /** Whether its removal is decided. */
        public boolean isUnwanted() {
            return verdict != Verdict.WANTED;
        }

        /** Whether its removal can be called off. */
        public boolean mayRecall() {
            return isUnwanted()
                    && !isEnding()
                    && host != null
                    && host.phase() != Phase.LEAVING
                    && (host.phase() != Phase.SEALED || host.node().canReopen());
        }

        public void recall() {
            verdict = Verdict.RECALLED;
        }

        public boolean isRecalled() {
            return verdict == Verdict.RECALLED;
        }

        /** Completes a recall. */
        public void keep() {
            verdict = Verdict.WANTED;
            termination = new Termination();
        }

        public Termination termination() {
            return termination;
        }

        /** Its process in the cluster; null for none. */
        public @Nullable HostState host() {
            return host;
        }

        /** Whether it is ending or unwanted, so that plans must not count on it. */
        boolean isGoing() {
            return isEnding() || isUnwanted();
        }

        public boolean isComing() {
            return (stage == Stage.ORDERED || stage == Stage.LOST) && !isGoing() && !isSurge();
        }

        public boolean isSurge() {
            return listed.isSurge();
        }

        boolean isShared() {
            return isShared;
        }

        public boolean isOverdue() {
            return isOverdue;
        }

        public boolean isSpared() {
            return isSpared;
        }

        /** Whether it runs outside the cluster, and was or may have been a member. */
        public boolean mayServe() {
            boolean wasMember = stage == Stage.LOST
                    || stage == Stage.LEFT
                    || (stage == Stage.ORDERED && origin == Origin.INHERITED);
            return wasMember && host == null && runs() && !hasExited && !isGoing() && !isSurge();
        }

        private boolean isDoubtful() {
            return isComing() && (isOverdue || stage == Stage.LOST);
        }

        /** Whether the provider may end it now: no replica can be on it, and no call runs through it. */
        boolean isToRemove() {
            return isUnwanted()
                    && !isRecalled()
                    && !isEnding()
                    && (host == null ? !isSpared : host.phase() == Phase.SEALED && !carriesCalls());
        }

        /** The last report of an unreachable node may be long out of date. */
        boolean carriesCalls() {
            return host != null && host.reachable() && (host.node().requestsAtRisk() > 0 || termination.isPaused());
        }

        /** Whether the provider has failed to end it for unusually long. */
        public boolean isStuck() {
            return termination.hasStalled() && !isEnding() && !isRecalled();
        }
    }

    public final OpenOrders orders = new OpenOrders();

    private final OrderBackoff backoff;
    private final StartTimes startTimes;
    /** From the start of a process to its first report; a JVM takes some seconds. */
    private final StartTimes joinTimes = new StartTimes(4 * Times.SECOND);

    private final Map<String, Entry> entries = new TreeMap<>();

    private final List<FailedStart> failedStarts = new ArrayList<>();
    private final List<NodeListing.Exit> crashes = new ArrayList<>();

    /** Members whose exit the provider has reported, or whose machine it no longer lists, and since when. */
    private final Map<ProcessId, Long> reportedEnded = new HashMap<>();

    private final Set<ProcessId> ended = new HashSet<>();
    private Set<NodeListing.Exit> knownExits = Set.of();

    private long timeoutMicros;
    private long lastJoinedMicros = Long.MIN_VALUE;

    private long lastRemovedMicros = Long.MIN_VALUE;
    private boolean wasListed;

    private int unlisted;

    MachineTracker(OrderBackoff backoff, StartTimes startTimes, long timeoutMicros) {
        this.backoff = backoff;
        this.startTimes = startTimes;
        this.timeoutMicros = timeoutMicros;
    }

    public static String shortened(String problem) {
        return ShortText.of(problem.replaceAll("[\\s\\p{Cntrl}]+", " ").strip(), LONGEST_PROBLEM);
    }

    void giveUpAfter(long micros) {
        timeoutMicros = micros;
    }

    /** Takes in a listing. */
    void listed(NodeListing listing, long now) {
        Map<String, NodeListing.Node> present = new HashMap<>();
        listing.nodes().forEach(node -> present.put(node.id(), node));
        noteExits(listing, present.keySet(), now);
        Entry vanished = null;
        for (Entry entry : List.copyOf(entries.values())) {
            NodeListing.Node node = present.get(entry.id());
            boolean ends = node == null || node.state() == State.ENDING;
            lastRemovedMicros = ends && entry.isToRemove() ? now : lastRemovedMicros;
            if (ends && entry.isComing() && entry.stage == Stage.ORDERED) {
                orders.reopen(new Order(entry.sinceMicros, entry.isOwn()));
                vanished = entry;
            }
            if (node == null) {
                lost(entry, now);
                if (entry.host != null) {
                    reportedEnded.put(entry.host.process(), now);
                }
                entries.remove(entry.id());
            }
        }
        listing.nodes().forEach(node -> take(node, now));
        // A rollout ends and starts nodes as it likes, also those that have not joined.
        if (orders.match(listing.ordered(), live(), now) && listing.rollout().isEmpty()) {
            String problem = vanished == null || vanished.lastProblem.isEmpty()
                    ? shortened(listing.problem())
                    : vanished.lastProblem;
            String why = problem.isEmpty() ? "" : ": " + problem;
            if (vanished == null) {
                backoff.failed("a requested node is gone from the provider's count" + why, now);
            } else {
                failed(vanished.id(), "a node ended before it had joined" + why, now);
            }
        }
        wasListed = true;
    }

    /** The exits in the first listing may be of any age, and are passed over. */
    private void noteExits(NodeListing listing, Set<String> listed, long now) {
        for (NodeListing.Exit exit : listing.exits()) {
            Entry entry = entries.get(exit.node());
            HostState host = entry == null || knownExits.contains(exit) ? null : entry.host;
            if (host != null && !listed.contains(exit.node()) && host.phase() != Phase.LEAVING) {
                ended.add(host.process()); // no later process can have its id
            } else if (host != null) {
                reportedEnded.put(host.process(), now);
            }
            if (entry != null && !knownExits.contains(exit)) {
                entry.hasExited = true;
            }
            if (entry != null && entry.stage != Stage.ORDERED && exit.isCrash() && !knownExits.contains(exit)) {
                entry.crashedWithReplicas |=
                        entry.host != null && !entry.host.replicas().isEmpty();
                crashes.add(exit);
            }
        }
        knownExits = Set.copyOf(listing.exits());
    }

    /** The crashes of members that the provider has reported since the last call. */
    public List<NodeListing.Exit> takeCrashes() {
        List<NodeListing.Exit> taken = List.copyOf(crashes);
        crashes.clear();
        return taken;
    }

    /** The members that the provider has proved to have ended since the last call. The cluster need not wait for them. */
    public Set<ProcessId> takeEnded() {
        Set<ProcessId> taken = Set.copyOf(ended);
        ended.clear();
        return taken;
    }

    private void take(NodeListing.Node node, long now) {
        Entry entry = entries.get(node.id());
        if (entry == null) {
            boolean fillsOrder = node.state() != State.ENDING && !node.isSurge();
            entry = new Entry(node, fillsOrder ? orders.fill(now) : new Order(now, false));
            entry.origin = !wasListed && entry.runs() ? Origin.INHERITED : entry.origin;
            entry.runsSinceMicros = now;
            entries.put(node.id(), entry);
        }
        entry.runsSinceMicros = entry.runs() ? entry.runsSinceMicros : now;
        if (entry.isSurge() && entry.stage == Stage.ORDERED) {
            entry.sinceMicros = now; // its time begins when it counts as ordered
            entry.isOverdue = false;
        }
        entry.listed = node;
        entry.lastProblem = node.problem().isEmpty() ? entry.lastProblem : entry.problem();
    }

    /** Takes in the hosts that name this pool, and returns those that this controller ordered and that have just joined. */
    List<HostState> observe(List<HostState> hosts, ForeignMembers foreign, long now) {
        reportedEnded.values().removeIf(since -> now - since > CONFIRMATION_MICROS);
        for (HostState host : hosts) {
            if (!host.reachable() && reportedEnded.remove(host.process()) != null) {
                ended.add(host.process());
            }
        }
        Map<String, HostState> byId = new HashMap<>();
        // After a restart in place there are two processes for a while; the one that may get replicas counts.
        hosts.forEach(host -> byId.merge(host.node().id(), host, (one, other) -> isAlive(other) ? other : one));
        Map<String, Integer> claims = new HashMap<>();
        hosts.stream()
                .filter(MachineTracker::isAlive)
                .forEach(host -> claims.merge(host.node().id(), 1, Integer::sum));
        List<HostState> joined = new ArrayList<>();
        for (Entry entry : entries.values()) {
            HostState host = byId.remove(entry.id());
            if (host != null && (entry.host == null || !entry.host.process().equals(host.process()))) {
                joined(entry, now);
                if (entry.isOwn()) {
                    joined.add(host);
                }
            }
            entry.host = host;
            entry.hasExited &= host == null || !isAlive(host) || reportedEnded.containsKey(host.process());
            entry.isShared = claims.getOrDefault(entry.id(), 0) > 1;
            advance(entry, now);
        }
        unlisted = (int) byId.values().stream()
                .filter(host -> isAlive(host) && !foreign.contains(host))
                .count();
        return joined;
    }

    private static boolean isAlive(HostState host) {
        return host.reachable() && (host.phase() == Phase.OPEN || host.phase() == Phase.CLOSED);
    }

    private void joined(Entry entry, long now) {
        if (entry.stage == Stage.ORDERED && entry.isOwn()) {
            startTimes.add(now - entry.sinceMicros);
            joinTimes.add(now - entry.runsSinceMicros);
        }
        entry.stage = Stage.JOINED;
        entry.sinceMicros = now;
        entry.isOverdue = false;
        lastJoinedMicros = now;
        backoff.joined();
    }

    private static void followSeal(Entry entry, long now) {
        HostState host = entry.host;
        if (entry.isRecalled() && entry.mayRecall()) {
            return;
        }
        if (host != null && host.phase() == Phase.SEALED) {
            if (!entry.isUnwanted()) {
                entry.termination.answered(now); // the last controller may have just asked
            }
            entry.verdict = Verdict.SEALED;
        } else if (entry.isRecalled() || (host != null && entry.isUnwanted())) {
            entry.verdict = Verdict.UNWANTED; // it may have a new process
        }
    }

    private void advance(Entry entry, long now) {
        HostState host = entry.host;
        followSeal(entry, now);
        entry.termination.observe(entry.isToRemove(), lastRemovedMicros, now);
        if (entry.stage != Stage.JOINED) {
            return;
        }
        if (host == null) {
            lost(entry, now);
        } else if (entry.origin == Origin.OWN_ON_TRIAL
                && (entry.isUnwanted() || now - entry.sinceMicros >= STABLE_MICROS)) {
            entry.origin = Origin.OWN;
            backoff.proved();
        }
        if (host == null || host.phase() == Phase.LEAVING) {
            entry.stage = host == null ? Stage.LOST : Stage.LEFT;
            entry.sinceMicros = now;
        }
    }

    private void lost(Entry entry, long now) {
        if (entry.stage == Stage.JOINED && entry.origin == Origin.OWN_ON_TRIAL && !entry.isGoing()) {
            String why =
                    "node " + entry.id() + " was lost " + Times.words(now - entry.sinceMicros) + " after it had joined";
            failedStarts.add(new FailedStart(
                    entry.id(), why)); // a roll stops either way: the replicas may have crashed on its new code
            if (!entry.crashedWithReplicas) {
                backoff.failed(why, now);
            }
        }
    }

    private void failed(String node, String why, long now) {
        backoff.failed(why, now);
        failedStarts.add(new FailedStart(node, why));
    }

    /** Those since the last call. */
    List<FailedStart> takeFailedStarts() {
        List<FailedStart> taken = List.copyOf(failedStarts);
        failedStarts.clear();
        return taken;
    }

    /** Whether a node that is expected takes much longer than the others did, from its order or from the start of its process. */
    public boolean isLate(Entry entry, long now) {
        return entry.isOverdue
                || (entry.runs()
                        && now - Math.max(entry.sinceMicros, entry.runsSinceMicros) >= joinTimes.overdueMicros());
    }

    /**
     * Finds the running nodes that may be strangers. As many as there are strangers are presumed to be, and so is one that would
     * otherwise be given up.
     *
     * @param strangers how many may run on a machine that was ordered, or last seen, at a time
     * @param allReported false while a member has not reported, which may run on any of them
     */
    void spare(LongUnaryOperator strangers, boolean allReported, long now) {
        int presumed = presumed();
        for (Entry entry : entries.values()) {
            boolean isAbsent = entry.host == null && !entry.isEnding() && entry.verdict != Verdict.SEALED;
            long candidates = isAbsent && entry.runs() ? strangers.applyAsLong(entry.sinceMicros) : 0;
            entry.isSpared = candidates > 0 || (isAbsent && entry.runs() && !allReported);
            long age = now - entry.sinceMicros;
            if (entry.stage == Stage.ANONYMOUS && candidates == 0) {
                boolean hadJoined = now - entry.presumedMicros >= STABLE_MICROS;
                entry.stage = hadJoined ? Stage.LEFT : Stage.ORDERED;
                entry.sinceMicros = hadJoined ? now : entry.sinceMicros;
            } else if (entry.stage == Stage.ORDERED && candidates > 0 && !entry.isUnwanted()) {
                boolean shouldHaveJoined = entry.origin == Origin.INHERITED || age >= startTimes.overdueMicros();
                if (presumed < (shouldHaveJoined ? candidates : unlisted) || age >= timeoutMicros) {
                    entry.stage = Stage.ANONYMOUS;
                    entry.presumedMicros = now;
                    presumed++;
                }
            }
        }
    }

    /** Members that name the pool and are not listed, but may run on its machines. */
    public int unlisted() {
        return unlisted;
    }

    /** Nodes that are presumed to be strangers. */
    public int presumed() {
        return count(entry -> entry.stage == Stage.ANONYMOUS && !entry.isEnding());
    }

    /**
     * Stops counting on nodes and orders that are overdue, and gives them up after {@code start-timeout}. A lost node is given up as soon
     * as it is overdue, since its machine has started already. A machine that may be serving is left to {@link LostMachines}.
     *
     * @param problem of the listing
     */
    void judge(String problem, long now) {
        for (Entry entry : entries.values()) {
            if (entry.host == null && !entry.isGoing() && !entry.isSurge() && entry.stage != Stage.ANONYMOUS) {
                judge(entry, now);
            }
        }
        if (orders.doubtAfter(problem.isEmpty() ? startTimes.overdueMicros() : 0, now)) {
            backoff.ranOut(startTimes.usualMicros(), now);
        }
        if (orders.cancelAfter(timeoutMicros, now)) {
            failedStarts.add(new FailedStart(
                    "", "no node came within start-timeout" + (problem.isEmpty() ? "" : ": " + problem)));
        }
    }

    private void judge(Entry entry, long now) {
        long age = now - entry.sinceMicros;
        String why = entry.lastProblem.isEmpty() ? "" : ": " + entry.lastProblem;
        if (!entry.isOverdue && age >= startTimes.overdueMicros()) {
            entry.isOverdue = true;
            if (entry.stage == Stage.ORDERED && lastJoinedMicros <= entry.sinceMicros) {
                backoff.failed("node " + entry.id() + " is overdue" + why, now);
            } else if (entry.stage == Stage.ORDERED) {
                // Another node has joined meanwhile, so the pool needs no pause. But the next may fail as well.
                backoff.ranOut(startTimes.usualMicros(), now);
            }
        }
        if (isGivenUp(entry, now) && !entry.mayServe()) {
            entry.dismiss();
            if (entry.stage == Stage.ORDERED) {
                failed(entry.id(), "node " + entry.id() + " did not join within start-timeout" + why, now);
            }
        }
    }

    boolean isGivenUp(Entry entry, long now) {
        return !entry.isSpared
                && (now - entry.sinceMicros >= timeoutMicros || (entry.isOverdue && entry.stage == Stage.LOST));
    }

    /** Gives each node that has no process in the cluster the whole timeout again. */
    void restartTimeouts(long now) {
        entries.values().stream().filter(entry -> entry.host == null).forEach(entry -> {
            entry.sinceMicros = now;
            entry.isOverdue = false;
        });
    }

    /**
     * Takes back orders and machines that are stuck and not needed. Others are left to come: their node may be about to join.
     *
     * @param coming how many of the {@link #coming} nodes are not needed
     * @param doubtful the same of the {@link #doubtful} ones
     */
    void withdrawStuck(int coming, int doubtful) {
        withdraw(Entry::isDoubtful, doubtful - orders.cancelStuck(doubtful));
        withdraw(entry -> !entry.isDoubtful(), coming);
    }

    private void withdraw(Predicate<Entry> which, int most) {
        entries.values().stream()
                .filter(entry ->
                        entry.isComing() && !entry.runs() && !entry.problem().isEmpty())
                .filter(which)
                .limit(most)
                .forEach(Entry::dismiss);
    }

    /** Cancels the orders without a node that would take the pool above that size. */
    void limitTo(int nodes) {
        orders.cancelAtLeast(live() + orders.size() - nodes);
    }

    /** The node's removal is decided. */
    public void dismiss(String id) {
        Entry entry = entries.get(id);
        if (entry != null) {
            entry.dismiss();
        }
    }

    /** Null if the provider does not list it. */
    public @Nullable Entry find(String id) {
        return entries.get(id);
    }

    /** In order of id. */
    public Collection<Entry> entries() {
        return entries.values();
    }

    /** Nodes that are expected to join in time. */
    int coming() {
        return orders.coming() + count(entry -> entry.isComing() && !entry.isDoubtful());
    }

    /** Nodes that may still join, but are not counted on. */
    int doubtful() {
        return orders.doubtful() + count(Entry::isDoubtful);
    }

    /** Listed nodes that do not end, and are no surge. */
    public int live() {
        return count(entry -> !entry.isEnding() && !entry.isSurge());
    }

    /** All that {@code max-nodes} limits. A member that is not listed yet fills an order. */
    public int total() {
        return count(entry -> !entry.isSurge()) + Math.max(orders.size(), unlisted - presumed());
    }

    private int count(Predicate<Entry> which) {
        int count = 0;
        for (Entry entry : entries.values()) {
            count += which.test(entry) ? 1 : 0;
        }
        return count;
    }
}
