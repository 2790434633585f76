package io.swell.worker.running;

import io.swell.shared.measure.Pauses;
import java.util.function.LongFunction;

/**
 * Counts the jobs that a pause of the garbage collector has made late, in the JVM that reads the backlog. Its readings miss most of them:
 * the reader stands still too, and afterwards the replicas empty the queue first.
 */
final class PausedJobs {

    private final LongFunction<Pauses> pauses;

    /** 0 without a goal, and while another JVM reads the backlog. */
    private long goalNanos;

    private long sinceReading;

    /** Counted at the last reading. They may still show in the next, since beginnings are reported late. */
    private long countedEarly;

    PausedJobs(LongFunction<Pauses> pauses) {
        this.pauses = pauses;
    }

    void lateAfter(long nanos) {
        goalNanos = nanos;
    }

    void begun(long nowNanos) {
        if (goalNanos > 0 && pauses.apply(nowNanos).likelyWaitOfArrival(nowNanos) > goalNanos) {
            sinceReading++;
        }
    }

    /** The late jobs since the last reading, given those that this reading shows. */
    long lateAtReading(long shown) {
        long newlyShown = Math.max(0, shown - countedEarly);
        countedEarly = Math.max(0, sinceReading - newlyShown);
        sinceReading = 0;
        return newlyShown + countedEarly;
    }
}
