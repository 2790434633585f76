package io.swell.controller.status.history;

import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Changes of all deployments within a short time.
 *
 * @param fromMillis start, in milliseconds since 1970; the end of the previous sample, unless the controller has just
 *     started
 * @param toMillis end
 * @param changed deployments that changed; the others kept their levels and received no request
 * @param arrivals the requests again, in shorter periods, for a replay
 * @param coldStarts by deployment with new replicas, how long each took to start
 */
public record ClusterSample(
        long fromMillis,
        long toMillis,
        List<DeploymentSample> changed,
        List<Arrivals> arrivals,
        Map<DeploymentId, List<Duration>> coldStarts) {

    /** Requests that arrived in one of the {@link ArrivalPeriods}, and the handles of all processes at its end. */
    public record Arrivals(DeploymentId deployment, long fromMillis, long toMillis, long requests, int handles) {}
}
