package io.swell.controller.autoscaling.adaptive;

/** Detects full replicas by their queue, since the measured cost of a call may be too low. They are full if requests stay late and the queue hardly shrinks. */
final class LateQueue {

    /** A queue must stay late for so long, 5 s, or for 15 s if it began in a pause. */
    private static final double PROOF_SECONDS = AdaptiveSizing.MOMENT_SECONDS / 2;

    private double lateSeconds;
    private double waiting;
    private double meanWaiting;
    private boolean beganInPause;
    private double sinceStallSeconds = Double.POSITIVE_INFINITY;

    /** @param harmless so many requests wait without being late. Among many nodes, some always wait for a CPU */
    void observe(Interval interval, double nowWaiting, double harmless, boolean areCallsOverdue) {
        waiting = nowWaiting;
        beganInPause = waiting > 0 && (beganInPause || (areCallsOverdue && lateSeconds == 0));
        boolean isLate = waiting > harmless && (lateSeconds > 0 || interval.late() > 0);
        lateSeconds = isLate ? lateSeconds + interval.seconds() : 0;
        meanWaiting += (waiting - meanWaiting) * Math.min(1, interval.seconds() / PROOF_SECONDS);
        boolean isBacklog = interval.isStalled() || (isOfStall() && isLate);
        sinceStallSeconds = isBacklog ? 0 : sinceStallSeconds + interval.seconds();
    }

    /** Whether requests are late because of a stall: it lasts, or its queue does. A request may count as late only when it ends. */
    boolean isOfStall() {
        return sinceStallSeconds < AdaptiveSizing.MOMENT_SECONDS;
    }

    /** Callers with limited connections hold requests back in a pause. Until those are sent, the queue stays and the rate seems to rise. */
    boolean isOfPause() {
        return beganInPause && lateSeconds <= AdaptiveSizing.MOMENT_SECONDS + PROOF_SECONDS;
    }

    boolean provesFull() {
        return !isOfPause() && lateSeconds > PROOF_SECONDS && waiting > 0.9 * meanWaiting;
    }

    boolean grows() {
        return waiting > meanWaiting;
    }
}
