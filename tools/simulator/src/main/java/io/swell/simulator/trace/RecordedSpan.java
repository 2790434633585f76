package io.swell.simulator.trace;

import io.swell.shared.recording.LoadRow;
import java.util.ArrayList;
import java.util.List;

/**
 * The load of a deployment within a sample.
 *
 * @param from start, in seconds from the start of the trace
 * @param to end, in the same unit
 * @param arrivals requests, including refused ones: with another policy they may be accepted
 * @param ends requests that ended at a replica, successful or not
 * @param busySeconds busy slots, over time
 */
public record RecordedSpan(double from, double to, long arrivals, double ends, double busySeconds) {

    /** In seconds. In longer spans, jumps would turn a wave into stairs. */
    private static final double LONGEST_WITH_JUMP = 3;

    /** Neighbours on each side whose mean shows a jump between low rates, at which a single count is mostly chance. */
    private static final int WIDE = 4;

    /** Counts that differ by fewer standard deviations may have the same rate. */
    private static final double SIGNIFICANT = 3;

    public static RecordedSpan of(double from, double to, LoadRow row) {
        return new RecordedSpan(
                from, to, row.arrivals(), (double) (row.completions() + row.failures()), row.runningMicros() / 1e6);
    }

    /**
     * Splits each span whose rate lies between the clearly different rates of its neighbours, at the instant at which a jump
     * from one to the other gives its count. The first moments of a burst decide how many requests are late.
     *
     * @param spans of one source, in order; no request came in the gaps between them
     */
    public static List<RecordedSpan> withJumps(List<RecordedSpan> spans) {
        List<RecordedSpan> split = new ArrayList<>(spans.size());
        for (int i = 0; i < spans.size(); i++) {
            List<RecordedSpan> parts = split(spans, i, 1);
            split.addAll(parts.size() > 1 ? parts : split(spans, i, WIDE));
        }
        return split;
    }

    private static List<RecordedSpan> split(List<RecordedSpan> spans, int index, int width) {
        RecordedSpan span = spans.get(index);
        double before = span.meanCount(spans.subList(Math.max(0, index - width), index), width);
        double after = span.meanCount(spans.subList(index + 1, Math.min(spans.size(), index + 1 + width)), width);
        boolean isJump = Math.abs(before - after) > SIGNIFICANT * Math.sqrt((before + after) / width);
        return isJump ? span.split(before, after) : List.of(span);
    }

    /** Requests per length of this span, within so many such lengths on the side of these neighbours. */
    private double meanCount(List<RecordedSpan> neighbours, int width) {
        double reach = (width - 0.5) * length();
        return neighbours.stream()
                        .filter(other -> Math.max(other.from - to, from - other.to) < reach)
                        .mapToDouble(RecordedSpan::rate)
                        .sum()
                * length()
                / width;
    }

    private List<RecordedSpan> split(double before, double after) {
        double share = (arrivals - after) / (before - after);

        double at = from + share * length();
        if (!(length() <= LONGEST_WITH_JUMP && at > from && at < to)) {
            return List.of(this);
        }
        long first = Math.round(share * before);
        return List.of(
                new RecordedSpan(from, at, first, ends, busySeconds), new RecordedSpan(at, to, arrivals - first, 0, 0));
    }

    private double length() {
        return to - from;
    }

    private double rate() {
        return arrivals / length();
    }

    double middle() {
        return (from + to) / 2;
    }
}
