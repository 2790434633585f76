package io.swell.simulator.trace;

import io.swell.shared.recording.LoadRow;

/**
 * The load of a deployment within a sample, in one process.
 *
 * @param from start, in seconds from the start of the trace
 * @param to end, in the same unit
 * @param arrivals requests, including refused ones: with another policy they may be accepted
 * @param ends requests that ended at a replica, successful or not
 * @param busySeconds busy slots, over time
 */
public record RecordedSpan(double from, double to, long arrivals, long ends, double busySeconds) {

    public static RecordedSpan of(double from, double to, LoadRow row) {
        return new RecordedSpan(
                from, to, row.arrivals(), row.completions() + row.failures(), row.runningMicros() / 1e6);
    }

    double middle() {
        return (from + to) / 2;
    }
}
