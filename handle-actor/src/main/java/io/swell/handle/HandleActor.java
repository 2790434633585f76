package io.swell.handle;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.swell.handle.directory.DirectoryNotice;
import io.swell.handle.directory.DirectoryNotice.ReplicaEnded;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.SubscribeHandle;
import io.swell.handle.routing.CallEvent;
import io.swell.handle.routing.OngoingRequests;
import io.swell.handle.routing.PendingRequest;
import io.swell.handle.routing.ReplicaLoad;
import io.swell.handle.routing.RunningReplicas;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.HandleId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.Call;
import io.swell.shared.protocol.HandleCommand.Cancel;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Sends the requests of one handle to replicas and answers each exactly once. {@link OngoingRequests} keeps their
 * state; {@link RequestDispatcher} decides when they are sent, and to which replica.
 *
 * <p>If it ends, its callers receive a failure and its slots are released; answers of replicas are ignored then.
 */
public final class HandleActor extends AbstractBehavior<HandleCommand> {

    /** A slot may be free for this handle, which is first in the queue of its process. */
    private enum SlotFreed implements HandleCommand.Local {
        INSTANCE
    }

    /**
     * The process leaves the cluster: refuses new requests, and reports when every caller has been answered. A handle that a
     * replica opened works until that replica has finished its requests, which may need it.
     *
     * @param replicasRemain whether another node runs replicas; otherwise all handles refuse, and waiting requests fail at once
     */
    public record StopAccepting(boolean replicasRemain, ActorRef<Done> replyTo) implements HandleCommand.Local {}

    /** The handle is no longer used: ends when every caller has been answered and all streams have ended. */
    enum Close implements HandleCommand.Local {
        INSTANCE,
        /** All calls that were sent before have arrived. */
        CALLS_HAVE_ARRIVED
    }

    /** Names the owner of the handle, and the code to run when that actor has ended. */
    record EndWith(ActorRef<?> owner, Runnable ending) implements HandleCommand.Local {}

    private record OwnerEnded(Runnable ending) implements HandleCommand.Local {}

    /** Much longer than a call takes to arrive from a thread of this process. */
    private static final Duration ARRIVAL_TIME = Duration.ofMillis(100);

    /** A waiting request needs about a kilobyte beside its content; all together may take about an eighth of the heap. */
    private static final long MOST_WAITING = Runtime.getRuntime().maxMemory() / (8 * 1_024);

    private static final String LEAVING = "this process is leaving";

    private static final Tracing TRACING = Tracing.ofProcess();

    private final HandleId id;
    private final HandleSettings settings;
    private final HandleRegistry registry;
    private final LongSupplier nanoTime;
    private final ReplicaMessages replicaMessages;
    private final DueTimer timer;
    private final OngoingRequests ongoing;
    private final RequestDispatcher dispatcher;
    private final long mostWaiting;
    private boolean hasOwner;
    private boolean leaving;
    private boolean waitsInVain;
    private boolean closed;
    private List<ActorRef<Done>> awaitingAllAnswers = List.of();

    /**
     * A handle.
     *
     * @param nanoTime {@link System#nanoTime()} or a test's
     * @param random for this handle only, or thread-safe
     */
    public static Behavior<HandleCommand> create(
            HandleId id,
            HandleSettings settings,
            ActorRef<DirectoryCommand> directory,
            HandleRegistry registry,
            LongSupplier nanoTime,
            RandomGenerator random) {
        return create(id, settings, directory, registry, nanoTime, random, MOST_WAITING);
    }

    /** @param mostWaiting most requests that may wait in all handles of this JVM */
    static Behavior<HandleCommand> create(
            HandleId id,
            HandleSettings settings,
            ActorRef<DirectoryCommand> directory,
            HandleRegistry registry,
            LongSupplier nanoTime,
            RandomGenerator random,
            long mostWaiting) {
        return Behaviors.setup(context -> {
            LoadMeter meter = new LoadMeter(nanoTime.getAsLong());
            registry.register(id, meter, context.getSelf());
            directory.tell(new SubscribeHandle(id.deployment(), context.getSelf()));
            return new HandleActor(context, id, settings, registry, meter, nanoTime, random, mostWaiting);
        });
    }

    private HandleActor(
            ActorContext<HandleCommand> context,
            HandleId id,
            HandleSettings settings,
            HandleRegistry registry,
            LoadMeter meter,
            LongSupplier nanoTime,
            RandomGenerator random,
            long mostWaiting) {
        super(context);
        this.mostWaiting = mostWaiting;
        this.id = id;
        this.settings = settings;
        this.registry = registry;
        this.nanoTime = nanoTime;
        this.replicaMessages = new ReplicaMessages(context, id, nanoTime);
        this.timer = new DueTimer(context);
        this.ongoing =
                new OngoingRequests(id.deployment(), meter, Nanos.of(settings.abandonInterval()), new Reporter());
        ActorRef<HandleCommand> self = context.getSelf();
        this.dispatcher = new RequestDispatcher(ongoing, replicaMessages, random, () -> self.tell(SlotFreed.INSTANCE));
    }

    /** One case for all messages: separate cases would cost each idle handle about 390 bytes. */
    @Override
    public Receive<HandleCommand> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onCommand)
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    private Behavior<HandleCommand> onCommand(HandleCommand command) {
        long now = nanoTime.getAsLong();
        if (command instanceof Call call) {
            onCall(call, now);
        } else if (command instanceof Cancel cancel) {
            onCancel(cancel, now);
        } else if (command instanceof RequestCompleted completed) {
            onRequestCompleted(completed, now);
        } else if (command instanceof RequestFailed failed) {
            onRequestFailed(failed, now);
        } else if (command instanceof RequestRefused refused) {
            onRequestRefused(refused, now);
        } else if (command instanceof RequestUnknown unknown) {
            onRequestUnknown(unknown, now);
        } else if (command instanceof SlotOffered offer) {
            dispatcher.onSlotOffered(offer, now);
        } else if (!onLocal(command, now)) {
            return Behaviors.unhandled();
        }
        if (waitsInVain) {
            ongoing.failWaiting(notRunning(LEAVING), now);
        } else if (ongoing.hasWaiting()) {
            dispatcher.replicas().whyNotRunning().ifPresent(why -> ongoing.failWaiting(notRunning(why), now));
        }
        dispatcher.nextDue().ifPresent(due -> timer.fireBy(due, now));
        reportIfAllAreAnswered();
        return closed && ongoing.unanswered() == 0 && !ongoing.hasStreams() ? Behaviors.stopped() : this;
    }

    private boolean onLocal(HandleCommand command, long now) {
        if (command instanceof RoutesChanged changed) {
            onRoutesChanged(changed, now);
        } else if (command instanceof ReplicaEnded ended) {
            onReplicaEnded(ended, now);
        } else if (command instanceof DirectoryNotice.ReplicasUnreachable) {
            ongoing.retryUnreachable(now);
            dispatcher.dispatch(now);
        } else if (command instanceof DueTimer.Due due) {
            onDue(due, now);
        } else if (command instanceof StopAccepting stop) {
            onStopAccepting(stop);
        } else if (command == Close.INSTANCE) {
            getContext().scheduleOnce(ARRIVAL_TIME, getContext().getSelf(), Close.CALLS_HAVE_ARRIVED);
        } else if (command == Close.CALLS_HAVE_ARRIVED) {
            closed = true;
        } else if (command instanceof EndWith with) {
            hasOwner = true;
            getContext().unwatch(with.owner()); // Akka refuses a second message for an actor that is watched
            getContext().watchWith(with.owner(), new OwnerEnded(with.ending()));
        } else if (command instanceof OwnerEnded ended) {
            ended.ending().run();
        } else if (command == SlotFreed.INSTANCE) {
            dispatcher.dispatch(now);
        } else {
            return false;
        }
        return true;
    }

    private void onCall(Call call, long now) {
        long timeout = Nanos.of(call.timeout().orElse(settings.requestTimeout()));
        PendingRequest request = new PendingRequest(
                call.request(), call.context(), call.chain(), call.idempotent(), call.replyTo()::tell, now, timeout);
        call.ticket().setNote(request);
        Optional<String> why = whyNotAccepting();
        if (why.isPresent()) {
            ongoing.reject(request, notRunning(why.get()), now);
            return;
        }
        if (timeout == 0 || !dispatcher.sendAtOnce(request, now)) {
            letWait(request, now);
        }
    }

    private void onCancel(Cancel cancel, long now) {
        if (cancel.ticket().note() instanceof PendingRequest request) {
            dispatcher.cancel(request, now);
        }
    }

    private void letWait(PendingRequest request, long now) {
        boolean isMemoryFull = OngoingRequests.waitingInJvm() >= mostWaiting;
        boolean isFirst = request.chain().rank() > ongoing.highestRank();
        if (!ongoing.queue(
                request, isMemoryFull ? 0 : dispatcher.replicas().limits().maxQueuedRequests(), now)) {
            String why = isMemoryFull
                    ? mostWaiting + " requests wait in this process already, which is the limit for its memory"
                    : "";
            count(isMemoryFull ? CallEvent.REFUSED_MEMORY : CallEvent.REFUSED_QUEUE_FULL);
            ongoing.reject(request, ongoing.rejection(why), now);
            return;
        }
        if (dispatcher.replicas().isEmpty() || ongoing.hasGrownALot()) {
            registry.urgent(id.deployment());
        }
        if (isFirst) {
            dispatcher.dispatch(now);
        }
    }

    private void onRequestCompleted(RequestCompleted completed, long now) {
        onAnswer(
                completed.requestId(),
                completed.inLine(),
                completed.streaming(),
                () -> replicaMessages.read(completed.response()),
                now);
    }

    private void onRequestFailed(RequestFailed failed, long now) {
        HandleLog.handlerFailed(id, failed);
        onAnswer(
                failed.requestId(),
                failed.inLine(),
                false,
                () -> new HandlerFailed(id.deployment(), failed.errorType(), failed.message()),
                now);
    }

    private void onAnswer(
            long requestId, boolean inLine, boolean streaming, Supplier<RequestOutcome> outcome, long now) {
        ReplicaLoad replica = ongoing.replicaOf(requestId);
        if (replica == null) {
            HandleLog.unexpectedAnswer(id, requestId);
            return;
        }
        if (inLine) {
            replica.standInLine(now, Nanos.of(settings.refusalBackoffMax()));
        } else {
            replica.leaveLine();
        }
        if (streaming) {
            ongoing.answeredWithStreams(requestId, outcome, now);
        } else {
            ongoing.answered(requestId, outcome, now);
        }
        dispatcher.onSlotFreed(now);
    }

    private void onRequestRefused(RequestRefused refused, long now) {
        ReplicaLoad replica = ongoing.refused(refused.requestId(), now);
        if (replica == null) {
            HandleLog.unexpectedAnswer(id, refused.requestId());
            return;
        }
        HandleLog.refused(id, refused.replica(), refused.draining());
        if (refused.draining()) {
            replica.drains();
        } else if (refused.inLine()) {
            replica.leaveLine(); // may use an offer that was missed
            replica.standInLine(now, Nanos.of(settings.refusalBackoffMax()));
        } else {
            replica.refused(now, Nanos.of(settings.refusalBackoffMin()), Nanos.of(settings.refusalBackoffMax()));
        }
        dispatcher.replicas().whyNotRunning().ifPresent(why -> ongoing.failWaiting(notRunning(why), now));
        dispatcher.onSlotFreed(now);
    }

    private void onRequestUnknown(RequestUnknown unknown, long now) {
        if (ongoing.unknown(unknown.requestId(), now)) {
            dispatcher.onSlotFreed(now);
        } else {
            HandleLog.unexpectedAnswer(id, unknown.requestId());
        }
    }

    private void onRoutesChanged(RoutesChanged changed, long now) {
        dispatcher.use(changed.routes());
        dispatcher.replicas().whyNotRunning().ifPresent(why -> {
            if (ongoing.hasWaiting()) {
                HandleLog.notRunning(id, why);
                ongoing.failWaiting(notRunning(why), now);
            }
        });
        dispatcher.dispatch(now);
    }

    private void onReplicaEnded(ReplicaEnded ended, long now) {
        int lost = ongoing.replicaEnded(ended.replica(), now);
        if (lost > 0) {
            HandleLog.lostWithReplica(id, ended.replica(), lost);
            dispatcher.dispatch(now);
        }
    }

    /** Names that the controller has not confirmed are not counted: callers can use any number of them. */
    private void count(CallEvent event) {
        if (dispatcher.replicas().isOfDeployment()) {
            registry.happened(id.deployment(), event);
        }
    }

    private final class Reporter implements OngoingRequests.Listener {

        @Override
        public void answered(CallContext context, RequestOutcome outcome, long waitedNanos, long tookNanos) {
            TRACING.waited(context, tookNanos, waitedNanos);
            RunningReplicas replicas = dispatcher.replicas();
            boolean isLate =
                    waitedNanos > replicas.limits().sloWait().map(Nanos::of).orElse(Nanos.LONGEST);
            registry.answered(new AnsweredRequest(
                    id.deployment(), replicas.isOfDeployment(), context, outcome, waitedNanos, tookNanos, isLate));
        }

        @Override
        public void happened(CallEvent event) {
            count(event);
        }
    }

    private void onDue(DueTimer.Due due, long now) {
        if (timer.fired(due)) {
            dispatcher.dispatch(now);
        }
    }

    private void onStopAccepting(StopAccepting stop) {
        if (hasOwner && stop.replicasRemain()) {
            stop.replyTo().tell(Done.getInstance());
            return;
        }
        leaving = true;
        waitsInVain = !stop.replicasRemain();
        awaitingAllAnswers = new ArrayList<>(awaitingAllAnswers);
        awaitingAllAnswers.add(stop.replyTo());
    }

    private Behavior<HandleCommand> onPostStop() {
        HandleLog.stopped(id, ongoing.unanswered());
        timer.cancel();
        ongoing.failAll(
                begun -> new NotRunning(id.deployment(), "the handle has stopped", begun), nanoTime.getAsLong());
        dispatcher.leave();
        return this;
    }

    private Optional<String> whyNotAccepting() {
        return leaving ? Optional.of(LEAVING) : dispatcher.replicas().whyNotRunning();
    }

    private void reportIfAllAreAnswered() {
        if (!awaitingAllAnswers.isEmpty() && ongoing.unanswered() == 0) {
            awaitingAllAnswers.forEach(replyTo -> replyTo.tell(Done.getInstance()));
            awaitingAllAnswers = List.of();
        }
    }

    private NotRunning notRunning(String why) {
        return new NotRunning(id.deployment(), why);
    }
}
