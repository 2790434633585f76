package io.swell.controller.autoscaling.adaptive;

/**
 * Measures how long a replica takes from the decision to start it until it serves. Only the first of a group is measured: the later
 * ones cannot be told apart. Where a pool adds nodes, the start of a node is added to it.
 */
final class ColdStart {

    /** Assumed until one was measured. */
    private static final double ASSUMED_SECONDS = 12;

    /**
     * A longer time counts as this one. It may have been a wait for room on a host or in a budget: after an hour of that,
     * targets of up to four times the need were simulated, but hardly more than the need after five minutes. Where
     * starts do take ten minutes, this limit led to about as few late requests as the true time.
     */
    private static final double LONGEST_SECONDS = 300;

    private static final double NOT_MEASURING = -1;

    private double seconds = ASSUMED_SECONDS;
    private boolean isMeasured;
    private double nodeSeconds;
    private double orderedAt = NOT_MEASURING;
    private int replicasThen;
    private boolean wasStarting = true;

    void observe(Interval interval, double now) {
        if (interval.isStarting() && !wasStarting) {
            orderedAt = now;
            replicasThen = interval.replicas();
        }
        if (orderedAt != NOT_MEASURING && interval.replicas() > replicasThen) {
            seconds = Math.min(LONGEST_SECONDS, Math.max(interval.seconds(), now - orderedAt + interval.seconds() / 2));
            isMeasured = true;
            orderedAt = NOT_MEASURING;
        } else if (!interval.isStarting()) {
            orderedAt = NOT_MEASURING; // the order was withdrawn
        }
        replicasThen = Math.min(replicasThen, interval.replicas());
        wasStarting = interval.isStarting();
    }

    void nodeStart(double measuredSeconds, boolean isWaiting) {
        nodeSeconds = measuredSeconds;
        if (isWaiting) {
            orderedAt = NOT_MEASURING;
            wasStarting = true;
        }
    }

    double seconds() {
        return Math.min(LONGEST_SECONDS, seconds + nodeSeconds);
    }

    boolean isMeasured() {
        return isMeasured;
    }

    double replicaSeconds() {
        return seconds;
    }

    void restore(double measuredSeconds) {
        seconds = Math.min(LONGEST_SECONDS, measuredSeconds);
        isMeasured = seconds != ASSUMED_SECONDS; // the saved state has only the number
    }
}
