package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.Map;
import java.util.Set;

/** The fleet's side of a {@link BroadcastHold}: what it knows of the actors, and the switch that pins them. */
public final class HeldActors {

    private final Map<DeploymentId, DeploymentState> deployments;
    private final Attention attention;

    HeldActors(Map<DeploymentId, DeploymentState> deployments, Attention attention) {
        this.deployments = deployments;
        this.attention = attention;
    }

    public BroadcastHold of(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state == null ? BroadcastHold.NONE : state.broadcastHold();
    }

    public void set(DeploymentId deployment, BroadcastHold hold) {
        DeploymentState state = deployments.get(deployment);
        if (state != null) {
            state.setBroadcastHold(hold);
        }
    }

    /** The deployments with an actor that has reported its first broadcast since the last call. */
    public Set<DeploymentId> takeBroadcasts() {
        return attention.takeBroadcasts();
    }

    /** Whether an actor that has had a broadcast is left, if only on a host that cannot be reached. */
    public boolean anyHasHadBroadcast(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state != null
                && state.allReplicas().stream()
                        .anyMatch(it -> it.isRunning() && it.findings().hadBroadcast());
    }

    /** Whether the latest plan has left nothing to start: the target runs, or its rest finds no room or fails. */
    public boolean haveAllStarted(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        return state != null
                && state.isDeployed()
                && state.countWithIdle(Replica::isStarting) == 0
                && (state.isFailing()
                        || (state.trackRecord().hasRun(state.template().version())
                                && (state.pending() > 0 || staying(state) >= state.target())));
    }

    /** The running actors. Those that must go and their replacements do not add up. */
    public int running(DeploymentId deployment) {
        DeploymentState state = deployments.get(deployment);
        if (state == null) {
            return 0;
        }
        int all = state.countWithIdle(it -> it.isRunning() && !state.isTried(it));
        return Math.max(staying(state), Math.min(all, state.target()));
    }

    private static int staying(DeploymentState state) {
        return state.countWithIdle(it -> it.isRunning() && state.isCurrent(it) && !it.mustMove());
    }
}
