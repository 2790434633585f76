package io.swell.replica.processors;

import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the CPU use of the carrier threads by how often each deployment's virtual threads were found on one. Other virtual threads,
 * such as a web server's, keep their part. Pure.
 */
final class CarrierShares {

    /** Of earlier samples, with each new one. */
    private static final double KEPT = 0.9;

    /** Short calls are seldom found on a carrier. Until one is, deployments get equal parts. */
    private static final double UNSEEN = 0.001;

    /** Below so many processors, runnable threads are a burst of short calls, and no lasting wait. */
    private static final double COMPUTING = 0.25;

    private final Map<DeploymentId, Double> mounted = new HashMap<>();
    private double others;

    /**
     * @param cpu processors that the carriers used
     * @param activeCarriers at the time of the samples
     */
    Map<DeploymentId, ThreadGauge.Reading> divide(
            Map<DeploymentId, VirtualThreads.Sample> samples, double cpu, int activeCarriers) {
        mounted.keySet().retainAll(samples.keySet());
        samples.forEach((deployment, sample) ->
                mounted.merge(deployment, sample.mounted() + UNSEEN, (sum, now) -> KEPT * sum + now));
        others = KEPT * others
                + activeCarriers
                - samples.values().stream()
                        .mapToInt(VirtualThreads.Sample::mounted)
                        .sum();
        double all = mounted.values().stream().reduce(Math.max(0, others), Double::sum);
        Map<DeploymentId, ThreadGauge.Reading> readings = new HashMap<>();
        samples.forEach((deployment, sample) -> {
            double own = cpu * mounted.getOrDefault(deployment, 0.0) / all;
            readings.put(
                    deployment,
                    new ThreadGauge.Reading(own, own < COMPUTING ? 0 : Math.max(0, sample.runnable() - own)));
        });
        return readings;
    }
}
