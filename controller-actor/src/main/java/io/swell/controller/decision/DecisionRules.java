package io.swell.controller.decision;

import io.swell.shared.config.AutoscalingConfig;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A deployment's configuration in the form in which decisions need it.
 *
 * @param slots requests one replica serves at once
 * @param intervalMicros between two decisions while time alone may change them
 * @param bounds present ones: a schedule may change them
 */
record DecisionRules(
        AutoscalingConfig config,
        int slots,
        long intervalMicros,
        ScalingFactors factors,
        ReplicaBounds bounds,
        ReplicaSchedule schedule) {

    static DecisionRules of(AutoscalingConfig config, int slots, long intervalMicros) {
        return new DecisionRules(
                config,
                slots,
                intervalMicros,
                ScalingFactors.of(config),
                ReplicaBounds.of(config),
                new ReplicaSchedule(config));
    }

    DecisionRules withSlots(int other) {
        return other == slots ? this : new DecisionRules(config, other, intervalMicros, factors, bounds, schedule);
    }

    DecisionRules within(ReplicaBounds other) {
        return new DecisionRules(config, slots, intervalMicros, factors, other, schedule);
    }

    /** How long another number of replicas must be wanted before the target changes. */
    long delayMicros(int target, boolean isMore) {
        if (isMore) {
            return micros(config.upscaleDelay());
        }
        return micros(
                target == 1 ? config.downscaleToZeroDelay().orElse(config.downscaleDelay()) : config.downscaleDelay());
    }

    static long micros(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration);
    }
}
