package io.swell.controller.nodes.machines;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.shared.id.ProcessId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines which nodes of one pool must go although their capacity is needed, and why. {@code Removals} carries that out, in the
 * same steps for every reason.
 */
public final class Retirements {

    /** Why one node is to be retired, and how far that has come. */
    public static final class Mark {

        public final RetireReason reason;
        /** The evidence that the status shows; may be empty. */
        public final String detail;

        private StayReason whyStays = new StayReason(Cause.AWAITS_PERMIT);
        private boolean hasPermit;

        private Mark(RetireReason reason, String detail) {
            this.reason = reason;
            this.detail = detail;
        }

        /** A node holds a permit of {@code max-retiring} while it awaits its replacement, and keeps it through a rollout. */
        public void stays(StayReason why) {
            whyStays = why;
            hasPermit = why.cause() == Cause.AWAITS_REPLACEMENT || (hasPermit && why.cause() == Cause.AWAITS_ROLLOUT);
        }

        public StayReason whyStays() {
            return whyStays;
        }

        public boolean hasPermit() {
            return hasPermit;
        }

        /** Whether its replacement cannot be requested. */
        public boolean isBlocked() {
            Cause cause = whyStays.cause();
            return cause == Cause.NO_NEW_NODE || cause == Cause.AT_MAXIMUM || cause == Cause.AT_MAXIMUM_FOR_NOW;
        }
    }

    /** Of nodes that have the same reason to go: empty ones, those with the fewest requests at risk, those with the fewest replicas, the youngest. */
    public static final Comparator<HostState> CHEAPEST_TO_EMPTY = Comparator.comparing(HostState::serves)
            .thenComparingInt(host -> host.node().requestsAtRisk())
            .thenComparingInt(host -> host.replicas().size())
            .thenComparing(HostState::upNumber, Comparator.reverseOrder())
            .thenComparing(HostState::process, Comparator.reverseOrder());

    public final Roll roll;
    /** Ids of the nodes that an operator has drained. */
    final Set<String> drained = new HashSet<>();

    private final Pool pool;
    /** Closed nodes whose reason no longer holds. */
    private final Set<ProcessId> released = new HashSet<>();

    private Map<ProcessId, Mark> marks = new HashMap<>();

    Retirements(Pool pool, Roll roll) {
        this.pool = pool;
        this.roll = roll;
    }

    /**
     * Finds the reasons anew.
     *
     * @param dearer nodes of all pools that are being exchanged for cheaper ones
     * @param useless empty nodes that the last plan could not use and that leave no place for another, each with the evidence
     */
    public void observe(Set<ProcessId> dearer, Map<ProcessId, String> useless) {
        Map<ProcessId, Mark> before = marks;
        marks = new HashMap<>();
        released.clear();
        Set<ProcessId> aboveMax = aboveMax(before);
        for (HostState host : pool.hosts()) {
            Mark earlier = before.get(host.process());
            Mark mark = canRetire(host) ? find(host, aboveMax, dearer, useless) : null;
            if (earlier != null && (mark == null ? outlastsItsCause(earlier, host) : mark.reason == earlier.reason)) {
                mark = earlier;
            }
            if (mark != null) {
                marks.put(host.process(), mark);
            } else if (earlier != null && host.phase() == Phase.CLOSED) {
                released.add(host.process());
            }
        }
    }

    private boolean canRetire(HostState host) {
        return host.kind() == HostKind.PLAIN && pool.isOwn() && pool.isMatched(host);
    }

    private @Nullable Mark find(
            HostState host, Set<ProcessId> aboveMax, Set<ProcessId> dearer, Map<ProcessId, String> useless) {
        for (RetireReason reason : RetireReason.values()) {
            Optional<String> evidence = switch (reason) {
                case DRAINED -> appliesIf(drained.contains(host.node().id()));
                case ABOVE_MAX -> appliesIf(aboveMax.contains(host.process()));
                case SICK -> sickness(host, useless.get(host.process()));
                case OUTDATED ->
                    appliesIf(roll.isRunning() && roll.isOutdated(host.node().id()));
                case DEARER -> appliesIf(dearer.contains(host.process()));
            };
            if (evidence.isPresent()) {
                return new Mark(reason, evidence.get());
            }
        }
        return null;
    }

    /** For a reason that needs no evidence. */
    private static Optional<String> appliesIf(boolean condition) {
        return condition ? Optional.of("") : Optional.empty();
    }

    private Optional<String> sickness(HostState host, @Nullable String whyUseless) {
        if (whyUseless != null && !host.serves()) {
            return Optional.of(whyUseless);
        }
        if (host.node().lacksOwnWork() && !pool.isGoing(host)) {
            return Optional.of("its own work has ended for a removal, and cannot begin again");
        }
        if (!host.node().leak().isEmpty()) {
            return Optional.of(host.node().leak());
        }
        return host.doubts().values().stream()
                .filter(doubt -> doubt.isNodesFault() && pool.mayEmpty(host))
                .findFirst()
                .map(doubt -> "replicas of " + doubt.deployment() + " fail only here: "
                        + ProviderText.shortened(doubt.cause()));
    }

    private boolean outlastsItsCause(Mark mark, HostState host) {
        return pool.isGoing(host) || (host.phase() != Phase.OPEN && mark.reason.has(Trait.OUTLASTS_CAUSE));
    }

    /** Nodes that go anyway come first, so that no more go than must. */
    private Set<ProcessId> aboveMax(Map<ProcessId, Mark> before) {
        int most = Math.min(pool.config().maxNodes(), pool.mostByConnections());
        if (pool.hosts().size() <= most) {
            return Set.of();
        }
        List<HostState> staying = pool.hosts().stream()
                .filter(host -> host.phase() != Phase.LEAVING && pool.isMatched(host) && !pool.isGoing(host))
                .toList();
        return Set.copyOf(staying.stream()
                .filter(this::canRetire)
                .sorted(Comparator.comparing((HostState host) -> host.phase() == Phase.OPEN)
                        .thenComparing(host -> !before.containsKey(host.process()))
                        .thenComparing(CHEAPEST_TO_EMPTY))
                .limit(Math.max(0, staying.size() - most))
                .map(HostState::process)
                .toList());
    }

    /** Returns why the node cannot be drained; empty if it is. */
    public Optional<StayReason> drain(String id) {
        TrackedMachine machine = pool.machines.find(id);
        Optional<StayReason> obstacle =
                machine == null ? Optional.of(new StayReason(Cause.UNLISTED)) : whyCannotRetire(machine);
        if (obstacle.isEmpty()) {
            drained.add(id);
        }
        return obstacle;
    }

    public Optional<String> cancelDrain(String id) {
        TrackedMachine machine = pool.machines.find(id);
        if (machine != null && machine.isGoing()) {
            return Optional.of("node " + id + " is being removed already");
        }
        return drained.remove(id)
                ? Optional.empty()
                : Optional.of("node " + ProviderText.shortened(id) + " is not drained");
    }

    public static Optional<StayReason> whyCannotRetire(TrackedMachine machine) {
        HostState host = machine.host();
        if (host == null) {
            return machine.isSpared() ? Optional.of(new StayReason(Cause.MAY_BE_STRANGER)) : Optional.empty();
        }
        if (machine.isShared()) {
            return Optional.of(new StayReason(Cause.SHARED_ID));
        }
        return host.kind() == HostKind.PLAIN ? Optional.empty() : Optional.of(new StayReason(Cause.MAY_RUN_CONTROLLER));
    }

    public PoolOrders orders() {
        return roll.orders(pool.config().name(), drained, pool.stop.expectsNodes());
    }

    public void restore(PoolOrders orders) {
        roll.restore(orders);
        pool.stop.restore(orders.expectsNodes());
        drained.addAll(orders.drained());
    }

    public Optional<RetireReason> reasonOf(String id) {
        return Optional.ofNullable(pool.machines.find(id))
                .map(TrackedMachine::host)
                .map(this::of)
                .map(mark -> mark.reason);
    }

    /** Null for a node that is not to be retired. */
    public @Nullable Mark of(HostState host) {
        return marks.isEmpty() ? null : marks.get(host.process());
    }

    /** Also answers before the first plan of a new controller, from what the last one saved. */
    public boolean isRetiring(ProcessId process, String id) {
        return marks.containsKey(process) || drained.contains(id) || (roll.isRunning() && roll.isOutdated(id));
    }

    public boolean isReleased(HostState host) {
        return released.contains(host.process());
    }

    /** The marked nodes, in the order in which they get permits. A node keeps its permit, so that no replacement is ordered in vain. */
    public List<HostState> inOrder() {
        return pool.hosts().stream()
                .filter(host -> of(host) != null)
                .sorted(Comparator.comparing((HostState host) -> !requireNonNull(of(host)).hasPermit)
                        .thenComparing(host -> requireNonNull(of(host)).reason)
                        .thenComparing(CHEAPEST_TO_EMPTY))
                .toList();
    }
}
