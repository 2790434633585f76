package com.acme.manual;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

public final class ByForecast implements AutoscalingPolicy {

    /** Expected visitors by deployment. A thread of the application keeps it up to date. */
    public static final Map<String, Double> VISITORS = new ConcurrentHashMap<>();

    @Override
    public double desiredReplicas(AutoscalingContext context) {
        Double visitors = VISITORS.get(context.deployment());
        return visitors == null
                ? context.target()
                : visitors / context.policyConfig().getInt("visitors-per-replica");
    }
}
