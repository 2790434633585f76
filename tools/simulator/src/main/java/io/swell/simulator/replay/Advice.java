package io.swell.simulator.replay;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Settings that would have done better than the present ones.
 *
 * @param present the replay of the present settings, as both {@code configured} and {@code changed}
 * @param suggestions best first; empty if nothing is better, or if the load cannot tell
 * @param tried every setting that was played, for a chart
 */
public record Advice(Comparison present, List<Suggestion> suggestions, List<Point> tried) {

    public Advice {
        Objects.requireNonNull(present); // absent if other software answers at that port
    }

    /**
     * One better setting.
     *
     * @param changes values by key
     * @param configuration the same as HOCON
     * @param nodes as in {@link Comparison#nodes}
     */
    public record Suggestion(Map<String, String> changes, String configuration, Estimate estimate, String nodes) {}

    /** Cost and share of late requests of a setting. */
    public record Point(Map<String, String> changes, double replicaSeconds, double late) {}
}
