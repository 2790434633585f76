package io.swell.replica.heap;

import io.swell.shared.config.ReplicaHostSettings;

/** Tells a leak from a resource that is merely well used: a leak is above the limit, and has set several records in a row to get there. */
final class Growth {

    /** Shares of the capacity, like all values here. */
    private static final double WATCHED = ReplicaHostSettings.FULL_HEAP - 0.1;

    private static final double STEP = 0.01;
    private static final int STEPS = 3;

    private double highest;
    private int steps;
    private boolean isLeak;

    void observe(double share) {
        if (share < WATCHED) {
            highest = 0;
            steps = 0;
            isLeak = false;
        } else if (share >= highest + STEP) {
            highest = share;
            steps++;
            isLeak |= steps >= STEPS && share >= ReplicaHostSettings.FULL_HEAP;
        } else if (share < highest - 2 * STEP) {
            steps = 0;
        }
    }

    /** Takes in a rise whose cause is known, such as the start of a replica. */
    void excuse(double share) {
        highest = share;
        steps = 0;
    }

    boolean isLeak() {
        return isLeak;
    }
}
