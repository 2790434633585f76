package io.swell.handle.routing;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.ReplicaPicker;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.routes.BroadcastHold;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Replicas and tables for tests. */
public final class Loads {

    public static final DeploymentId ECHO = new DeploymentId("echo");

    private Loads() {}

    public static ReplicaLoad replica(int number) {
        return new ReplicaLoad(new ReplicaId(ECHO, "r" + number));
    }

    /** Replicas r0, r1, … */
    public static List<ReplicaLoad> replicas(int count) {
        return IntStream.range(0, count).mapToObj(Loads::replica).toList();
    }

    public static RunningReplicas table(int maxOngoing, List<ReplicaLoad> replicas) {
        return table(Availability.DEPLOYED, "", maxOngoing, replicas);
    }

    public static RunningReplicas table(
            Availability availability, String detail, int maxOngoing, List<ReplicaLoad> replicas) {
        RoutingLimits limits = new RoutingLimits(maxOngoing, -1, Optional.empty());
        return new RunningReplicas(
                1, availability, detail, limits, replicas, new WaitingLine(), new CallHistory(), /* tried= */ null);
    }

    /** The same replicas under other limits. */
    static RunningReplicas with(RunningReplicas old, UnaryOperator<RoutingLimits> change) {
        return new RunningReplicas(
                old.version() + 1,
                old.availability(),
                "",
                change.apply(old.limits()),
                old.replicas(),
                old.line(),
                old.history(),
                null);
    }

    static RunningReplicas held(RunningReplicas old) {
        return with(old, limits -> limits.withHold(BroadcastHold.HELD));
    }

    static RunningReplicas idempotent(RunningReplicas old, boolean is) {
        RoutingConfig routing =
                new RoutingConfig(is, 0.2, OptionalInt.empty(), true, BatchConfig.DEFAULT, false, false);
        return with(
                old,
                limits -> new RoutingLimits(
                                limits.maxOngoingRequests(), limits.maxQueuedRequests(), limits.sloWait(), routing)
                        .withHold(limits.hold()));
    }

    public static void fill(ReplicaLoad replica, int slots) {
        for (int i = 0; i < slots; i++) {
            replica.tryReserve(Integer.MAX_VALUE);
        }
    }

    public static Call call(int priority, long arrivedNanos, long timeoutNanos) {
        return new Call(
                "request",
                CallContext.NONE,
                CallChain.NONE.withPriority(priority),
                false,
                outcome -> {},
                arrivedNanos,
                timeoutNanos);
    }

    /** The replica at which a new call gets a slot. */
    public static Optional<ReplicaLoad> pick(RunningReplicas running, long now, RandomGenerator random) {
        return ReplicaPicker.pick(running, call(0, now, 1), 0, now, random) instanceof ReplicaPicker.Slot slot
                ? Optional.of(slot.replica())
                : Optional.empty();
    }

    /** A router that adds the numbers of its failed messages to the list. */
    static RoutedMessage.Source router(List<Integer> failed) {
        return new RoutedMessage.Source() {
            @Override
            public void failed(RoutedMessage message, RequestOutcome.Failure why) {
                failed.add((Integer) message.content());
            }
        };
    }

    static List<Integer> numbersIn(Attempt run) {
        return run.call().run().messages().stream()
                .map(message -> (Integer) message.content())
                .toList();
    }
}
