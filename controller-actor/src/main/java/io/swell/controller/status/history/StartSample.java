package io.swell.controller.status.history;

import io.swell.shared.protocol.history.ReplayHistory;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Starts of one deployment's replicas. If there are too many, those of the busiest moments are thinned out. */
final class StartSample {

    static final int MOST = 48;

    private static final int MILLIS_BITS = 28;
    private static final int LONGEST_MILLIS = (1 << MILLIS_BITS) - 1;
    private static final long[] NONE = {};

    /** Oldest first: the second, then the milliseconds. Objects would take three times the memory. */
    private long[] starts = NONE;

    void add(long second, long millis) {
        if (starts.length == MOST) {
            int dropped = second(0) < second - ArrivalRing.SECONDS ? 0 : mostCrowded();
            System.arraycopy(starts, dropped + 1, starts, dropped, MOST - dropped - 1);
        } else {
            starts = Arrays.copyOf(starts, starts.length + 1);
        }
        starts[starts.length - 1] = (second << MILLIS_BITS) | Math.clamp(millis, 0L, LONGEST_MILLIS);
    }

    /** Adds the starts of another process that are later than all known ones. */
    void take(List<ReplayHistory.Start> copies) {
        long latest = starts.length == 0 ? -1 : second(starts.length - 1);
        copies.stream().filter(start -> start.second() > latest).forEach(start -> add(start.second(), start.millis()));
    }

    /** Those from a second on, and the last one before it. */
    List<ReplayHistory.Start> since(long second) {
        return IntStream.range(0, starts.length)
                .filter(i -> i == starts.length - 1 || second(i + 1) >= second)
                .mapToObj(i -> new ReplayHistory.Start(second(i), (int) (starts[i] & LONGEST_MILLIS)))
                .toList();
    }

    private int mostCrowded() {
        return IntStream.range(1, MOST - 1)
                .boxed()
                .min(Comparator.comparingLong(i -> second(i + 1) - second(i - 1)))
                .orElseThrow();
    }

    private long second(int index) {
        return starts[index] >>> MILLIS_BITS;
    }
}
