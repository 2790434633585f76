package io.swell.replica.turns;

import akka.actor.ActorRef;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.InterceptedRequest;
import io.swell.replica.context.ReplicaOrigin;
import io.swell.replica.inspection.ChildMarkers;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.pace.Visit;
import io.swell.replica.processors.CallWaits;
import io.swell.shared.text.Failures;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One message, from its turn to its end. It accepts the first reply. The lock of the pace guards it. */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class Turn extends Visit implements Delivery.ReplyListener, ChildMarkers.Task {
    private final ActorInbox inbox;
    private final ActorPace pace;
    private final ReplicaState state;
    private final TurnTaker actor;
    private final int index;

    /** Null once it has finished: an actor may keep a {@code replyTo} for ever, which must not keep the whole run. Without the lock, only null is certain. */
    private @Nullable Delivery delivery;

    private @Nullable InterceptedRequest intercepted;
    private @Nullable Throwable failure;
    private boolean isAsk;
    private boolean isCall;
    private long waitedNanos;
    private Class<?> type = Void.class;
    private Until awaits = Until.END_OF_TURN;
    private long beganNanos;

    /** Whether it has begun without a request. The state then learns of it only afterwards, if at all. */
    final boolean isQuick;

    /** Whether it is quick, and has left nothing to do. The actor's thread only. */
    boolean isOver;

    /** The actor's thread, during its {@code receive}. Others only compare it with themselves. */
    private @Nullable Thread receiving;

    /** Such a reply is noted with the turn's end, which saves two locks and a clock read. */
    private boolean hasRepliedInTurn;

    /** When it began to send its reply; 0 if that is not timed. */
    private long replyBeganNanos;

    /** The time that says nothing about the actor: for the lock, and for sending a reply, which wakes a thread that may take its CPU. */
    private long excusedNanos;

    Turn(ActorInbox inbox, TurnTaker actor, Delivery delivery, int index, boolean isQuick) {
        this.inbox = inbox;
        this.pace = inbox.pace;
        this.state = inbox.state;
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
                if (isQuick) {
                    inbox.count(own);
                }
                state.withdrawn(1);
                state.forget(this);
            }
            carryOut();
            return nowNanos;
        }
        type = letter.original().getClass();
        awaits = letter.until();
        if (isQuick) {
            beganNanos = nowNanos;
        } else {
            inbox.turnBegins();
            beganNanos = System.nanoTime();
            noteBegin(own);
            excusedNanos = System.nanoTime() - beganNanos;
        }
        receiving = Thread.currentThread();
        Throwable ofScope = receive(letter.message());
        receiving = null;
        if (ofScope == null && actor.isInTurn()) {
            if (isQuick) {
                noteBegin(own);
            }
            inbox.leaveOpen(this);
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
        ChildMarkers markers = inbox.markers();
        boolean isOrdinary = thrown == null && !isStashed;
        ActorRef worker =
                isOrdinary && markers != null && !hasRepliedInTurn && !hasEnded() ? markers.findWorker() : null;
        long nowNanos = System.nanoTime();
        Puller its = isCall ? null : inbox.puller();
        if (mayBeAll) {
            boolean hasEnded = !hasEnded() && (hasRepliedInTurn || (awaits == Until.END_OF_TURN && worker == null));
            if (isOrdinary
                    && hasEnded
                    && own.request == null
                    && its != null
                    && its.goesUnnoted(type, beganNanos + excusedNanos, nowNanos)) {
                delivery = null;
                isOver = true;
                return nowNanos;
            }
            noteBegin(own);
        }
        if (worker != null) {
            follow(worker, Objects.requireNonNull(markers));
        }
        long nestedNanos = own.nestedWaitNanos();
        List<Visit> overtaken;
        boolean hasEndedInTurn;
        boolean hasNews = false;
        synchronized (pace) {
            if (hasRepliedInTurn) {
                var _ = state.ends(this, false, nestedNanos, nowNanos);
            }
            if (isStashed) {
                state.passedToStash(this);
            } else if (thrown != null) {
                inbox.life().requestHasFailed(delivery != null);
                failure = thrown;
                state.throwsAt(this, nestedNanos, nowNanos);
            }
            overtaken = state.turnEnds(this, nestedNanos, nowNanos);
            inbox.turnHasEnded(its != null, nowNanos);
            hasEndedInTurn = verdict() == Verdict.DONE;
            isOrdinary &= !hasFailed();
            isOver = mayBeAll && hasEndedInTurn && failure == null && delivery != null;
            if (isOver) {
                delivery = null;
                hasNews = inbox.endServing(own);
            }
        }
        if (its != null) {
            its.turnTook(type, nowNanos - beganNanos - excusedNanos, hasEndedInTurn, isOrdinary);
        }
        if (isOver) {
            ended();
        } else {
            carryOut();
        }
        carryOutAll(overtaken);
        if (hasNews) {
            inbox.wakeReplica();
        }
        return nowNanos;
    }

    private void follow(ActorRef worker, ChildMarkers below) {
        synchronized (pace) {
            state.passedToChild(this, isAsk, System.nanoTime());
        }
        below.follow(worker, this);
        int lanes = below.lanesWith(worker);
        synchronized (pace) {
            state.setChildren(lanes);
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
        if (inbox.read(it -> it.childIsDone(this, tookNanos, System.nanoTime()))) {
            accept(null);
        } else if (delivery != null) {
            inbox.wakeReplica(); // its lane is free
        }
    }

    private void noteBegin(Delivery own) {
        synchronized (pace) {
            if (isQuick) {
                inbox.count(own);
            }
            waitedNanos = beganNanos - own.deliveredNanos;
            isAsk = state.turnBegins(this, type, awaits, beganNanos) && delivery != null;
        }
        ReplicaOrigin origin = inbox.origin();
        if (isAsk && origin != null) {
            origin.askBegins(own.chain());
        }
    }

    @Override
    public void replyLeaves() {
        Puller its = inbox.puller();
        if (receiving == Thread.currentThread() && its != null && !its.isFullyTrusted(type)) {
            replyBeganNanos = System.nanoTime();
        }
    }

    @Override
    public void accept(@Nullable Throwable error) {
        if (receiving == Thread.currentThread()) {
            excusedNanos += replyBeganNanos == 0 ? 0 : System.nanoTime() - replyBeganNanos;
            replyBeganNanos = 0;
            if (isQuick && error == null) {
                hasRepliedInTurn = true;
                return;
            }
        }
        Delivery own = delivery;
        long nestedNanos = own == null ? 0 : own.nestedWaitNanos();
        long nowNanos = System.nanoTime();
        ReplicaOrigin origin = inbox.origin();
        if (own != null && own.request != null && hasHadTurn() && origin != null) {
            CallWaits waits = own.request.waits();
            long nanos = Math.min(origin.waitSince(turnEndedNanos()), nowNanos - turnEndedNanos());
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

    /** Needs the lock. It has left the stash in a turn that has ended with {@code thrown}. */
    void leftStash(@Nullable Throwable thrown) {
        failure = failure == null && hasFailed() ? thrown : failure;
    }

    static void carryOutAll(List<Visit> judged) {
        for (int i = 0; i < judged.size(); i++) {
            ((Turn) judged.get(i)).carryOut();
        }
    }

    /** Applies the state's verdict to the request. */
    void carryOut() {
        if (delivery == null) {
            return;
        }
        Delivery own;
        boolean isFinished;
        boolean isInTurn;
        synchronized (pace) {
            own = delivery;
            if (own == null || verdict() == Verdict.HOLDS_ITS_SLOT) {
                return;
            }
            isFinished = verdict() != Verdict.SET_ASIDE;
            isInTurn = inbox.isServing(own);
            own.releaseSlot(index);
            if (isFinished) {
                delivery = null;
                failure = failure == null && verdict() == Verdict.LOST ? whyLost() : failure;
                own.finish(index, failure);
                if (index == 0 && own.request != null && waitedNanos > 0) {
                    own.request.waitedInActor(waitedNanos + inStashNanos());
                }
            }
        }
        if (isFinished) {
            ended();
        }
        if (isCall || !isInTurn) {
            inbox.settle(own, isCall);
        }
    }

    private Throwable whyLost() {
        Throwable cause = endangeredBy();
        return cause == null
                ? Delivery.noReply()
                : new IllegalStateException("the actor failed while it had the request: " + Failures.rootCause(cause));
    }

    private void ended() {
        ReplicaOrigin origin = inbox.origin();
        if (isAsk && origin != null) {
            origin.askEnds();
        }
        if (failure == null) {
            inbox.life().hasAnswered();
        }
        if (intercepted != null) {
            intercepted.end(failure);
        }
    }
}
