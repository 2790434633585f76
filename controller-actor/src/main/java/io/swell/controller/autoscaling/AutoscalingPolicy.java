package io.swell.controller.autoscaling;

import java.util.Set;

/**
 * Computes how many replicas a deployment should have for its load. Scaling factors, delays, bounds and missing reports
 * are handled after it.
 *
 * <p>It is called when the load, the running replicas or their recorded metrics have changed, and every {@code
 * swell.controller.evaluation-interval}, so it may depend on the time of day.
 *
 * <p>The same context must give the same answer: one decision may call it more than once, with different assumptions
 * about processes that do not report. The target stays as it is if the policy throws an exception, answers NaN or a
 * negative number, or takes longer than {@code swell.controller.policy-time-limit} for all calls of a decision.
 *
 * <p>A policy that remembers earlier load implements {@link WatchingPolicy}; one whose memory must survive a fail-over
 * of the controller implements {@link RememberingPolicy}.
 */
@FunctionalInterface
public interface AutoscalingPolicy {

    /**
     * Returns the desired number of replicas, which may have a fraction.
     *
     * @param context valid during this call only
     */
    double desiredReplicas(AutoscalingContext context);

    /**
     * Creates the policy of that name: one that comes with Swell, or a custom class with a public constructor without
     * parameters. Each deployment has its own instance.
     *
     * @throws IllegalArgumentException if there is none; the message lists the names
     */
    static AutoscalingPolicy named(String name) {
        return PolicyNames.policy(name);
    }

    /** Whether there is such a policy and it has a state that the next controller continues from. */
    static boolean remembers(String name) {
        return PolicyNames.remembers(name);
    }

    /** The names of the policies that come with Swell, in alphabetical order. */
    static Set<String> names() {
        return PolicyNames.ALL.keySet();
    }
}
