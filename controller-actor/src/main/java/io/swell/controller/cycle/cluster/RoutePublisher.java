package io.swell.controller.cycle.cluster;

import io.swell.controller.fleet.routes.PublishedRoutes;
import io.swell.controller.fleet.routes.RoutingBook;
import io.swell.controller.load.ClusterLoad;
import io.swell.controller.load.ClusterLoad.Interest;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;

/** Tells each process which routes changed. Large amounts take several cycles, so that reports are handled in between. */
public final class RoutePublisher {

    /** Deployments whose routes are worked out in one cycle: some milliseconds. */
    private static final int PUBLISHED_PER_CYCLE = 500;

    private final ClusterLoad load;
    private final RoutingBook routing;
    private final StatusBoard status;
    private final Logger log;
    private final Set<DeploymentId> changed = new LinkedHashSet<>();
    private final Set<DeploymentId> unhealthy = new HashSet<>();
    /** Whether the routes of all deployments have been published once. */
    private boolean publishedAll;

    public RoutePublisher(ControllerState state, Logger log) {
        this.load = state.autoscaler().load();
        this.routing = state.routing();
        this.status = state.status();
        this.log = log;
    }

    /** The deployment's routes may have changed. */
    public void changed(DeploymentId deployment) {
        changed.add(deployment);
        status.countRouteChange();
    }

    /** Sends routes, and returns whether more must follow. */
    public boolean publish(long nowMicros) {
        for (Interest interest : load.takeInterests()) {
            routing.interest(interest.process(), interest.deployment(), interest.interested());
        }
        Iterator<DeploymentId> next = changed.iterator();
        for (int i = 0; i < PUBLISHED_PER_CYCLE && next.hasNext(); i++) {
            PublishedRoutes routes = status.routes(next.next());
            routing.publish(routes);
            noteHealth(routes);
            next.remove();
        }
        publishedAll |= changed.isEmpty();
        if (!publishedAll) {
            return true; // A process that asks for an unpublished deployment would be told that it does not exist.
        }
        routing.takeUpdates(nowMicros).forEach(outgoing -> outgoing.directory().tell(outgoing.update()));
        return routing.isUnfinished() || !changed.isEmpty();
    }

    private void noteHealth(PublishedRoutes routes) {
        if (routes.availability() != Availability.UNHEALTHY) {
            unhealthy.remove(routes.deployment());
        } else if (unhealthy.add(routes.deployment())) {
            log.warn(
                    "Deployment is unhealthy. Fix its code or configuration; if a replica has failed, its node logs the stack trace. deployment={} why={}",
                    routes.deployment(),
                    routes.detail());
        }
    }
}
