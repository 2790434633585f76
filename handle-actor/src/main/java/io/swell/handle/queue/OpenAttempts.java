package io.swell.handle.queue;

import io.swell.handle.queue.Attempt.Due;
import io.swell.handle.queue.Attempt.Stage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.RequestOutcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of a handle that have not ended. It moves them between their stages, and keeps the queue, their slots, their due
 * times and the meter in step. It decides nothing and answers no caller.
 *
 * <p>Each slot is released exactly once, each attempt but a router's message at a replica has one due time, and the meter always has {@code arrivals = completions +
 * failures + rejections + queued + running}, apart from retries and hedges.
 */
public final class OpenAttempts {

    /** An idle handle releases memory if it had more attempts at a time. */
    private static final int TRIMMED_ABOVE = 64;

    private final LoadMeter meter;
    private final ObjLongConsumer<Attempt> slotUsed;
    private final CallQueue queue = new CallQueue();
    private final DueTimes dueTimes = new DueTimes();
    private Map<Long, Attempt> withSlots = new HashMap<>();
    private long lastId;
    private int streaming;
    private int peak;

    /** @param slotUsed receives for how many nanoseconds each attempt has had its slot */
    public OpenAttempts(LoadMeter meter, ObjLongConsumer<Attempt> slotUsed) {
        this.slotUsed = slotUsed;
        this.meter = meter;
    }

    public CallQueue queue() {
        return queue;
    }

    /** A further attempt of the call, or its first. It must be queued or sent next. */
    public Attempt begin(Call call, long nowNanos) {
        Attempt attempt = call.newAttempt();
        if (attempt.isRepeat()) {
            meter.repeated(nowNanos);
        } else if (!call.isMessage()) { // messages are counted as they join the backlog
            meter.queued(nowNanos);
        }
        schedule(attempt, Due.DEADLINE, call.deadlineNanos());
        peak = Math.max(peak, queue.size() + withSlots.size());
        return attempt;
    }

    /**
     * Gives a waiting attempt a slot that has been reserved.
     *
     * @param late whether the meter counts it as over the SLO
     */
    public void send(Attempt attempt, ReplicaLoad replica, boolean late, long nowNanos) {
        attempt.sentTo(replica, ++lastId, nowNanos);
        if (Lanes.contains(attempt)) {
            queue.remove(attempt);
        }
        withSlots.put(attempt.id(), attempt);
        meter.assigned(nowNanos, late, attempt.call().size());
        MessageOrder order = attempt.call().order();
        if (order != null) {
            attempt.follows(order.sent(attempt, nowNanos));
            dueTimes.remove(attempt);
        }
    }

    /** The attempt returns its slot and is no load any more, but can still be answered. */
    public void setAside(Attempt attempt, long nowNanos) {
        if (!attempt.isSetAside()) {
            attempt.setAside(true);
            attempt.replica().release(attempt.call().size());
            meter.superseded(nowNanos, true, attempt.call().size());
        }
    }

    /** Undoes {@link #setAside}, so that the attempt can go on or end like any other. */
    public void restoreSlot(Attempt attempt, long nowNanos) {
        if (attempt.isSetAside()) {
            attempt.setAside(false);
            attempt.replica().reserveAgain(attempt.call().size());
            meter.repeated(nowNanos, attempt.call().size());
            meter.assigned(nowNanos, false, attempt.call().size());
        }
    }

    /** The attempt returns its slot and waits again. */
    public void giveBack(Attempt attempt, long nowNanos) {
        restoreSlot(attempt, nowNanos);
        releaseSlot(attempt);
        MessageOrder order = attempt.call().order();
        if (order != null) {
            order.refused(attempt);
        }
        attempt.waitsAgain();
        schedule(attempt, Due.DEADLINE, attempt.call().deadlineNanos());
        queue.add(attempt);
        meter.returned(nowNanos, attempt.call().size());
    }

    /** A run keeps so many messages, whether it waits or was sent. The others wait as a run of their own. */
    public void split(Attempt attempt, int kept, long nowNanos) {
        Attempt tail = begin(attempt.call().splitAfter(kept), nowNanos);
        queue.add(tail);
        Objects.requireNonNull(attempt.call().order()).split(attempt, tail);
        if (attempt.isSetAside()) {
            meter.repeated(nowNanos, tail.call().size());
        } else if (attempt.stage() == Stage.SENT) {
            attempt.replica().resize(-tail.call().size());
            meter.returned(nowNanos, tail.call().size());
        }
    }

    /** Messages have left an attempt that was sent, and wait again as calls of their own. */
    public void countAsReturned(int messages, long nowNanos) {
        meter.returned(nowNanos, messages);
    }

    /** Ends an attempt that was sent, whose messages wait again without it. */
    public void endAsReturned(Attempt attempt, long nowNanos) {
        attempt.refused();
        end(attempt, nowNanos);
        meter.repeated(nowNanos, attempt.call().size());
    }

    /** The attempt keeps its slot, as {@code STREAMING} or {@code ORPHANED}, though no caller waits for it any more. */
    public void keepSlot(Attempt attempt, Stage stage, long reminderNanos) {
        attempt.keepsSlot(stage);
        streaming += stage == Stage.STREAMING ? 1 : 0;
        schedule(attempt, Due.REMINDER, reminderNanos);
    }

    /** Ends an attempt in any stage. The meter counts its {@link Attempt#outcome}. */
    public void end(Attempt attempt, long nowNanos) {
        boolean hadSlot = attempt.stage() != Stage.WAITING;
        boolean hasServiceTime = hadSlot && !attempt.neverBegan() && !attempt.isSetAside();
        restoreSlot(attempt, nowNanos);
        streaming -= attempt.stage() == Stage.STREAMING ? 1 : 0;
        attempt.ended();
        MessageOrder order = attempt.call().order();
        if (order != null) {
            order.ended(attempt);
        }
        if (attempt.dueEntry.isSet()) {
            dueTimes.remove(attempt);
        }
        if (hadSlot) {
            releaseSlot(attempt);
        } else {
            queue.remove(attempt);
        }
        if (hasServiceTime) {
            slotUsed.accept(attempt, attempt.serviceNanos(nowNanos));
        }
        count(attempt.outcome(), hadSlot, attempt.call().size(), nowNanos);
        if (peak > TRIMMED_ABOVE && queue.size() + withSlots.size() == 0) {
            withSlots = new HashMap<>();
            dueTimes.trim();
            peak = 0;
        }
    }

    /** The attempt of this id, if it has a slot or was set aside. */
    public @Nullable Attempt find(long id) {
        return withSlots.get(id);
    }

    /** The attempt that was sent last, if it is still at its replica. */
    public @Nullable Attempt latest() {
        return find(lastId);
    }

    public int atReplicas() {
        return withSlots.size();
    }

    public List<Attempt> withSlots() {
        return List.copyOf(withSlots.values());
    }

    public boolean hasStreams() {
        return streaming > 0;
    }

    /** Replaces the attempt's due time. */
    public void schedule(Attempt attempt, Due due, long atNanos) {
        dueTimes.set(attempt, due, atNanos);
    }

    /** The attempt that is due first; null if none is due. It stays due until it ends or gets another due time. */
    public @Nullable Attempt firstDue(long nowNanos) {
        return dueTimes.firstDue(nowNanos);
    }

    public OptionalLong nextDue() {
        return dueTimes.next();
    }

    /** Counts the end of so many requests; without an outcome, they are decided elsewhere. */
    public void count(@Nullable RequestOutcome outcome, boolean hadSlot, int requests, long nowNanos) {
        if (outcome == null) {
            meter.superseded(nowNanos, hadSlot, requests);
        } else if (hadSlot && outcome instanceof RequestOutcome.Completed) {
            meter.completed(nowNanos, requests);
        } else if (hadSlot) {
            meter.failed(nowNanos, requests);
        } else if (outcome instanceof RequestOutcome.Rejected) {
            meter.displaced(nowNanos, requests);
        } else {
            meter.failedInQueue(nowNanos, requests);
        }
    }

    private void releaseSlot(Attempt attempt) {
        withSlots.remove(attempt.id());
        attempt.replica().release(attempt.call().size());
    }
}
