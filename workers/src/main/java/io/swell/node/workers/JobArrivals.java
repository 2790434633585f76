package io.swell.node.workers;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;

/**
 * Estimates how many jobs have arrived, which a queue does not report: each job that arrived is waiting or has begun. The two numbers
 * are read at different times, so their sum wavers; only a new maximum counts. It is the maximum of the last readings only, since jobs
 * also leave a queue by a purge or a trim.
 */
final class JobArrivals {

    /** At one a second, more than a load report is late. */
    static final int READINGS = 10;

    private final Queue<Long> sums = new ArrayDeque<>();
    private final boolean skipsFirst;

    /** @param skipsFirst whether an earlier reader has counted the jobs of the first reading */
    JobArrivals(boolean skipsFirst) {
        this.skipsFirst = skipsFirst;
    }

    /** Arrivals since the last call. */
    long next(long waiting, long begun) {
        long sum = waiting + begun;
        long counted = sums.isEmpty() ? (skipsFirst ? sum : 0) : Collections.max(sums);
        sums.add(sum);
        if (sums.size() > READINGS) {
            sums.remove();
        }
        return Math.max(0, sum - counted);
    }
}
