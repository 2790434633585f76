package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.WholeReplicas;

/** Converts a number of concurrent requests into replicas, in the same way for simulated candidates and for the real target. */
final class Sizing {

    /** Draining a backlog faster would take many replicas for a short time. 5 s and 20 s do as well. */
    private static final double SHORTEST_DRAIN_SECONDS = 10;

    private final int slots;
    private final int maxReplicas;
    private final double promisedSeconds;
    private final Demand demand;
    private final ColdStart coldStart;

    Sizing(int slots, int maxReplicas, double promisedSeconds, Demand demand, ColdStart coldStart) {
        this.slots = slots;
        this.maxReplicas = maxReplicas;
        this.promisedSeconds = promisedSeconds;
        this.demand = demand;
        this.coldStart = coldStart;
    }

    int slots() {
        return slots;
    }

    /** Whether the last of so many waiting requests waits longer than promised. */
    boolean isLate(double waiting, int ready) {
        return waiting * demand.serviceSeconds() > promisedSeconds * ready * slots;
    }

    /**
     * Replicas with slots for a level of requests. If requests are late, it adds replicas that drain the remaining backlog
     * within one cold start after their own.
     */
    int replicas(double level, double waiting, int ready) {
        double replicas = WholeReplicas.up(level / slots);
        if (isLate(waiting, ready)) {
            double spare = Math.max(0, replicas * slots - demand.inService());
            double left = Math.max(0, waiting * demand.serviceSeconds() - spare * coldStart.seconds());
            replicas += WholeReplicas.up(left / drainSeconds() / slots);
        }
        return (int) Math.max(1, Math.min(maxReplicas, replicas));
    }

    /** Slots that serve so many waiting requests within one cold start. */
    double slotsToDrain(double waiting) {
        return waiting * demand.serviceSeconds() / drainSeconds();
    }

    private double drainSeconds() {
        return Math.max(SHORTEST_DRAIN_SECONDS, coldStart.seconds());
    }
}
