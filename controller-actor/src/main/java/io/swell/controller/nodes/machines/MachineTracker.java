package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.OpenOrders.Order;
import io.swell.controller.nodes.machines.TrackedMachine.Stage;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each machine of one pool from its launch to its termination, by the provider's listing and the hosts' reports. A new
 * controller rebuilds it from these two, so nothing is ordered twice and nothing is forgotten. {@link TrackedMachine} shows the stages.
 */
public final class MachineTracker {

    /** @param node empty if the order never got one */
    record FailedStart(String node, String why) {}

    public final OpenOrders orders = new OpenOrders();
    public final ReportedExits exits = new ReportedExits();

    private final OrderBackoff backoff;
    private final StartTimes startTimes;
    /** From the start of a process to its first report; a JVM takes some seconds. */
    private final StartTimes joinTimes = new StartTimes(4 * Times.SECOND);

    private final Map<String, TrackedMachine> machines = new TreeMap<>();

    private final List<FailedStart> failedStarts = new ArrayList<>();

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

    void giveUpAfter(long micros) {
        timeoutMicros = micros;
    }

    /** Takes in a listing. */
    void listed(NodeListing listing, long now) {
        Map<String, NodeListing.Node> present = new HashMap<>();
        listing.nodes().forEach(node -> present.put(node.id(), node));
        exits.listed(listing, present.keySet(), machines, now);
        TrackedMachine vanished = null;
        for (TrackedMachine machine : List.copyOf(machines.values())) {
            NodeListing.Node node = present.get(machine.id());
            boolean ends = node == null || node.state() == State.ENDING;
            lastRemovedMicros = ends && machine.isToRemove() ? now : lastRemovedMicros;
            if (ends && machine.isComing() && machine.stage() == Stage.ORDERED) {
                orders.reopen(new Order(machine.sinceMicros(), machine.isOwn()));
                vanished = machine;
            }
            if (node == null) {
                lost(machine, now);
                exits.unlisted(machine, now);
                machines.remove(machine.id());
            }
        }
        listing.nodes().forEach(node -> take(node, now));
        // A rollout ends and starts nodes as it likes, also those that have not joined.
        if (orders.match(listing.ordered(), live(), now) && listing.rollout().isEmpty()) {
            String problem = vanished == null || vanished.lastProblem().isEmpty()
                    ? ProviderText.shortened(listing.problem())
                    : vanished.lastProblem();
            String why = problem.isEmpty() ? "" : ": " + problem;
            if (vanished == null) {
                backoff.failed("a requested node is gone from the provider's count" + why, now);
            } else {
                failed(vanished.id(), "a node ended before it had joined" + why, now);
            }
        }
        wasListed = true;
    }

    private void take(NodeListing.Node node, long now) {
        TrackedMachine machine = machines.get(node.id());
        if (machine == null) {
            boolean fillsOrder = node.state() != State.ENDING && !node.isSurge();
            machine = new TrackedMachine(node, fillsOrder ? orders.fill(now) : new Order(now, false), !wasListed, now);
            machines.put(node.id(), machine);
        }
        machine.listedAs(node, now);
    }

    /** Takes in the hosts that name this pool, and returns those that this controller ordered and that have just joined. */
    List<HostState> observe(List<HostState> hosts, ForeignMembers foreign, long now) {
        exits.confirm(hosts, now);
        Map<String, HostState> byId = new HashMap<>();
        // After a restart in place there are two processes for a while; the one that may get replicas counts.
        hosts.forEach(host -> byId.merge(host.node().id(), host, (one, other) -> isAlive(other) ? other : one));
        Map<String, Integer> claims = new HashMap<>();
        hosts.stream()
                .filter(MachineTracker::isAlive)
                .forEach(host -> claims.merge(host.node().id(), 1, Integer::sum));
        List<HostState> joined = new ArrayList<>();
        for (TrackedMachine machine : machines.values()) {
            HostState host = byId.remove(machine.id());
            HostState before = machine.host();
            if (host != null && (before == null || !before.process().equals(host.process()))) {
                joined(machine, now);
                if (machine.isOwn()) {
                    joined.add(host);
                }
            }
            boolean isNewerThanExit = host != null && isAlive(host) && !exits.awaitsConfirmation(host.process());
            machine.claimedBy(host, isNewerThanExit, claims.getOrDefault(machine.id(), 0) > 1);
            advance(machine, now);
        }
        unlisted = (int) byId.values().stream()
                .filter(host -> isAlive(host) && !foreign.contains(host))
                .count();
        return joined;
    }

    private static boolean isAlive(HostState host) {
        return host.reachable() && (host.phase() == Phase.OPEN || host.phase() == Phase.CLOSED);
    }

    private void joined(TrackedMachine machine, long now) {
        if (machine.stage() == Stage.ORDERED && machine.isOwn()) {
            startTimes.add(now - machine.sinceMicros());
            joinTimes.add(now - machine.runsSinceMicros());
        }
        machine.joined(now);
        lastJoinedMicros = now;
        backoff.joined();
    }

    private void advance(TrackedMachine machine, long now) {
        machine.followSeal(now);
        machine.termination().observe(machine.isToRemove(), lastRemovedMicros, now);
        if (machine.stage() != Stage.JOINED) {
            return;
        }
        if (machine.host() == null) {
            lost(machine, now);
        } else if (machine.isOnTrial()
                && (machine.isUnwanted() || now - machine.sinceMicros() >= TrackedMachine.STABLE_MICROS)) {
            machine.passedTrial();
            backoff.proved();
        }
        machine.followDeparture(now);
    }

    private void lost(TrackedMachine machine, long now) {
        if (machine.stage() == Stage.JOINED && machine.isOnTrial() && !machine.isGoing()) {
            String why = "node " + machine.id() + " was lost " + Times.words(now - machine.sinceMicros())
                    + " after it had joined";
            // A roll stops either way: the replicas may have crashed on its new code.
            failedStarts.add(new FailedStart(machine.id(), why));
            if (!machine.hasCrashedWithReplicas()) {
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
    public boolean isLate(TrackedMachine machine, long now) {
        return machine.isOverdue()
                || (machine.runs()
                        && now - Math.max(machine.sinceMicros(), machine.runsSinceMicros())
                                >= joinTimes.overdueMicros());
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
        for (TrackedMachine machine : machines.values()) {
            boolean isCandidate = machine.mayHaveUnknownProcess();
            long candidates = isCandidate ? strangers.applyAsLong(machine.sinceMicros()) : 0;
            machine.setSpared(candidates > 0 || (isCandidate && !allReported));
            long age = now - machine.sinceMicros();
            if (machine.stage() == Stage.ANONYMOUS && candidates == 0) {
                machine.endPresumption(now);
            } else if (machine.stage() == Stage.ORDERED && candidates > 0 && !machine.isUnwanted()) {
                boolean shouldHaveJoined = machine.isInherited() || age >= startTimes.overdueMicros();
                if (presumed < (shouldHaveJoined ? candidates : unlisted) || age >= timeoutMicros) {
                    machine.presumeStranger(now);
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
        return count(machine -> machine.stage() == Stage.ANONYMOUS && !machine.isEnding());
    }

    /**
     * Stops counting on nodes and orders that are overdue, and gives them up after {@code start-timeout}. A lost node is given up as soon
     * as it is overdue, since its machine has started already. A machine that may be serving is left to {@link LostMachines}.
     *
     * @param problem of the listing
     */
    void judge(String problem, long now) {
        for (TrackedMachine machine : machines.values()) {
            if (machine.host() == null
                    && !machine.isGoing()
                    && !machine.isSurge()
                    && machine.stage() != Stage.ANONYMOUS) {
                judge(machine, now);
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

    private void judge(TrackedMachine machine, long now) {
        long age = now - machine.sinceMicros();
        String why = machine.lastProblem().isEmpty() ? "" : ": " + machine.lastProblem();
        if (!machine.isOverdue() && age >= startTimes.overdueMicros()) {
            machine.markOverdue();
            if (machine.stage() == Stage.ORDERED && lastJoinedMicros <= machine.sinceMicros()) {
                backoff.failed("node " + machine.id() + " is overdue" + why, now);
            } else if (machine.stage() == Stage.ORDERED) {
                // Another node has joined meanwhile, so the pool needs no pause. But the next may fail as well.
                backoff.ranOut(startTimes.usualMicros(), now);
            }
        }
        if (isGivenUp(machine, now) && !machine.mayServe()) {
            machine.dismiss();
            if (machine.stage() == Stage.ORDERED) {
                failed(machine.id(), "node " + machine.id() + " did not join within start-timeout" + why, now);
            }
        }
    }

    boolean isGivenUp(TrackedMachine machine, long now) {
        return !machine.isSpared()
                && (now - machine.sinceMicros() >= timeoutMicros
                        || (machine.isOverdue() && machine.stage() == Stage.LOST));
    }

    /** Gives each node that has no process in the cluster the whole timeout again. */
    void restartTimeouts(long now) {
        machines.values().stream()
                .filter(machine -> machine.host() == null)
                .forEach(machine -> machine.restartTimeout(now));
    }

    /**
     * Takes back orders and machines that are stuck and not needed. Others are left to come: their node may be about to join.
     *
     * @param coming how many of the {@link #coming} nodes are not needed
     * @param doubtful the same of the {@link #doubtful} ones
     */
    void withdrawStuck(int coming, int doubtful) {
        withdraw(TrackedMachine::isDoubtful, doubtful - orders.cancelStuck(doubtful));
        withdraw(machine -> !machine.isDoubtful(), coming);
    }

    private void withdraw(Predicate<TrackedMachine> which, int most) {
        machines.values().stream()
                .filter(machine -> machine.isComing()
                        && !machine.runs()
                        && !machine.problem().isEmpty())
                .filter(which)
                .limit(most)
                .forEach(TrackedMachine::dismiss);
    }

    /** Cancels the orders without a node that would take the pool above that size. */
    void limitTo(int nodes) {
        orders.cancelAtLeast(live() + orders.size() - nodes);
    }

    /** The node's removal is decided. */
    public void dismiss(String id) {
        TrackedMachine machine = machines.get(id);
        if (machine != null) {
            machine.dismiss();
        }
    }

    /** Null if the provider does not list it. */
    public @Nullable TrackedMachine find(String id) {
        return machines.get(id);
    }

    /** In order of id. */
    public Collection<TrackedMachine> all() {
        return machines.values();
    }

    /** Nodes that are expected to join in time. */
    public int coming() {
        return orders.coming() + count(machine -> machine.isComing() && !machine.isDoubtful());
    }

    /** Nodes that may still join, but are not counted on. */
    int doubtful() {
        return orders.doubtful() + count(TrackedMachine::isDoubtful);
    }

    /** Listed nodes that do not end, and are no surge. */
    public int live() {
        return count(machine -> !machine.isEnding() && !machine.isSurge());
    }

    /** All that {@code max-nodes} limits. A member that is not listed yet fills an order. */
    public int total() {
        return count(machine -> !machine.isSurge()) + Math.max(orders.size(), unlisted - presumed());
    }

    private int count(Predicate<TrackedMachine> which) {
        int count = 0;
        for (TrackedMachine machine : machines.values()) {
            count += which.test(machine) ? 1 : 0;
        }
        return count;
    }
}
