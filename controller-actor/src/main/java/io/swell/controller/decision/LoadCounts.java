package io.swell.controller.decision;

import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.load.DeploymentLoad;

/** A deployment's counters, as a policy sees them. */
record LoadCounts(DeploymentLoad load) implements RequestCounts {

    @Override
    public long arrivals() {
        return load.arrivals();
    }

    @Override
    public long ends() {
        return load.ends();
    }

    @Override
    public long lateWaits() {
        return load.lateWaits();
    }

    @Override
    public long answers() {
        return load.answers();
    }
}
