package io.swell.shared.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Settings that override a deployment's decisions, with every policy.
 *
 * @param schedule windows of time with other bounds, in order of name
 * @param recommendOnly whether decisions are only reported and not carried out
 * @param fallback fewest replicas while the load is unknown; empty to keep the present ones
 * @param stopAtBottleneck whether replicas that bring no more answers are taken away
 * @param shareWhenQuiet whether replicas reserve only the processors that their measured use needs
 */
public record OverlayConfig(
        List<ScheduleWindow> schedule,
        boolean recommendOnly,
        Optional<FallbackConfig> fallback,
        boolean stopAtBottleneck,
        boolean shareWhenQuiet) {

    /** Overrides nothing. */
    public static final OverlayConfig NONE = new OverlayConfig(List.of(), false, Optional.empty(), false, true);

    public OverlayConfig {
        schedule = List.copyOf(schedule);
    }

    /** The schedule as configurations write it. */
    @JsonProperty("schedule")
    Map<String, ScheduleWindow> windowsByName() {
        return schedule.stream().collect(Collectors.toMap(ScheduleWindow::name, window -> window));
    }

    /** Checks the rules about other keys of {@code autoscaling}. */
    Require within(int minReplicas, int maxReplicas, Require require) {
        for (ScheduleWindow window : schedule) {
            String path = "schedule." + window.name() + ".";
            int lower = window.minReplicas().orElse(0);
            int upper = window.maxReplicas().orElse(maxReplicas);
            require.that(
                            lower <= maxReplicas,
                            path + "min-replicas",
                            "must be at most the deployment's max-replicas",
                            lower,
                            "max-replicas")
                    .that(
                            upper >= minReplicas,
                            path + "max-replicas",
                            "must be at least the deployment's min-replicas",
                            upper,
                            "min-replicas");
        }
        int fallbackReplicas = fallback.map(FallbackConfig::replicas).orElse(0);
        return require.that(
                fallbackReplicas <= maxReplicas,
                "fallback.replicas",
                "must be at most max-replicas",
                fallbackReplicas,
                "max-replicas");
    }

    /** Reads its keys of {@code autoscaling}, and reports what is wrong. */
    static Optional<OverlayConfig> read(ConfigSection autoscaling) {
        Optional<List<ScheduleWindow>> schedule = ScheduleWindow.readAll(autoscaling.section("schedule"));
        Optional<Optional<FallbackConfig>> fallback = FallbackConfig.read(autoscaling.section("fallback"));
        boolean recommendOnly = autoscaling.read("recommend-only", ValueType.TRUTH);
        boolean stopAtBottleneck = autoscaling.read("stop-at-bottleneck", ValueType.TRUTH);
        boolean shareWhenQuiet = autoscaling.read("share-when-quiet", ValueType.TRUTH);
        return schedule.flatMap(windows -> fallback.map(
                replicas -> new OverlayConfig(windows, recommendOnly, replicas, stopAtBottleneck, shareWhenQuiet)));
    }
}
