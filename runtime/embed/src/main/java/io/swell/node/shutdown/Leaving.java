package io.swell.node.shutdown;

import static java.util.Objects.requireNonNull;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.reports.LoadRecorderActor;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.node.HandOverActor;
import io.swell.node.NodeMain;
import io.swell.node.ProcessParts;
import io.swell.node.health.NodeHealth;
import io.swell.node.management.ControllerClient;
import io.swell.node.services.HttpEndpoint;
import io.swell.node.shutdown.Prospects.Host;
import io.swell.node.workers.QueueWorkers;
import io.swell.replica.host.OwnWork;
import io.swell.replica.host.ReplicaHostActor;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.threads.DefaultThreads;
import io.swell.worker.running.FormerJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The steps in which a process stops its replicas, its HTTP port and its handles. {@link ShutdownPhases} says when each is taken, {@link
 * LeavingState} how far the process has come, and {@link Prospects} which waits are of use.
 */
public final class Leaving {

    public record Parts(
            ActorRef<ControllerCommand> controller,
            ActorRef<PusherCommand> pusher,
            Optional<ActorRef<HostCommand>> host,
            Optional<ActorRef<LoadRecorderActor.Command>> recorder,
            Supplier<Optional<HttpEndpoint>> http) {}

    /** A step that the first request starts, and that later ones join. Guarded by the lock of {@link Leaving}. */
    private static final class Once {
        private @Nullable CompletionStage<Done> result;

        CompletionStage<Done> startOrJoin(Supplier<CompletionStage<Done>> step) {
            if (result == null) {
                result = step.get();
            }
            return result;
        }
    }

    private static final Duration ASK_LIMIT = Duration.ofSeconds(1);
    private static final CompletionStage<Done> DONE = CompletableFuture.completedFuture(Done.getInstance());

    /**
     * Limit for leaving after the cluster has removed this node: its replicas are replaced already, and cannot be
     * reached.
     */
    static final Duration IF_REMOVED = Duration.ofSeconds(1);

    /** For the messages of routers when a lone node's program terminates its actor system. */
    private static final Duration AT_TERMINATE = Duration.ofSeconds(1);

    /** For a router to send what waits in it, when the time for waiting is over. */
    private static final Duration HAND_OVER_LIMIT = Duration.ofSeconds(5);

    /** For aborted replicas to run their {@code stop}. */
    private static final Duration ABORT_LIMIT = Duration.ofSeconds(10);

    private final ActorSystem<?> system;
    private final SwellSettings settings;
    private final Parts parts;
    private final TransitCalls transit;
    private final Optional<ActorRef<HandOverActor.Command>> handOver;
    private final Duration leavingLimit;
    private final Duration jobLimit;
    private final Host host;
    private final AtomicReference<LeavingState> state = new AtomicReference<>(LeavingState.OPEN);

    // These two steps may begin in any state, and run beside the others.
    private final Once movingCallers = new Once();
    private final Once endingOwnWork = new Once();

    private volatile boolean skipsDrain;
    private volatile boolean endsSystem;

    /** The result of the last steps, once the state says that they have begun. */
    private CompletionStage<Done> lastSteps = DONE;

    public Leaving(ActorSystem<?> system, SwellSettings settings, LeavingTime time, Parts parts) {
        this.system = system;
        this.settings = settings;
        this.parts = parts;
        this.leavingLimit = time.forReplicas();
        this.jobLimit = time.forJobs();
        this.host = hostOf(parts, settings);
        this.transit = new TransitCalls(
                system,
                parts.pusher(),
                age -> parts.http().get().map(it -> it.openFor(age)).orElse(0));
        parts.host()
                .filter(ref -> host == Host.IN_POOL)
                .ifPresent(ref -> transit.reportTo(ref, settings.replicaHost(), jobLimit));
        this.handOver = host == Host.IN_POOL && settings.replicaHost().servesCallers()
                ? Optional.of(system.systemActorOf(
                        HandOverActor.create(settings.replicaHost().pool()), "swell-hand-over", DefaultThreads.props()))
                : Optional.empty();
    }

    private static Host hostOf(Parts parts, SwellSettings settings) {
        if (parts.host().isEmpty()) {
            return Host.NONE;
        }
        return settings.replicaHost().pool().isEmpty() ? Host.OUTSIDE_POOLS : Host.IN_POOL;
    }

    /**
     * Stops the replicas of a node that rejoins. The program's servers and own work go on, and its waiting calls move to the next system.
     */
    CompletionStage<Done> makeWay() {
        QueueWorkers.get(system).leave();
        // A waiting call that got the slot of an interrupted one would count as begun, and fail.
        CompletionStage<?> withdrawn = refuseCalls();
        return drainHttp(IF_REMOVED)
                .thenCombine(
                        withdrawn.thenCompose(done -> skipsDrain ? DONE : leaveHost(IF_REMOVED)), (done, also) -> done)
                .exceptionally(late -> Done.getInstance())
                .thenCompose(drained -> parts.host()
                        .map(ref -> AskPattern.<HostCommand, Done>ask(
                                ref, ReplicaHostActor.Abort::new, ABORT_LIMIT, system.scheduler()))
                        .orElse(DONE))
                .exceptionally(late -> Done.getInstance())
                .thenCompose(stopped -> finishRecording());
    }

    /** Fails the calls that wait, and all later ones. */
    CompletionStage<?> refuseCalls() {
        return tellHandles(new HandleActor.StopAccepting(false, system.ignoreRef()));
    }

    private CompletionStage<?> tellHandles(HandleCommand order) {
        return AskPattern.ask(parts.pusher(), MetricsPusherActor.GetHandles::new, ASK_LIMIT, system.scheduler())
                .thenAccept(handles -> handles.refs().forEach(handle -> handle.tell(order)))
                .exceptionally(late -> null);
    }

    /**
     * Gives the messages that wait in routers to another node, or else puts them into the mailboxes of replicas.
     *
     * @param patience for which they may still wait for slots
     * @param rest of the node's time, which may be used up
     */
    CompletionStage<Done> handOverMessages(Duration patience, Duration rest) {
        Duration limit = Collections.max(List.of(rest, shorter(HAND_OVER_LIMIT, leavingLimit.dividedBy(10))));
        return askHandles(replyTo -> new HandleActor.HandOver(patience, replyTo), limit);
    }

    private CompletionStage<Done> askHandles(
            akka.japi.function.Function<ActorRef<Done>, HandleCommand> order, Duration limit) {
        return AskPattern.ask(parts.pusher(), MetricsPusherActor.GetHandles::new, ASK_LIMIT, system.scheduler())
                .thenCompose(handles -> CompletableFuture.allOf(handles.refs().stream()
                        .map(handle -> AskPattern.<HandleCommand, Done>ask(handle, order, limit, system.scheduler())
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new)))
                .handle((done, failure) -> Done.getInstance());
    }

    /** Lets the local pools work off their messages, for as long as a drain would take. */
    CompletionStage<Done> finishLocalPools(Supplier<Duration> rest) {
        return askHandles(HandleActor.AwaitLocalPool::new, shorter(rest.get(), jobLimit));
    }

    /** Leaves within the configured time. */
    public CompletionStage<Done> leave() {
        return leaveOnce(leavingLimit);
    }

    /** The program and the system's shutdown may both ask for it. */
    synchronized CompletionStage<Done> leaveOnce(Duration limit) {
        if (!state().hasBegunLastSteps()) {
            lastSteps = leave(limit);
            state.set(LeavingState.ENDING);
        }
        return lastSteps;
    }

    /** Ends what still runs once the node is out of the cluster, where no call can finish. */
    synchronized CompletionStage<Done> abort() {
        if (!state().hasBegunLastSteps()) {
            lastSteps = handOverMessages(Duration.ZERO, Duration.ZERO)
                    .thenCompose(done -> makeWay())
                    .handle((done, failure) -> Done.getInstance())
                    .thenCompose(done -> sayGoodbye());
            state.updateAndGet(LeavingState::afterAbort);
        }
        return lastSteps;
    }

    private LeavingState state() {
        return requireNonNull(state.get());
    }

    /** Closing Swell ends the actor system, and promises a full drain. */
    public void endsSystem() {
        endsSystem = true;
    }

    /** Whether only the program terminates the actor system. */
    boolean isInProgramsSystem() {
        return !endsSystem && !NodeMain.hasCreated(system.classicSystem().settings());
    }

    /** Whether the program has had its handles closed. */
    boolean isClosing() {
        return state().isClosing();
    }

    /** Makes the node unready, and lets its workers take no more jobs. Returns a countdown of the configured time. */
    Supplier<Duration> begin() {
        return begin(leavingLimit);
    }

    private Supplier<Duration> begin(Duration limit) {
        NodeHealth.get(system).leaves();
        QueueWorkers.get(system).leave();
        long beganNanos = System.nanoTime();
        return () ->
                Collections.max(List.of(limit.minusNanos(System.nanoTime() - beganNanos), shorter(limit, ASK_LIMIT)));
    }

    /** A pool may launch a successor. The jobs of workers finish in a drain, for which {@link #abort} has no time. */
    boolean canKeepReplicas() {
        return host == Host.OUTSIDE_POOLS && QueueWorkers.get(system).isEmpty();
    }

    /** Passes backlogs on, has the replicas replaced, and closes the HTTP port. The handles stay open, unless no other node could answer them. */
    CompletionStage<Done> handOverReplicas(Supplier<Duration> rest) {
        if (isClosing() || !prospects().expectsSuccessor()) {
            return leave();
        }
        return tellHandles(new HandleActor.PassOnBacklog(false))
                .thenCompose(told -> closePort(leavingLimit, rest))
                .thenCompose(closed -> leaveHost(leavingLimit))
                .thenCompose(
                        left -> tellHandles(new HandleActor.PassOnBacklog(true)).thenApply(told -> left))
                .thenCombine(finishOwnWork(rest.get()), (done, also) -> done)
                .exceptionally(late -> Done.getInstance());
    }

    /** Waits for the calls and streams that are open now. The handles take further calls. */
    CompletionStage<Done> finishOpenCalls(Supplier<Duration> rest) {
        return isClosing()
                ? leaveOnce(rest.get())
                : transit.awaitOpen(rest.get(), prospects().awaitsStreams() ? jobLimit : Duration.ZERO);
    }

    /** The same for a node that keeps its replicas. The calls get as long as a drain would give them. */
    CompletionStage<Done> finishOpenCallsInPlace() {
        return finishOpenCallsInPlace(jobLimit);
    }

    /**
     * The same for a program that terminates its only actor system, as a test does. A pool would drop its mailboxes at once, so the
     * messages of routers get only a moment, and the replicas later stop without a drain.
     */
    CompletionStage<Done> finishOpenCallsBriefly() {
        skipsDrain = true;
        return finishOpenCallsInPlace(AT_TERMINATE);
    }

    private CompletionStage<Done> finishOpenCallsInPlace(Duration forMessages) {
        return drainHttp(jobLimit)
                .thenCombine(finishOwnWork(jobLimit), (done, also) -> done)
                .thenCombine(transit.awaitOpen(jobLimit, jobLimit, forMessages), (done, also) -> done);
    }

    /** The first step of leaving, for a program that stops its own server before it stops Swell. Does nothing outside pools. */
    public CompletionStage<Done> beginLeaving() {
        return host == Host.IN_POOL
                ? moveCallers(leavingLimit).thenCombine(finishOwnWork(leavingLimit), (done, also) -> done)
                : DONE;
    }

    /** On a node of a pool, the program's own work has as long as the jobs of replicas, counted from the first call. */
    private synchronized CompletionStage<Done> finishOwnWork(Duration limit) {
        return endingOwnWork
                .startOrJoin(this::startEndingOwnWork)
                .toCompletableFuture()
                .completeOnTimeout(Done.getInstance(), shorter(limit, jobLimit).toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletionStage<Done> startEndingOwnWork() {
        CompletionStage<?> ended = host == Host.IN_POOL
                ? OwnWork.get(system).finish()
                : FormerJobs.get(system).finished();
        return ended.thenApply(_ -> Done.getInstance());
    }

    /** Has the replicas replaced from now on, and completes when callers have another node. */
    private synchronized CompletionStage<Done> moveCallers(Duration limit) {
        return movingCallers
                .startOrJoin(() -> startMovingCallers(limit))
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(Done.getInstance(), limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletionStage<Done> startMovingCallers(Duration limit) {
        NodeHealth.get(system).leaves();
        QueueWorkers.get(system).leave();
        parts.host().ifPresent(ref -> ref.tell(new ReplicaHostActor.Leave(limit, system.ignoreRef())));
        Duration patience = shorter(limit, settings.replicaHost().replacementTimeout());
        return handOver.map(ref -> AskPattern.<HandOverActor.Command, Done>ask(
                        ref,
                        replyTo -> new HandOverActor.Begin(patience, isGuestInPool(patience), replyTo),
                        patience.plus(ASK_LIMIT),
                        system.scheduler()))
                .orElse(DONE)
                .exceptionally(failure -> Done.getInstance());
    }

    /** Whether this node runs a server in a pool that Swell does not size. */
    private CompletionStage<Boolean> isGuestInPool(Duration timeout) {
        return settings.deployments().stream().noneMatch(DeploymentConfig::isServer)
                ? CompletableFuture.completedFuture(false)
                : new ControllerClient(system, parts.controller(), timeout)
                        .status(0)
                        .thenApply(status -> status.nodes().stream()
                                .flatMap(nodes -> nodes.pools().stream())
                                .anyMatch(pool -> pool.name()
                                                .equals(settings.replicaHost().pool())
                                        && !pool.managedBy().isEmpty()));
    }

    /**
     * Leaves the cluster, and completes when all is done or the limit has passed:
     *
     * <ol>
     *   <li>Routers give their backlogs to another node. The replicas are replaced and drain. Meanwhile the HTTP port answers the calls that it has, and the program's own work finishes.
     *   <li>Routers hand their other messages over. The program's handles accept no more requests, and answer theirs.
     *   <li>Streams that pass through this node finish.
     *   <li>The recorder writes the rest, and the pusher tells the controller.
     * </ol>
     */
    public CompletionStage<Done> leave(Duration limit) {
        state.updateAndGet(LeavingState::afterLeave);
        Supplier<Duration> rest = begin(limit);
        if (limit.compareTo(IF_REMOVED) > 0) {
            tellHandles(new HandleActor.PassOnBacklog(false));
        }
        return closePort(limit, rest)
                .thenCombine(finishOwnWork(limit), (done, also) -> done)
                .thenCompose(drained ->
                        limit.compareTo(IF_REMOVED) > 0 ? handOverMessages(patience(rest.get()), rest.get()) : DONE)
                .thenCompose(drained -> AskPattern.ask(
                        parts.pusher(), MetricsPusherActor.GetHandles::new, ASK_LIMIT, system.scheduler()))
                .thenCompose(handles ->
                        finish(handles.refs(), parts.http().get().isEmpty() && handOver.isEmpty() ? limit : rest.get()))
                .handle((done, failure) -> Done.getInstance())
                .thenCompose(done -> prospects().awaitsStreamsAfterDrain()
                        ? transit.awaitOpen(shorter(rest.get(), jobLimit), jobLimit)
                        : DONE)
                .thenCompose(done -> finishRecording())
                .handle((done, failure) -> Done.getInstance())
                .thenCompose(done -> sayGoodbye());
    }

    /** Half of the time is left for the replicas' drain, which would cut a long mailbox off. */
    private Duration patience(Duration rest) {
        return prospects().hasReplicaHosts() ? rest.dividedBy(2) : Duration.ZERO;
    }

    private CompletionStage<Done> sayGoodbye() {
        return AskPattern.ask(parts.pusher(), MetricsPusherActor.Leave::new, ASK_LIMIT, system.scheduler())
                .exceptionally(failure -> Done.getInstance());
    }

    private CompletionStage<Done> closePort(Duration limit, Supplier<Duration> rest) {
        if (!prospects().handsOverBeforePortCloses()) {
            return drainHttp(shorter(limit.dividedBy(4), settings.replicaHost().replacementTimeout()));
        }
        CompletableFuture<Done> closed = new CompletableFuture<>();
        moveCallers(limit).thenRun(() -> {
            drainHttp(rest.get()).thenAccept(closed::complete);
            leaveHost(rest.get()).thenRun(() -> {
                if (!othersRunReplicas()) {
                    closed.complete(Done.getInstance()); // the calls that are left wait in vain
                }
            });
        });
        return closed;
    }

    private CompletionStage<Done> drainHttp(Duration limit) {
        return parts.http().get().map(it -> it.drain(limit)).orElse(DONE);
    }

    private CompletionStage<Done> leaveHost(Duration limit) {
        return parts.host()
                .map(ref -> AskPattern.<HostCommand, Done>ask(
                        ref, replyTo -> new ReplicaHostActor.Leave(limit, replyTo), limit, system.scheduler()))
                .orElse(DONE);
    }

    private static Duration shorter(Duration one, Duration other) {
        return Collections.min(List.of(one, other));
    }

    private Prospects prospects() {
        return new Prospects(host, parts.http().get().isPresent(), othersRunReplicas());
    }

    private CompletionStage<?> finish(List<ActorRef<HandleCommand>> handles, Duration limit) {
        boolean replicasRemain = othersRunReplicas();
        List<CompletableFuture<Done>> waits = new ArrayList<>();
        for (ActorRef<HandleCommand> handle : handles) {
            waits.add(AskPattern.<HandleCommand, Done>ask(
                            handle,
                            replyTo -> new HandleActor.StopAccepting(replicasRemain, replyTo),
                            limit,
                            system.scheduler())
                    .toCompletableFuture());
        }
        waits.add(leaveHost(limit).toCompletableFuture());
        return CompletableFuture.allOf(waits.toArray(CompletableFuture[]::new));
    }

    private boolean othersRunReplicas() {
        Cluster cluster = Cluster.get(system);
        return DataCenter.of(system)
                .members()
                .filter(member ->
                        !member.uniqueAddress().equals(cluster.selfMember().uniqueAddress()))
                .anyMatch(member -> member.hasRole(ProcessParts.REPLICA_ROLE)
                        && member.status().equals(MemberStatus.up()));
    }

    private CompletionStage<Done> finishRecording() {
        return parts.recorder()
                .map(ref -> AskPattern.ask(ref, LoadRecorderActor.Finish::new, ASK_LIMIT, system.scheduler()))
                .orElseGet(() -> CompletableFuture.completedFuture(Done.getInstance()));
    }
}
