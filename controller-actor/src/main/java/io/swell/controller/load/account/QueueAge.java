package io.swell.controller.load.account;

import io.swell.shared.measure.WaitingJobs;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * For how long a deployment's queued requests have waited at least, by the queue's length and its arrivals. So it needs no report of its
 * own, and works with callers of any version. One thread only.
 */
public final class QueueAge {

    private @Nullable WaitingJobs line;

    private long seenAccepted;
    private long changedMicros;

    /** Takes in the length of the queue, and all arrivals so far that were not refused. */
    public void watch(int queued, long accepted, long nowMicros) {
        if (queued == 0) {
            line = null;
        } else if (line == null) {
            line = new WaitingJobs(nowMicros / 1e6, queued, OptionalDouble.empty());
            changedMicros = nowMicros;
        } else if (queued != line.waiting() || accepted != seenAccepted) {
            line.read(nowMicros / 1e6, queued, Math.max(0, accepted - seenAccepted), Double.MAX_VALUE);
            changedMicros = nowMicros;
        }
        seenAccepted = accepted;
    }

    public boolean isEmpty() {
        return line == null;
    }

    /**
     * 0 without a queue.
     *
     * @param reportedMicros up to which all processes have reported. Requests may have left the queue since
     */
    public double oldestSeconds(long reportedMicros) {
        return line == null ? 0 : age(line.cohorts().iterator().next(), reportedMicros);
    }

    /** The requests that have waited longer than that. */
    public long olderThan(double seconds, long reportedMicros) {
        return line == null
                ? 0
                : line.cohorts().stream()
                        .filter(cohort -> age(cohort, reportedMicros) > seconds)
                        .mapToLong(WaitingJobs.Cohort::jobs)
                        .sum();
    }

    private double age(WaitingJobs.Cohort cohort, long reportedMicros) {
        return Math.max(changedMicros, reportedMicros) / 1e6 - cohort.to();
    }
}
