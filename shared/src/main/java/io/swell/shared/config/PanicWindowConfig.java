package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the policy {@code panic-window}. Its target is {@code target-ongoing-requests}.
 *
 * @param stableWindow over which load is normally averaged
 * @param panicWindow over which it is averaged to notice a panic; not longer than {@code stableWindow}
 * @param panicThreshold panic when the short window wants this many times the replicas that run
 * @param maxScaleUpRate one decision wants at most this many times the running replicas
 * @param maxScaleDownRate one decision wants at least the running replicas divided by this
 * @param scaleDownDelay each decision is the largest of this period; 0 for no such delay
 */
public record PanicWindowConfig(
        Duration stableWindow,
        Duration panicWindow,
        double panicThreshold,
        double maxScaleUpRate,
        double maxScaleDownRate,
        Duration scaleDownDelay) {

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** The defaults of Knative. */
    public static final PanicWindowConfig DEFAULT =
            new PanicWindowConfig(Duration.ofSeconds(60), Duration.ofSeconds(6), 2, 1_000, 2, Duration.ZERO);

    public PanicWindowConfig {
        new Require()
                .between("1s", "1h", "stable-window", stableWindow)
                .that(
                        panicWindow.compareTo(SHORTEST) >= 0 && panicWindow.compareTo(stableWindow) <= 0,
                        "panic-window",
                        "must be from 1s to stable-window",
                        panicWindow,
                        "stable-window")
                .aboveOne("panic-threshold", panicThreshold)
                .aboveOne("max-scale-up-rate", maxScaleUpRate)
                .aboveOne("max-scale-down-rate", maxScaleDownRate)
                .between("0", "1h", "scale-down-delay", scaleDownDelay)
                .orThrow();
    }

    static Optional<PanicWindowConfig> read(ConfigSection section) {
        return section.build(() -> new PanicWindowConfig(
                section.duration("stable-window"),
                section.duration("panic-window"),
                section.number("panic-threshold"),
                section.number("max-scale-up-rate"),
                section.number("max-scale-down-rate"),
                section.duration("scale-down-delay")));
    }
}
