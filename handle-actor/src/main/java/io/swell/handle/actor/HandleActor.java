package io.swell.handle.actor;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.routing.Routees;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.directory.DirectoryNotice;
import io.swell.handle.directory.DirectoryNotice.ReplicaEnded;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.SubscribeHandle;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.handle.routing.OngoingRequests;
import io.swell.handle.routing.ReplicaReplies;
import io.swell.handle.routing.RequestDispatcher;
import io.swell.handle.routing.Seats;
import io.swell.handle.size.RequestSize;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.Cancel;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.trace.NestedCall;
import io.swell.shared.transport.StreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * Takes one caller's calls to a deployment, or the messages of a {@code RouterGroup}.
 *
 * <ol>
 *   <li><b>Queue.</b> A call waits here until a replica has a free slot.
 *   <li><b>Route.</b> {@link RequestDispatcher} sends it straight to that replica. {@link ReplicaReplies} answers the caller, or retries.
 *   <li><b>Count.</b> {@link OngoingRequests} counts waiting and running calls in a {@link LoadMeter}. The handle registers that meter with
 *       its JVM's {@link MetricsPusherActor}, which reports it to the controller.
 * </ol>
 *
 * <p>The actors of this JVM take the messages of routers themselves, at their {@link Seats}. They run this code on their own threads, so it
 * holds the monitor of its {@code OngoingRequests}.
 *
 * <p>If it ends, its callers receive a failure and its slots are released; answers of replicas are ignored then.
 */
public final class HandleActor extends AbstractBehavior<HandleCommand> {

    /** The local messages of each handle. Those of the directory and of routers have interfaces of their own. */
    sealed interface Own extends HandleCommand.Local
            permits SlotFreed,
                    AwaitLocalPool,
                    LocalPoolHandle.Open,
                    LocalPoolHandle.Command,
                    StopAccepting,
                    HandOver,
                    PassOnBacklog,
                    CountOpen,
                    Close,
                    Nested,
                    EndWith,
                    Outside,
                    OwnerEnded,
                    Refused,
                    ListRoutees,
                    DueTimer.Due,
                    RouterHandle.Open {}

    /** A slot may be free for this handle, which is first in the queue of its process. */
    private enum SlotFreed implements Own {
        INSTANCE
    }

    /**
     * The process leaves the cluster: refuses new requests, and reports when every caller has been answered. A handle that a
     * replica opened works until that replica has finished its requests, which may need it.
     *
     * @param replicasRemain whether another node runs replicas; otherwise all handles refuse, and waiting requests fail at once
     */
    public record StopAccepting(boolean replicasRemain, ActorRef<Done> replyTo) implements Own {}

    /**
     * The process stops, so messages that would wait go to another node, or else into the mailboxes of replicas. Answered when none
     * waits that either could take, and the other node has finished those whose replies come here.
     *
     * @param patience for which those that wait now may still wait for slots
     */
    public record HandOver(Duration patience, ActorRef<Done> replyTo) implements Own {}

    /**
     * The process has begun to stop, and may be killed before its time is over. So a backlog goes to another node, now or as soon as there is one.
     *
     * @param orToMailboxes whether it goes into the mailboxes of replicas if no node takes it
     */
    public record PassOnBacklog(boolean orToMailboxes) implements Own {}

    /** Answered when the handle of a local pool has no open message, and at once by other handles. Unlike a router's, these cannot move. */
    public record AwaitLocalPool(ActorRef<Done> replyTo) implements Own {}

    /** Asks how many calls and streams have been open for at least that time. */
    public record CountOpen(Duration age, boolean withStreams, boolean withMessages, ActorRef<Integer> replyTo)
            implements Own {}

    /** The handle is no longer used: ends when every caller has been answered and all streams have ended. */
    public enum Close implements Own {
        INSTANCE,
        /** All calls that were sent before have arrived. */
        CALLS_HAVE_ARRIVED
    }

    /** A call that another deployment makes. */
    public record Nested(HandleCommand.Call call, NestedCall nested) implements Own {}

    /** Names the owner of the handle, and the code to run when that actor has ended. */
    public record EndWith(ActorRef<?> owner, Runnable ending) implements Own {}

    /** A request that cannot become a call yet begins or ends to wait. */
    public enum Outside implements Own {
        BEGINS,
        ENDS
    }

    /** An {@code Intake} has refused requests. The handle resets their count. */
    public record Refused(AtomicInteger count) implements Own {}

    /** A router has got a {@code GetRoutees}. */
    public record ListRoutees(Consumer<Routees> answer) implements Own {}

    private record OwnerEnded(Runnable ending) implements Own {}

    /** Much longer than a call takes to arrive from a thread of this process. */
    private static final Duration ARRIVAL_TIME = Duration.ofMillis(100);

    /** For all handles of the JVM. One deployment can take a quarter of the heap. */
    private static final WaitingMemory MEMORY = new WaitingMemory(
            Runtime.getRuntime().maxMemory() / 3, request -> RequestSize.of(request, HandleActor.MEMORY::holds));

    /** Akka's pool takes messages until the heap is full. So a local pool refuses them only when that is near, at three quarters. */
    private static final WaitingMemory MEMORY_OF_POOLS = new WaitingMemory(
            Runtime.getRuntime().maxMemory(), request -> RequestSize.of(request, HandleActor.MEMORY_OF_POOLS::holds));

    private static final ExecutionContext SCHEDULERS_THREAD = ExecutionContext.fromExecutor(Runnable::run);

    private static final String LEAVING = "this process is leaving";

    private final HandleId id;
    private final HandleSettings settings;
    private final HandleRegistry pusher;
    private final LongSupplier nanoTime;
    private final ReplicaMessages replicaMessages;
    private final DueTimer timer;
    private final OngoingRequests ongoing;
    private final RequestDispatcher dispatcher;
    private final ReplicaReplies replies;
    /** Null unless it is the handle of routers. */
    private @Nullable RouterHandle router;

    /** Null unless those routers are a local pool. */
    private @Nullable LocalPoolHandle pool;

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
            HandleRegistry pusher,
            LongSupplier nanoTime,
            RandomGenerator random) {
        return create(id, settings, directory, pusher, nanoTime, random, MEMORY);
    }

    /** One for a {@code LocalPoolLink}. */
    public static Behavior<HandleCommand> createForPool(
            HandleId id, HandleSettings settings, ActorRef<DirectoryCommand> directory, HandleRegistry pusher) {
        return create(id, settings, directory, pusher, System::nanoTime, new SplittableRandom(), MEMORY_OF_POOLS);
    }

    static Behavior<HandleCommand> create(
            HandleId id,
            HandleSettings settings,
            ActorRef<DirectoryCommand> directory,
            HandleRegistry pusher,
            LongSupplier nanoTime,
            RandomGenerator random,
            WaitingMemory memory) {
        return Behaviors.setup(context -> {
            LoadMeter meter = new LoadMeter(nanoTime.getAsLong());
            pusher.register(id, meter, context.getSelf());
            directory.tell(new SubscribeHandle(id.deployment(), context.getSelf()));
            return new HandleActor(context, id, settings, pusher, meter, nanoTime, random, memory);
        });
    }

    private HandleActor(
            ActorContext<HandleCommand> context,
            HandleId id,
            HandleSettings settings,
            HandleRegistry pusher,
            LoadMeter meter,
            LongSupplier nanoTime,
            RandomGenerator random,
            WaitingMemory memory) {
        super(context);
        this.id = id;
        this.settings = settings;
        this.pusher = pusher;
        this.nanoTime = nanoTime;
        this.replicaMessages = new ReplicaMessages(context, id, pusher, nanoTime);
        this.timer = new DueTimer(context);
        this.ongoing =
                new OngoingRequests(id.deployment(), meter, new CallReporter(id.deployment(), pusher, this::replicas));
        ActorRef<HandleCommand> self = context.getSelf();
        this.dispatcher = new RequestDispatcher(
                ongoing, settings, memory, replicaMessages, random, () -> self.tell(SlotFreed.INSTANCE));
        this.replies = new ReplicaReplies(dispatcher);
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
        if (command instanceof PackedCalls.Arrived frame) {
            return onFrame(frame);
        }
        Behavior<HandleCommand> next = onEvent(command);
        replicaMessages.admitLocally();
        return next;
    }

    private Behavior<HandleCommand> onEvent(HandleCommand command) {
        synchronized (ongoing) {
            long now = nanoTime.getAsLong();
            if (router != null) {
                router.catchUp(command != RouterHandle.Signal.MESSAGES_ARRIVED, refusal(), now);
            }
            if (!apply(command, now)) {
                return Behaviors.unhandled();
            }
            afterEvent(now);
            return closed
                            && (router == null || !router.owesHandOver())
                            && ongoing.unanswered() == 0
                            && !ongoing.hasStreams()
                    ? Behaviors.stopped()
                    : this;
        }
    }

    /** Returns whether it is a message for this handle. */
    private boolean apply(HandleCommand command, long now) {
        // Cases are tried in order, so the frequent ones come first.
        switch (command) {
            case HandleCommand.Call call -> onCall(call, null, now);
            case RequestCompleted reply -> onCompleted(reply, now);
            case RouterHandle.Command routed when router != null -> router.onCommand(routed, refusal(), now);
            case Own own -> onOwn(own, now);
            case SlotOffered offer -> dispatcher.slotOffered(offer.replica(), offer.othersWait(), now);
            case RequestRefused reply -> {
                HandleLog.refused(id, reply.replica(), reply.draining());
                expect(reply.requestId(), replies.refused(reply, now));
            }
            case RequestFailed reply -> {
                HandleLog.handlerFailed(id, reply);
                expect(reply.requestId(), replies.failed(reply, now));
            }
            case RequestUnknown reply -> expect(reply.requestId(), replies.unknown(reply, now));
            case HandleCommand.PaceChanged changed -> replies.paceChanged(changed.replica(), changed.pace(), now);
            case HandleCommand.KeepMessages keep -> replicaMessages.keep(keep);
            case Cancel cancel -> {
                if (cancel.ticket().note() instanceof Call call) {
                    dispatcher.cancel(call, now);
                }
            }
            case DirectoryNotice notice -> onNotice(notice, now);
            case HandleCommand.Local _ -> {
                return false;
            }
        }
        return true;
    }

    private void afterEvent(long now) {
        if (router != null) {
            router.advance(now);
            router.routing().reviewSeats(refusal().isEmpty());
        }
        if (pool != null) {
            pool.noteWaiting(ongoing);
        }
        dispatcher.askForReplicasIfShort(now).ifPresent(due -> timer.fireBy(due, now));
        if (waitsInVain) {
            failWaiting(LEAVING, now);
        } else if (ongoing.hasUnsent()) {
            ongoing.whyNotRunning().ifPresent(why -> failWaiting(why, now));
        }
        dispatcher.nextDue().ifPresent(due -> timer.fireBy(due, now));
        reportIfAllAreAnswered();
    }

    /** What local actors need of a handle of routers, on their own threads. */
    private final class ForSeats implements Seats.Handle {
        private final ActorRef<HandleCommand> self = getContext().getSelf();

        @Override
        public long nanoTime() {
            return nanoTime.getAsLong();
        }

        @Override
        public void wake() {
            self.tell(RouterHandle.Signal.LOOK);
        }

        @Override
        public void tick() {
            self.tell(RouterHandle.Signal.TICK);
        }

        @Override
        public void after(Duration delay, Runnable task) {
            try {
                var _ = getContext().getSystem().scheduler().scheduleOnce(delay, task, SCHEDULERS_THREAD);
            } catch (IllegalStateException systemHasEnded) {
                // The handle stops with it.
            }
        }

        @Override
        public void apply(HandleCommand answer, long now) {
            HandleActor.this.apply(answer, now);
        }

        @Override
        public void catchUp(long now) {
            RouterHandle its = Objects.requireNonNull(router);
            if (closed || its.isStopping()) {
                wake();
                return;
            }
            its.catchUp(true, refusal(), now);
            dispatcher.slotFreed(now);
            afterEvent(now);
        }
    }

    private Behavior<HandleCommand> onFrame(PackedCalls.Arrived frame) {
        Behavior<HandleCommand> next = this;
        for (WireMessage response : frame.messages()) {
            next = onCommand((HandleCommand) response);
        }
        return next;
    }

    private void onCall(HandleCommand.Call message, @Nullable NestedCall nested, long now) {
        long timeout = Nanos.of(message.timeout().orElse(settings.requestTimeout()));
        Call call = new Call(
                message.request(),
                message.context(),
                message.chain(),
                message.idempotent(),
                message.replyTo()::tell,
                now,
                timeout);
        call.keyedBy(message.key());
        call.countAs(nested);
        call.waitedAtPort(pusher.waitedAtPort(message.request(), now));
        message.ticket().setNote(call);
        refusal().ifPresentOrElse(why -> ongoing.reject(call, why, now), () -> dispatcher.call(call, now));
    }

    /** Why it takes no new requests; empty if it does. */
    private Optional<RequestOutcome.Failure> refusal() {
        return (leaving ? Optional.of(LEAVING) : ongoing.whyNotRunning()).map(this::notRunning);
    }

    private void failWaiting(String why, long now) {
        if (router == null) {
            ongoing.failWaiting(notRunning(why), now);
        } else {
            router.routing().rejectWaiting(notRunning(why), now);
        }
    }

    private void onCompleted(RequestCompleted reply, long now) {
        if (reply.streaming()
                && !replies.isAwaited(reply.requestId())
                && replicaMessages.read(reply.response()) instanceof Completed unread) {
            StreamReader.discard(unread.response(), getContext().getSystem());
        }
        expect(reply.requestId(), replies.completed(reply, () -> replicaMessages.read(reply.response()), now));
    }

    private void onOwn(Own command, long now) {
        switch (command) {
            case Nested inner -> onCall(inner.call(), inner.nested(), now);
            case SlotFreed _ -> dispatcher.dispatch(now);
            case DueTimer.Due due -> onDue(due, now);
            case ListRoutees question -> {
                var _ = RouteeList.of(replicaMessages.running(), getContext().getSystem())
                        .thenAccept(question.answer());
            }
            case Refused refused -> ongoing.countRefused(refused.count().getAndSet(0), now);
            case Outside wait -> ongoing.waitsOutside(wait == Outside.BEGINS, now);
            case RouterHandle.Open open -> {
                router = new RouterHandle(getContext(), ongoing, dispatcher, open, new ForSeats(), pusher, now);
                hasOwner = open.traits().owner() != null;
            }
            case LocalPoolHandle.Open open -> {
                pool = new LocalPoolHandle(id.deployment(), open);
                replicaMessages.serveLocalPool();
                onControllersRoutes(pool, ongoing.replicas(), now);
            }
            case LocalPoolHandle.Command change -> onPoolChanged(Objects.requireNonNull(pool), change, now);
            case AwaitLocalPool order when pool != null -> tellWhenAllAreAnswered(order.replyTo());
            case AwaitLocalPool order -> order.replyTo().tell(Done.getInstance());
            case HandOver order -> {
                if (router == null || pool != null) {
                    order.replyTo().tell(Done.getInstance());
                } else {
                    router.handOver(order);
                }
            }
            case PassOnBacklog order -> {
                if (router != null && pool == null) {
                    router.passOn(order);
                }
            }
            // A local pool serves until its actor system ends.
            case StopAccepting stop when pool != null -> tellWhenAllAreAnswered(stop.replyTo());
            case StopAccepting stop -> onStopAccepting(stop);
            case CountOpen count -> {
                boolean counts = router == null || count.withMessages();
                count.replyTo().tell(counts ? ongoing.openFor(count.age().toNanos(), count.withStreams(), now) : 0);
            }
            case Close.INSTANCE ->
                getContext().scheduleOnce(ARRIVAL_TIME, getContext().getSelf(), Close.CALLS_HAVE_ARRIVED);
            case Close.CALLS_HAVE_ARRIVED -> closed = true;
            case EndWith with -> {
                hasOwner = true;
                getContext().unwatch(with.owner()); // Akka refuses a second message for an actor that is watched
                getContext().watchWith(with.owner(), new OwnerEnded(with.ending()));
            }
            case OwnerEnded ended -> ended.ending().run();
        }
    }

    private void onNotice(DirectoryNotice notice, long now) {
        switch (notice) {
            case RoutesChanged changed
            when pool != null -> onControllersRoutes(pool, changed.routes().replicas(), now);
            case RoutesChanged changed -> onRoutesChanged(changed, now);
            case ReplicaEnded ended -> onReplicaEnded(ended, now);
            case DirectoryNotice.ReplicasUnreachable _ -> {
                ongoing.retryUnreachable(now);
                dispatcher.dispatch(now);
            }
        }
    }

    private void onControllersRoutes(LocalPoolHandle its, RunningReplicas ofController, long now) {
        its.follow(ofController.limits());
        onRoutesChanged(new RoutesChanged(its.routes()), now);
    }

    private void onPoolChanged(LocalPoolHandle its, LocalPoolHandle.Command change, long now) {
        its.onCommand(change);
        onRoutesChanged(new RoutesChanged(its.routes()), now);
        if (change instanceof LocalPoolHandle.Ended(ReplicaId replica)) {
            onReplicaEnded(new ReplicaEnded(replica), now);
        }
    }

    private void expect(long requestId, boolean wasExpected) {
        if (!wasExpected) {
            HandleLog.unexpectedAnswer(id, requestId);
        }
    }

    private void onRoutesChanged(RoutesChanged changed, long now) {
        replicaMessages.use(changed.routes());
        dispatcher.use(changed.routes().replicas());
        if (router != null) {
            router.routing().followRoutes(now);
        }
        ongoing.whyNotRunning().ifPresent(why -> {
            if (ongoing.hasWaiting()) {
                HandleLog.notRunning(id, why);
                failWaiting(why, now);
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
        tellWhenAllAreAnswered(stop.replyTo());
    }

    private void tellWhenAllAreAnswered(ActorRef<Done> replyTo) {
        awaitingAllAnswers = new ArrayList<>(awaitingAllAnswers);
        awaitingAllAnswers.add(replyTo);
    }

    private Behavior<HandleCommand> onPostStop() {
        synchronized (ongoing) {
            stop();
        }
        replicaMessages.admitLocally();
        return this;
    }

    private void stop() {
        if (router == null) { // a router's messages run on at their replicas, or are logged as dead letters
            HandleLog.stopped(id, ongoing.unanswered());
        } else {
            router.stop(refusal(), nanoTime.getAsLong());
        }
        timer.cancel();
        dispatcher.stop(
                begun -> new NotRunning(id.deployment(), "the handle has stopped", begun), nanoTime.getAsLong());
        reportIfAllAreAnswered();
    }

    private RunningReplicas replicas() {
        return ongoing.replicas();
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
