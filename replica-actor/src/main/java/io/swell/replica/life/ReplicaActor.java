package io.swell.replica.life;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.ReplicaContext;
import io.swell.replica.context.CallGraph;
import io.swell.replica.context.CurrentReplica;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.ReplicaOrigin;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.factory.HandlerUnusableException;
import io.swell.replica.routees.PoolRoutee;
import io.swell.replica.serving.AbandonedRequests;
import io.swell.replica.serving.Answers;
import io.swell.replica.serving.Fitness;
import io.swell.replica.serving.GuardedHandler;
import io.swell.replica.serving.GuardedHandler.Outcome;
import io.swell.replica.serving.ReplicaMailbox;
import io.swell.replica.serving.ServedCalls;
import io.swell.replica.serving.Work;
import io.swell.replica.turns.ActorInbox;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.text.Failures;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of one instance of user code: it starts, is checked, drains and stops. In between it has its {@link Work}.
 *
 * <p>After it has drained it waits for its host's order to stop. If it cannot start or continue, it tells its host why
 * and ends. Restarting it in place would hide crashes from the controller, which delays starts after failures.
 */
public final class ReplicaActor {

    /** Orders of its host. */
    public enum Order implements ReplicaCommand.Local {
        DRAIN,
        /** A later {@link #DRAIN} begins the deadline. */
        DRAIN_WITHOUT_DEADLINE,
        /** The deadline is put off while a call is within its own timeout, and its actor has none. A later {@link #DRAIN} begins an exact one. */
        DRAIN_AWAITING_CALLS,
        /** Once the requests of a drain have ended, its actor has {@code graceful-shutdown-timeout} to finish. */
        LIMIT_WAIT_FOR_ACTOR,
        /** A drain ends with its requests, since the program stops the actor or its node. */
        END_WAIT_FOR_ACTOR,
        STOP
    }

    /** Order of its host, which may be repeated. */
    public record Reconfigure(String version, String handlerConfig) implements ReplicaCommand.Local {}

    private enum TimeIsOver implements ReplicaCommand.Local {
        UNTIL_NEXT_CHECK,
        UNTIL_NEXT_NEWS,
        FOR_DRAINING,
        FOR_DRAINING_UNLESS_AWAITED
    }

    record StartEnded(Outcome outcome) implements ReplicaCommand.Local {}

    private enum WorkIsIdle implements ReplicaCommand.Local {
        INSTANCE
    }

    /** How often a replica that drains checks whether callers still wait beyond its deadline, and what it should tell its host. */
    private static final Duration AWAITED_INTERVAL = Duration.ofSeconds(1);

    private final ActorContext<ReplicaCommand> context;
    private final TimerScheduler<ReplicaCommand> timers;
    private final ReplicaId replica;
    private final ReplicaVersion version;
    private final Duration gracefulShutdownTimeout;
    private final GuardedHandler handler;
    private final ActorRef<HostCommand> host;
    private final RequestGauge gauge;
    private final Fitness fitness;
    /** Runs tasks even while user code blocks the replica's thread. */
    private final AbandonedRequests.Timer timer;

    private final Work work;
    private final Answers answers;
    private final FailedStarts failedStarts;
    private final ReplicaLog log;
    private final ReplicaEnd end;
    private final ActorDrain actorDrain;
    private boolean hasDrained;
    private String toldWait = "";

    public static Props props(String dispatcher) {
        return MailboxSelector.fromConfig(ReplicaMailbox.CONFIG_PATH).withDispatcherFromConfig(dispatcher);
    }

    /**
     * Creates the handler on the new actor's thread; tells the host if that fails.
     *
     * @param gauge tells the host how busy the replica is
     * @param failedStarts of the host's replicas
     */
    public static Behavior<ReplicaCommand> create(
            ReplicaId replica,
            ReplicaSpec spec,
            HandlerFactories factories,
            ActorRef<HostCommand> host,
            RequestGauge gauge,
            FailedStarts failedStarts) {
        return Behaviors.setup(context -> create(
                replica,
                spec,
                factories,
                host,
                gauge,
                failedStarts,
                new ReplicaOrigin(replica.deployment(), CallGraph.of(context.getSystem()))));
    }

    /** The replica of an actor that a local pool has started. */
    public static Behavior<ReplicaCommand> create(
            PoolRoutee routee, ActorRef<HostCommand> host, FailedStarts failedStarts) {
        return create(
                routee.replica(),
                routee.family().spec(),
                routee.factories(),
                host,
                routee.gauge(),
                failedStarts,
                routee.origin());
    }

    private static Behavior<ReplicaCommand> create(
            ReplicaId replica,
            ReplicaSpec spec,
            HandlerFactories factories,
            ActorRef<HostCommand> host,
            RequestGauge gauge,
            FailedStarts failedStarts,
            ReplicaOrigin origin) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            ReplicaLog log = new ReplicaLog(replica.toString());
            try {
                SpawningContext userContext = SpawningContext.of(replica, spec, context, host, gauge, origin);
                GuardedHandler handler = GuardedHandler.create(
                        spec.handler(), factories, userContext, context.getSelf(), gauge.thread());
                if (handler.isRoutee()) {
                    gauge.setRoutee(handler.routeeTraits());
                } else if (handler.asActor() != null) {
                    gauge.setActor();
                }
                log.setOfRouters(handler.isRoutee());
                return new ReplicaActor(context, timers, replica, spec, handler, host, gauge, failedStarts, log)
                        .start(userContext);
            } catch (HandlerUnusableException e) {
                log.startFailed(
                        Failures.message(e), failedStarts.failed(replica.deployment(), spec.version()), e.getCause());
                host.tell(new ReplicaNews.Failed(replica, Failures.message(e)));
                return Behaviors.stopped();
            }
        }));
    }

    private ReplicaActor(
            ActorContext<ReplicaCommand> context,
            TimerScheduler<ReplicaCommand> timers,
            ReplicaId replica,
            ReplicaSpec spec,
            GuardedHandler handler,
            ActorRef<HostCommand> host,
            RequestGauge gauge,
            FailedStarts failedStarts,
            ReplicaLog log) {
        this.context = context;
        this.timers = timers;
        this.replica = replica;
        this.version = new ReplicaVersion(replica, spec.version(), handler, log);
        this.gracefulShutdownTimeout = spec.gracefulShutdownTimeout();
        this.handler = handler;
        this.host = host;
        this.gauge = gauge;
        this.fitness = new Fitness(why -> {
            log.needsReplacing(why);
            host.tell(new ReplicaNews.NeedsReplacing(replica, why));
        });
        this.timer = AbandonedRequests.Timer.of(context.getSystem());
        this.failedStarts = failedStarts;
        this.log = log;
        ActorRef<ReplicaCommand> self = context.getSelf();
        this.answers = new Answers(
                replica, context.getSystem(), log, System::nanoTime, () -> self.tell(ServedCalls.Signal.ANSWER_SENT));
        int slots = spec.maxOngoingRequests();
        Duration limit = Duration.ofMillis(spec.abandonedRequestMillis());
        Work.Site site = new Work.Site(
                replica,
                slots,
                gauge,
                new AbandonedRequests(slots, limit, System::nanoTime, timer, gauge, fitness::requestsHang),
                context.getSystem(),
                CurrentReplica.executor(self, context.getExecutionContext()),
                () -> self.tell(WorkIsIdle.INSTANCE));
        this.work = handler.ownWork(site)
                .orElseGet(() -> new ServedCalls(site, context, timers, handler, answers, fitness, host::tell));
        this.actorDrain = new ActorDrain(self, timers, gracefulShutdownTimeout, handler, log);
        this.end = new ReplicaEnd(context, timers, gracefulShutdownTimeout, handler, work, answers, log);
    }

    private Behavior<ReplicaCommand> start(ReplicaContext userContext) {
        context.pipeToSelf(handler.start(userContext), (outcome, never) -> new StartEnded(outcome));
        return starting();
    }

    private Behavior<ReplicaCommand> starting() {
        return phase(true)
                .onMessage(Execute.class, execute -> refuse(execute, false))
                .onMessage(StartEnded.class, this::onStartEnded)
                .onMessageEquals(Order.DRAIN, () -> drainInTime(true))
                .onMessageEquals(Order.DRAIN_WITHOUT_DEADLINE, () -> drain(true))
                .onMessageEquals(Order.DRAIN_AWAITING_CALLS, () -> drainAwaitingCalls(true))
                .onAnyMessage(this::toWork)
                .build();
    }

    private Behavior<ReplicaCommand> running() {
        return phase(false)
                .onMessage(Execute.class, this::toWork)
                .onMessage(Reconfigure.class, order -> {
                    host.tell(version.change(order));
                    return Behaviors.same();
                })
                .onMessageEquals(TimeIsOver.UNTIL_NEXT_CHECK, this::check)
                .onMessageEquals(Order.DRAIN, () -> drainInTime(false))
                .onMessageEquals(Order.DRAIN_WITHOUT_DEADLINE, () -> drain(false))
                .onMessageEquals(Order.DRAIN_AWAITING_CALLS, () -> drainAwaitingCalls(false))
                .onAnyMessage(this::toWork)
                .build();
    }

    private Behavior<ReplicaCommand> draining(boolean startPending) {
        return phase(startPending)
                .onMessage(Execute.class, execute -> onLateRequest(execute, startPending))
                .onMessage(StartEnded.class, ended -> draining(false)) // whether it started or failed
                .onMessageEquals(Order.DRAIN, this::beginDeadline)
                .onMessageEquals(TimeIsOver.UNTIL_NEXT_NEWS, this::tellWait)
                .onMessageEquals(TimeIsOver.FOR_DRAINING, () -> {
                    actorDrain.timeIsOver();
                    return onDeadline();
                })
                .onMessageEquals(
                        TimeIsOver.FOR_DRAINING_UNLESS_AWAITED,
                        () -> work.isAwaited() ? awaitCalls(AWAITED_INTERVAL) : onDeadline())
                .onAnyMessage(message -> {
                    toWork(message);
                    return reportIfDrained();
                })
                .build();
    }

    /** Messages that are handled alike until it stops. */
    private BehaviorBuilder<ReplicaCommand> phase(boolean startPending) {
        return BehaviorBuilder.<ReplicaCommand>create()
                .onMessageEquals(Order.STOP, () -> end.begin("was stopped", startPending))
                .onSignal(ChildFailed.class, ended -> fail(describe(ended.getRef(), ended.getCause()), startPending))
                .onSignal(
                        Terminated.class,
                        ended -> actorDrain.awaitsEndOf(ended.getRef()) && !handler.isOfLocalPool()
                                ? reportIfDrained()
                                : fail(describe(ended.getRef(), null), startPending))
                .onSignal(PostStop.class, signal -> end.onPostStop());
    }

    private Behavior<ReplicaCommand> onStartEnded(StartEnded ended) {
        Throwable failure = ended.outcome().failure();
        if (failure != null && handler.isOfLocalPool()) {
            return endFailed("its actor has ended", false);
        }
        if (failure != null) {
            end.leaveOutOfLog();
            String detail = "the handler could not start: " + Failures.rootCause(failure);
            log.startFailed(detail, failedStarts.failed(replica.deployment(), version.name()), failure);
            return endFailed(detail, false);
        }
        failedStarts.forget(replica.deployment());
        work.begin();
        if (gauge.actor() instanceof ActorInbox inbox) {
            actorDrain.follow(inbox.life());
        }
        log.started();
        if (handler.isReconfigurable()) {
            host.tell(version.news());
        }
        host.tell(new ReplicaNews.Started(replica));
        if (handler.hasCheck()) {
            timers.startTimerWithFixedDelay(TimeIsOver.UNTIL_NEXT_CHECK, Fitness.CHECK_INTERVAL);
        }
        return running();
    }

    private Behavior<ReplicaCommand> check() {
        fitness.check(handler, timer);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> toWork(ReplicaCommand message) {
        if (!actorDrain.receive(message) && !work.receive(message)) {
            answers.cannotBeCalled(message);
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onLateRequest(Execute execute, boolean startPending) {
        if (execute.routed().isEmpty() || startPending || hasDrained || !actorDrain.takesMessages()) {
            return refuse(execute, true);
        }
        actorDrain.messageArrives();
        toWork(execute);
        return reportIfDrained();
    }

    private Behavior<ReplicaCommand> refuse(Execute execute, boolean draining) {
        answers.refuse(execute, draining, false);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> drainInTime(boolean startPending) {
        beginDeadline();
        return drain(startPending);
    }

    private Behavior<ReplicaCommand> beginDeadline() {
        work.hurry();
        actorDrain.limit();
        timers.startSingleTimer(TimeIsOver.FOR_DRAINING, gracefulShutdownTimeout);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> drainAwaitingCalls(boolean startPending) {
        awaitCalls(gracefulShutdownTimeout);
        return drain(startPending);
    }

    private Behavior<ReplicaCommand> awaitCalls(Duration time) {
        timers.startSingleTimer(TimeIsOver.FOR_DRAINING, TimeIsOver.FOR_DRAINING_UNLESS_AWAITED, time);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onDeadline() {
        work.drainTimedOut();
        return reportIfDrained();
    }

    private Behavior<ReplicaCommand> drain(boolean startPending) {
        log.draining();
        timers.cancel(TimeIsOver.UNTIL_NEXT_CHECK);
        timers.startTimerWithFixedDelay(TimeIsOver.UNTIL_NEXT_NEWS, AWAITED_INTERVAL);
        work.drain();
        reportIfDrained();
        return draining(startPending);
    }

    private Behavior<ReplicaCommand> tellWait() {
        String why = work.isIdle() ? actorDrain.awaited() : work.openEnded();
        if (!why.equals(toldWait)) {
            toldWait = why;
            host.tell(new ReplicaNews.Waits(replica, why));
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> reportIfDrained() {
        if (!hasDrained && work.isIdle() && actorDrain.isOver()) {
            hasDrained = true;
            timers.cancel(TimeIsOver.UNTIL_NEXT_NEWS);
            timers.cancel(TimeIsOver.FOR_DRAINING);
            log.drained();
            host.tell(new ReplicaNews.Drained(replica));
        }
        return Behaviors.same();
    }

    /** In a local pool, the end of an actor is the program's business, and Akka logs its exceptions. */
    private Behavior<ReplicaCommand> fail(String detail, boolean startPending) {
        if (!handler.isOfLocalPool()) {
            log.failed(detail);
        }
        return endFailed(detail, startPending);
    }

    private Behavior<ReplicaCommand> endFailed(String detail, boolean startPending) {
        host.tell(new ReplicaNews.Failed(replica, detail));
        work.crashed();
        return end.begin("failed", startPending);
    }

    private static String describe(ActorRef<Void> ended, @Nullable Throwable cause) {
        String name = "the actor " + ended.path().name();
        return cause == null ? name + " stopped itself" : name + " failed: " + Failures.rootCause(cause);
    }
}
