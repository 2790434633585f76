package io.swell.replica.heap;

import io.swell.shared.config.ReplicaHostSettings;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells a leak from a resource that is merely well used. A leak has set several records in a row, and is above the limit or about to reach
 * it.
 */
final class Growth {

    private record Step(double share, long second) {}

    /** Shares of the capacity, like all values here. */
    private static final double WATCHED = ReplicaHostSettings.FULL_HEAP - 0.1;

    private static final double STEP = 0.01;
    private static final int STEPS = 3;

    /** A shorter rise, such as that of a model that is loaded at its first use, is not extrapolated. */
    private static final int STEADY_SECONDS = 10;

    /** A forecast outlasts the replacement of the node, during which the growth ends because the requests go elsewhere. */
    private static final int FORECAST_VALID_SECONDS = 600;

    private final int lookAheadSeconds;

    /** The records in a row. They are few, since each is a {@link #STEP} above the one before. */
    private final List<Step> steps = new ArrayList<>();

    private long now;
    private double highest;
    private boolean hasReachedLimit;
    private long forecastUntil;

    /** @param lookAheadSeconds how far to extrapolate the growth, from a past of the same length; 0 to wait for the limit */
    Growth(int lookAheadSeconds) {
        this.lookAheadSeconds = lookAheadSeconds;
    }

    /** To be called once a second, if this looks ahead. */
    void tick() {
        now++;
    }

    void observe(double share) {
        if (share < WATCHED) {
            highest = 0;
            steps.clear();
            hasReachedLimit = false;
            forecastUntil = 0;
        } else if (share >= highest + STEP) {
            highest = share;
            steps.add(new Step(share, now));
            hasReachedLimit |= steps.size() >= STEPS && share >= ReplicaHostSettings.FULL_HEAP;
            if (willReachLimit()) {
                forecastUntil = now + FORECAST_VALID_SECONDS;
            }
        } else if (share < highest - 2 * STEP) {
            steps.clear();
        }
    }

    private boolean willReachLimit() {
        List<Step> recent = steps.stream()
                .filter(step -> now - step.second() <= lookAheadSeconds)
                .toList();
        Step first = recent.getFirst();
        long seconds = now - first.second();
        if (recent.size() < STEPS || seconds < STEADY_SECONDS) {
            return false;
        }
        double risePerSecond = (highest - first.share()) / seconds;
        return highest + risePerSecond * lookAheadSeconds >= ReplicaHostSettings.FULL_HEAP;
    }

    /** Takes in a rise whose cause is known, such as the start of a replica. */
    void excuse(double share) {
        highest = share;
        steps.clear();
    }

    boolean isLeak() {
        return hasReachedLimit || now < forecastUntil;
    }
}
