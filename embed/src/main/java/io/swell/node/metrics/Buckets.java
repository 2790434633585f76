package io.swell.node.metrics;

import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.stream.LongStream;

/** Creates all timers with the same histogram buckets, so that they can be compared. */
final class Buckets {

    private static final Duration[] BOUNDS = LongStream.of(
                    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000, 120_000, 300_000,
                    600_000, 900_000, 1_200_000, 1_800_000, 3_600_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private Buckets() {}

    /** A timer of one deployment. */
    static Timer.Builder timer(String name, String description, String deployment) {
        return Timer.builder(name)
                .description(description)
                .tag("deployment", deployment)
                .serviceLevelObjectives(BOUNDS);
    }
}
