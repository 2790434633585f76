package io.swell.controller.autoscaling.tracking;

import io.swell.controller.load.WholeReplicas;

/** How many replicas a metric needs. Metric and target have the same unit. */
public final class Proposal {

    private Proposal() {}

    /** A metric of the whole deployment, of which each replica should have {@code target}. */
    public static int averageValue(double value, double target, int current, Tolerance tolerance) {
        return tolerance.includes(value / (target * current)) ? current : WholeReplicas.up(value / target);
    }

    /**
     * For a metric of each ready replica. When more replicas are needed, those that are not ready count as idle, so
     * that they are not ordered twice. If that would reverse the direction, the number stays.
     *
     * @param ratio mean over the ready ones, divided by its target
     */
    public static int perReplica(double ratio, int ready, int unready, int current, Tolerance tolerance) {
        int counted = ready + (ratio > 1 ? unready : 0);
        double damped = ratio * ready / counted;
        if (tolerance.includes(damped) || (damped > 1) != (ratio > 1)) {
            return current;
        }
        int wanted = WholeReplicas.up(damped * counted);
        boolean contradicts = damped > 1 ? wanted < current : wanted > current;
        return contradicts ? current : wanted;
    }
}
