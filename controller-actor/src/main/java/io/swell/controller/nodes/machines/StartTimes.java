package io.swell.controller.nodes.machines;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** How long the latest nodes of a pool took to start. */
public final class StartTimes {

    /** Enough for a 90th percentile that one slow start does not decide. */
    private static final int REMEMBERED = 20;

    private final Deque<Long> latest = new ArrayDeque<>();
    private long usualMicros;
    private long longestAssumedMicros;

    StartTimes(long assumedMicros) {
        assume(assumedMicros, assumedMicros);
    }

    /**
     * Sets the times that hold until one is measured.
     *
     * @param longestMicros decides when a node is overdue, since a guess that is too short must not get a node ordered twice
     */
    void assume(long likelyMicros, long longestMicros) {
        usualMicros = latest.isEmpty() ? likelyMicros : usualMicros;
        longestAssumedMicros = longestMicros;
    }

    /** After this time a node is overdue. A time that is only assumed gets more leeway than a measured one. */
    long overdueMicros() {
        return (latest.isEmpty() ? 2 * longestAssumedMicros : usualMicros * 3 / 2) + 5 * Times.SECOND;
    }

    public void add(long micros) {
        latest.addLast(micros);
        if (latest.size() > REMEMBERED) {
            latest.removeFirst();
        }
        usualMicros = latest.stream().sorted().toList().get((int) Math.ceil(0.9 * latest.size()) - 1);
    }

    /** The 90th percentile. */
    public long usualMicros() {
        return usualMicros;
    }

    /** Oldest first. */
    public List<Long> all() {
        return List.copyOf(latest);
    }
}
