package io.swell.replica.running;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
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
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.factory.HandlerUnusableException;
import io.swell.replica.running.GuardedHandler.Outcome;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.Failures;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.DeclineSlot;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.trace.CallChain;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One instance of user code: starts, runs, drains and stops. It answers every request exactly once, unless the JVM
 * dies.
 *
 * <p>After it has drained it waits for its host's order to stop. If it cannot start or continue, it tells its host why
 * and ends. Restarting it in place would hide crashes from the controller, which delays starts after failures.
 */
public final class ReplicaActor {

    /** Orders of its host. */
    public enum Order implements ReplicaCommand.Local {
        DRAIN,
        STOP
    }

    private record CheckEnded(Outcome outcome) implements ReplicaCommand.Local {}

    private enum TimeIsOver implements ReplicaCommand.Local {
        FOR_HELD_SLOTS,
        UNTIL_NEXT_CHECK,
        FOR_DRAINING,
        FOR_STOPPING
    }

    private record StartEnded(Outcome outcome) implements ReplicaCommand.Local {}

    private record RequestEnded(ActiveRequest request, Outcome outcome) implements ReplicaCommand.Local {}

    private record StreamEnded(ActorRef<Void> actor) implements ReplicaCommand.Local {}

    /** An answer that had to wait was sent. */
    private enum AnswerSent implements ReplicaCommand.Local {
        INSTANCE
    }

    /** Follows the messages that had arrived when a long call of the handler returned. */
    private enum LongCallMarker implements ReplicaCommand.Local {
        INSTANCE
    }

    private enum JobsEnded implements ReplicaCommand.Local {
        INSTANCE
    }

    private record StopEnded(Outcome outcome) implements ReplicaCommand.Local {}

    /** A check that blocks the thread leads to a replacement after the time that this many failed checks take. */
    private static final Duration LONGEST_BLOCKING_CHECK =
            Fitness.CHECK_INTERVAL.multipliedBy(Fitness.MOST_CHECKS_FAILED);

    private final ActorContext<ReplicaCommand> context;
    private final TimerScheduler<ReplicaCommand> timers;
    private final ReplicaId replica;
    private final String version;
    private final Duration gracefulShutdownTimeout;
    private final GuardedHandler handler;
    private final Runnable beginJobs;
    private final ActorRef<HostCommand> host;
    private final Fitness fitness;
    /** Runs tasks even while user code blocks the replica's thread. */
    private final AbandonedRequests.Timer timer;

    private final AbandonedRequests abandoned;
    private final RunningRequests requests;
    private final BlockingCalls blockingCalls;
    private final SlotLine line = new SlotLine();
    private final CallGraph graph;
    private final Answers answers;
    private final FailedStarts failedStarts;
    private final ReplicaLog log;
    /** Its end is not logged either: starts may fail for days. */
    private boolean hasFailedToStart;

    private boolean awaitsJobs;

    private boolean hasReportedCycle;

    /** Props for its mailbox, in which messages about abandoned requests come first. */
    public static Props props(String dispatcher) {
        return MailboxSelector.fromConfig("akka.actor.mailbox.unbounded-control-aware-queue-based")
                .withDispatcherFromConfig(dispatcher);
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
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            ReplicaLog log = new ReplicaLog(replica.toString());
            try {
                SpawningContext userContext = SpawningContext.of(replica, spec.handlerConfig(), context, host);
                ActorRef<ReplicaCommand> self = context.getSelf();
                GuardedHandler handler = new GuardedHandler(
                        self,
                        gauge.thread()
                                .call(() ->
                                        CurrentReplica.call(self, () -> factories.create(spec.handler(), userContext))),
                        gauge.thread(),
                        new JsonCalls(
                                context.getSystem(),
                                created -> factories.typesOf(replica.deployment(), spec.handler(), created)));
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
        this.version = spec.version();
        this.gracefulShutdownTimeout = spec.gracefulShutdownTimeout();
        this.handler = handler;
        this.beginJobs = () -> handler.jobs().ifPresent(jobs -> jobs.begin(gauge, spec.maxOngoingRequests()));
        this.host = host;
        this.fitness = new Fitness(why -> {
            log.needsReplacing(why);
            host.tell(new ReplicaNews.NeedsReplacing(replica, why));
        });
        this.timer = timerOf(context.getSystem());
        this.abandoned = new AbandonedRequests(
                spec.maxOngoingRequests(),
                Duration.ofMillis(spec.abandonedRequestMillis()),
                System::nanoTime,
                timer,
                gauge.thread(),
                fitness::requestsHang);
        this.requests = new RunningRequests(spec.maxOngoingRequests(), gauge, abandoned);
        ActorRef<ReplicaCommand> self = context.getSelf();
        this.blockingCalls = new BlockingCalls(
                spec.maxOngoingRequests(),
                () -> self.tell(LongCallMarker.INSTANCE),
                perCall -> host.tell(new ReplicaNews.Blocked(replica, handler.className(), perCall)));
        this.answers =
                new Answers(replica, context.getSystem(), log, System::nanoTime, () -> self.tell(AnswerSent.INSTANCE));
        this.graph = CallGraph.of(context.getSystem());
        this.failedStarts = failedStarts;
        this.log = log;
    }

    private static AbandonedRequests.Timer timerOf(ActorSystem<?> system) {
        return (delay, task) -> {
            Cancellable timer = system.scheduler().scheduleOnce(delay, task, system.executionContext());
            return timer::cancel;
        };
    }

    private Behavior<ReplicaCommand> start(ReplicaContext userContext) {
        context.pipeToSelf(handler.start(userContext), (outcome, never) -> new StartEnded(outcome));
        return starting();
    }

    private Behavior<ReplicaCommand> starting() {
        return phase(true)
                .onMessage(Execute.class, execute -> refuse(execute, false))
                .onMessage(StartEnded.class, this::onStartEnded)
                .onMessageEquals(Order.DRAIN, () -> drain(true))
                .onMessageEquals(Order.STOP, () -> stop("was stopped", true))
                .build();
    }

    private Behavior<ReplicaCommand> running() {
        return phase(false)
                .onMessage(Execute.class, this::onExecute)
                .onMessage(RequestEnded.class, this::onRequestEnded)
                .onMessage(StreamEnded.class, this::onStreamEnded)
                .onMessage(AnswerSent.class, sent -> onAnswerSent())
                .onMessage(DeclineSlot.class, this::onDeclineSlot)
                .onMessageEquals(TimeIsOver.FOR_HELD_SLOTS, this::offerSlots)
                .onMessageEquals(TimeIsOver.UNTIL_NEXT_CHECK, this::check)
                .onMessageEquals(Order.DRAIN, () -> drain(false))
                .onMessageEquals(Order.STOP, () -> stop("was stopped", false))
                .build();
    }

    private Behavior<ReplicaCommand> draining(boolean startPending) {
        return phase(startPending)
                .onMessage(Execute.class, execute -> refuse(execute, true))
                .onMessage(RequestEnded.class, this::onRequestEndedWhileDraining)
                .onMessage(StreamEnded.class, this::onStreamEndedWhileDraining)
                .onMessage(AnswerSent.class, sent -> onAnswerSentWhileDraining())
                .onMessage(
                        StartEnded.class,
                        ended -> draining(false)) // the handler is not needed any more, whether it started or failed
                .onMessage(JobsEnded.class, ended -> onJobsEnded())
                .onMessageEquals(TimeIsOver.FOR_DRAINING, this::onDrainingTimeout)
                .onMessageEquals(Order.STOP, () -> stop("was stopped", startPending))
                .build();
    }

    /** Waits for the end of the start, stops the handler, then ends; at most until its timeout. */
    private Behavior<ReplicaCommand> stopping() {
        return BehaviorBuilder.<ReplicaCommand>create()
                .onMessage(Execute.class, execute -> refuse(execute, true))
                .onMessage(Abandon.class, this::onAbandon)
                .onMessage(StartEnded.class, ended -> stopHandler())
                .onMessage(StopEnded.class, this::onStopEnded)
                .onMessageEquals(TimeIsOver.FOR_STOPPING, this::onStoppingTimeout)
                .onMessage(ReplicaCommand.class, late -> Behaviors.same())
                .onSignal(PostStop.class, signal -> onPostStop())
                .onSignal(Terminated.class, signal -> Behaviors.same())
                .build();
    }

    /** Messages that are handled alike until it stops. */
    private BehaviorBuilder<ReplicaCommand> phase(boolean startPending) {
        return BehaviorBuilder.<ReplicaCommand>create()
                .onMessage(Abandon.class, this::onAbandon)
                .onMessage(DeclineSlot.class, late -> Behaviors.same())
                .onMessage(CheckEnded.class, this::onCheckEnded)
                .onMessage(LongCallMarker.class, marker -> onLongCallMarker())
                .onSignal(ChildFailed.class, ended -> fail(describe(ended.getRef(), ended.getCause()), startPending))
                .onSignal(Terminated.class, ended -> fail(describe(ended.getRef(), null), startPending))
                .onSignal(PostStop.class, signal -> onPostStop());
    }

    private Behavior<ReplicaCommand> onStartEnded(StartEnded ended) {
        Throwable failure = ended.outcome().failure();
        if (failure != null) {
            hasFailedToStart = true;
            String detail = "the handler could not start: " + Failures.rootCause(failure);
            log.startFailed(detail, failedStarts.failed(replica.deployment(), version), failure);
            return endFailed(detail, false);
        }
        failedStarts.succeeded(replica.deployment());
        beginJobs.run();
        log.started();
        host.tell(new ReplicaNews.Started(replica));
        if (handler.hasCheck()) {
            timers.startTimerWithFixedDelay(TimeIsOver.UNTIL_NEXT_CHECK, Fitness.CHECK_INTERVAL);
        }
        return running();
    }

    private Behavior<ReplicaCommand> check() {
        if (fitness.beginsCheck()) {
            Runnable returned = timer.schedule(LONGEST_BLOCKING_CHECK, fitness::checkBlocks);
            CompletionStage<Outcome> check = handler.check();
            returned.run();
            context.pipeToSelf(check, (outcome, never) -> new CheckEnded(outcome));
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onCheckEnded(CheckEnded ended) {
        fitness.checkEnded(ended.outcome().failure());
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onExecute(Execute execute) {
        if (requests.contains(execute)) {
            log.duplicateIgnored(execute.requestId());
            return Behaviors.same();
        }
        if (requests.wasGivenUp(execute)) {
            return Behaviors.same(); // its handle was told that it does not begin
        }
        long nowNanos = System.nanoTime();
        CallChain chain = graph.add(execute.chain(), replica.deployment().name(), nowNanos);
        if (requests.hasUnsentAnswers() && answers.areTooMany()) {
            answers.refuse(execute, false, false);
        } else if (chain.spareSlots() > 0) {
            onRequestOfCycle(execute, chain);
        } else if (line.admits(execute, requests.freeSlots(), nowNanos)) {
            nowNanos = begin(execute);
        } else {
            answers.refuse(execute, false, line.stands(execute));
        }
        return offerSlots(nowNanos);
    }

    /** It does not wait in the line, since the requests that have the slots may wait for it. */
    private void onRequestOfCycle(Execute execute, CallChain chain) {
        if (requests.freeSlots() <= 0 && !hasReportedCycle) {
            hasReportedCycle = true;
            host.tell(new ReplicaNews.InCycle(replica, chain.cycle()));
        }
        line.decline(execute.replyTo());
        if (requests.freeSlots() > -chain.spareSlots()) {
            begin(execute);
        } else {
            answers.refuse(execute, false, false);
        }
    }

    /** Returns the time when the handler returned. */
    private long begin(Execute execute) {
        ActiveRequest request = new ActiveRequest(execute, replica, graph, log, System::nanoTime);
        requests.begin(request);
        blockingCalls.begins(request.begunNanos());
        CompletableFuture<Outcome> outcome = handler.handle(() -> read(execute), request);
        long returnedNanos = System.nanoTime();
        blockingCalls.returned(returnedNanos);
        if (outcome.isDone()) {
            end(request, outcome.join()); // a message to itself would cost as much as the rest
        } else {
            context.pipeToSelf(outcome, (ended, never) -> new RequestEnded(request, ended));
        }
        return returnedNanos;
    }

    private Object read(Execute execute) throws Exception {
        Object request = answers.read(execute);
        if (execute.request().encodedSize() > 0) {
            blockingCalls.begins(System.nanoTime()); // decoding a large request may take long
        }
        return request;
    }

    private Behavior<ReplicaCommand> onLongCallMarker() {
        blockingCalls.markerArrived();
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onDeclineSlot(DeclineSlot declined) {
        line.decline(declined.handle());
        return offerSlots();
    }

    private Behavior<ReplicaCommand> offerSlots() {
        return offerSlots(System.nanoTime());
    }

    private Behavior<ReplicaCommand> offerSlots(long nowNanos) {
        for (SlotLine.Offer offer : line.offers(requests.freeSlots(), nowNanos)) {
            answers.offerSlot(offer.handle(), offer.othersWait());
        }
        if (line.holdsSlots() && !timers.isTimerActive(TimeIsOver.FOR_HELD_SLOTS)) {
            timers.startSingleTimer(TimeIsOver.FOR_HELD_SLOTS, SlotLine.HOLD);
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> refuse(Execute execute, boolean draining) {
        answers.refuse(execute, draining, false);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onRequestEnded(RequestEnded ended) {
        end(ended.request(), ended.outcome());
        return offerSlots();
    }

    private void end(ActiveRequest request, Outcome outcome) {
        boolean streaming = keepsSlotForStreams(request, outcome);
        if (streaming || requests.end(request)) {
            fitness.requestEnded(outcome.failure());
            if (!streaming) {
                line.ended(request.execute(), request.begunNanos());
            }
            answer(request, outcome, line.stands(request.execute()), streaming);
        }
    }

    /** The streams in a response that no caller waits for are never read. */
    private boolean keepsSlotForStreams(ActiveRequest request, Outcome outcome) {
        Set<ActorRef<Void>> streams = ResponseStreams.of(outcome.value(), context.getSystem());
        if (streams.isEmpty() || request.isAbandoned() || !requests.stream(request, streams)) {
            return false;
        }
        streams.forEach(actor -> context.watchWith(actor, new StreamEnded(actor)));
        return true;
    }

    private void answer(ActiveRequest request, Outcome outcome, boolean inLine, boolean streaming) {
        request.answered();
        if (!answers.answer(request.execute(), outcome, inLine, streaming)) {
            requests.answerWaits();
        }
    }

    private Behavior<ReplicaCommand> onStreamEnded(StreamEnded ended) {
        endStream(ended);
        return offerSlots();
    }

    private Behavior<ReplicaCommand> onStreamEndedWhileDraining(StreamEnded ended) {
        return endStream(ended) ? reportIfDrained() : Behaviors.same();
    }

    /** Returns whether a slot became free. */
    private boolean endStream(StreamEnded stream) {
        List<ActiveRequest> ended = requests.streamEnded(stream.actor());
        ended.forEach(request -> answers.streamsEnded(request.execute()));
        return !ended.isEmpty();
    }

    private Behavior<ReplicaCommand> onAnswerSent() {
        requests.answerSent();
        return offerSlots();
    }

    private Behavior<ReplicaCommand> onAnswerSentWhileDraining() {
        requests.answerSent();
        return reportIfDrained();
    }

    private Behavior<ReplicaCommand> onRequestEndedWhileDraining(RequestEnded ended) {
        boolean streaming = keepsSlotForStreams(ended.request(), ended.outcome());
        boolean wasRunning = streaming || requests.end(ended.request());
        if (wasRunning) {
            answer(ended.request(), ended.outcome(), false, streaming);
        }
        return wasRunning ? reportIfDrained() : Behaviors.same();
    }

    private Behavior<ReplicaCommand> onAbandon(Abandon order) {
        if (!requests.abandon(order)) {
            answers.doesNotHave(order);
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> drain(boolean startPending) {
        log.draining();
        handler.jobs().ifPresent(jobs -> {
            awaitsJobs = true;
            context.pipeToSelf(jobs.finish(), (done, never) -> JobsEnded.INSTANCE);
        });
        timers.cancel(TimeIsOver.FOR_HELD_SLOTS);
        timers.cancel(TimeIsOver.UNTIL_NEXT_CHECK);
        timers.startSingleTimer(TimeIsOver.FOR_DRAINING, gracefulShutdownTimeout);
        reportIfDrained();
        return draining(startPending);
    }

    private Behavior<ReplicaCommand> reportIfDrained() {
        if (!requests.hasStreams() && abandoned.areTheOnlyRequests()) {
            failAll("was replaced while it had the request, whose caller had given up");
        }
        if (requests.isEmpty() && !awaitsJobs) {
            timers.cancel(TimeIsOver.FOR_DRAINING);
            log.drained();
            host.tell(new ReplicaNews.Drained(replica));
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onJobsEnded() {
        awaitsJobs = false;
        return reportIfDrained();
    }

    private Behavior<ReplicaCommand> onDrainingTimeout() {
        if (!requests.isEmpty()) {
            failAll("did not finish it within graceful-shutdown-timeout, " + gracefulShutdownTimeout.toMillis()
                    + " ms");
            reportIfDrained();
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> fail(String detail, boolean startPending) {
        log.failed(detail);
        return endFailed(detail, startPending);
    }

    private Behavior<ReplicaCommand> endFailed(String detail, boolean startPending) {
        host.tell(new ReplicaNews.Failed(replica, detail));
        return stop("failed", startPending);
    }

    private Behavior<ReplicaCommand> stop(String why, boolean startPending) {
        timers.cancelAll();
        timers.startSingleTimer(TimeIsOver.FOR_STOPPING, gracefulShutdownTimeout);
        failAll(why + " while it had the request");
        if (!startPending) {
            stopHandler();
        }
        return stopping();
    }

    private Behavior<ReplicaCommand> stopHandler() {
        context.pipeToSelf(handler.stop(), (outcome, never) -> new StopEnded(outcome));
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onStopEnded(StopEnded ended) {
        logFailedStop(ended.outcome());
        if (!hasFailedToStart) {
            log.stopped();
        }
        return Behaviors.stopped();
    }

    private Behavior<ReplicaCommand> onStoppingTimeout() {
        log.stopOverran(gracefulShutdownTimeout);
        return Behaviors.stopped();
    }

    /** Also called without an order, when the process ends or this actor fails. */
    private Behavior<ReplicaCommand> onPostStop() {
        failAll("ended while it had the request");
        handler.stop().thenAccept(this::logFailedStop);
        return Behaviors.same();
    }

    private void logFailedStop(Outcome outcome) {
        Throwable failure = outcome.failure();
        if (failure != null) {
            log.stopFailed(failure);
        }
    }

    private void failAll(String why) {
        for (ActiveRequest request : requests.endAll()) {
            log.requestGivenUp(request.requestId(), why);
            answers.fail(request.execute(), HandlerFailed.REPLICA_STOPPED, "replica " + replica + " " + why, false);
            request.abandon(); // runs callbacks, so that user code can stop its work
        }
    }

    private static String describe(ActorRef<Void> ended, @Nullable Throwable cause) {
        String name = "the handler's actor " + ended.path().name();
        return cause == null ? name + " ended" : name + " failed: " + Failures.rootCause(cause);
    }
}
