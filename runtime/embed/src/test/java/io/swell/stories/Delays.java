package io.swell.stories;

import java.time.Duration;
import java.util.List;

/**
 * How much the machine held up a story. Ten times a second, the senders' clock sends a probe to the other node and back, which Swell
 * does not touch. Its delay runs from when it was due, and is without the round trip that was asked for.
 *
 * @param seconds of each probe
 */
record Delays(List<Double> seconds) {

    static final Duration EVERY = Duration.ofMillis(100);

    /** A message and its reply make several such trips, which then use up the goal. */
    private static final double SLOW_SECONDS = 0.15;

    /** A second of a story, which can hold its whole batch. */
    private static final double MOST_SLOW = 0.02;

    boolean showOverload() {
        return slowShare() > MOST_SLOW;
    }

    private double slowShare() {
        return (double) seconds.stream().filter(delay -> delay > SLOW_SECONDS).count() / Math.max(1, seconds.size());
    }

    @Override
    public String toString() {
        var all = seconds.stream().mapToDouble(delay -> delay * 1000).summaryStatistics();
        return "a trip was held up by %.0f ms, at most %.0f, and %.1f %% by over %.0f"
                .formatted(all.getAverage(), Math.max(0, all.getMax()), 100 * slowShare(), 1000 * SLOW_SECONDS);
    }
}
