package io.swell.controller.decision;

import io.swell.controller.autoscaling.panic.SlidingMaximum;
import io.swell.shared.config.AutoscalingConfig;
import org.jspecify.annotations.Nullable;

/**
 * The most replicas wanted within the downscale delay, for a deployment with {@code downscale-to-recent-peak}. The delay is
 * cut into 32 slots, so that memory is fixed; a peak counts until the end of its slot.
 */
final class RecentPeak {

    private static final int SLOTS = 32;

    private final long slotMicros;
    private final SlidingMaximum wanted = new SlidingMaximum(SLOTS + 1);

    private RecentPeak(long delayMicros) {
        this.slotMicros = Math.max(1, delayMicros / SLOTS);
    }

    /** Null if the deployment has no {@code downscale-to-recent-peak}. */
    static @Nullable RecentPeak of(AutoscalingConfig config) {
        return config.downscaleToRecentPeak() ? new RecentPeak(DecisionRules.micros(config.downscaleDelay())) : null;
    }

    void record(long nowMicros, int replicas) {
        wanted.record(slot(nowMicros), replicas);
    }

    /** The most replicas wanted, including the present number. */
    int replicas(long nowMicros, int wantedNow) {
        return Math.max(wantedNow, wanted.largest(slot(nowMicros)));
    }

    /** Since when fewer replicas than that have been wanted; {@link Long#MIN_VALUE} if for longer than the delay. */
    long fewerSinceMicros(int replicas, long nowMicros) {
        long last = wanted.lastOfAtLeast(replicas);
        return last == Long.MIN_VALUE ? last : Math.min(nowMicros, (last + 1) * slotMicros);
    }

    private long slot(long micros) {
        return Math.floorDiv(micros, slotMicros);
    }
}
