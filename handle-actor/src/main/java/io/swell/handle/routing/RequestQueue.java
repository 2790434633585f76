package io.swell.handle.routing;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue with a lane for each {@linkplain io.swell.shared.trace.CallChain#rank rank}. A lane is first in, first out
 * unless requests wait too long. Requests are linked directly: no operation depends on their number, not even removal from the
 * middle, and an empty queue needs no memory.
 */
final class RequestQueue {

    /** In all queues of this JVM, which share its memory. */
    private static final LongAdder ALL_WAITING = new LongAdder();

    /** No limit. */
    static final int UNLIMITED = -1;

    /** The requests of one rank. */
    private static final class Lane {
        private final int rank;
        private @Nullable Lane lower;
        private @Nullable PendingRequest first;
        private @Nullable PendingRequest last;

        Lane(int rank, @Nullable Lane lower) {
            this.rank = rank;
            this.lower = lower;
        }

        /** Links two requests; null makes the other one an end of the lane. */
        void join(@Nullable PendingRequest before, @Nullable PendingRequest after) {
            if (before == null) {
                first = after;
            } else {
                before.next = after;
            }
            if (after == null) {
                last = before;
            } else {
                after.previous = before;
            }
        }
    }

    /** The highest lane that has requests; lower ones may be empty. */
    private @Nullable Lane top;

    private int size;

    static long allWaiting() {
        return ALL_WAITING.sum();
    }

    /** Adds a request at the end of its lane, unless {@code max} are waiting already; {@link #UNLIMITED} for no limit. */
    boolean offer(PendingRequest request, int max) {
        if (max != UNLIMITED && size >= max) {
            return false;
        }
        Lane lane = laneOf(request);
        link(lane, lane.last, request, null);
        return true;
    }

    /** Adds a request again at the front of its lane, without a limit, since it was accepted before. */
    void giveBack(PendingRequest request) {
        Lane lane = laneOf(request);
        link(lane, null, request, lane.first);
    }

    /** The request of the highest rank that has waited longest. */
    @Nullable
    PendingRequest peek() {
        return top == null ? null : top.first;
    }

    /**
     * The request to serve next. That is the one of the highest rank that has waited longest, until it has used half of the
     * time that it can wait: then more requests arrive than can be answered, and the newest is served, whose caller will still
     * wait for the answer. In order of arrival, all would be served just before their callers give up.
     *
     * @param responseNanos how long a replica usually needs
     */
    @Nullable
    PendingRequest next(long responseNanos, long nowNanos) {
        if (top == null || top.first == null) {
            return null;
        }
        return 2 * top.first.waitedNanos(nowNanos) > top.first.timeoutNanos() - responseNanos ? top.last : top.first;
    }

    /** The newest request of the lowest rank, if that is below this one. Never a retry, whose call may have begun. */
    @Nullable
    PendingRequest lastBelow(int rank) {
        PendingRequest found = null;
        for (Lane lane = top; lane != null; lane = lane.lower) {
            if (lane.rank < rank && lane.last != null && lane.last.attempts == null) {
                found = lane.last;
            }
        }
        return found;
    }

    /** Removes a request from any position. */
    void remove(PendingRequest request) {
        Lane lane = top;
        while (lane != null && lane.rank != request.chain().rank()) {
            lane = lane.lower;
        }
        if (lane == null || (request.previous == null && request != lane.first)) {
            throw new IllegalStateException("this request does not wait here");
        }
        lane.join(request.previous, request.next);
        request.previous = null;
        request.next = null;
        size--;
        ALL_WAITING.decrement();
        while (top != null && top.first == null) {
            top = top.lower;
        }
    }

    int size() {
        return size;
    }

    private Lane laneOf(PendingRequest request) {
        int rank = request.chain().rank();
        if (top == null || top.rank < rank) {
            top = new Lane(rank, top);
        }
        Lane lane = top;
        while (lane.rank != rank) {
            if (lane.lower == null || lane.lower.rank < rank) {
                lane.lower = new Lane(rank, lane.lower);
            }
            lane = lane.lower;
        }
        return lane;
    }

    private void link(
            Lane lane, @Nullable PendingRequest before, PendingRequest request, @Nullable PendingRequest after) {
        if (request.previous != null || request.next != null || request == lane.first) {
            throw new IllegalStateException("this request waits already");
        }
        lane.join(before, request);
        lane.join(request, after);
        size++;
        ALL_WAITING.increment();
    }
}
