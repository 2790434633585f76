package io.swell.node.workers;

/**
 * Derives arrivals, which a queue does not report: each job that ever arrived is waiting or has begun. The two numbers are read at
 * different times, so their sum wavers; only a new maximum counts.
 */
final class JobArrivals {

    private long counted;
    private boolean skipsFirst;

    /** @param skipsFirst whether an earlier reader has counted the jobs of the first reading */
    JobArrivals(boolean skipsFirst) {
        this.skipsFirst = skipsFirst;
    }

    /** Arrivals since the last call. */
    long next(long waiting, long begun) {
        long more = Math.max(0, waiting + begun - counted);
        counted += more;
        long arrived = skipsFirst ? 0 : more;
        skipsFirst = false;
        return arrived;
    }
}
