package io.swell.worker.running;

import io.swell.shared.protocol.JobTally;
import io.swell.shared.protocol.JobTally.Timestamps;
import java.util.OptionalLong;

/** Judges the jobs that begin in one process by their own timestamps. Times are in milliseconds. */
final class TimedJobs {

    /** The share of jobs without a timestamp, such as retries, above which the others are no measure. */
    private static final double TOO_MANY = 0.05;

    /** That share is of about so many jobs. */
    private static final int MEMORY = 100;

    /** A timestamp further in the future is from a wrong clock. */
    private static final long SKEW = 1_000;

    /** The longest wait is that of the last one or two such spans, so that it reaches the next report. */
    private static final long SPAN = 2_000;

    /** A process that has run no job for so long does not keep the others from using timestamps. */
    private static final long IDLE = 60_000;

    private int jobs;
    private double untimed;
    private long late;
    private long longest;
    private long longestBefore;
    private long span;
    private long lastAt;

    /** @param waited empty without a timestamp */
    void begun(OptionalLong waited, long goal, long now) {
        long wait = waited.orElse(Long.MIN_VALUE);
        jobs = Math.min(MEMORY, jobs + 1);
        untimed += ((wait < -SKEW ? 1 : 0) - untimed) / jobs;
        late += wait > goal ? 1 : 0;
        lastAt = now;
        advance(now);
        longest = Math.max(longest, wait > goal / 2 ? wait : 0);
    }

    private void advance(long now) {
        long present = Math.floorDiv(now, SPAN);
        if (present != span) {
            longestBefore = present == span + 1 ? longest : 0;
            longest = 0;
            span = present;
        }
    }

    JobTally tally(long now) {
        advance(now);
        return new JobTally(0, timestamps(now), late, Math.max(longest, longestBefore) / 1_000, "", "");
    }

    private Timestamps timestamps(long now) {
        if (untimed > TOO_MANY) {
            return now - lastAt > IDLE ? Timestamps.NO_JOBS : Timestamps.MISSING;
        }
        return jobs == 0 ? Timestamps.NO_JOBS : Timestamps.PRESENT;
    }
}
