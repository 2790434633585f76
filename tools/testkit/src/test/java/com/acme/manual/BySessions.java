package com.acme.manual;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.metric.MetricOverReplicas;

/** The policy of docs/scaling/autoscaling.md#a-custom-policy: one replica for every hundred open sessions. */
public final class BySessions implements AutoscalingPolicy {

    @Override
    public double desiredReplicas(AutoscalingContext context) {
        return context.metric("sessions").map(MetricOverReplicas::sum).orElse(100.0) / 100;
    }
}
