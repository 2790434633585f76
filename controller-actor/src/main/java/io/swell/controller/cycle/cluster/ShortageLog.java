package io.swell.controller.cycle.cluster;

import io.swell.controller.fleet.ReplicaFleet;
import io.swell.shared.id.DeploymentId;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Warns when replicas of a deployment have fitted on no node for some seconds; once for each shortage. Shorter waits are usual while
 * nodes start or an update runs.
 */
public final class ShortageLog {

    private static final long INTERVAL_MICROS = 10_000_000;

    /** Of one check. The others are counted, since one lost node can leave thousands without capacity. */
    private static final int MOST_NAMED = 10;

    private final ReplicaFleet fleet;
    private final Logger log;
    private final Set<DeploymentId> logged = new HashSet<>();
    private Set<DeploymentId> before = Set.of();
    private long checkedMicros;

    public ShortageLog(ReplicaFleet fleet, Logger log, long nowMicros) {
        this.fleet = fleet;
        this.log = log;
        this.checkedMicros = nowMicros;
    }

    /** To be called after each cycle. */
    public void write(long nowMicros) {
        if (nowMicros - checkedMicros < INTERVAL_MICROS) {
            return;
        }
        checkedMicros = nowMicros;
        Set<DeploymentId> now = new HashSet<>(fleet.unplaced());
        logged.retainAll(now);
        now.removeIf(fleet::awaitsNode);
        int found = 0;
        for (DeploymentId deployment : now) {
            if (before.contains(deployment)
                    && fleet.canStart(deployment)
                    && fleet.pending(deployment) > 0
                    && logged.add(deployment)
                    && ++found <= MOST_NAMED) {
                log.warn(
                        "No node has capacity for all replicas of a deployment: add nodes, raise a pool's max-nodes, or lower the resources that it lacks. deployment={} why={}",
                        deployment,
                        fleet.of(deployment).detail());
            }
        }
        if (found > MOST_NAMED) {
            log.warn(
                    "No node has capacity for all replicas of further deployments; swell status names them. deployments={}",
                    found - MOST_NAMED);
        }
        before = now;
    }
}
