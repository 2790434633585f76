package io.swell.simulator.cost;

import io.swell.simulator.swell.ClusterSimulation.Load;

/**
 * The late requests of one deployment, or of several together.
 *
 * @param allowed how many may be late by {@code slo.violations}
 */
public record Lateness(long requests, long late, double allowed) {

    static final Lateness NONE = new Lateness(0, 0, 0);

    static Lateness of(Load load, long late) {
        int requests = load.trace().size();
        return new Lateness(
                requests, late, requests * load.deployment().autoscaling().slo().violations());
    }

    Lateness plus(Lateness other) {
        return new Lateness(requests + other.requests, late + other.late, allowed + other.allowed);
    }

    public double share() {
        return requests == 0 ? 0 : (double) late / requests;
    }

    public boolean keepsPromise() {
        return late <= allowed;
    }
}
