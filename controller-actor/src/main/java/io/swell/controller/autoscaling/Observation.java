package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.autoscaling.metric.RecordedMetrics;

/**
 * The load and replicas of one deployment at one instant, as the input of a scaling decision.
 *
 * @param nowMicros monotonic time of the controller's process; one per cycle
 * @param queued requests waiting at handles; of missing processes the last value
 * @param ongoing requests waiting or running; of missing processes the last value
 * @param integralMicros cumulative integral of {@code ongoing} over the cluster, in request-microseconds
 * @param running replicas observed to run
 * @param coverage which processes report
 * @param counts requests counted, for policies; read when asked
 * @param metrics what replicas recorded, for custom policies; read when asked
 */
public record Observation(
        long nowMicros,
        double queued,
        double ongoing,
        long integralMicros,
        int running,
        Coverage coverage,
        RequestCounts counts,
        RecordedMetrics metrics) {}
