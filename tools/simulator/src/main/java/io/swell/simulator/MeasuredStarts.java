package io.swell.simulator;

import java.util.Comparator;
import java.util.List;

/**
 * How long real replicas took to start at different times. The first start in a process may take ten times as long as later
 * ones, so one value for all would misjudge every burst.
 */
public record MeasuredStarts(List<Measured> starts) {

    public static final MeasuredStarts NONE = new MeasuredStarts(List.of());

    /** Replicas that were ordered within this many seconds count as ordered together. */
    private static final double TOGETHER = 3;

    /** Both in seconds, the first from the start of the trace. */
    public record Measured(double orderedAt, double seconds) {}

    /** The seconds that the replicas of the nearest real order took, shortest first; {@code usual} if there is none. */
    double[] around(double now, double usual) {
        return starts.stream()
                .min(Comparator.comparingDouble(start -> Math.abs(start.orderedAt() - now)))
                .map(nearest -> starts.stream()
                        .filter(start -> Math.abs(start.orderedAt() - nearest.orderedAt()) <= TOGETHER)
                        .mapToDouble(Measured::seconds)
                        .sorted()
                        .toArray())
                .orElseGet(() -> new double[] {usual});
    }
}
