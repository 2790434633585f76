package io.swell.controller;

import io.swell.controller.fleet.ReplicaFleet;
import io.swell.shared.id.DeploymentId;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Warns when replicas of a deployment have fitted on no node for some seconds; once for each shortage. Shorter waits are usual while
 * nodes start or an update runs.
 */
final class ShortageLog {

    private static final long INTERVAL_MICROS = 10_000_000;

    private final ReplicaFleet fleet;
    private final Logger log;
    private final Set<DeploymentId> logged = new HashSet<>();
    private Set<DeploymentId> before = Set.of();
    private long checkedMicros;

    ShortageLog(ReplicaFleet fleet, Logger log, long nowMicros) {
        this.fleet = fleet;
        this.log = log;
        this.checkedMicros = nowMicros;
    }

    /** To be called after each turn. */
    void write(long nowMicros) {
        if (nowMicros - checkedMicros < INTERVAL_MICROS) {
            return;
        }
        checkedMicros = nowMicros;
        Set<DeploymentId> now = new HashSet<>(fleet.unplaced());
        logged.retainAll(now);
        now.removeIf(fleet::awaitsNode);
        for (DeploymentId deployment : now) {
            if (before.contains(deployment)
                    && fleet.canStart(deployment)
                    && fleet.of(deployment).pending() > 0
                    && logged.add(deployment)) {

                log.warn(
                        "No node has capacity for all replicas of a deployment: add nodes, raise a pool's max-nodes, or lower the resources that it lacks. deployment={} why={}",
                        deployment,
                        fleet.of(deployment).detail());
            }
        }
        before = now;
    }
}
