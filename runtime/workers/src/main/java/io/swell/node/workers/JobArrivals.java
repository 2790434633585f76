package io.swell.node.workers;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Estimates how many jobs have arrived, which a queue does not report: each job that arrived is waiting or has begun. The two numbers
 * are read at different times, so their sum wavers; only a new maximum counts. Jobs also leave a queue by a purge or a trim, so the
 * maximum is lowered if the last readings all lack more jobs than have begun meanwhile.
 */
final class JobArrivals {

    /** At one a second, more than a load report is late. */
    static final int READINGS = 10;

    private record Reading(long sum, long begun) {}

    private final Queue<Reading> readings = new ArrayDeque<>();
    private final boolean skipsFirst;
    private long counted;

    /** @param skipsFirst whether an earlier reader has counted the jobs of the first reading */
    JobArrivals(boolean skipsFirst) {
        this.skipsFirst = skipsFirst;
    }

    /** Arrivals since the last call. */
    long next(long waiting, long begun) {
        long sum = waiting + begun;
        long recent = readings.stream().mapToLong(Reading::sum).max().orElse(skipsFirst ? sum : 0);
        if (readings.isEmpty() || counted - recent > begun - readings.element().begun()) {
            counted = recent;
        }
        readings.add(new Reading(sum, begun));
        if (readings.size() > READINGS) {
            readings.remove();
        }
        long arrived = Math.max(0, sum - counted);
        counted += arrived;
        return arrived;
    }
}
