package io.swell.replica.turns;

import akka.Done;
import akka.actor.typed.javadsl.Adapter;
import io.swell.replica.RequestContext;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CurrentReplica;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.ReplicaOrigin;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.context.TurnOrigin;
import io.swell.replica.inspection.ChildMarkers;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.pace.Visit;
import io.swell.replica.processors.ChildActors;
import io.swell.shared.trace.NestedCalls;
import io.swell.shared.trace.ThreadContext;
import io.swell.shared.transport.ReplyOutbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the requests that wait for one actor, gives each message its turn, and tells the {@link ReplicaState} what becomes of it. The
 * actor's {@link TurnQueue} comes here for them. So messages can be taken back from an actor that hangs, and never fill the stash of a
 * supervisor.
 *
 * <p>Thread-safe, by the lock of the pace. Neither user code nor a callback runs under that.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class ActorInbox implements RequestGauge.Actor {

    final ActorPace pace;
    final ReplicaState state;

    private final ActorLife<?> life;
    private final boolean isCapped;
    private final Deque<Delivery> waiting = new ArrayDeque<>(2);
    private final Queue<ActiveRequest> setAside = new ConcurrentLinkedQueue<>();
    private @Nullable SpawningContext replica;
    private @Nullable ChildActors children;
    private @Nullable ChildMarkers markers;

    private @Nullable Delivery served;

    /** A turn that goes on outside of {@link #serve}. The actor's thread only. */
    private @Nullable Turn open;

    /** Spares other actors the lock. The actor's thread only. */
    private boolean awaitsOwnMessage;

    private volatile boolean isCalled;

    private boolean isRestarting;
    private boolean wasFull;

    /** The actor gets no turn until the replica has {@linkplain #withdraw withdrawn} the waiting messages. */
    private volatile boolean hasSurplus;

    /** Whether its latest turn has left it sound, and with nothing open. Only the actor's thread writes it. */
    private volatile boolean isClear;

    /** The actor's thread, while it ends a request after a turn and is about to pull. Others only compare it with themselves. */
    private @Nullable Thread endingTurn;

    /** This and the next are null unless the actor is behind a router. */
    private volatile @Nullable Puller puller;

    private volatile @Nullable ReplyOutbox outbox;

    public ActorInbox(ActorLife<?> life, ActorPace pace, ReplicaState.Terms terms) {
        this.life = life;
        this.pace = pace;
        this.isCapped = terms.isCapped();
        synchronized (pace) {
            this.state = new ReplicaState(pace, terms, System.nanoTime());
        }
    }

    /** To be called once the actor is spawned, before its first request. */
    public void measureIn(SpawningContext own) {
        children = new ChildActors(life.actor(), own.gauge().borrowed());
        own.gauge().hostActor(this, children);
        own.origin().hostActor();
        markers = new ChildMarkers(Adapter.toClassic(life.actor()), NestedCalls.of(own.system()));
        replica = own;
    }

    /** Lets the actor take the messages of this JVM's routers itself. To be called after {@link #measureIn}. */
    public void pullWith(Puller.Letters letters) {
        puller = replica == null ? null : new Puller(this, replica, letters);
    }

    public @Nullable Puller puller() {
        return puller;
    }

    /** The actor gets no turn while that is full. */
    public void repliesThrough(ReplyOutbox its) {
        outbox = its;
    }

    public ActorLife<?> life() {
        return life;
    }

    public boolean isCapped() {
        return isCapped;
    }

    @Override
    public <T> T read(Function<ReplicaState, T> question) {
        synchronized (pace) {
            return question.apply(state);
        }
    }

    /** If there is none, the replica is woken after the next turn. */
    @Override
    public int room(RequestGauge gauge, long nowNanos) {
        synchronized (pace) {
            int room = state.room(gauge.allowedFor(state), nowNanos);
            wasFull |= room == 0;
            return room;
        }
    }

    public CompletableFuture<Done> deliver(RequestContext context, int messages, Delivery.Letters letters) {
        ActiveRequest request = context instanceof ActiveRequest own ? own : null;
        Delivery delivery = new Delivery(request, messages, letters, System.nanoTime());
        if (request != null) {
            request.deliveredAs(delivery);
            request.waits().handOn();
        }
        synchronized (pace) {
            waiting.add(delivery);
            state.delivered(messages, delivery.deliveredNanos);
        }
        callActor();
        return delivery.end;
    }

    private boolean isPaused() {
        return isRestarting || hasSurplus || state.isHeld();
    }

    /** On the actor's thread, between two turns. */
    private void holdIfOutboxIsFull() {
        ReplyOutbox its = outbox;
        if (its != null && its.isFull() && read(it -> it.hold(System.nanoTime()))) {
            its.whenFree(this::release);
            wakeReplica();
        }
    }

    private void release() {
        synchronized (pace) {
            state.release(System.nanoTime());
        }
        wakeReplica();
        callActor();
    }

    public void drain() {
        synchronized (pace) {
            state.drain();
        }
    }

    public boolean hasSurplus() {
        return hasSurplus;
    }

    private void callActor() {
        synchronized (pace) {
            if (isCalled || isPaused() || waiting.isEmpty()) {
                return;
            }
            isCalled = true;
        }
        call();
    }

    void call() {
        ThreadContext.NONE.run(life::call); // a restart after a failed turn would have this thread's context
    }

    /**
     * On the actor's thread: gives it the messages of the first request, and lets it pull. Its other messages get their turn before the
     * next request.
     */
    void serve(TurnTaker actor) throws Exception {
        Puller its = puller;
        try {
            if (open != null) {
                if (!actor.isInTurn()) {
                    endOpenTurn(true);
                }
            } else if (its == null || isCalled) {
                serveFirst(actor);
            }
        } finally {
            if (its != null && open == null) {
                its.pull(actor);
            }
        }
    }

    private void serveFirst(TurnTaker actor) throws Exception {
        Delivery delivery;
        synchronized (pace) {
            delivery = isPaused() ? null : waiting.peek();
            served = delivery;
        }
        try {
            ActiveRequest request = delivery == null ? null : delivery.request;
            if (delivery != null && request != null) {
                serve(actor, delivery, request);
            } else if (delivery != null) {
                giveTurns(actor, delivery);
            }
        } finally {
            if (open == null) {
                afterServing(delivery, true);
            }
        }
    }

    /** Whether this is the actor's thread, which has just ended a turn and will pull next. It holds no lock then. */
    public boolean isEndingTurn() {
        return endingTurn == Thread.currentThread();
    }

    /** See {@link TurnQueue.Owner#loan}. */
    Puller.@Nullable Loan loan() {
        Puller its = puller;
        return its == null || isCalled || open != null || !isClear ? null : its.loan();
    }

    boolean isClear() {
        ReplyOutbox its = outbox;
        return isClear && (its == null || !its.isFull());
    }

    /** Needs the lock. */
    boolean isServing(Delivery delivery) {
        return served == delivery;
    }

    /** Measures what a request would: the CPU time of the actor's children, and of a dispatcher of its own. */
    void hadQuickTurns(long sinceNanos) {
        if (children != null && replica != null) {
            children.turnHasEnded();
            replica.gauge().borrowed().completes(sinceNanos, replica.system().name());
        }
    }

    /** For a quick message that is still served, once it has its request. */
    void afterBookedTurn(Delivery delivery) {
        if (open == null) {
            leave(delivery);
            afterServing(delivery, false);
        }
    }

    /** For a quick message that was booked during its turn, and has then simply ended. */
    void endBooked(Delivery delivery) {
        synchronized (pace) {
            delivery.finish(0, null);
            if (delivery.isCounted) {
                state.withdrawn(1);
                served = served == delivery ? null : served;
                noteIfCaughtUp();
            }
        }
        leave(delivery);
        settle(delivery, true);
    }

    private static void leave(Delivery booked) {
        ActiveRequest request = booked.request;
        if (request != null) {
            request.waits().leave(false, System.nanoTime());
        }
    }

    private void serve(TurnTaker actor, Delivery delivery, ActiveRequest request) throws Exception {
        Callable<Done> turns = () -> new TurnOrigin(request, delivery.end)
                .asOriginOf(() -> request.step().withinTrace(() -> giveTurns(actor, delivery)));
        request.waits().enter(System.nanoTime());
        try {
            var _ = replica == null
                    ? turns.call()
                    : CurrentReplica.call(replica.actor().getSelf(), turns);
        } finally {
            request.waits().leave(delivery.end.isDone() || read(_ -> delivery.isFinished()), System.nanoTime());
        }
    }

    private Done giveTurns(TurnTaker actor, Delivery delivery) {
        for (Turn turn = nextTurn(actor, delivery); turn != null; turn = nextTurn(actor, delivery)) {
            var _ = turn.run(0);
        }
        return Done.done();
    }

    private @Nullable Turn nextTurn(TurnTaker actor, Delivery delivery) {
        if (open != null || !actor.takesMessages()) {
            return null;
        }
        holdIfOutboxIsFull();
        synchronized (pace) {
            if (delivery.waiting() == 0 || waiting.peek() != delivery || isPaused()) {
                return null;
            }
            Turn turn = new Turn(this, actor, delivery, delivery.beginNext(), false);
            if (delivery.waiting() == 0) {
                waiting.remove();
            }
            return turn;
        }
    }

    /** Null outside of a replica, as is the next. */
    @Nullable
    ChildMarkers markers() {
        return markers;
    }

    @Nullable
    ReplicaOrigin origin() {
        return replica == null ? null : replica.origin();
    }

    void turnBegins() {
        if (markers != null) {
            markers.turnBegins();
            life.routine();
        }
    }

    /** For a quick message that has got its request, perhaps just after its turn. */
    public void isBooked(Delivery quick) {
        synchronized (pace) {
            count(quick);
        }
    }

    /** Needs the lock. Tells the state of a quick message, once. */
    void count(Delivery quick) {
        if (!quick.isCounted) {
            quick.isCounted = true;
            served = quick;
            state.delivered(1, quick.deliveredNanos);
        }
    }

    void leaveOpen(Turn turn) {
        open = turn;
    }

    /** Needs the lock, and follows the state's {@code turnEnds}. */
    void turnHasEnded(boolean isOfRouter, long nowNanos) {
        awaitsOwnMessage = state.awaitsOwnMessage();
        hasSurplus = !waiting.isEmpty()
                && state.hasTakenTooMany(nowNanos)
                && waiting.getLast().mayBeGivenBack();
        if (isOfRouter && isClear != (state.endsInTurn() && state.isSound(nowNanos))) {
            isClear = !isClear;
        }
    }

    /** Needs the lock. For a quick message that has ended with its turn. Returns whether the replica must be woken. */
    boolean endServing(Delivery quick) {
        quick.isCounted = false;
        boolean hasNews = wasFull || hasSurplus;
        served = null;
        wasFull = false;
        return hasNews;
    }

    /** On the actor's thread, also if the actor has ended in that turn. */
    void endOpenTurn() {
        endOpenTurn(false);
    }

    private void endOpenTurn(boolean pullsNext) {
        Turn turn = open;
        Delivery delivery = served;
        if (turn != null && delivery != null) {
            open = null;
            synchronized (pace) {
                state.hadOwnMessagesIn(turn);
            }
            var _ = turn.end(delivery, null, false);
            if (turn.isQuick) {
                leave(delivery);
            }
            afterServing(delivery, pullsNext);
        }
    }

    private void afterServing(@Nullable Delivery delivery, boolean pullsNext) {
        boolean hasNews;
        synchronized (pace) {
            served = null;
            isCalled = false;
            noteIfCaughtUp();
            // The end of a request wakes the replica anyway, unless it has come within the turn.
            hasNews = (delivery == null || delivery.end.isDone())
                    ? wasFull
                    : (!delivery.isFinished() && delivery.waiting() == 0);
            wasFull = false;
            if (delivery != null && delivery.request != null) {
                delivery.request.setAwaitsActor(delivery.waiting() > 0);
            }
        }
        if (children != null) {
            children.turnHasEnded();
        }
        if (delivery != null && !delivery.end.isDone()) {
            endingTurn = pullsNext ? Thread.currentThread() : null;
            try {
                settle(delivery, false);
            } finally {
                endingTurn = null;
            }
        }
        if (hasNews || hasSurplus) {
            wakeReplica();
        }
        callActor();
    }

    /** Needs the lock. An actor that is not called for the messages that have gone owes no turn, and must not count as stuck. */
    private void noteIfCaughtUp() {
        if (!isCalled && waiting.isEmpty() && served == null) {
            state.caughtUp();
        }
    }

    void settle(Delivery delivery, boolean mayEndInTurn) {
        boolean isFinished;
        boolean isSetAside;
        synchronized (pace) {
            isFinished = delivery.isFinished() && (mayEndInTurn || delivery != served);
            isSetAside = delivery.request != null && delivery.takeSetAside() && setAside.add(delivery.request);
        }
        if (isFinished) {
            delivery.complete();
        } else if (isSetAside) {
            wakeReplica();
        }
    }

    void wakeReplica() {
        if (replica != null) {
            replica.gauge().wakeReplica();
        }
    }

    /** On the actor's thread. */
    void setRestarting(boolean is) {
        if (is != isRestarting) {
            synchronized (pace) {
                isRestarting = is;
                state.setRestarting(is, System.nanoTime());
                noteIfCaughtUp();
            }
            wakeReplica();
            callActor();
        }
    }

    void hasThrown(Throwable cause, boolean isSetUpAgain) {
        synchronized (pace) {
            state.hasThrown(cause, isSetUpAgain, System.nanoTime());
        }
    }

    /** On the actor's thread. So many messages have left its stash, in a turn that has ended with {@code thrown}. */
    void leftStash(int messages, @Nullable Throwable thrown) {
        List<Visit> left;
        synchronized (pace) {
            left = state.leaveStash(messages, thrown != null, System.nanoTime());
            left.forEach(visit -> ((Turn) visit).leftStash(thrown));
            awaitsOwnMessage = state.awaitsOwnMessage();
        }
        Turn.carryOutAll(left);
        wakeReplica();
    }

    /** On the actor's thread, after a message that is no request, and before {@link #leftStash}. */
    void hadOwnMessage() {
        if (awaitsOwnMessage) {
            awaitsOwnMessage = false;
            Turn.carryOutAll(read(it -> it.hadOwnMessage(System.nanoTime())));
            wakeReplica();
        }
    }

    /** Carries out what has become due. */
    public void review(long nowNanos) {
        ActiveRequest inTurn =
                read(_ -> Optional.ofNullable(served).map(it -> it.request)).orElse(null);
        if (inTurn != null && inTurn.computes()) {
            synchronized (pace) {
                state.computes(nowNanos);
            }
        }
        if (markers != null) {
            long nanos = markers.longestHoldUpNanos(nowNanos);
            synchronized (pace) {
                state.childHoldsUpFor(nanos);
            }
        }
        Turn.carryOutAll(read(it -> it.review(nowNanos)));
    }

    /** The requests that have given up their slots since the last call, and the one in its turn if the actor {@code isStuck}. */
    public List<ActiveRequest> takeSetAside(boolean isStuck) {
        if (!isStuck && setAside.isEmpty()) {
            return List.of();
        }
        synchronized (pace) {
            if (isStuck && served != null && served.request != null) {
                setAside.add(served.request);
            }
            List<ActiveRequest> taken = List.copyOf(setAside);
            setAside.clear();
            return taken;
        }
    }

    /** Takes back the last messages that have not begun, and returns their deliveries in order. */
    public List<Delivery> withdraw() {
        Deque<Delivery> cut = new ArrayDeque<>();
        synchronized (pace) {
            while (!waiting.isEmpty() && waiting.getLast().mayBeGivenBack()) {
                Delivery last = waiting.removeLast();
                state.withdrawn(last.waiting());
                last.cut();
                cut.addFirst(last);
            }
            hasSurplus = false;
            noteIfCaughtUp();
        }
        cut.forEach(each -> settle(each, false));
        callActor();
        return List.copyOf(cut);
    }

    /** The replica ends the request now. Messages that have not begun never do. */
    public void abort(Delivery delivery, Throwable why) {
        synchronized (pace) {
            if (waiting.remove(delivery)) {
                state.withdrawn(delivery.waiting());
                noteIfCaughtUp();
            }
            delivery.failRest(delivery == served, Delivery.noReply(), why);
        }
    }
}
