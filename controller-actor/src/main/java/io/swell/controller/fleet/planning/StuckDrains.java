package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife.Draining;
import java.util.List;

/**
 * Keeps stuck replicas that drain out of the way. Their actor may take any time, so they stay, but without their CPUs. They are stopped only
 * if their node or their other resources are needed and they have been stuck for an hour, or if they would use up the deployment's threads.
 */
final class StuckDrains {

    private static final long PATIENCE_MICROS = 3_600_000_000L;

    /** Each blocks a thread, of which a deployment has 256 on a node. */
    private static final int MOST = 100;

    private StuckDrains() {}

    /** @param checkMicros after which a replica without a deadline is looked at again */
    static void review(DeploymentState deployment, long checkMicros, long now) {
        List<Replica> stuck = deployment.replicas(Replica::drainsStuck);
        int tooMany = stuck.size() - MOST;
        for (Replica replica : stuck) {
            Draining draining = (Draining) replica.life();
            deployment.releaseCpu(replica);
            boolean isInTheWay = replica.host().isVacated() || deployment.pending() > 0 || !deployment.isDeployed();
            if (tooMany-- > 0 || (isInTheWay && now - replica.sickSinceMicros() >= PATIENCE_MICROS)) {
                deployment.move(replica, draining.toStopped(now, "its actor is stuck, and its place is needed"));
            } else if (draining.deadlineMicros() == Micros.NEVER
                    && replica.host().node().drainsWithoutDeadline()) {
                deployment.move(
                        replica,
                        new Draining(draining.orderDueMicros(), Micros.after(now, checkMicros), draining.reason()));
            }
        }
    }
}
