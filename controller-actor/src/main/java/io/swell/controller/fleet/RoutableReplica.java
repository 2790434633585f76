package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.routes.ReplicaPlace;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica that can receive requests: it runs and does not drain.
 *
 * @param place address of its actor
 * @param hostReachable false while the cluster cannot reach its host; handles prefer others
 * @param isWarming whether its code is still slow; handles give it fewer calls
 */
public record RoutableReplica(
        ReplicaId replica,
        ProcessId host,
        boolean hostReachable,
        @Nullable ReplicaPlace place,
        boolean isWarming) {

    /** The running replicas of the version on trial, or else all others; in order of replica. */
    static List<RoutableReplica> of(DeploymentState deployment, boolean onTrial) {
        return deployment.allReplicas().stream()
                .filter(replica -> replica.isRunning() && deployment.isTried(replica) == onTrial)
                .map(replica -> new RoutableReplica(
                        replica.id(),
                        replica.host().id(),
                        replica.host().isReachable(),
                        replica.place(),
                        replica.isWarming()))
                .sorted(Comparator.comparing(RoutableReplica::replica))
                .toList();
    }
}
