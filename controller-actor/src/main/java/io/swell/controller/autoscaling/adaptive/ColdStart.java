package io.swell.controller.autoscaling.adaptive;

/**
 * Measures how long a replica takes from the decision to start it until it serves. Only the first of a group is measured: the later
 * ones cannot be told apart. Where a pool adds nodes, the start of a node is added to it.
 */
final class ColdStart {

    /** Assumed until one was measured. Too long costs some reserve, while too short makes the first rise late. */
    private static final double ASSUMED_SECONDS = 60;

    /** A longer time counts as this one, since it may have been a wait for capacity on a host or in a budget. */
    private static final double LONGEST_SECONDS = 300;

    /** Stands for no measurement in a saved state. */
    private static final double SAVED_UNKNOWN = 12;

    private static final double NOT_MEASURING = -1;

    /** 0 until it is measured. */
    private double seconds;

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
            seconds = now - orderedAt - interval.seconds() / 2;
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
        return knownSeconds() > 0 ? knownSeconds() : ASSUMED_SECONDS;
    }

    /** Without any assumption. */
    double knownSeconds() {
        return Math.min(LONGEST_SECONDS, seconds + nodeSeconds);
    }

    String words() {
        String starts = seconds == 0 ? "a replica is assumed to start" : "a replica starts";
        return (nodeSeconds > 0 ? "a node starts" : starts) + " in " + Math.max(1, Math.round(seconds())) + " s";
    }

    double replicaSeconds() {
        return seconds == 0 ? SAVED_UNKNOWN : seconds;
    }

    void restore(double measuredSeconds) {
        seconds = measuredSeconds == SAVED_UNKNOWN ? 0 : measuredSeconds;
    }
}
