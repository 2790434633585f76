package io.swell.shared.recording;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.FAILURES_IN_QUEUE;
import static io.swell.shared.load.LoadCounters.LATE_WAITS;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static io.swell.shared.load.LoadCounters.RUNNING_MICROS;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.List;

/**
 * The load of one deployment in one process within a sample. Counts are of that period only; integrals are in
 * request-microseconds.
 *
 * @param arrivals requests that arrived, including refused ones
 * @param completions requests answered by user code
 * @param failures requests that a replica had and that ended without its answer
 * @param rejections requests that never reached a replica: refused ones, and those that ended in the queue
 * @param runningMicros integral of the requests assigned to a replica
 * @param queuedMicros integral of the requests waiting at a handle
 * @param lateWaits requests that waited longer than {@code slo.wait}; 0 in format 1
 * @param replicas running in the whole cluster at the end of the sample, or {@link #UNKNOWN}
 * @param serviceCounts service times since the last row that has any, for the first buckets of {@link
 *     io.swell.shared.load.WaitHistogram}
 * @param hosted by the replicas of this process; nothing before format 3
 */
public record LoadRow(
        DeploymentId deployment,
        long arrivals,
        long completions,
        long failures,
        long rejections,
        long runningMicros,
        long queuedMicros,
        long lateWaits,
        int replicas,
        List<Integer> serviceCounts,
        Hosted hosted) {

    /**
     * The time of requests in replicas, and its parts on a CPU and waiting for one.
     *
     * @param actor as last measured; none before format 4
     */
    public record Hosted(long millis, long cpuMillis, long cpuWaitMillis, ActorUse actor) {

        public static final Hosted NONE = new Hosted(0, 0, 0, ActorUse.NONE);

        public Hosted {
            if (millis < 0 || cpuMillis < 0 || cpuWaitMillis < 0) {
                throw new IllegalArgumentException("a row must have no negative time");
            }
        }
    }

    /** The number of replicas in format 1, and before the controller has sent routes. */
    public static final int UNKNOWN = -1;

    public LoadRow {
        if (arrivals < 0
                || completions < 0
                || failures < 0
                || rejections < 0
                || runningMicros < 0
                || queuedMicros < 0
                || lateWaits < 0
                || replicas < UNKNOWN
                || serviceCounts.stream().anyMatch(count -> count < 0)) {
            throw new IllegalArgumentException("a row must have no negative value, has: " + deployment);
        }
    }

    /** A row with the values of format 1. */
    public LoadRow(
            DeploymentId deployment,
            long arrivals,
            long completions,
            long failures,
            long rejections,
            long runningMicros,
            long queuedMicros) {
        this(
                deployment,
                arrivals,
                completions,
                failures,
                rejections,
                runningMicros,
                queuedMicros,
                0,
                UNKNOWN,
                List.of(),
                Hosted.NONE);
    }

    /** The same with the values that meters do not have. */
    LoadRow with(int running, List<Integer> counts, Hosted here) {
        return new LoadRow(
                deployment,
                arrivals,
                completions,
                failures,
                rejections,
                runningMicros,
                queuedMicros,
                lateWaits,
                running,
                counts,
                here);
    }

    /** The difference between two readings of the same meters. */
    static LoadRow between(DeploymentId deployment, LoadSnapshot before, LoadSnapshot after) {
        long failuresInQueue = after.get(FAILURES_IN_QUEUE) - before.get(FAILURES_IN_QUEUE);
        return new LoadRow(
                deployment,
                after.get(ARRIVALS) - before.get(ARRIVALS),
                after.get(COMPLETIONS) - before.get(COMPLETIONS),
                after.get(FAILURES) - before.get(FAILURES) - failuresInQueue,
                after.get(REJECTIONS) - before.get(REJECTIONS) + failuresInQueue,
                after.get(RUNNING_MICROS) - before.get(RUNNING_MICROS),
                after.get(QUEUED_MICROS) - before.get(QUEUED_MICROS),
                after.get(LATE_WAITS) - before.get(LATE_WAITS),
                UNKNOWN,
                List.of(),
                Hosted.NONE);
    }

    /** Whether nothing happened. */
    boolean isIdle() {
        return arrivals == 0
                && completions == 0
                && failures == 0
                && rejections == 0
                && runningMicros == 0
                && queuedMicros == 0;
    }
}
