package io.swell.node.shutdown;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.node.LoneNode;
import io.swell.node.Rejoining;
import io.swell.node.RemovalExit;
import io.swell.node.membership.ClusterFormation;
import io.swell.node.membership.OtherNodes;
import io.swell.replica.life.ExitingActors;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.SeedCommand.Stop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Puts the steps of {@link Leaving} into the phases of Akka's shutdown, so that callers end before their handles do.
 *
 * <pre>
 * phase                              the program          Swell
 * before-service-unbind                                   tells the other nodes
 * service-requests-done              its own tasks        hands backlogs and replicas over, waits for open calls, and empties routers
 * cluster-sharding-shutdown-region   entities stop
 * cluster-exiting                    singletons stop
 * cluster-exiting-done                                    closes the handles
 * </pre>
 *
 * <p>All long waits are in {@code service-requests-done}, since Akka gives the other phases 5 or 10 s. A program that does not use the actor
 * system has no callers in later phases, so its handles close there too.
 *
 * <p>If the whole cluster stops, no node can take the replicas over. They then serve until the handles close. A lone node whose program
 * terminates the actor system does not wait long for the messages of routers.
 */
public final class ShutdownPhases {

    /** What the phases after {@code service-requests-done} have to do. That phase decides it. */
    private enum Remaining {
        /** The handles close in that phase, or the node was removed. */
        NOTHING,
        /** The program's actors may still call. */
        HANDLES,
        /** The whole cluster stops, and the replicas serve until the other nodes exit. */
        HANDLES_AND_REPLICAS
    }

    /** Nodes that are stopped together hear of each other within this time. If one does not, it hands its replicas to the others. */
    private static final Duration TOGETHER = Duration.ofSeconds(1);

    private static final CompletionStage<Done> DONE = completedFuture(Done.done());

    private final ActorSystem<?> system;
    private final CoordinatedShutdown shutdown;
    private final ClusterFormation.Started membership;
    private final Leaving leaving;
    private volatile Remaining remaining = Remaining.NOTHING;

    public ShutdownPhases(ActorSystem<?> system, Leaving leaving) {
        this.system = system;
        this.shutdown = CoordinatedShutdown.get(system);
        this.membership = system.registerExtension(ClusterFormation.getInstance());
        this.leaving = leaving;
    }

    public static Duration timeoutOf(ActorSystem<?> system, String phase) {
        return Duration.ofNanos(CoordinatedShutdown.get(system).timeout(phase).toNanos());
    }

    public void addTasks() {
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "swell-announce", () -> announce(Stop.BEGUN));
        shutdown.addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "swell-leave", this::leave);
        skipExitingActors();
        String exiting = CoordinatedShutdown.PhaseClusterExiting();
        addBounded(
                exiting,
                "swell-serve-others",
                () -> remaining == Remaining.HANDLES_AND_REPLICAS
                        ? awaitOthers(timeoutOf(system, exiting), others -> !others.areUp())
                        : DONE);
        shutdown.addTask(exiting, "swell-exit-alone", this::exitIfAlone);
        shutdown.addTask(exiting, "swell-last-controller", () -> stopLastController(timeoutOf(system, exiting)));
        // The stop of a replica may take longer than one of these phases.
        for (String phase : List.of(
                CoordinatedShutdown.PhaseClusterExitingDone(),
                CoordinatedShutdown.PhaseClusterShutdown(),
                CoordinatedShutdown.PhaseBeforeActorSystemTerminate())) {
            addBounded(phase, "swell-close", () -> closesLast() ? leaving.abort() : DONE);
        }
    }

    private void skipExitingActors() {
        AtomicBoolean terminates = new AtomicBoolean();
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "swell-exiting-actors", () -> {
            if (shutdown.getShutdownReason()
                    .filter(CoordinatedShutdown.jvmExitReason()::equals)
                    .isPresent()) {
                ExitingActors.follow(system.classicSystem(), terminates::get);
            }
            return DONE;
        });
        shutdown.addTask(CoordinatedShutdown.PhaseActorSystemTerminate(), "swell-exiting-actors", () -> {
            terminates.set(true);
            return DONE;
        });
    }

    /** The task gives up before Akka would warn. */
    private void addBounded(String phase, String name, Supplier<CompletionStage<?>> task) {
        long millis = timeoutOf(system, phase).toMillis() * 9 / 10;
        shutdown.addTask(
                phase,
                name,
                () -> task.get()
                        .thenApply(_ -> Done.done())
                        .toCompletableFuture()
                        .completeOnTimeout(Done.done(), millis, TimeUnit.MILLISECONDS));
    }

    private CompletionStage<Done> leave() {
        if (LastingNode.get(system).replaces(system)) {
            return leaving.makeWay();
        }
        if (shutdown.getShutdownReason()
                .filter(CoordinatedShutdown.clusterDowningReason()::equals)
                .isPresent()) {
            return leaving.leave(Leaving.IF_REMOVED);
        }
        Supplier<Duration> rest = leaving.begin();
        if (Rejoining.get(system).programUsesSystem() && !leaving.isClosing()) {
            remaining = Remaining.HANDLES;
        }
        if (closesLast() && leaving.canKeepReplicas() && isTerminatedAlone()) {
            return leaving.finishOpenCallsBriefly();
        }
        return (closesLast() && leaving.canKeepReplicas()
                        ? awaitOthers(TOGETHER, OtherNodes::allStop)
                        : completedFuture(false))
                .thenCompose(allStop -> allStop ? keepReplicas(rest) : handOverReplicas(rest));
    }

    private boolean isTerminatedAlone() {
        return leaving.isInProgramsSystem()
                && LoneNode.isAlone(system)
                && shutdown.getShutdownReason()
                        .filter(CoordinatedShutdown.actorSystemTerminateReason()::equals)
                        .isPresent();
    }

    private boolean closesLast() {
        return remaining != Remaining.NOTHING;
    }

    private CompletionStage<Done> keepReplicas(Supplier<Duration> rest) {
        remaining = Remaining.HANDLES_AND_REPLICAS;
        return leaving.finishOpenCallsInPlace()
                .thenCompose(done -> leaving.handOverMessages(Duration.ZERO, rest.get()))
                .thenCompose(done -> announce(Stop.CALLS_ENDED))
                .thenCompose(done -> awaitOthers(rest.get(), others -> !others.awaitCalls()))
                .thenApply(_ -> Done.done());
    }

    private CompletionStage<Done> handOverReplicas(Supplier<Duration> rest) {
        return leaving.handOverReplicas(rest)
                .thenCompose(done -> announce(Stop.REPLICAS_ENDED))
                .thenCompose(done -> finishCalls(rest))
                .thenCompose(done -> leaving.isClosing() ? DONE : leaving.finishLocalPools(rest))
                .thenCompose(done -> leaving.isClosing() ? DONE : leaving.handOverMessages(Duration.ZERO, rest.get()))
                .thenCompose(done -> announce(Stop.CALLS_ENDED));
    }

    /** Once no node runs replicas, calls would only wait for their timeouts. */
    private CompletionStage<Done> finishCalls(Supplier<Duration> rest) {
        CompletableFuture<Done> finished =
                (closesLast() ? leaving.finishOpenCalls(rest) : leaving.leaveOnce(rest.get())).toCompletableFuture();
        awaitOthers(rest.get(), others -> !others.runReplicas()).thenAccept(noneRuns -> {
            if (noneRuns && !finished.isDone()) {
                leaving.refuseCalls();
            }
        });
        return finished;
    }

    /**
     * Akka does not leave a cluster that the node is just forming, and then waits for its exit until the phase is over. The phase does
     * not wait for this task, since the node may never join.
     */
    private CompletionStage<Done> exitIfAlone() {
        if (isTerminatedAlone()) {
            Cluster cluster = Cluster.get(system);
            cluster.registerOnMemberUp(() -> cluster.leave(cluster.selfAddress()));
            LoneNode.hurryExit(system);
        }
        return DONE;
    }

    /** Akka would offer the singleton to another exiting node until the phase is over. The phase does not wait for this check. */
    private CompletionStage<Done> stopLastController(Duration limit) {
        Supplier<CompletionStage<Boolean>> isLast =
                () -> completedFuture(Cluster.get(system).selfMember().status().equals(MemberStatus.exiting())
                        && ControllerHosts.inOrder(system).isEmpty());
        // The singleton's manager must first answer Akka's own tasks of this phase. Akka's scheduler would throw here
        // if the system
        // was terminated without a coordinated shutdown, as test kits do.
        new CompletableFuture<Done>()
                .completeOnTimeout(Done.done(), TOGETHER.toMillis(), TimeUnit.MILLISECONDS)
                .minimalCompletionStage()
                .thenCompose(waited -> Polling.until(system, limit, isLast))
                .thenAccept(stops -> {
                    if (stops) {
                        ControllerSingleton.stopWithoutSuccessor(system);
                    }
                });
        return DONE;
    }

    /** A node that was removed does not stop on purpose, and may rejoin. */
    private CompletionStage<Done> announce(Stop step) {
        if (shutdown.getShutdownReason().filter(RemovalExit::isRemoval).isEmpty()) {
            membership.announce(step);
        }
        return DONE;
    }

    private CompletionStage<Boolean> awaitOthers(Duration limit, Predicate<OtherNodes> condition) {
        return Polling.until(system, limit, () -> membership.otherNodes().thenApply(condition::test));
    }
}
