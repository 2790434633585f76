package io.swell.shared.config;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How fast {@code target-tracking} may add, or remove, replicas.
 *
 * @param tolerance how far the load may be from its target before the number of replicas changes, as a share of the
 *     target
 * @param stabilizationWindow how long earlier recommendations count
 * @param select which of the steps counts
 * @param steps rate limits; at least one
 */
public record ScalingSpeedConfig(
        double tolerance,
        Duration stabilizationWindow,
        @JsonProperty("select-policy") Select select,
        @JsonProperty("policies") List<Step> steps) {

    /** Which of several steps counts. */
    public enum Select {
        /** The step that allows the largest change. */
        MAX,
        /** The step that allows the smallest change. */
        MIN,
        /** No change in this direction. */
        DISABLED;

        static final ValueType<Select> TYPE = new ValueType<>(
                "must be max, min or disabled",
                MAX,
                value -> Select.valueOf(ValueType.text(value).toUpperCase(Locale.ROOT)));
    }

    /**
     * A rate limit: a number of replicas in a period.
     *
     * @param replicas number of replicas; this or {@code percent}
     * @param percent of the replicas at the beginning of the period
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Step(OptionalInt replicas, OptionalInt percent, Duration period) {

        public Step {
            new Require()
                    .that(
                            replicas.isPresent() != percent.isPresent(),
                            "replicas",
                            "must be given, or percent, and not both",
                            replicas.isPresent() ? "both" : "neither",
                            "percent")
                    .atLeast(1, "replicas", replicas.orElse(1))
                    .atLeast(1, "percent", percent.orElse(1))
                    .between("1s", "30m", "period", period)
                    .orThrow();
        }

        static Optional<Step> read(ConfigSection section) {
            return section.build(() -> new Step(
                    section.optionalWholeNumber("replicas"),
                    section.optionalWholeNumber("percent"),
                    section.duration("period")));
        }
    }

    /** Upscales at once, by four replicas or 100 % in 15 s, whichever is more. */
    public static final ScalingSpeedConfig DEFAULT_UP = new ScalingSpeedConfig(
            0.1,
            Duration.ZERO,
            Select.MAX,
            List.of(
                    new Step(OptionalInt.of(4), OptionalInt.empty(), Duration.ofSeconds(15)),
                    new Step(OptionalInt.empty(), OptionalInt.of(100), Duration.ofSeconds(15))));

    /** Downscales after five minutes, at any speed. */
    public static final ScalingSpeedConfig DEFAULT_DOWN = new ScalingSpeedConfig(
            0.1,
            Duration.ofMinutes(5),
            Select.MAX,
            List.of(new Step(OptionalInt.empty(), OptionalInt.of(100), Duration.ofSeconds(15))));

    public ScalingSpeedConfig {
        steps = List.copyOf(steps);
        new Require()
                .that(tolerance >= 0 && tolerance < 1, "tolerance", "must be from 0 to below 100 %", tolerance)
                .between("0", "1h", "stabilization-window", stabilizationWindow)
                .that(!steps.isEmpty(), "policies", "must hold at least one", "[]")
                .orThrow();
    }

    static Optional<ScalingSpeedConfig> read(ConfigSection section) {
        return section.build(() -> new ScalingSpeedConfig(
                section.read("tolerance", ValueType.SHARE),
                section.duration("stabilization-window"),
                section.read("select-policy", Select.TYPE),
                section.part(section.list("policies", Step::read), DEFAULT_UP.steps)));
    }
}
