package io.swell.testkit;

import io.swell.controller.autoscaling.AutoscalingContext;

/**
 * A constant load, for tests of policies. {@link TestDeployment} also has time, metrics and counts.
 *
 * @param deployment HOCON of the deployment, as in {@code max-ongoing-requests = 5}
 * @param ongoing requests waiting or running, now and over the look-back window
 * @param queued waiting requests among them
 * @param running replicas that run, which is also the target so far
 */
public record TestLoad(String deployment, double ongoing, double queued, int running) {

    /** The context for the policy: this load has been constant for the whole look-back period. */
    public AutoscalingContext context() {
        return TestDeployment.of(deployment)
                .load(ongoing, queued)
                .replicas(running, running)
                .context();
    }
}
