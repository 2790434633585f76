package io.swell.handle.directory;

import akka.actor.typed.ActorRef;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.ReplicaCommand;
import java.util.List;

/** The routes of one local pool. Its handle keeps them, since they come from the pool and not from the controller. */
public final class LocalPoolTable {

    private final DeploymentId deployment;
    private final DeploymentTable table = new DeploymentTable(() -> "");
    private RoutingLimits limits;
    private boolean hasStopped;

    public LocalPoolTable(DeploymentId deployment, RoutingLimits limits) {
        this.deployment = deployment;
        this.limits = limits;
        change(List.of(), List.of());
    }

    public void setLimits(RoutingLimits present) {
        limits = present;
        change(List.of(), List.of());
    }

    public void add(ReplicaId replica, ActorRef<ReplicaCommand> ref) {
        if (!hasStopped) {
            change(List.of(new ReplicaAddress(replica, ref, false)), List.of());
        }
    }

    /** The replica gets no further message. */
    public void delist(ReplicaId replica) {
        change(List.of(), List.of(replica));
    }

    public void end(ReplicaId replica) {
        delist(replica);
        table.end(replica);
    }

    /** From now on, messages wait in vain. */
    public void stop() {
        hasStopped = true;
        change(
                List.of(),
                routes().replicas().replicas().stream()
                        .map(ReplicaLoad::replica)
                        .toList());
    }

    private void change(List<ReplicaAddress> added, List<ReplicaId> removed) {
        table.apply(
                new DeploymentRoutes(
                        deployment,
                        hasStopped ? Availability.UNKNOWN : Availability.DEPLOYED,
                        hasStopped ? "its pool has stopped" : "",
                        limits,
                        false,
                        added,
                        removed),
                false);
    }

    public Routes routes() {
        return table.routes().orElseThrow();
    }
}
