package io.swell.controller.autoscaling.adaptive;

/**
 * Measures how long a replica takes from the decision to start it until it serves. Only the first of a group is measured: the later
 * ones cannot be told apart. Where a pool adds nodes, the start of a node is added to it.
 */
final class ColdStart {

    /** Assumed until one was measured. */
    private static final double ASSUMED_SECONDS = 12;

    /** A longer time counts as this one, since it may have been a wait for capacity on a host or in a budget. */
    private static final double LONGEST_SECONDS = 300;

    private static final double NOT_MEASURING = -1;

    private double seconds = ASSUMED_SECONDS;

    private double nodeSeconds;
    private double orderedAt = NOT_MEASURING;
    private int replicas;
    private boolean wasStarting = true;

    void observe(Interval interval, double now) {
        if (!wasStarting) {
            orderedAt =
                    now - interval.seconds(); // at the previous evaluation, so a start may be over before it is seen
        }
        if (orderedAt != NOT_MEASURING && interval.replicas() > replicas) {
            seconds = Math.min(LONGEST_SECONDS, now - orderedAt - interval.seconds() / 2);
            orderedAt = NOT_MEASURING;
        }
        replicas = interval.replicas();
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
        return Math.min(
                LONGEST_SECONDS, seconds == ASSUMED_SECONDS && nodeSeconds > 0 ? nodeSeconds : seconds + nodeSeconds);
    }

    String words() {
        String starts = seconds == ASSUMED_SECONDS ? "a replica is assumed to start" : "a replica starts";
        return (nodeSeconds > 0 ? "a node starts" : starts) + " in " + Math.max(1, Math.round(seconds())) + " s";
    }

    double replicaSeconds() {
        return seconds;
    }

    void restore(double measuredSeconds) {
        seconds = Math.min(LONGEST_SECONDS, measuredSeconds);
    }
}
