package io.swell.controller.load.throughput;

/**
 * The cumulative counters of one deployment at one instant, from which throughput and concurrency are computed. The first five values
 * after the time never fall.
 *
 * @param answers requests that user code answered
 * @param failures requests that ended without an answer
 * @param waitedMicros time that all requests have waited for a replica
 * @param workedMicros time that all requests have spent at replicas
 * @param queued requests that wait now
 * @param working requests at replicas now
 * @param replicas that run now
 */
public record Totals(
        long atMicros,
        long arrivals,
        long answers,
        long failures,
        long waitedMicros,
        long workedMicros,
        int queued,
        int working,
        int replicas) {

    /** Whether so many requests wait that the slots, and not the callers, set how many are worked on. */
    public boolean isSaturated() {
        return queued >= Math.max(3, working / 2);
    }

    public boolean hasNewsSince(Totals earlier) {
        return arrivals != earlier.arrivals || answers != earlier.answers || workedMicros != earlier.workedMicros;
    }
}
