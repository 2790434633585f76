package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the policy {@code target-tracking}. Its target is {@code target-ongoing-requests}.
 *
 * @param syncPeriod between two evaluations, over which load is averaged
 * @param scaleUp how fast it may add replicas
 * @param scaleDown how fast it may remove them
 */
public record TargetTrackingConfig(Duration syncPeriod, ScalingSpeedConfig scaleUp, ScalingSpeedConfig scaleDown) {

    /** The defaults of Kubernetes' HorizontalPodAutoscaler. */
    public static final TargetTrackingConfig DEFAULT = new TargetTrackingConfig(
            Duration.ofSeconds(15), ScalingSpeedConfig.DEFAULT_UP, ScalingSpeedConfig.DEFAULT_DOWN);

    public TargetTrackingConfig {
        new Require().between("1s", "1h", "sync-period", syncPeriod).orThrow();
    }

    static Optional<TargetTrackingConfig> read(ConfigSection section) {
        return section.build(() -> new TargetTrackingConfig(
                section.duration("sync-period"),
                section.part(ScalingSpeedConfig.read(section.section("scale-up")), ScalingSpeedConfig.DEFAULT_UP),
                section.part(ScalingSpeedConfig.read(section.section("scale-down")), ScalingSpeedConfig.DEFAULT_DOWN)));
    }
}
