package io.swell.handle.queue;

import org.jspecify.annotations.Nullable;

/**
 * A priority queue of waiting attempts: by rank, and within a rank in order of their calls' arrival. Attempts are linked directly:
 * removal from the middle takes constant time, and an empty list needs no memory.
 */
final class Lanes {

    /** An attempt's place in a lane. */
    static final class Links {
        private @Nullable Lane lane;
        private @Nullable Attempt previous;
        private @Nullable Attempt next;
    }

    /** The attempts of one rank. */
    private final class Lane {
        private final int rank;
        private @Nullable Lane lower;
        private @Nullable Attempt first;
        private @Nullable Attempt last;

        private Lane(int rank, @Nullable Lane lower) {
            this.rank = rank;
            this.lower = lower;
        }

        private void remove(Attempt attempt) {
            join(attempt.links.previous, attempt.links.next);
            attempt.links.previous = null;
            attempt.links.next = null;
            attempt.links.lane = null;
            while (top != null && top.first == null) {
                top = top.lower;
            }
        }

        private void insert(@Nullable Attempt before, Attempt attempt, @Nullable Attempt after) {
            if (attempt.links.lane != null) {
                throw new IllegalStateException("this attempt waits already");
            }
            attempt.links.lane = this;
            join(before, attempt);
            join(attempt, after);
        }

        /** Links two attempts; null makes the other one an end of the lane. */
        private void join(@Nullable Attempt before, @Nullable Attempt after) {
            if (before == null) {
                first = after;
            } else {
                before.links.next = after;
            }
            if (after == null) {
                last = before;
            } else {
                after.links.previous = before;
            }
        }
    }

    /** The highest lane that has attempts; lower ones may be empty. */
    private @Nullable Lane top;

    /** Whether the attempt waits in any lanes. */
    static boolean contains(Attempt attempt) {
        return attempt.links.lane != null;
    }

    /** Removes the attempt from the lanes in which it waits. */
    static void remove(Attempt attempt) {
        if (attempt.links.lane == null) {
            throw new IllegalStateException("this attempt does not wait");
        }
        attempt.links.lane.remove(attempt);
    }

    /** Adds an attempt. Its place is searched from the front unless it is the newest, since all others return from the front. */
    void add(Attempt attempt) {
        Lane lane = laneOf(attempt.call().rank());
        boolean isNew = !attempt.isRepeat() && !attempt.wasSent();
        if (lane.last == null || (isNew ? !isOlder(attempt, lane.last) : isOlder(lane.last, attempt))) {
            lane.insert(lane.last, attempt, null);
            return;
        }
        Attempt after = lane.first;
        while (after != null && isOlder(after, attempt)) {
            after = after.links.next;
        }
        lane.insert(after == null ? lane.last : after.links.previous, attempt, after);
    }

    /** The oldest attempt of the highest rank. */
    @Nullable
    Attempt first() {
        return top == null ? null : top.first;
    }

    /** The newest attempt of the highest rank. */
    @Nullable
    Attempt last() {
        return top == null ? null : top.last;
    }

    /** The newest attempt of the lowest rank, if that is below this one. Never a retry, whose call may have begun. */
    @Nullable
    Attempt lastBelow(int rank) {
        Attempt found = null;
        for (Lane lane = top; lane != null; lane = lane.lower) {
            if (lane.rank < rank && lane.last != null && !lane.last.call().isRepeated()) {
                found = lane.last;
            }
        }
        return found;
    }

    private Lane laneOf(int rank) {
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

    private static boolean isOlder(Attempt one, Attempt other) {
        return one.call().arrivedNanos() - other.call().arrivedNanos() < 0;
    }
}
