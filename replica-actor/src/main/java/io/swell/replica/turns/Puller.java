package io.swell.replica.turns;

import io.swell.replica.context.CurrentReplica;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.SpawningContext;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.runs.LocalActor.Seat;
import io.swell.shared.protocol.runs.LocalActor.Wish;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Has an actor come to its {@link Seat}s for messages, between two turns, and learns which classes of them are quick. A class earns a point
 * of trust with each short turn, and loses some with a longer one.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class Puller {

    /** Makes a quick message just before its turn. */
    public interface Letters {
        Delivery.Letter open(Object message, @Nullable Object sender, Consumer<@Nullable Throwable> onReply)
                throws Exception;
    }

    /** The actor at one seat. */
    public final class Place {
        private final Seat seat;
        private volatile boolean isDue;

        private Place(Seat seat) {
            this.seat = seat;
        }

        public void wake() {
            isDue = true;
            inbox.call();
        }

        /** On any thread. Right after a turn, the actor itself takes it to the handle. */
        public void answer(HandleCommand answer) {
            boolean comesNext = inbox.isEndingTurn();
            if (comesNext) {
                isDue = true;
            }
            seat.answer(answer, !comesNext);
        }

        public void leave() {
            places.remove(this);
        }
    }

    /** How an actor gets a thread of Akka's default dispatcher. */
    enum Loan {
        /** It waits for the thread that wakes it. */
        LAZY,
        /** Another thread is woken for it. */
        AT_ONCE
    }

    /** A message that has no request yet, and the thread of its turn. */
    public record Quick(Delivery delivery, Thread thread) {}

    /** Only the actor's thread writes it. */
    private static final class Trust {
        final Class<?> type;
        int points;
        boolean endsInTurn;
        long notedNanos = System.nanoTime();

        Trust(Class<?> type) {
            this.type = type;
        }

        boolean hasShortTurns() {
            return points >= MOST_POINTS / 2;
        }

        boolean isQuick() {
            return hasShortTurns() && endsInTurn;
        }
    }

    private static final int MOST_POINTS = 200;

    /** Beside a longer turn, a request costs little. */
    private static final long SHORT_NANOS = 100_000;

    /** Such a turn costs all points. Shorter ones cost few, since on busy CPUs another thread often takes over for a moment. */
    private static final long BLOCKED_NANOS = 10_000_000;

    private static final long NANOS_PER_POINT = 500_000;

    /** The actor's other messages come after so many quick ones, or after this time. */
    private static final int MOST_IN_A_ROW = 64;

    private static final long ROW_NANOS = 500_000;

    /** About the CPU time of waking a thread, and of a reply that wakes one. Shorter turns should run one after the other. */
    private static final long WAKING_NANOS = 25_000;

    private static final int TURNS_IN_MEAN = 64;

    /** The sampling interval: {@code ReplicaState} is told of one successful quick turn per class in this time, and of each longer turn. */
    private static final long SAMPLE_NANOS = 1_000_000;

    /** Sampling pauses for so many turns after one that has failed, stayed open or taken long. Rare failures would otherwise seem to come in a row. */
    private static final int NOTED_IN_A_ROW = 256;

    private final ActorInbox inbox;
    private final SpawningContext replica;
    private final Letters letters;
    private final List<Place> places = new CopyOnWriteArrayList<>();
    private final Map<Class<?>, Trust> byClass = new ConcurrentHashMap<>();

    /** Of the latest message. Only the actor's thread writes this and the next three. */
    private Trust latest = new Trust(Void.class);

    private long meanNanos;
    private int toBeNoted;

    /** Whether its latest row has left messages waiting. */
    private boolean isBehind;

    private volatile boolean allowsQuick;

    /** The lock of the handle that it is from guards it. */
    private @Nullable Quick quick;

    Puller(ActorInbox inbox, SpawningContext replica, Letters letters) {
        this.inbox = inbox;
        this.replica = replica;
        this.letters = letters;
    }

    public Place sitAt(Seat seat) {
        Place place = new Place(seat);
        places.add(place);
        return place;
    }

    /** For the replica: false while each message must pass its admission. */
    public void allowQuick(boolean allows) {
        allowsQuick = allows;
    }

    /** See {@link LocalActor.Taker#hasShortTurns}. */
    public boolean hasShortTurns(Class<?> message, boolean isSpread) {
        Trust trust = byClass.get(message);
        return trust != null && (isSpread ? trust.points > 0 : trust.hasShortTurns());
    }

    /** See {@link LocalActor.Taker#takeQuickly}. */
    public boolean takeQuickly(Object message, @Nullable Object sender, long nowNanos) {
        Trust trust = latest.type == message.getClass() ? latest : byClass.get(message.getClass());
        if (trust == null || !trust.isQuick()) {
            return false;
        }
        Delivery delivery = new Delivery(null, 1, (_, onReply) -> letters.open(message, sender, onReply), nowNanos);
        quick = new Quick(delivery, Thread.currentThread());
        return true;
    }

    /** The one that the handle has just booked. */
    public Quick quick() {
        return Objects.requireNonNull(quick);
    }

    /** On the actor's thread, after a quick turn that has ended its message. Unless it is part of the sample, nothing else must be told. */
    boolean goesUnnoted(Class<?> message, long beganNanos, long nowNanos) {
        Trust trust = trustOf(message);
        if (toBeNoted > 0 || nowNanos - beganNanos >= SAMPLE_NANOS || beganNanos - trust.notedNanos >= SAMPLE_NANOS) {
            trust.notedNanos = nowNanos;
            return false;
        }
        learn(trust, nowNanos - beganNanos, true);
        return true;
    }

    /** On the actor's thread, after any other turn of a router's message. */
    void turnTook(Class<?> message, long nanos, boolean hasEnded, boolean isOrdinary) {
        toBeNoted = hasEnded && isOrdinary && nanos < SAMPLE_NANOS ? Math.max(0, toBeNoted - 1) : NOTED_IN_A_ROW;
        learn(trustOf(message), nanos, hasEnded);
    }

    /** On the actor's thread. */
    boolean isFullyTrusted(Class<?> message) {
        return trustOf(message).points == MOST_POINTS;
    }

    private Trust trustOf(Class<?> message) {
        return latest.type == message ? latest : byClass.computeIfAbsent(message, Trust::new);
    }

    private void learn(Trust trust, long nanos, boolean hasEnded) {
        trust.points = nanos < SHORT_NANOS
                ? Math.min(MOST_POINTS, trust.points + 1)
                : nanos < BLOCKED_NANOS ? Math.max(0, trust.points - 2 - (int) (nanos / NANOS_PER_POINT)) : 0;
        trust.endsInTurn = hasEnded;
        latest = trust;
        meanNanos += (Math.min(nanos, BLOCKED_NANOS) - meanNanos) / TURNS_IN_MEAN;
    }

    /** Null unless it is quick. A guess on other threads. */
    @Nullable
    Loan loan() {
        if (!allowsQuick || !latest.isQuick()) {
            return null;
        }
        return meanNanos < WAKING_NANOS && !isBehind ? Loan.LAZY : Loan.AT_ONCE;
    }

    /** On the actor's thread. It takes quick messages from only one seat, since the others would have to wait for a turn that blocks. */
    void pull(TurnTaker actor) throws Exception {
        Place last = null;
        for (Place place : places) {
            if (place.isDue) {
                place.isDue = false;
                if (last != null) {
                    var _ = last.seat.next(Wish.REQUEST, System.nanoTime());
                }
                last = place;
            }
        }
        if (last == null) {
            return;
        }
        Place only = last;
        if (mayBeQuick(actor)) {
            long beganNanos = System.nanoTime();
            int turns = CurrentReplica.call(
                    replica.actor().getSelf(),
                    () -> replica.origin().asOriginOf(() -> takeRow(only, actor, beganNanos)));
            if (turns > 0) {
                inbox.hadQuickTurns(beganNanos);
            }
        } else {
            var _ = only.seat.next(Wish.REQUEST, System.nanoTime());
        }
    }

    private boolean mayBeQuick(TurnTaker actor) {
        return allowsQuick
                && latest.isQuick()
                && inbox.isClear()
                && replica.gauge().allowed() > 0
                && actor.takesMessages();
    }

    /** Returns the number of turns. */
    private int takeRow(Place place, TurnTaker actor, long beganNanos) {
        long nowNanos = beganNanos;
        Delivery ended = null;
        for (int turns = 0; ; turns++) {
            Wish wish = turns > 0 && !mayBeQuick(actor)
                    ? Wish.REQUEST
                    : turns < MOST_IN_A_ROW && nowNanos - beganNanos < ROW_NANOS ? Wish.QUICK_MESSAGE : Wish.NOTHING;
            boolean hasTaken = place.seat.next(wish, nowNanos);
            if (ended != null && ended.request != null) {
                inbox.endBooked(ended);
            }
            if (!hasTaken) {
                quick = null;
                isBehind = wish == Wish.NOTHING;
                if (isBehind) {
                    place.wake();
                }
                return turns;
            }
            ended = quick().delivery();
            Turn turn = new Turn(inbox, actor, ended, ended.beginNext(), true);
            nowNanos = turn.run(nowNanos);
            if (!turn.isOver) {
                place.seat.book(nowNanos);
                quick = null;
                inbox.afterBookedTurn(ended);
                place.wake();
                return turns + 1;
            }
        }
    }
}
