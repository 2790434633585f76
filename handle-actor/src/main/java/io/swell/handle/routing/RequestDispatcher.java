package io.swell.handle.routing;

import io.swell.handle.choice.Overload;
import io.swell.handle.choice.ReplicaPicker;
import io.swell.handle.choice.ReplicaPicker.Pick;
import io.swell.handle.choice.ReplicaPicker.Slot;
import io.swell.handle.choice.ReplicaPicker.WaitFor;
import io.swell.handle.choice.RetryPolicy;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.choice.SuspectShares;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Attempt.Due;
import io.swell.handle.queue.Attempt.Stage;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallQueue;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.ReplicaPause;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.RequestOutcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sends a handle's waiting attempts to replicas, while the handle is first in the {@link WaitingLine} of its process and the
 * {@link ReplicaPicker} finds a slot.
 */
public final class RequestDispatcher {

    /** A call waits for the replica of its key for a tenth of the time that it has waited for any. */
    private static final int KEY_WAIT_DIVISOR = 10;

    /** Pairs of a replica and a parked group whose own replicas are full, for each event. A burst can park hundreds of groups. */
    private static final int MOST_COMPARED = 1_024;

    /** What follows from one look at the front of the queue. */
    private enum Step {
        /** An attempt was sent, parked or ended, or the handle has only now joined the line and must look again. */
        GO_ON,
        /** The handle stays in the line, and is woken when it may send. */
        WAIT_IN_LINE,
        /** No attempt waits that could use the next free slot. */
        LEAVE_LINE
    }

    final OngoingRequests ongoing;
    final HandleSettings settings;
    private final CallQueue queue;
    final WaitingMemory memory;
    final ReplicaSender sender;
    private final RandomGenerator random;
    private final WaitingLine.Waiter turn;
    /** Null unless it is the handle of routers. */
    @Nullable
    Inquiries inquiries;

    /** Null unless it is the handle of routers. */
    @Nullable
    Seats seats;

    /** Null while nothing waits. */
    private @Nullable ActorShortage shortage;

    private OptionalLong nextTry = OptionalLong.empty();
    private long askedInPeriod = Long.MIN_VALUE;
    private int othersFrom;

    /** @param turn wakes the handle when {@link #dispatch} may send more */
    public RequestDispatcher(
            OngoingRequests ongoing,
            HandleSettings settings,
            WaitingMemory memory,
            ReplicaSender sender,
            RandomGenerator random,
            WaitingLine.Waiter turn) {
        this.ongoing = ongoing;
        this.settings = settings;
        this.queue = ongoing.attempts.queue();
        this.memory = memory;
        this.sender = sender;
        this.random = random;
        this.turn = turn;
    }

    /** Sets the replicas, and with them the deployment's configuration. {@link #dispatch} must follow. */
    public void use(RunningReplicas newer) {
        ongoing.use(newer);
    }

    /** Sends, queues or refuses a new call. */
    public void call(Call call, long now) {
        ReplicaLoad free = call.timeoutNanos() == 0 ? null : unwantedSlot(call, now);
        if (free != null) {
            send(ongoing.accept(call, now), free, now);
            if (queue.size() > 0) {
                dispatch(now); // it could not be sent yet
            }
            return;
        }
        Attempt before = queue.next();
        if (Admission.admit(call, ongoing, memory, now) && queue.next() != before) {
            dispatch(now);
        }
    }

    /** The caller gave up. */
    public void cancel(Call call, long now) {
        ongoing.cancel(call, now);
        slotFreed(now); // it may have had a slot, or been the last waiting call
    }

    /** Does what is due, then sends waiting attempts for as long as it is this handle's turn and there are slots. */
    public void dispatch(long now) {
        doWhatIsDue(now);
        askFullActors(now);
        if (inquiries != null) {
            inquiries.makeIfDue(now);
        }
        nextTry = OptionalLong.empty();
        Step step;
        do {
            step = step(now);
        } while (step == Step.GO_ON);
        if (step == Step.LEAVE_LINE) {
            line().leave(turn);
        }
    }

    /** To be called after each event. Returns when to call it again though nothing happens; empty for never. */
    public OptionalLong askForReplicasIfShort(long now) {
        if (queue.size() == 0) {
            shortage = null;
            return OptionalLong.empty();
        }
        shortage = shortage == null ? new ActorShortage(ongoing) : shortage;
        return shortage.check(now);
    }

    /** When {@link #dispatch} is due though nothing wakes the handle; empty for never. */
    public OptionalLong nextDue() {
        OptionalLong due = ongoing.attempts.nextDue();
        return earlier(
                due.isPresent() ? earlier(due, nextTry) : due,
                inquiries == null ? OptionalLong.empty() : inquiries.nextDue());
    }

    private static OptionalLong earlier(OptionalLong one, OptionalLong other) {
        return one.isEmpty() || (other.isPresent() && other.getAsLong() - one.getAsLong() < 0) ? other : one;
    }

    /**
     * The handle ends: its calls fail, and other handles get its slots.
     *
     * @param why for calls at a replica (true) and for waiting ones
     */
    public void stop(Function<Boolean, RequestOutcome.Failure> why, long now) {
        ongoing.failAll(why, now);
        line().leave(turn);
        line().slotFreed(turn);
    }

    /** A replica reserved a slot for this process: the first handle of the line uses it, or it is returned. */
    public void slotOffered(ReplicaId id, boolean othersWait, long now) {
        Optional<ReplicaLoad> replica = ongoing.replicas().find(id);
        if (replica.isPresent() && (queue.size() > 0 || line().hasOthers(turn))) {
            replica.get().offered(othersWait);
            slotFreed(now);
        } else {
            replica.ifPresent(ReplicaLoad::leaveLine);
            sender.declineSlot(id);
        }
    }

    /** The replica or its connection had no room: the attempt waits again, and the replica gets none for a while. */
    void tryLater(Attempt attempt, long now) {
        ReplicaLoad replica = attempt.replica();
        replica.pause().refused(now, Nanos.of(settings.refusalBackoffMin()), Nanos.of(settings.refusalBackoffMax()));
        replica.pause().waitsWith(attempt.call().rank());
        if (attempt.call().chain().spareSlots() > 0) {
            replica.pause().refusedSpare(now);
        }
        ongoing.refused(attempt, now);
    }

    /** A slot was released here: wakes the first handle of the line, then tries to send attempts. */
    public void slotFreed(long now) {
        line().slotFreed(turn);
        dispatch(now);
    }

    private void doWhatIsDue(long now) {
        for (Attempt due = ongoing.attempts.firstDue(now); due != null; due = ongoing.attempts.firstDue(now)) {
            switch (due.dueEntry.due()) {
                case ANY_REPLICA -> endWaitForKey(due);
                case HEDGE -> hedge(due, now);

                case DEADLINE -> timeOut(due, now);
                case REMINDER -> remind(due, now);
            }
        }
    }

    private void askFullActors(long now) {
        long period = Math.floorDiv(now, RunningReplicas.PACE_INQUIRY_NANOS);
        if (period != askedInPeriod) {
            askedInPeriod = period;
            ongoing.replicas()
                    .withTried()
                    .filter(replica -> !replica.takesMessages() && replica.isUsable() && replica.isFirstToAskIn(period))
                    .forEach(replica -> sender.askForPace(replica.replica()));
        }
    }

    private Step step(long now) {
        MessageBacklog backlog = ongoing.backlog();
        if (backlog != null) {
            backlog.staying.review(now);
            backlog.moveUp(now);
        }
        RunningReplicas replicas = ongoing.replicas();
        // It stands in line even without replicas, so that the order holds when the first one has started.
        if (queue.size() == 0 || !replicas.isOfDeployment()) {
            return Step.LEAVE_LINE;
        }
        reorder(now);
        if (line().isTurnOf(turn) && !replicas.isEmpty() && sendOrParkNext(now)) {
            passTurnOn();
            return Step.GO_ON;
        }
        if (queue.hasOnlyParked() && line().isTurnOf(turn) && replicas.hasRoom(now)) {
            // The free slot is of no use here, so the turn goes to the next handle.
            nextTry = replicas.nextTry(queue.parked(), now);
            return Step.LEAVE_LINE;
        }
        if (first().call().isMessage() && line().isTurnOf(turn) && replicas.hasRoom(now)) {
            // The same while the order of its messages keeps it from that slot.
            nextTry = OptionalLong.of(now + ReplicaPause.SHORTEST_NANOS);
            return Step.LEAVE_LINE;
        }
        if (joinLine()) {
            return Step.GO_ON; // a slot that was released before it joined has woken no handle
        }
        // It was in the line while it checked: slots released from here on wake the first handle.
        if (line().isTurnOf(turn)) {
            nextTry = replicas.nextTry(first().call(), now);
        }
        return Step.WAIT_IN_LINE;
    }

    /** Defers the attempts that would miss their deadline, and updates the handle's place, which is that of its first attempt. */
    private void reorder(long now) {
        Overload overload = ongoing.replicas().history().overload();
        queue.defer(settings.reorderUnderOverload() ? overload.neededNanos(now) : 0, now);
        if (line().hasOthers(turn)) {
            joinLine();
        }
    }

    /** Lets a handle with an older or more important attempt go first. */
    private void passTurnOn() {
        Attempt first = queue.first();
        if (first != null) {
            line().passOn(turn, first.level(), first.call().arrivedNanos());
        }
    }

    /** False if no attempt has left the front of the queue. */
    private boolean sendOrParkNext(long now) {
        Attempt next = queue.next();
        if (sendParked(next == null ? Integer.MIN_VALUE : next.call().rank(), now)) {
            return true;
        }
        if (next == null) {
            return false;
        }
        if (ongoing.endIfAllDeclined(next, now)) {
            return true;
        }
        Pick pick = pick(next.call(), now);
        if (pick instanceof Slot slot) {
            send(next, slot.replica(), now);
        } else if (pick instanceof WaitFor waitFor) {
            queue.park(next, waitFor.replicas());
            limitWaitForKey(next, now);
        }
        return pick != ReplicaPicker.WaitForAny.INSTANCE;
    }

    private void limitWaitForKey(Attempt parked, long now) {
        Call call = parked.call();
        long waitNanos = call.ageNanos(now) / KEY_WAIT_DIVISOR;
        if (call.key() != null && !call.isRepeated() && parked.dueEntry.due() != Due.ANY_REPLICA) {
            ongoing.attempts.schedule(parked, Due.ANY_REPLICA, now + Math.min(waitNanos, call.remainingNanos(now) / 2));
        }
    }

    private void endWaitForKey(Attempt attempt) {
        attempt.call().stopsWaitingForKey();
        ongoing.attempts.schedule(attempt, Due.DEADLINE, attempt.call().deadlineNanos());
        if (attempt.stage() == Stage.WAITING) {
            queue.remove(attempt);
            queue.add(attempt);
        }
    }

    /** Tries those whose own replicas have room, and in turn a few others, for which a further replica may have become free. */
    private boolean sendParked(int lowestRank, long now) {
        List<CallQueue.Parked> groups = queue.parked();
        int max = ongoing.replicas().limits().maxOngoingRequests();
        int others = 1 + MOST_COMPARED / ongoing.replicas().replicas().size();
        othersFrom = groups.size() <= othersFrom + others ? 0 : othersFrom + others;
        for (int i = 0; i < groups.size(); i++) {
            CallQueue.Parked parked = groups.get(i);
            // before the check, so that no release is missed
            parked.replicas().forEach(replica -> replica.wakeOnRoom(turn));
            boolean isDue = (i >= othersFrom && i < othersFrom + others)
                    || parked.first().call().chain().spareSlots() > 0
                    || parked.replicas().stream()
                            .anyMatch(it -> it.couldHaveRoom(max)
                                    && !it.pause().holds(parked.first().call().rank(), now));
            if (isDue && trySend(parked, lowestRank, now)) {
                return true;
            }
        }
        return false;
    }

    private boolean trySend(CallQueue.Parked parked, int lowestRank, long now) {
        Call call = parked.first().call();
        if (call.rank() >= lowestRank && pick(call, now) instanceof Slot slot) {
            send(parked.first(), slot.replica(), now);
            return true;
        }
        return false;
    }

    /** Reserves a slot that no waiting call of the process could use; null if there is none. */
    private @Nullable ReplicaLoad unwantedSlot(Call call, long now) {
        return queue.next() == null && line().isTurnOf(turn) && pick(call, now) instanceof Slot slot
                ? slot.replica()
                : null;
    }

    private Pick pick(Call call, long now) {
        return ReplicaPicker.pick(ongoing.replicas(), call, ongoing.waiting(), now, random);
    }

    void send(Attempt attempt, ReplicaLoad replica, long now) {
        MessageBacklog backlog = ongoing.backlog();
        ActorSeat seat = seats == null ? null : seats.of(replica);
        if (seat != null) {
            seat.book(now); // its quick message comes first
        }
        if (backlog != null) {
            backlog.fit(attempt, replica, seat, now);
        }
        RunningReplicas running = ongoing.replicas();
        if (!attempt.wasSent() || replica.isSuspect()) {
            running.history().suspects().given(replica, attempt.call().size(), running.replicas(), now);
        }
        if (backlog != null && SuspectShares.isInOutage(replica, running.replicas())) {
            attempt.call().run().messages().forEach(RoutedMessage::probes);
        }
        if (running.history().shares().appliesTo(running.replicas())) {
            running.history()
                    .shares()
                    .given(replica, attempt.call().size(), attempt.call().arrivedNanos(), now);
        }
        ReplicaLoad keeper = backlog == null ? null : backlog.order.keeperOf(attempt.call());
        ongoing.assign(attempt, replica, now);
        if (backlog != null) {
            backlog.moveUp(now);
        }
        long waited = seniority(attempt, now);
        Attempt next = queue.first();
        // It is not known for other handles, but calls in one line have waited about as long.
        long nextWaited =
                next != null ? Math.max(1, seniority(next, now)) : line().hasOthers(turn) ? Math.max(1, waited) : 0;
        if (nextWaited == 0) {
            replica.leaveLine();
        } else {
            replica.pause().waitsWith(attempt.call().rank());
        }
        sender.execute(attempt, waited, nextWaited).ifPresent(why -> {
            if (why instanceof RequestOutcome.Rejected) {
                tryLater(attempt, now);
            } else if (backlog == null || !backlog.staying.takeBack(attempt, keeper, why, now)) {
                ongoing.fail(attempt, why, now);
            }
            line().slotFreed(turn);
        });
    }

    /** How long the attempt counts as having waited, beside those of other processes. */
    private static long seniority(Attempt attempt, long now) {
        return attempt.isDeferred() ? 0 : Math.max(0, attempt.call().ageNanos(now));
    }

    private void hedge(Attempt slow, long now) {
        ongoing.attempts.schedule(slow, Due.DEADLINE, slow.call().deadlineNanos());
        ReplicaLoad free = RetryPolicy.hasRoomForHedge(slow.call(), ongoing.replicas(), now)
                ? unwantedSlot(slow.call(), now)
                : null;
        if (free == null) {
            return;
        }
        Attempt hedge = ongoing.repeat(slow, CallEvent.HEDGE, now);
        if (hedge != null) {
            send(hedge, free, now);
        } else {
            free.release();
            line().slotFreed(turn);
        }
    }

    private void timeOut(Attempt attempt, long now) {
        ongoing.timedOut(attempt, now);
        if (attempt.stage() == Stage.ENDED && attempt.hasReplica()) {
            line().slotFreed(turn);
        }
    }

    /** The slots of a replica that gets no more requests do not matter, and it may never answer because its code blocks. */
    private void remind(Attempt attempt, long now) {
        sender.abandon(attempt);
        if (attempt.replica().isListed() && !attempt.isSetAside()) {
            ongoing.attempts.schedule(attempt, Due.REMINDER, now + Nanos.of(settings.abandonInterval()));
        } else {
            ongoing.attempts.end(attempt, now);
        }
    }

    /** Whether other handles of this process wait for a slot. */
    boolean hasOthersInLine() {
        return line().hasOthers(turn);
    }

    private boolean joinLine() {
        Attempt first = first();
        return line().join(turn, first.level(), first.call().arrivedNanos());
    }

    private Attempt first() {
        return Objects.requireNonNull(queue.first());
    }

    private WaitingLine line() {
        return ongoing.replicas().line();
    }
}
