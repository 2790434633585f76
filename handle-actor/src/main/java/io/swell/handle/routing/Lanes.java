package io.swell.handle.routing;

import org.jspecify.annotations.Nullable;

/**
 * Waiting attempts by level, and within a level in order of their calls' arrival. Attempts are linked directly: removal from the
 * middle takes constant time, and an empty list needs no memory.
 */
final class Lanes {

    /** The attempts of one level. */
    final class Lane {
        private final int level;
        private @Nullable Lane lower;
        private @Nullable Attempt first;
        private @Nullable Attempt last;

        private Lane(int level, @Nullable Lane lower) {
            this.level = level;
            this.lower = lower;
        }

        void remove(Attempt attempt) {
            join(attempt.previous, attempt.next);
            attempt.previous = null;
            attempt.next = null;
            attempt.lane = null;
            while (top != null && top.first == null) {
                top = top.lower;
            }
        }

        private void insert(@Nullable Attempt before, Attempt attempt, @Nullable Attempt after) {
            if (attempt.lane != null) {
                throw new IllegalStateException("this attempt waits already");
            }
            attempt.lane = this;
            join(before, attempt);
            join(attempt, after);
        }

        /** Links two attempts; null makes the other one an end of the lane. */
        private void join(@Nullable Attempt before, @Nullable Attempt after) {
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

    /** The highest lane that has attempts; lower ones may be empty. */
    private @Nullable Lane top;

    /** Adds an attempt. Its place is searched from the front unless it is the newest, since all others return from the front. */
    void add(Attempt attempt, int level) {
        Lane lane = laneOf(level);
        if (lane.last == null || (!attempt.isRepeat() && attempt.id == 0 && !isOlder(attempt, lane.last))) {
            lane.insert(lane.last, attempt, null);
            return;
        }
        Attempt after = lane.first;
        while (after != null && isOlder(after, attempt)) {
            after = after.next;
        }
        lane.insert(after == null ? lane.last : after.previous, attempt, after);
    }

    /** The oldest attempt of the highest level. */
    @Nullable
    Attempt first() {
        return top == null ? null : top.first;
    }

    /** The newest attempt of the highest level. */
    @Nullable
    Attempt last() {
        return top == null ? null : top.last;
    }

    /** The newest attempt of the lowest level, if that is below this one. Never a retry, whose call may have begun. */
    @Nullable
    Attempt lastBelow(int level) {
        Attempt found = null;
        for (Lane lane = top; lane != null; lane = lane.lower) {
            if (lane.level < level && lane.last != null && !lane.last.call().isRepeated()) {
                found = lane.last;
            }
        }
        return found;
    }

    private Lane laneOf(int level) {
        if (top == null || top.level < level) {
            top = new Lane(level, top);
        }
        Lane lane = top;
        while (lane.level != level) {
            if (lane.lower == null || lane.lower.level < level) {
                lane.lower = new Lane(level, lane.lower);
            }
            lane = lane.lower;
        }
        return lane;
    }

    private static boolean isOlder(Attempt one, Attempt other) {
        return one.call().arrivedNanos() - other.call().arrivedNanos() < 0;
    }
}
