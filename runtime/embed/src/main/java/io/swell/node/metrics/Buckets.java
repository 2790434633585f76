package io.swell.node.metrics;

import com.typesafe.config.Config;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.stream.LongStream;

/** Creates all timers with the same histogram buckets, so that they can be compared. */
enum Buckets {
    USUAL,
    NONE;

    private static final Duration[] BOUNDS = LongStream.of(
                    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000, 120_000, 300_000,
                    600_000, 900_000, 1_200_000, 1_800_000, 3_600_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    static Buckets of(Config node) {
        return node.getBoolean("swell.metrics.histograms") ? USUAL : NONE;
    }

    /** A timer of one deployment. */
    Timer.Builder timer(String name, String description, String deployment) {
        Timer.Builder timer = Timer.builder(name).description(description).tag("deployment", deployment);
        return this == NONE ? timer : timer.serviceLevelObjectives(BOUNDS);
    }
}
