package io.swell.controller.fleet.routes;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import java.util.List;
import java.util.Optional;

/**
 * The routes of one deployment, as processes receive them.
 *
 * @param replicas each once, in the order for handles
 */
public record PublishedRoutes(
        DeploymentId deployment,
        Availability availability,
        String detail,
        RoutingLimits limits,
        List<Located> replicas) {

    private static final RoutingLimits NO_LIMITS = new RoutingLimits(1, -1, Optional.empty());

    public PublishedRoutes {
        replicas = List.copyOf(replicas);
    }

    /** For a deployment that does not exist. */
    public static PublishedRoutes unknown(DeploymentId deployment) {
        return new PublishedRoutes(
                deployment, Availability.UNKNOWN, "no deployment has this name", NO_LIMITS, List.of());
    }
}
