package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife.Draining;
import java.util.List;

/**
 * Keeps replicas whose drains may take any time out of the way. They stay, but without their CPUs. Only stuck ones are stopped, and only if
 * they would use up the deployment's threads.
 */
final class LongDrains {

    /** Each blocks a thread, of which a deployment has 256 on a node. */
    private static final int MOST_STUCK = 100;

    private LongDrains() {}

    static void review(DeploymentState deployment, long now) {
        deployment.replicas(Replica::drainsLong).forEach(deployment::releaseCpu);
        List<Replica> stuck = deployment.replicas(Replica::drainsStuck);
        for (Replica replica : stuck.subList(0, Math.max(0, stuck.size() - MOST_STUCK))) {
            deployment.move(
                    replica, ((Draining) replica.life()).toStopped(now, "its actor is stuck, and its place is needed"));
        }
    }
}
