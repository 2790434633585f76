package io.swell.controller.autoscaling.adaptive;

/**
 * The time until further capacity serves: the start of a replica, and where nodes are added, that of a node and the warm-up there.
 *
 * <p>The wait for a node that something other than a pool adds is not counted, except for a server.
 */
final class ColdStart {

    /** Assumed until one was measured. Too long costs some reserve, while too short makes the first rise late. */
    private static final double ASSUMED_SECONDS = 60;

    /** A longer time counts as this one, since the trend of a load says little beyond it. */
    private static final double LONGEST_SECONDS = 300;

    /** Stands for no measurement in a saved state. */
    private static final float SAVED_UNKNOWN = 12;

    /** Of a replica; 0 until this or an earlier controller has timed one. */
    private double seconds;

    private double nodeSeconds;
    private double warmUpSeconds;
    private boolean costsNode;

    void observe(Facts facts) {
        seconds = facts.replicaStartSeconds() > 0 ? facts.replicaStartSeconds() : seconds;
        double warmUp = facts.account().cold().warmUpSeconds();
        warmUpSeconds = warmUp > 0 ? warmUp : warmUpSeconds;
        nodeSeconds = facts.nodeStartSeconds() > 0 ? facts.nodeStartSeconds() + warmUpSeconds : 0;
        costsNode = nodeSeconds > 0 && !facts.account().hasCheapReplicas();
    }

    /** Whether a further replica may need a new JVM, which is paid before it serves, and makes requests late while it is cold. */
    boolean costsNode() {
        return costsNode;
    }

    double seconds() {
        return knownSeconds() > 0 ? knownSeconds() : ASSUMED_SECONDS;
    }

    /** Until a replica on a new node begins to work, though it is cold. Without a pool, another autoscaler may add the node. */
    double withNodeSeconds() {
        return seconds + (nodeSeconds > 0 ? nodeSeconds - warmUpSeconds : ASSUMED_SECONDS);
    }

    /** Without any assumption. */
    double knownSeconds() {
        return Math.min(LONGEST_SECONDS, seconds + nodeSeconds);
    }

    String words() {
        String starts = seconds == 0 ? "a replica is assumed to start" : "a replica starts";
        return (nodeSeconds > 0 ? "a node starts" : starts) + " in " + Math.max(1, Math.round(seconds())) + " s";
    }

    float saved() {
        if (seconds == 0) {
            return SAVED_UNKNOWN;
        }
        return (float) seconds == SAVED_UNKNOWN ? Math.nextUp(SAVED_UNKNOWN) : (float) seconds;
    }

    float savedWarmUp() {
        return (float) warmUpSeconds;
    }

    void restoreWarmUp(float measuredSeconds) {
        warmUpSeconds = measuredSeconds;
    }

    void restore(float measuredSeconds) {
        seconds = measuredSeconds == SAVED_UNKNOWN ? 0 : measuredSeconds;
    }
}
