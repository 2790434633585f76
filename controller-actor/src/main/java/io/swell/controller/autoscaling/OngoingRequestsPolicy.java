package io.swell.controller.autoscaling;

import io.swell.shared.config.AutoscalingConfig;

/**
 * Ray Serve's policy: divides the ongoing requests by {@code target-ongoing-requests}, without rounding.
 *
 * <p>While no replica runs it wants the present target: requests that wait for replicas to start do not show how many
 * are needed.
 */
public final class OngoingRequestsPolicy implements AutoscalingPolicy {

    public static final String NAME = AutoscalingConfig.ONGOING_REQUESTS;

    @Override
    public double desiredReplicas(AutoscalingContext context) {
        int running = context.running();
        if (running == 0) {
            return context.target();
        }
        // In this order, so that rounding falls as it does in Ray Serve.
        return running * (context.ongoing() / (context.config().targetOngoingRequests() * running));
    }
}
