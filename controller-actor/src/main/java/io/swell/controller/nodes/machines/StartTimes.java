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

    StartTimes(long assumedMicros) {
        this.usualMicros = assumedMicros;
    }

    /** Sets the time that holds until one is measured. */
    void assume(long micros) {
        usualMicros = latest.isEmpty() ? micros : usualMicros;
    }

    /** After this time a node is overdue. A time that is only assumed gets more leeway than a measured one. */
    long overdueMicros() {
        return (latest.isEmpty() ? 2 * usualMicros : usualMicros * 3 / 2) + 5 * Times.SECOND;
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
