package io.swell.replica.turns;

import akka.Done;
import akka.actor.typed.javadsl.Adapter;
import io.swell.replica.RequestContext;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CurrentReplica;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.InterceptedRequest;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.context.TurnOrigin;
import io.swell.replica.inspection.ChildMarkers;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.pace.Visit;
import io.swell.replica.processors.CallWaits;
import io.swell.replica.processors.ChildActors;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.NestedCalls;
import io.swell.shared.trace.ThreadContext;
import io.swell.shared.transport.ReplyOutbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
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

    private final ActorLife<?> life;
    private final ActorPace pace;
    private final ReplicaState state;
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

    /** Returns the time afterwards. If the message has not simply ended, the actor {@link #isServing} it still. */
    long giveQuickTurn(TurnTaker actor, Delivery delivery, long nowNanos) {
        return new Turn(actor, delivery, delivery.beginNext(), true).run(nowNanos);
    }

    /** On the actor's thread. */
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
            Turn turn = new Turn(actor, delivery, delivery.beginNext(), false);
            if (delivery.waiting() == 0) {
                waiting.remove();
            }
            return turn;
        }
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

    private void settle(Delivery delivery, boolean mayEndInTurn) {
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

    private void wakeReplica() {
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
            for (Visit visit : left) {
                Turn turn = (Turn) visit;
                turn.failure = turn.failure == null && turn.hasFailed() ? thrown : turn.failure;
            }
            awaitsOwnMessage = state.awaitsOwnMessage();
        }
        carryOutAll(left);
        wakeReplica();
    }

    /** On the actor's thread, after a message that is no request, and before {@link #leftStash}. */
    void hadOwnMessage() {
        if (awaitsOwnMessage) {
            awaitsOwnMessage = false;
            carryOutAll(read(it -> it.hadOwnMessage(System.nanoTime())));
            wakeReplica();
        }
    }

    private static void carryOutAll(List<Visit> judged) {
        for (int i = 0; i < judged.size(); i++) {
            ((Turn) judged.get(i)).carryOut();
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
        carryOutAll(read(it -> it.review(nowNanos)));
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

    /** One message, from its turn to its end. It accepts the first reply. */
    private final class Turn extends Visit implements Consumer<@Nullable Throwable>, ChildMarkers.Task {
        private final TurnTaker actor;
        private final int index;

        /** Null once it has finished: an actor may keep a {@code replyTo} for ever, which must not keep the whole run. */
        private volatile @Nullable Delivery delivery;

        private @Nullable InterceptedRequest intercepted;
        private @Nullable Throwable failure;
        private boolean isAsk;
        private boolean isCall;
        private long waitedNanos;
        private Class<?> type = Void.class;
        private long beganNanos;

        /** Whether it has begun without a request. */
        private final boolean isQuick;

        /** The thread of a quick message, during its {@code receive}. Others only compare it with themselves. */
        private @Nullable Thread receiving;

        /** Such a reply is noted with the turn's end, which saves two locks and a clock read. */
        private boolean hasRepliedInTurn;

        Turn(TurnTaker actor, Delivery delivery, int index, boolean isQuick) {
            this.isQuick = isQuick;
            this.actor = actor;
            this.delivery = delivery;
            this.index = index;
        }

        /** Returns the time afterwards. Only a quick message needs the present one. */
        long run(long nowNanos) {
            Delivery own = Objects.requireNonNull(delivery);
            Delivery.Letter letter;
            try {
                letter = own.letters.open(index, this);
                isCall = letter.until() == Until.RESPONSE;
                ActiveRequest request = own.request;
                intercepted = request != null && !isCall ? request.interceptMessage() : null;
                if (intercepted != null) {
                    intercepted.run("", new Object[] {letter.original()}, () -> this);
                }
            } catch (Throwable refused) {
                synchronized (pace) {
                    failure = refused;
                    served = own;
                    state.withdrawn(isQuick ? 0 : 1);
                    state.forget(this);
                }
                carryOut();
                return nowNanos;
            }
            if (markers != null) {
                markers.turnBegins();
                life.routine();
            }
            begin(own, letter, isQuick ? nowNanos : System.nanoTime());
            receiving = isQuick ? Thread.currentThread() : null;
            Throwable ofScope = receive(letter.message());
            receiving = null;
            if (ofScope == null && actor.isInTurn()) {
                open = this;
                if (hasRepliedInTurn) {
                    hasRepliedInTurn = false;
                    accept(null);
                }
                return System.nanoTime();
            }
            return end(own, ofScope, isQuick);
        }

        /** Returns what an interceptor's scope has thrown. */
        private @Nullable Throwable receive(Object message) {
            if (intercepted == null) {
                actor.receive(message);
                return null;
            }
            try {
                intercepted.inScopes(() -> {
                    actor.receive(message);
                    return this;
                });
                return null;
            } catch (Throwable ofScope) {
                return ofScope;
            }
        }

        /** Returns the time. A turn that {@code mayBeAll} leaves nothing to do if it has ended its message without a failure. */
        long end(Delivery own, @Nullable Throwable ofScope, boolean mayBeAll) {
            Throwable thrown = ofScope == null ? actor.endTurn() : ofScope;
            boolean isStashed = thrown == null && actor.hasStashed();
            if (thrown == null && markers != null && !hasRepliedInTurn && !hasEnded() && !isStashed) {
                followChild(markers);
            }
            long nowNanos = System.nanoTime();
            long nestedNanos = own.nestedWaitNanos();
            List<Visit> overtaken;
            Puller its = isCall ? null : puller;
            boolean hasEndedInTurn;
            boolean isAll;
            boolean hasNews = false;
            synchronized (pace) {
                if (hasRepliedInTurn) {
                    var _ = state.ends(this, false, nestedNanos, nowNanos);
                }
                if (isStashed) {
                    state.passedToStash(this);
                } else if (thrown != null) {
                    life.requestHasFailed(delivery != null);
                    failure = thrown;
                    state.throwsAt(this, nestedNanos, nowNanos);
                }
                overtaken = state.turnEnds(this, nestedNanos, nowNanos);
                awaitsOwnMessage = state.awaitsOwnMessage();

                hasSurplus = !waiting.isEmpty()
                        && state.hasTakenTooMany(nowNanos)
                        && waiting.getLast().mayBeGivenBack();
                hasEndedInTurn = verdict() == Verdict.DONE;
                if (its != null && isClear != (state.endsInTurn() && state.isSound(nowNanos))) {
                    isClear = !isClear;
                }
                isAll = mayBeAll && hasEndedInTurn && failure == null && delivery != null;
                if (isAll) {
                    delivery = null;
                    served = null;
                    hasNews = wasFull || hasSurplus;
                    wasFull = false;
                }
            }
            if (its != null) {
                its.turnTook(type, nowNanos - beganNanos, hasEndedInTurn);
            }
            if (isAll) {
                ended();
            } else {
                carryOut();
            }
            carryOutAll(overtaken);
            if (hasNews) {
                wakeReplica();
            }
            return nowNanos;
        }

        private void followChild(ChildMarkers below) {
            akka.actor.ActorRef worker = below.findWorker();
            if (worker != null) {
                synchronized (pace) {
                    state.passedToChild(this, isAsk, System.nanoTime());
                }
                below.follow(worker, this);
                int lanes = below.lanesWith(worker);
                synchronized (pace) {
                    state.setChildren(lanes);
                }
            }
        }

        @Override
        public void begins(long nowNanos) {
            synchronized (pace) {
                state.childBegins(this, nowNanos);
            }
        }

        @Override
        public void isDone(long tookNanos) {
            if (read(it -> it.childIsDone(this, tookNanos, System.nanoTime()))) {
                accept(null);
            } else if (delivery != null) {
                wakeReplica(); // its lane is free
            }
        }

        private void begin(Delivery own, Delivery.Letter letter, long nowNanos) {
            type = letter.original().getClass();
            beganNanos = nowNanos;
            synchronized (pace) {
                if (isQuick) {
                    served = own;
                    state.delivered(1, nowNanos);
                }
                waitedNanos = nowNanos - own.deliveredNanos;
                isAsk = state.turnBegins(this, type, letter.until(), nowNanos) && delivery != null;
            }
            if (isAsk && replica != null) {
                replica.origin().askBegins(own.chain());
            }
        }

        @Override
        public void accept(@Nullable Throwable error) {
            if (error == null && receiving == Thread.currentThread()) {
                hasRepliedInTurn = true;
                return;
            }
            Delivery own = delivery;
            long nestedNanos = own == null ? 0 : own.nestedWaitNanos();
            long nowNanos = System.nanoTime();
            if (own != null && own.request != null && hasHadTurn() && replica != null) {
                CallWaits waits = own.request.waits();
                long nanos = Math.min(replica.origin().waitSince(turnEndedNanos()), nowNanos - turnEndedNanos());
                waits.waitedForCall(nowNanos - nanos, nanos);
                nestedNanos = waits.nestedNanos();
            }
            synchronized (pace) {
                failure = failure == null ? error : failure;
                if (isCall && (own == null || error instanceof TimeoutException)) {
                    state.forget(this);
                } else {
                    waitedNanos += state.ends(this, error != null, nestedNanos, nowNanos);
                }
            }
            carryOut();
        }

        /** Applies the state's verdict to the request. */
        void carryOut() {
            if (delivery == null) {
                return;
            }
            Delivery own;
            boolean isOver;
            boolean isInTurn;
            synchronized (pace) {
                own = delivery;
                if (own == null || verdict() == Verdict.HOLDS_ITS_SLOT) {
                    return;
                }
                isOver = verdict() != Verdict.SET_ASIDE;
                isInTurn = own == served;
                own.releaseSlot(index);
                if (isOver) {
                    delivery = null;
                    failure = failure == null && verdict() == Verdict.LOST ? whyLost() : failure;
                    own.finish(index, failure);
                    if (index == 0 && own.request != null && waitedNanos > 0) {
                        own.request.waitedInActor(waitedNanos + inStashNanos());
                    }
                }
            }
            if (isOver) {
                ended();
            }
            if (isCall || !isInTurn) {
                settle(own, isCall);
            }
        }

        private Throwable whyLost() {
            Throwable cause = endangeredBy();
            return cause == null
                    ? Delivery.noReply()
                    : new IllegalStateException(
                            "the actor failed while it had the request: " + Failures.rootCause(cause));
        }

        private void ended() {
            if (isAsk && replica != null) {
                replica.origin().askEnds();
            }
            if (failure == null) {
                life.hasAnswered();
            }
            if (intercepted != null) {
                intercepted.end(failure);
            }
        }
    }
}
