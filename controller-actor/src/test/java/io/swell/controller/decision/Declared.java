package io.swell.controller.decision;

import io.swell.shared.config.AggregationFunction;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.OverlayConfig;
import io.swell.shared.config.PanicWindowConfig;
import io.swell.shared.config.ServiceLevelConfig;
import io.swell.shared.config.TargetTrackingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.testsupport.RecordBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Builds an autoscaling configuration for tests. By default it has 1 to 100 replicas with 2 requests each, an upscale
 * delay of 30 s and a downscale delay of 10 min.
 */
final class Declared {

    /** Requests one replica serves at once. */
    static final int SLOTS = 5;

    private static final AutoscalingConfig DEFAULTS =
            DeploymentText.read(new DeploymentId("any"), "{}").autoscaling();

    private int min = 1;
    private OptionalInt initial = OptionalInt.empty();
    private int max = 100;
    private double targetOngoing = 2;
    private Duration lookBack = Duration.ofSeconds(30);
    private Duration up = Duration.ofSeconds(30);
    private Duration down = Duration.ofMinutes(10);
    private Optional<Duration> toZero = Optional.empty();
    private double upGain = 1;
    private double downGain = 1;
    private AggregationFunction function = AggregationFunction.MEAN;
    private String policy = "ongoing-requests";
    private PanicWindowConfig panic = PanicWindowConfig.DEFAULT;
    private TargetTrackingConfig tracking = TargetTrackingConfig.DEFAULT;
    private ServiceLevelConfig slo = ServiceLevelConfig.NONE;

    private OverlayConfig overlays = OverlayConfig.NONE;
    private boolean toRecentPeak;

    static Declared deployment() {
        return new Declared();
    }

    Declared bounds(int lower, int upper) {
        min = lower;
        max = upper;
        return this;
    }

    Declared initial(int replicas) {
        initial = OptionalInt.of(replicas);
        return this;
    }

    Declared targetOngoing(double requests) {
        targetOngoing = requests;
        return this;
    }

    Declared lookBack(double seconds) {
        lookBack = duration(seconds);
        return this;
    }

    Declared delays(double upSeconds, double downSeconds) {
        up = duration(upSeconds);
        down = duration(downSeconds);
        return this;
    }

    Declared delayToZero(double seconds) {
        toZero = Optional.of(duration(seconds));
        return this;
    }

    Declared downscaleToRecentPeak() {
        toRecentPeak = true;
        return this;
    }

    Declared factors(double upward, double downward) {
        upGain = upward;
        downGain = downward;
        return this;
    }

    Declared aggregate(AggregationFunction aggregation) {
        function = aggregation;
        return this;
    }

    Declared policy(String name) {
        policy = name;
        return this;
    }

    Declared slo(double waitSeconds, double violations) {
        slo = new ServiceLevelConfig(Optional.of(duration(waitSeconds)), violations);
        return this;
    }

    Declared overlays(OverlayConfig standing) {
        overlays = standing;
        return this;
    }

    Declared panicDelay(double seconds) {
        panic = new PanicWindowConfig(
                panic.stableWindow(),
                panic.panicWindow(),
                panic.panicThreshold(),
                panic.maxScaleUpRate(),
                panic.maxScaleDownRate(),
                duration(seconds));
        return this;
    }

    Declared panicRates(double up, double down) {
        panic = new PanicWindowConfig(
                panic.stableWindow(), panic.panicWindow(), panic.panicThreshold(), up, down, panic.scaleDownDelay());
        return this;
    }

    Declared tracking(TargetTrackingConfig settings) {
        tracking = settings;
        return this;
    }

    AutoscalingConfig config() {
        return RecordBuilder.of(AutoscalingConfig.class)
                .like(DEFAULTS)
                .with("minReplicas", min)
                .with("initialReplicas", initial)
                .with("maxReplicas", max)
                .with("targetOngoingRequests", targetOngoing)
                .with("lookBackPeriod", lookBack)
                .with("upscaleDelay", up)
                .with("downscaleDelay", down)
                .with("downscaleToZeroDelay", toZero)
                .with("upscalingFactor", upGain)
                .with("downscalingFactor", downGain)
                .with("aggregationFunction", function)
                .with("policy", policy)
                .with("slo", slo)
                .with("panicWindow", panic)
                .with("targetTracking", tracking)
                .with("overlays", overlays)
                .with("downscaleToRecentPeak", toRecentPeak)
                .build();
    }

    private static Duration duration(double seconds) {
        return Duration.ofNanos(Math.round(seconds * 1e9));
    }
}
