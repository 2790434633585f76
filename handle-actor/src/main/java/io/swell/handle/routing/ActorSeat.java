package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.MessageOrder;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.Window;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.runs.LocalActor;
import io.swell.shared.protocol.runs.LocalActor.Taker;
import io.swell.shared.protocol.runs.LocalActor.Wish;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The place of a {@link LocalActor} at the queue of one handle. When the actor comes for its next message, it takes the oldest one if
 * that is quick. Otherwise it runs the {@link RequestDispatcher}, which may give it a request. Guarded as its {@link Seats} are.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ActorSeat implements LocalActor.Seat {

    private static final RequestOutcome HANDLED = new RequestOutcome.Completed("handled");

    /** A quick message is booked at a tick if it has run for so long. Waits within this time count as equal. */
    private static final long LONG_NANOS = 1_000_000;

    private static final int WAIT_DIVISOR = 100;

    /** Quick messages have no receipts, which would tell the actor's pace. */
    private static final long PACE_INTERVAL_NANOS = 1_000_000_000;

    final ReplicaLoad replica;

    // Written under the lock of the arrivals.
    volatile boolean isQuick;
    volatile boolean isResting;

    private final Seats seats;
    private final RequestDispatcher dispatcher;
    private final OngoingRequests ongoing;
    private final MessageBacklog backlog;
    private final MessageOrder.Track track;

    /** Null once it has left. */
    private volatile @Nullable Taker taker;

    /** The quick message in its turn, and since when. */
    private @Nullable RoutedMessage current;

    private long takenNanos;

    /** Whether it has a reservation at the replica for its quick messages. */
    private boolean isReserved;

    /** Quick messages that {@code EvenShares} does not know of yet, and when the first of them arrived. */
    private int unshared;

    private long unsharedSinceNanos;

    // The ended quick messages that only the meter knows of. They have waited about equally long.
    private @Nullable RoutedMessage sample;
    private int ended;
    private long waitedNanos;
    private long busyNanos;

    /** Ended quick messages whose memory is still counted. It is released for several at once, since that takes a lock of the whole JVM. */
    private final List<RoutedMessage> holdMemory = new ArrayList<>(0);

    private long askedInPeriod;

    private ActorSeat(ReplicaLoad replica, Seats seats) {
        this.replica = replica;
        this.seats = seats;
        this.dispatcher = seats.dispatcher;
        this.ongoing = dispatcher.ongoing;
        this.backlog = seats.backlog;
        this.track = backlog.order.trackOf(replica);
    }

    /** Empty if the replica is no actor of routers. */
    static Optional<ActorSeat> join(ReplicaLoad replica, Seats seats) {
        ActorSeat seat = new ActorSeat(replica, seats);
        seat.taker = seats.dispatcher.sender.join(replica.replica(), seat);
        return Optional.of(seat).filter(it -> it.taker != null);
    }

    /** On a router's thread. */
    void wake() {
        Taker its = taker;
        if (its != null) {
            its.wake();
        }
        seats.planTick();
    }

    @Override
    public void answer(HandleCommand answer, boolean wakesHandle) {
        seats.answer(answer, wakesHandle);
    }

    @Override
    public boolean next(Wish wish, long now) {
        boolean hasTaken = take(wish, now);
        dispatcher.sender.admitLocally();
        return hasTaken;
    }

    private boolean take(Wish wish, long now) {
        synchronized (ongoing) {
            Taker its = taker;
            if (its == null) {
                return false;
            }
            if (current != null) {
                end(current, now);
            }
            boolean hadAnswers = seats.hasAnswers();
            if (hadAnswers) {
                seats.waitedForLock(seats.handle.nanoTime() - now);
                replica.setPulling(its.endsInTurn() && !dispatcher.hasOthersInLine());
                if (wish == Wish.QUICK_MESSAGE && seats.allowQuick) {
                    reserve(); // or the answer would bring the actor its next message as a request
                }
                seats.applyAnswers(now);
            }
            boolean isQuickNow = wish == Wish.QUICK_MESSAGE && mayTakeQuickly();
            RoutedMessage first = isQuickNow ? oldestOrRest(now) : null;
            if (first != null && takeQuickly(first, its, now)) {
                return true;
            }
            release();
            releaseMemory();
            boolean rests = isQuickNow && first == null && seats.acceptArrivals;
            if (!rests && wish != Wish.NOTHING) {
                seats.arrivals.setBusy(this, false);
            }
            if (hadAnswers
                    || (!rests && wish != Wish.NOTHING)
                    || backlog.hasUnlocked()
                    || dispatcher.hasOthersInLine()) {
                seats.handle.catchUp(now);
            }
            return false;
        }
    }

    /** No request may be overtaken, nor a message that has come back, nor one of another handle. */
    private boolean mayTakeQuickly() {
        return seats.allowQuick
                && track.isEmpty()
                && backlog.hasOnlyNew()
                && replica.isUsable()
                && replica.isListed()
                && !(seats.hasRemote && replica.isWarming())
                && !dispatcher.hasOthersInLine();
    }

    private @Nullable RoutedMessage oldestOrRest(long now) {
        RoutedMessage first = backlog.oldest(now);
        while (first == null && seats.acceptArrivals) { // all of a batch may have to wait for their keys
            Arrivals.Batch batch = seats.arrivals.pollOrRest(this);
            if (batch == null) {
                break;
            }
            backlog.add(batch.messages, batch.nested, batch.arrivedBy(now), now);
            first = backlog.oldest(now);
        }
        return first;
    }

    private boolean takeQuickly(RoutedMessage first, Taker its, long now) {
        if (!backlog.isPlain(first, now)
                || (seats.areSpread && replica.share <= unshared)
                || !its.takeQuickly(first.content(), first.sender(), now)) {
            return false;
        }
        backlog.takeOldest(now);
        track.took(first);
        ongoing.takenQuickly(now);
        current = first;
        takenNanos = now;
        if (seats.areSpread && unshared++ == 0) {
            unsharedSinceNanos = first.arrivedNanos;
        }
        reserve();
        if (!isQuick || isResting) {
            seats.arrivals.setBusy(this, seats.acceptArrivals);
        }
        seats.planTick();
        return true;
    }

    private void reserve() {
        if (!isReserved) {
            isReserved = true;
            replica.reserveAgain(1);
        }
    }

    private void release() {
        if (isReserved) {
            isReserved = false;
            replica.release();
        }
    }

    private void releaseMemory() {
        if (!holdMemory.isEmpty()) {
            dispatcher.memory.release(ongoing.deployment, holdMemory);
            holdMemory.clear();
        }
    }

    private void end(RoutedMessage message, long now) {
        long waited = Math.max(0, takenNanos - message.arrivedNanos);
        if (ended > 0 && Math.abs(waited - waitedNanos) > Math.max(LONG_NANOS, waited / WAIT_DIVISOR)) {
            count(now);
        }
        if (ended++ == 0) {
            sample = message;
            waitedNanos = waited;
        }
        busyNanos += now - takenNanos;
        current = null;
        ongoing.endedQuickly(waited > seats.sloNanos, now);
        if (message.holdsMemory()) {
            holdMemory.add(message);
        }
        backlog.leaves(message);
        message.end(HANDLED);
        seats.planTick();
    }

    /** Tells the metrics and the statistics of the ended quick messages, as a receipt does for a run. */
    private void count(long now) {
        RoutedMessage one = sample;
        Taker its = taker;
        if (one == null || its == null) {
            return;
        }
        long eachNanos = Math.max(1, busyNanos / ended);
        RunningReplicas running = ongoing.replicas();
        running.history().recordQuick(replica, ended, eachNanos, now);
        running.history().reviewIfDue(running, now, ongoing.listener::happened);
        ongoing.listener.slotUsed(eachNanos, ended);
        ongoing.listener.answered(
                backlog.callOf(Collections.nCopies(ended, one)), HANDLED, waitedNanos, 0, waitedNanos + eachNanos);
        its.tookQuickly(ended, busyNanos);
        seats.arrivals.setTurnNanos(eachNanos);
        sample = null;
        ended = 0;
        busyNanos = 0;
    }

    void useUpShare(long now) {
        if (unshared > 0) {
            ongoing.replicas().history().shares().given(replica, unshared, unsharedSinceNanos, now);
            unshared = 0;
        }
    }

    void tick(long now) {
        long period = Math.floorDiv(now, PACE_INTERVAL_NANOS);
        if (ended > 0 && period != askedInPeriod) {
            askedInPeriod = period;
            dispatcher.sender.askForPace(replica.replica());
        }
        count(now);
        if (current != null && now - takenNanos > LONG_NANOS) {
            book(now);
        } else if (current != null) {
            seats.planTick();
        } else if (!isResting) { // it is late, and may hang in a message of its own
            seats.arrivals.setBusy(this, false);
        }
    }

    @Override
    public void book(long now) {
        synchronized (ongoing) {
            seats.arrivals.setBusy(this, false);
            releaseMemory();
            RoutedMessage message = current;
            if (message != null) {
                current = null;
                isReserved = false; // the attempt has that now
                Attempt attempt = ongoing.bookQuick(backlog.callOf(List.of(message)), replica, takenNanos, now);
                dispatcher.sender.adopt(attempt).ifPresent(failure -> answer(failure, true));
            }
        }
    }

    /** The most messages like this one that a request should carry. Slow ones go singly, so that none waits behind another. */
    int longestRunOf(RoutedMessage first) {
        Taker its = taker;
        return its == null
                        || !replica.isPulling()
                        || its.hasShortTurns(first.content().getClass(), seats.areSpread)
                ? Integer.MAX_VALUE
                : 1;
    }

    /** See {@link Window#runAfterWaiting}. It is at most an even share of what waits. */
    int runOfStarved() {
        if (!seats.allowQuick || seats.areSpread || !replica.isPulling()) {
            return 1;
        }
        int share = ongoing.waiting() / ongoing.replicas().replicas().size();
        return Math.clamp(share, 1, replica.window().runAfterWaiting(seats.lockWaitNanos));
    }

    void leave(long now) {
        book(now);
        count(now);
        useUpShare(now);
        dispatcher.sender.leave(replica.replica());
        replica.setPulling(false);
        taker = null;
    }
}
