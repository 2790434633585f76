package io.swell.controller.status.cure;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.Optional;

/**
 * A deployment at one instant.
 *
 * @param limit the part that its requests wait for, or would wait for under more load
 * @param nodes that run it
 * @param isLate whether more requests were late than the goal allows, or there is no goal
 * @param isStalled whether nothing is answered, or the requests of such a time are still leaving
 * @param mostPaused of its hosts
 */
public record Situation(
        DeploymentConfig config,
        Part limit,
        int nodes,
        boolean isLate,
        boolean isStalled,
        RequestCounters counters,
        Optional<HostUse> mostPaused) {

    /** That would run it without any load. For a service or worker, those that run it now. */
    int fewestNodes() {
        return config.isServer() ? Math.max(1, config.autoscaling().minReplicas()) : nodes;
    }

    /** Without a goal, no request may queue. */
    boolean isInTime() {
        return !isStalled && (config.autoscaling().sloWait().isPresent() ? !isLate : counters.queued() == 0);
    }

    /** Whether its nodes' own CPUs or heaps are the limit, which lengthens every hold. */
    boolean isLimitedByNodes() {
        return limit == Part.CPU || limit == Part.HEAP;
    }
}
