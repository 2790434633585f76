package io.swell.replica.pace;

import io.swell.shared.protocol.runs.ReplicaPace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a {@link ReplicaState} that follows the messages in its actor's stash. They are taken to leave it in order. */
final class StashedVisits {

    private final StashPace pace;
    private final Deque<Visit> visits = new ArrayDeque<>(0);
    /** Messages ahead of those, which are no longer followed. */
    private int released;
    /** Of the class that was stashed last. Other classes, such as queries, may be answered at any time. */
    private @Nullable Habits stashedClass;

    /** Of the latest message that the actor has begun without stashing it. */
    private @Nullable Habits begunClass;

    /** An actor that throws while it unstashes leaves the rest where it is. */
    private boolean hasThrown;

    private long begunNanos;
    private long waitingSinceNanos;
    private long stashedNanos;

    StashedVisits(StashPace pace, long nowNanos) {
        this.pace = pace;
        this.begunNanos = nowNanos;
    }

    int size() {
        return released + visits.size();
    }

    void add(Visit visit, long nowNanos) {
        waitingSinceNanos = size() == 0 ? nowNanos : waitingSinceNanos;
        stashedNanos = nowNanos;
        stashedClass = visit.habits;
        pace.hasStashed(visit.habits, isBehindOne());
        visits.add(visit);
    }

    /** The actor has begun a message without stashing it. Returns those that it has overtaken, which hold nothing up. */
    List<Visit> bypass(Visit visit, long nowNanos) {
        if (stashedClass != null && visit.habits != stashedClass) {
            return List.of();
        }
        begunClass = visit.habits;
        long sinceNanos = nowNanos - begunNanos;
        begunNanos = visit.hasFailed ? begunNanos : nowNanos;
        if (size() == 0) {
            pace.wasFreeAfter(sinceNanos);
            return List.of();
        }
        if (!hasThrown) {
            pace.wasOvertaken();
        }
        return take(size());
    }

    /** @param isByFailure such a time says nothing about the work */
    List<Visit> leave(int messages, boolean isByFailure, long nowNanos) {
        int leaving = Math.min(messages, size());
        if (leaving <= 0) {
            return List.of();
        }
        hasThrown = isByFailure;
        if (!isByFailure) {
            pace.left(leaving, size() - leaving, isBehindOne(), nowNanos - begunNanos);
        }
        begunNanos = nowNanos;
        waitingSinceNanos = nowNanos;
        return take(leaving);
    }

    /** An actor that collects a batch, or awaits its start, stashes its first message too. */
    private boolean isBehindOne() {
        return stashedClass != null && stashedClass == begunClass;
    }

    private List<Visit> take(int messages) {
        int ofReleased = Math.min(messages, released);
        released -= ofReleased;
        List<Visit> taken = new ArrayList<>(messages - ofReleased);
        while (taken.size() < messages - ofReleased) {
            taken.add(visits.remove());
        }
        return taken;
    }

    /** Returns the visits that are no longer followed: a stash that is no known queue must not hold back other messages for long. */
    List<Visit> releaseOverdue(long nowNanos) {
        if (pace.isQueue() || !isOverdue(nowNanos)) {
            return List.of();
        }
        pace.endPresumption();
        waitingSinceNanos = nowNanos;
        List<Visit> all = List.copyOf(visits);
        released += all.size();
        visits.clear();
        return all;
    }

    /** A stash that is no known queue may hold twice as much each second, since its actor may be waiting for a further message. */
    private int limit(long nowNanos) {
        if (pace.isPresumedQueue()) {
            long seconds = size() == 0 ? 0 : (nowNanos - waitingSinceNanos) / Habits.FIRST_REPLY_NANOS;
            return (int) Math.min(ActorPace.MOST_OPEN, 1L << Math.min(Integer.SIZE, seconds));
        }
        return pace.isQueue() ? pace.limit() : Math.max(pace.limit(), 1 + 2 * released);
    }

    /** Whether a further message would only wait in it behind others, while another actor could begin that message. */
    boolean isFull(long nowNanos) {
        return size() > 0 && (pace.isQueue() || isBehindOne()) && room(nowNanos) <= 0;
    }

    private boolean isOverdue(long nowNanos) {
        return size() > 0 && nowNanos - waitingSinceNanos > pace.overdueNanos();
    }

    /** Whether a message would wait long in it, if the actor is at work. */
    boolean wouldWait(long nowNanos) {
        return pace.isStrictQueue() && begunNanos - nowNanos + pace.messageNanos() > ReplicaPace.MOST_AHEAD_NANOS;
    }

    /** Negative if it is overfull. An overdue queue takes one more message, since an actor that has resumed may unstash only after that. */
    int room(long nowNanos) {
        int room = limit(nowNanos) - size();
        return pace.isQueue() && isOverdue(nowNanos) ? Math.max(1, room) : room;
    }

    /** Negative unless that message was stashed too. */
    long overtimeNanos(long nowNanos) {
        return pace.isQueue() && isOverdue(stashedNanos) ? Math.max(0, nowNanos - stashedNanos) : -1;
    }

    List<Visit> followed() {
        return List.copyOf(visits);
    }

    int followedCount() {
        return visits.size();
    }

    /** Nothing shows the end of the last message's work, so that gets the usual time. */
    boolean mayHaveWork(long nowNanos) {
        return !visits.isEmpty() || (pace.isQueue() && (released > 0 || nowNanos - begunNanos < pace.overdueNanos()));
    }
}
