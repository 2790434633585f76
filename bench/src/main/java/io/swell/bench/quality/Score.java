package io.swell.bench.quality;

import io.swell.simulator.Outcome;

/**
 * The result of one run.
 *
 * @param late share of requests that waited longer than the SLO, 0 to 1
 * @param cost replica-seconds, including starting and draining replicas
 * @param reversalsPerHour changes of target that reversed an earlier one within five minutes, per hour of the trace
 */
public record Score(double late, double cost, double reversalsPerHour) {

    /** Share of late requests that is allowed. */
    static final double MOST_LATE = Outcome.VIOLATION_BUDGET;

    /** Whether the run meets the goal: at most 1 % of its requests are late. */
    boolean isWithin() {
        return late <= MOST_LATE;
    }
}
