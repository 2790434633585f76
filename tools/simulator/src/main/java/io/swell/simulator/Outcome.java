package io.swell.simulator;

import java.util.List;

/**
 * The result of simulating one load with one autoscaler.
 *
 * @param policy name of the contender
 * @param requests number of requests
 * @param violationRate share of requests that waited longer than the SLO, 0 to 1
 * @param timedOut requests that failed, since they got no slot in time; they count as late too
 * @param waitP50 median wait before a slot, seconds
 * @param waitP99 wait that 99 % of requests did not exceed, seconds
 * @param waitMax longest wait, seconds
 * @param replicaSeconds cost: replicas starting, running or draining, over time, until the last request has ended
 * @param scaleEvents changes of target
 * @param reversals changes of target that reversed an earlier one within five minutes
 * @param peakReplicas most replicas at once, including starting and draining ones
 * @param events each change of target, in order
 */
public record Outcome(
        String policy,
        int requests,
        double violationRate,
        int timedOut,
        double waitP50,
        double waitP99,
        double waitMax,
        double replicaSeconds,
        int scaleEvents,
        int reversals,
        int peakReplicas,
        List<TargetChange> events) {

    /** Share of late requests that is allowed when costs are compared. */
    public static final double VIOLATION_BUDGET = 0.01;

    private static final double REVERSAL_SECONDS = 300;

    /** Whether the share of late requests is allowed. */
    public boolean isWithinBudget() {
        return violationRate <= VIOLATION_BUDGET;
    }

    /** The replicas that were ordered, without those that ran at first. Each replica of a server is a node. */
    public int starts() {
        return events.stream()
                .mapToInt(event -> Math.max(0, event.to() - event.from()))
                .sum();
    }

    static Outcome of(
            String policy, double slo, WaitQuantiles waits, int requests, int timedOut, ReplicaLedger ledger) {
        List<TargetChange> events = ledger.events();
        return new Outcome(
                policy,
                requests,
                waits.shareAbove(slo),
                timedOut,
                waits.quantile(0.5),
                waits.quantile(0.99),
                waits.longest(),
                ledger.replicaSeconds(),
                events.size(),
                reversals(events),
                ledger.peak(),
                events);
    }

    private static int reversals(List<TargetChange> events) {
        int reversals = 0;
        for (int i = 1; i < events.size(); i++) {
            TargetChange before = events.get(i - 1);
            TargetChange event = events.get(i);
            if (before.isUp() != event.isUp() && event.at() - before.at() <= REVERSAL_SECONDS) {
                reversals++;
            }
        }
        return reversals;
    }
}
