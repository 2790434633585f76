package io.swell.replica.host;

import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The deployments that a host measures each second: those that have lately had a request or a thread. A node may have thousands of
 * others, which then cost no CPU time.
 */
final class ActiveDeployments {

    /** Readings after the last sign of use. The children of an actor may work on for some seconds. */
    static final int FURTHER_READINGS = 5;

    private final Map<DeploymentId, Integer> readingsLeft = new ConcurrentHashMap<>();

    /** For any thread. */
    void used(DeploymentId deployment) {
        readingsLeft.put(deployment, FURTHER_READINGS);
    }

    /** Those of the next reading, with their replicas. */
    Map<DeploymentId, List<HostedEntry>> next(Function<DeploymentId, List<HostedEntry>> replicas) {
        Map<DeploymentId, List<HostedEntry>> active = new HashMap<>();
        for (DeploymentId deployment : readingsLeft.keySet()) {
            readingsLeft.computeIfPresent(deployment, (same, left) -> left > 1 ? left - 1 : null);
            active.put(deployment, replicas.apply(deployment));
        }
        active.values().removeIf(List::isEmpty);
        return active;
    }
}
