package io.swell.replica.serving;

import akka.Done;
import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.RequestInterceptor;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CallGraph;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.gate.GatedJob;
import io.swell.replica.routees.HostedActor;
import io.swell.replica.serving.GuardedHandler.Outcome;
import io.swell.replica.turns.ActorInbox;
import io.swell.replica.turns.Puller;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.DeclineSlot;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.protocol.service.ServiceCall.Returned;
import io.swell.shared.protocol.service.StreamCall.Opened;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.Interceptors;
import io.swell.shared.transport.LocalActors;
import io.swell.shared.transport.OutgoingStream;
import io.swell.shared.transport.StreamReader;
import io.swell.shared.transport.StreamSender;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the calls of one replica: admits requests, runs the handler, and answers each exactly once, unless the JVM dies.
 *
 * <p>Its monitor guards it, since an actor's requests need not pass the replica's mailbox: a handle of this JVM has them admitted on its own
 * thread, and the actor ends them on its own. Only the replica's thread may use the context, apart from {@code scheduleOnce}.
 */
public final class ServedCalls implements Work {

    private sealed interface Own extends ReplicaCommand.Local, DeadLetterSuppression {}

    public enum Signal implements Own {
        /** An answer that had to wait was sent. */
        ANSWER_SENT,
        HOLD_IS_OVER,
        REVIEW,
        /** The host has raised its limit, or the handler's actor has news. */
        MORE_ALLOWED,
        /** Follows the messages that had arrived when a long call of the handler returned. */
        AFTER_LONG_CALL
    }

    private record RequestEnded(ActiveRequest request, Outcome outcome) implements Own {}

    private record StreamEnded(ActorRef<Void> actor) implements Own {}

    private record StreamFailed(ActiveRequest request, Throwable failure) implements Own {}

    private record StreamCancelled(ActiveRequest request) implements Own {}

    /** Connects the sender of a stream with its request. */
    private record StreamOwner(
            ActiveRequest request, Executor threads, ActorRef<ReplicaCommand> replica, Consumer<TypedValue> localCheck)
            implements StreamSender.Owner {
        @Override
        public void execute(Runnable task) {
            threads.execute(task);
        }

        @Override
        public void within(Runnable userCode) {
            request.runWithin(userCode);
        }

        @Override
        public void passesLocally(TypedValue element) {
            localCheck.accept(element);
        }

        @Override
        public void failed(Throwable failure) {
            replica.tell(new StreamFailed(request, failure));
        }

        @Override
        public void cancelled() {
            request.streamEnds();
            request.markGivenUp();
            replica.tell(new StreamCancelled(request));
            threads.execute(() -> within(request::abandon));
        }
    }

    /** Callbacks for an abandoned request run on another thread if the replica's is blocked for so long. */
    private static final Duration BLOCKED = Duration.ofMillis(50);

    /** How often it looks for what is overdue. */
    private static final Duration REVIEW_INTERVAL = Duration.ofMillis(100);

    private final Site site;
    private final ReplicaId replica;
    private final ActorContext<ReplicaCommand> context;

    private final GuardedHandler handler;
    private final Answers answers;
    private final Fitness fitness;
    private final Consumer<ReplicaNews> host;
    private final ReplicaLog log;
    private final RunningRequests requests;

    private final BlockingCalls blockingCalls;
    private final LocalChecks localChecks;
    private final CallGraph graph;
    private final List<RequestInterceptor> interceptors;
    private final Executor streamThreads;
    private final SlotLine line = new SlotLine();
    private final ReplicaMailbox.Link mailbox = new ReplicaMailbox.Link(this::onAbandonArrives);

    private final MessageDoor door;
    private final GatePass gate;

    /** Null unless the handler is an actor, and has started. */
    private @Nullable ActorWatch actor;

    /** Null unless that actor is behind routers. */
    private volatile @Nullable LocalHandles local;

    private boolean hasBegun;
    private boolean isOver;
    private boolean isHoldTimed;
    private boolean isHurried;
    private boolean isDraining;
    private boolean isReviewPlanned;
    private boolean hasReportedCycle;

    public ServedCalls(
            Site site,
            ActorContext<ReplicaCommand> context,
            TimerScheduler<ReplicaCommand> timers,
            GuardedHandler handler,
            Answers answers,
            Fitness fitness,
            Consumer<ReplicaNews> host) {
        this.site = site;
        this.replica = site.replica();
        this.context = context;

        this.handler = handler;
        this.answers = answers;
        this.fitness = fitness;
        this.host = host;
        this.log = new ReplicaLog(replica.toString());
        HostedActor<?> hosted = handler.asActor();
        this.requests = new RunningRequests(
                site.slots(),
                site.gauge(),
                site.abandoned(),
                request -> answers.setAside(request.execute()),
                hosted == null ? null : hosted::endAsk);
        this.blockingCalls = new BlockingCalls(
                site.slots(),
                () -> context.getSelf().tell(Signal.AFTER_LONG_CALL),
                perCall -> host.accept(new ReplicaNews.Blocked(replica, handler.className(), perCall)));
        this.localChecks = new LocalChecks(
                PayloadFormat.get(site.system()),
                (method, finding) -> host.accept(new ReplicaNews.OnlyLocal(replica, method, finding)));
        this.graph = CallGraph.of(site.system());
        this.interceptors = Interceptors.get(site.system()).of(RequestInterceptor.class);
        this.streamThreads = handler.streamThreads();
        this.door = new MessageDoor(timers, answers, handler.isRoutee());
        this.gate = new GatePass(site.gauge());
    }

    @Override
    public synchronized void begin() {
        hasBegun = true;
        context.getSelf().tell(mailbox);
        actor = site.gauge().actor() instanceof ActorInbox inbox
                ? new ActorWatch(inbox, site, requests, door, gate, answers)
                : null;
        site.gauge().whenAllowedMore(() -> context.getSelf().tell(Signal.MORE_ALLOWED));
        if (site.gauge().actor() instanceof ActorInbox inbox && inbox.puller() != null) {
            LocalHandles handles = new LocalHandles(this, inbox, inbox.puller());
            local = handles;
            answers.preferSeatsOf(handles);
            LocalActors.of(site.system()).add(replica, handles);
        }
    }

    /** See {@link LocalActor.Taker#admit}. A replica that ends gets them through its mailbox, since its actor must notice them. */
    synchronized void take(Queue<Execute> offered) {
        for (Execute execute = offered.poll(); execute != null; execute = offered.poll()) {
            if (isDraining || isOver) {
                context.getSelf().tell(execute);
            } else {
                admit(execute, System.nanoTime());
                admitEarly(execute.replyTo());
                afterEvent();
            }
        }
    }

    /** See {@link LocalActor.Taker#adopt}. */
    synchronized boolean adopt(Execute execute, Puller.Quick quick) {
        if (isOver) {
            return false;
        }
        long nowNanos = System.nanoTime();
        Objects.requireNonNull(actor).arrives(execute, nowNanos);
        GatedJob job = gate.force(execute, nowNanos);
        ActiveRequest request = begin(execute, job, nowNanos);
        if (job != null) {
            job.isOn(quick.thread(), nowNanos);
        }
        request.deliveredAs(quick.delivery());
        quick.delivery().request = request;
        actor.inbox.isBooked(quick.delivery());
        endLater(request, quick.delivery().end.handle(Outcome::new));
        afterEvent();
        return true;
    }

    synchronized void tookQuickly(int messages, long nanos) {
        site.gauge().tookQuickly(messages, nanos);
        fitness.requestEnded(null);
    }

    @Override
    public synchronized boolean receive(ReplicaCommand message) {
        switch (message) {
            case Execute execute -> {
                admit(execute, mailbox.arrivedNanos(System.nanoTime()));
                admitEarly(execute.replyTo());
            }
            case Own own -> onOwn(own);
            case Abandon order -> {
                if (!requests.abandon(order)) {
                    answers.doesNotHave(order);
                }
            }
            case DeclineSlot declined -> {
                line.decline(declined.handle());
                useFreeSlots();
            }
            case ReplicaCommand.Inquire question -> onInquiry(question);
            case ReplicaCommand.GetActor question -> {
                if (actor != null) {
                    actor.answer(question);
                }
            }
            case ReplicaCommand.MessagesStay stay -> handler.noteStaying(stay.type());
            case MessageDoor.Signal.LINGERING_IS_OVER -> door.close();
            case ReplicaCommand.Local _ -> {} // of the replica's life
        }
        afterEvent();
        return true;
    }

    private void afterEvent() {
        if (!isReviewPlanned && needsReview()) {
            isReviewPlanned = true;
            context.scheduleOnce(REVIEW_INTERVAL, context.getSelf(), Signal.REVIEW);
        }
        LocalHandles handles = local;
        if (handles != null) {
            handles.allowQuick(!isDraining && !isOver && line.isIdle() && interceptors.isEmpty());
        }
    }

    private void onOwn(Own message) {
        switch (message) {
            case RequestEnded ended -> {
                end(ended.request(), ended.outcome());
                useFreeSlots();
            }
            case Signal signal -> onSignal(signal);
            case StreamEnded stream -> {
                requests.streamEnded(stream.actor()).forEach(this::streamsEnded);
                useFreeSlots();
            }
            case StreamFailed stream -> {
                answers.logFailure(stream.request().execute(), stream.failure());
                stream.request().streamFailed(stream.failure());
            }
            case StreamCancelled stream -> {
                requests.streamCancelled(stream.request());
                stream.request().ended(new CancellationException("the stream was cancelled"));
            }
        }
    }

    private void onSignal(Signal signal) {
        switch (signal) {
            case ANSWER_SENT -> {
                requests.answerSent();
                useFreeSlots();
            }
            case HOLD_IS_OVER, MORE_ALLOWED -> {
                isHoldTimed &= signal != Signal.HOLD_IS_OVER;
                followActor(System.nanoTime());
                useFreeSlots();
            }
            case AFTER_LONG_CALL -> blockingCalls.markerArrived();
            case REVIEW -> review(System.nanoTime());
        }
    }

    private void onInquiry(ReplicaCommand.Inquire question) {
        if (actor != null && question.requestId() == 0) {
            actor.answer(question, System.nanoTime());
        } else if (!requests.contains(question.replyTo(), question.requestId())) {
            door.answer(question);
            admitEarly(question.replyTo());
        }
    }

    private boolean needsReview() {
        return actor == null ? requests.areMeasuredSlotsShort() : actor.needsReview(System.nanoTime());
    }

    private void review(long nowNanos) {
        isReviewPlanned = false;
        if (actor != null) {
            fitness.actorHangs(actor.review(host, nowNanos));
        }
        if (site.abandoned().hasLimit() && !handler.isRoutee()) {
            requests.freeLostCalls(isDraining, nowNanos);
        }
        followActor(nowNanos);
        useFreeSlots();
    }

    private void followActor(long nowNanos) {
        if (actor != null) {
            actor.follow(nowNanos);
        }
    }

    private void admitEarly(ActorRef<HandleCommand> handle) {
        for (Execute next = door.next(handle); next != null; next = door.next(handle)) {
            admit(next, System.nanoTime());
        }
    }

    private void admit(Execute execute, long arrivedNanos) {
        if (requests.contains(execute)) {
            log.duplicateIgnored(execute.requestId());
            return;
        }
        if (requests.wasGivenUp(execute)) {
            return; // its handle was told that it does not begin
        }
        long nowNanos = System.nanoTime();
        if (actor != null) {
            actor.arrives(execute, nowNanos);
        }
        if (door.keepsOut(execute)) {
            return;
        }
        if (execute.routed().filter(ReplicaCommand.Routed::broadcast).isPresent()) {
            handler.noteBroadcast();
        }
        CallChain chain = graph.add(execute.chain(), replica.deployment().name(), nowNanos);
        if (execute.routed().filter(ReplicaCommand.Routed::forced).isPresent()) {
            run(execute, gate.force(execute, nowNanos), arrivedNanos, nowNanos);
            return;
        }
        if (requests.hasUnsentAnswers() && answers.areTooMany()) {
            door.refuse(execute, false, false);
        } else if (chain.spareSlots() > 0) {
            admitInCycle(execute, chain, arrivedNanos, nowNanos);
        } else {
            nowNanos = admitInLine(execute, arrivedNanos, nowNanos);
        }
        offerSlots(nowNanos);
    }

    /** It needs a slot of the replica, and room on the node. Returns the time afterwards. */
    private long admitInLine(Execute execute, long arrivedNanos, long nowNanos) {
        int free = requests.freeSlots();
        GatedJob job = free > 0 ? gate.tryPass(execute, nowNanos) : null;
        if (line.admits(execute, job == null && gate.isInUse() ? 0 : free, nowNanos)) {
            return run(execute, job, arrivedNanos, nowNanos);
        }
        if (job != null) {
            job.drop();
        }
        if (gate.lacksHeap()) {
            followActor(nowNanos); // the handle must know that when the message comes back
        }
        door.refuse(execute, false, line.stands(execute));
        return nowNanos;
    }

    /** It does not wait in the line, since the requests that have the slots may wait for it. */
    private void admitInCycle(Execute execute, CallChain chain, long arrivedNanos, long nowNanos) {
        if (requests.freeOwnSlots() <= 0 && !hasReportedCycle) {
            hasReportedCycle = true;
            host.accept(new ReplicaNews.InCycle(replica, chain.cycle()));
        }
        line.decline(execute.replyTo());
        if (requests.freeOwnSlots() > -chain.spareSlots()) {
            run(execute, gate.force(execute, nowNanos), arrivedNanos, nowNanos);
        } else {
            door.refuse(execute, false, false);
        }
    }

    private ActiveRequest begin(Execute execute, @Nullable GatedJob job, long arrivedNanos) {
        ActiveRequest request = new ActiveRequest(
                execute,
                replica,
                graph,
                System::nanoTime,
                arrivedNanos,
                site.gauge().waits());
        if (job != null) {
            request.runAs(job);
        }
        if (!interceptors.isEmpty()) {
            request.interceptWith(interceptors);
        }
        if (site.gauge().isActor()) {
            request.goesStraightToActor();
        }
        requests.begin(request);
        door.taken(execute);
        return request;
    }

    /** Returns the time when the handler returned. */
    private long run(Execute execute, @Nullable GatedJob job, long arrivedNanos, long nowNanos) {
        ActiveRequest request = begin(execute, job, arrivedNanos);
        boolean isChecked = !handler.isOfLocalPool() && localChecks.begins(execute, nowNanos);
        blockingCalls.begins(isChecked ? System.nanoTime() : request.begunNanos());
        request.waits().enter(nowNanos);
        CompletableFuture<Outcome> outcome = handler.handle(() -> read(execute), request);
        long returnedNanos = System.nanoTime();
        blockingCalls.returned(returnedNanos);
        request.waits().leave(outcome.isDone(), returnedNanos);
        if (outcome.isDone()) {
            end(request, outcome.join()); // a message to itself would cost as much as the rest
        } else {
            endLater(request, outcome);
        }
        return returnedNanos;
    }

    private void endLater(ActiveRequest request, CompletableFuture<Outcome> outcome) {
        var _ = outcome.thenAccept(ended -> {
            LocalHandles handles = local;
            site.gauge()
                    .borrowed()
                    .completes(request.begunNanos(), site.system().name());
            if (handles == null || !handles.isEndingTurn() || request.isCall() || !endNow(request, ended)) {
                context.getSelf().tell(new RequestEnded(request, ended));
            }
        });
    }

    /** False during a drain, whose end the replica's actor must notice. */
    private synchronized boolean endNow(ActiveRequest request, Outcome outcome) {
        if (isDraining || isOver) {
            return false;
        }
        end(request, outcome);
        useFreeSlots();
        afterEvent();
        return true;
    }

    private Object read(Execute execute) throws Exception {
        Object request = answers.read(execute);
        if (execute.request().encodedSize() > 0) {
            blockingCalls.begins(System.nanoTime()); // decoding a large request may take long
        }
        return request;
    }

    private void end(ActiveRequest request, Outcome ended) {
        Outcome outcome = ended.value() instanceof OutgoingStream stream ? open(stream, request) : ended;
        localChecks.ends(request.execute(), outcome.value());
        boolean streaming = keepsSlotForStreams(request, outcome);
        if (!streaming && !requests.end(request)) {
            return;
        }
        if (!isDraining) {
            fitness.requestEnded(outcome.failure());
        }
        if (!streaming) {
            line.ended(request.execute(), request.begunNanos());
            request.ended(outcome.failure());
        }
        request.answered();
        boolean inLine = !isDraining && line.stands(request.execute());
        long nowNanos = System.nanoTime();
        if (outcome.failure() == null) {
            requests.succeeded(request.begunNanos(), nowNanos);
        }
        Optional<RunReceipt> receipt =
                actor == null ? Optional.empty() : actor.ended(request, outcome.failure() != null, nowNanos);
        long waitedMicros = request.waits().end(nowNanos) / 1_000;
        Answers.Notes notes =
                new Answers.Notes(inLine, streaming, waitedMicros, site.gauge().nodeLoad(), receipt);
        if (!answers.answer(request.execute(), outcome, notes)) {
            requests.answerWaits();
        }
    }

    private void streamsEnded(ActiveRequest request) {
        request.streamEnds();
        request.ended(null);
        answers.streamsEnded(request.execute(), request.hasStreamFailed());
    }

    /** The sender is a child of the replica, so its reader learns when that ends. */
    private Outcome open(OutgoingStream stream, ActiveRequest request) {
        boolean isAwaited = !request.isAbandoned() && requests.contains(request.execute());
        if (isAwaited) {
            request.streamBegins();
        }
        StreamOwner owner =
                new StreamOwner(request, streamThreads, context.getSelf(), localChecks.ofElements(request.execute()));
        ActorRef<Object> sender = context.spawnAnonymous(StreamSender.create(stream, owner));
        Opened opened = new Opened(sender, replica.suffix(), stream.routing());
        if (!isAwaited) {
            StreamReader.discard(opened, site.system());
        }
        return new Outcome(opened, null);
    }

    /** Stream refs that no caller waits for are never read. A sender ends by itself, when its writer has. */
    private boolean keepsSlotForStreams(ActiveRequest request, Outcome outcome) {
        Set<ActorRef<Void>> streams = ResponseStreams.of(
                outcome.value() instanceof Returned it ? it.result().local() : outcome.value(), site.system());
        if (streams.isEmpty()
                || (request.isAbandoned() && !(outcome.value() instanceof Opened))
                || !requests.stream(request, streams)) {
            return false;
        }
        streams.forEach(actor -> context.watchWith(actor, new StreamEnded(actor)));
        return true;
    }

    /** Runs on the sender's thread, which must not run user code. */
    private void onAbandonArrives(Abandon order) {
        requests.find(order).filter(request -> !request.isAnswered()).ifPresent(request -> {
            request.markAbandoned();
            ActorSystem<?> system = site.system();
            system.scheduler()
                    .scheduleOnce(
                            BLOCKED,
                            () -> requests.abandon(request, order),
                            system.dispatchers().lookup(DispatcherSelector.blocking()));
        });
    }

    private void useFreeSlots() {
        if (!isDraining) {
            offerSlots(System.nanoTime());
        } else if (requests.withStreams() == 0 && site.abandoned().areTheOnlyRequests()) {
            failAll("was replaced while it had the request, whose caller had given up", false);
        }
    }

    private void offerSlots(long nowNanos) {
        for (SlotLine.Offer offer : line.offers(gate.isClosed() ? 0 : requests.freeSlots(), nowNanos)) {
            answers.offerSlot(offer.handle(), offer.othersWait());
        }
        if (line.holdsSlots() && !isHoldTimed) {
            isHoldTimed = true;
            context.scheduleOnce(SlotLine.HOLD, context.getSelf(), Signal.HOLD_IS_OVER);
        }
    }

    @Override
    public synchronized void drain() {
        isDraining = true;
        gate.leave();
        if (actor != null) {
            actor.drain();
        }
        door.drain(hasBegun);
        useFreeSlots();
        afterEvent();
    }

    @Override
    public synchronized void hurry() {
        isHurried = true;
    }

    @Override
    public synchronized boolean isIdle() {
        return requests.isEmpty() && !door.lingers() && !awaitsReplies();
    }

    @Override
    public synchronized boolean isAwaited() {
        return requests.isAnyAwaited() || requests.withStreams() > 0 || awaitsReplies();
    }

    @Override
    public synchronized String openEnded() {
        if (requests.withStreams() > 0) {
            return "it has open streams";
        }
        if (requests.isEmpty()) {
            return awaitsReplies() ? "it may still reply" : "";
        }
        return actor != null && actor.isStuck() ? "it is stuck" : "";
    }

    private boolean awaitsReplies() {
        return !isHurried && actor != null && actor.mayReply(System.nanoTime());
    }

    @Override
    public synchronized void drainTimedOut() {
        door.close();
        close();
        failAll(
                "did not finish it within graceful-shutdown-timeout, "
                        + site.gauge().gracefulShutdownTimeout().toMillis() + " ms",
                false);
    }

    @Override
    public synchronized void abort(String why) {
        close();
        failAll(why + " while it had the request", false);
    }

    @Override
    public synchronized void crashed() {
        close();
        failAll("failed while it had the request", true);
    }

    private void close() {
        isOver = true;
        LocalHandles handles = local;
        if (handles != null) {
            handles.allowQuick(false);
            LocalActors.of(site.system()).remove(replica, handles);
        }
    }

    /** What the actor has finished or not begun is not lost with the replica. */
    private void endMessages(ActorWatch watch, Answers.Stopped why) {
        watch.giveBack(true);
        for (ActiveRequest request : requests.all()) {
            Delivery delivery = request.delivery();
            if (delivery != null && !request.isCall()) {
                watch.abort(delivery, why);
                if (!(delivery.failure() instanceof Answers.Stopped)) {
                    end(request, new Outcome(Done.done(), delivery.failure()));
                }
            }
        }
    }

    private void failAll(String why, boolean crashed) {
        door.refuseEarly();
        gate.end();
        if (actor != null && handler.isRoutee()) {
            endMessages(actor, new Answers.Stopped("replica " + replica + " " + why));
        }
        List<ActiveRequest> unfinished = requests.endAll();
        if (!unfinished.isEmpty()) {
            log.requestsGivenUp(unfinished.getFirst().requestId(), unfinished.size() - 1, why);
        }
        for (ActiveRequest request : unfinished) {
            answers.stopped(request.execute(), "replica " + replica + " " + why, crashed);
            request.abandon(); // runs callbacks, so that user code can stop its work
            request.ended(new CancellationException("replica " + replica + " " + why));
        }
    }
}
