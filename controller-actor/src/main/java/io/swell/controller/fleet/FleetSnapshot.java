package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Hosts and deployments at an instant, for the node planner.
 *
 * @param hosts in order of process
 * @param allReported whether every member that may run replicas is among them
 */
public record FleetSnapshot(List<HostState> hosts, List<Demand> deployments, boolean allReported) {

    /** How far a host is on its way out. */
    public enum Phase {
        OPEN,
        /** Gets no replicas, and its own are replaced. It may open again. */
        CLOSED,
        /** Empty for ever. */
        SEALED,
        /** Its process was told to end. */
        LEAVING
    }

    /** What kind of process a host is. */
    public enum Kind {
        PLAIN,
        MAY_RUN_CONTROLLER,
        /** Of version 0.2, which knows no pools. */
        OLDER
    }

    /**
     * One host.
     *
     * @param refusedVersions of which no replica can start there
     * @param use as measured
     */
    public record HostState(
            ProcessId process,
            HostNode node,
            Kind kind,
            Phase phase,
            boolean reachable,
            ResourceAmounts resources,
            List<Held> replicas,
            Set<String> refusedVersions,
            Optional<HostUse> use) {

        public boolean isUsedUp() {
            return use.filter(HostUse::usedUp).isPresent();
        }

        /** Whether a replica starts or runs there. */
        public boolean serves() {
            return replicas.stream().anyMatch(Held::serving);
        }
    }

    /**
     * A replica that takes room.
     *
     * @param serving false if it drains or ends
     */
    public record Held(DeploymentId deployment, ResourceAmounts resources, boolean serving) {}

    /**
     * The room that one version of a deployment needs.
     *
     * @param resources that one replica reserves
     * @param needed replicas for which nodes are bought
     * @param placed replicas that start or run on open hosts
     * @param replacements further replicas that an update must start before it can drain old ones, and that found no room
     * @param canMove whether its replicas may be replaced elsewhere now: no update or trial runs, and starts succeed
     * @param lacksRoom whether a replica found no room
     * @param isStarved whether further replicas need a node whose processors are not used up
     * @param declared resources of one replica; more than it reserves while the deployment is quiet
     * @param hasOwnReserve whether its policy plans for the start of a node, so that {@code spare = auto} keeps no room for it
     */
    public record Demand(
            DeploymentId deployment,
            String version,
            ResourceAmounts resources,
            int needed,
            int placed,
            int replacements,
            boolean canMove,
            boolean lacksRoom,
            boolean isStarved,
            ResourceAmounts declared,
            boolean hasOwnReserve) {

        public int missing() {
            return Math.max(0, needed - placed) + replacements;
        }
    }

    static FleetSnapshot of(
            Hosts hosts,
            Collection<DeploymentState> deployments,
            ToIntFunction<DeploymentId> needed,
            Predicate<DeploymentId> hasOwnReserve,
            long now) {
        List<Demand> demands = new ArrayList<>(deployments.size());
        for (DeploymentState deployment : deployments) {
            if (deployment.isDeployed() && deployment.hasTarget()) {
                DeploymentId id = deployment.id();
                demands.add(demand(deployment, needed.applyAsInt(id), hasOwnReserve.test(id), hosts, now));
                ReplicaTemplate tried = deployment.tried();
                if (tried != null) {
                    demands.add(trial(deployment, tried));
                }
            }
        }
        return new FleetSnapshot(
                hosts.all().stream()
                        .map(host -> state(host, hosts.kindOf(host)))
                        .toList(),
                demands,
                hosts.haveAllReported());
    }

    private static Demand demand(DeploymentState deployment, int needed, boolean hasOwnReserve, Hosts hosts, long now) {
        int placed = deployment.placed();
        int outdated = deployment.count(replica -> replica.isServing() && deployment.isOutdated(replica));
        int ending = deployment.count(
                replica -> !replica.isServing() && replica.host().takesReplicas());
        boolean fails = !deployment.backoff().trouble().isEmpty();
        int starting = deployment.count(Replica::isStarting);
        boolean isStuck = deployment.count(replica -> Replica.LongStart.STUCK.is(replica, now)) > 0;
        ResourceAmounts declared = deployment.template().resources();
        // No node is bought for a quiet replica that no pool could hold once it is busy.
        boolean isFullSize = needed > 1 || (placed == 0 && !hosts.supply().fits(declared));
        return new Demand(
                deployment.id(),
                deployment.template().version(),
                isFullSize ? declared : deployment.reserved(deployment.template()),
                fails ? Math.min(needed, placed - starting + 1) : needed, // failing starts are tried one at a time
                placed,
                Math.max(
                        0,
                        Math.min(outdated, deployment.pending() - Math.max(0, deployment.target() - placed)) - ending),
                outdated == 0 && !fails && !isStuck && deployment.tried() == null,
                deployment.pending() > 0,
                deployment.needsOtherProcessors(hosts),
                declared,
                hasOwnReserve);
    }

    private static Demand trial(DeploymentState deployment, ReplicaTemplate tried) {
        int placed = deployment.count(replica -> replica.isServing() && deployment.isTried(replica));
        return new Demand(
                deployment.id(),
                tried.version(),
                deployment.reserved(tried),
                deployment.triedReplicas(),
                placed,
                0,
                false,
                false,
                false,
                tried.resources(),
                false);
    }

    private static HostState state(Host host, Kind kind) {
        List<Held> held = new ArrayList<>(host.size());
        for (Replica replica : host.replicas()) {
            held.add(new Held(replica.id().deployment(), replica.held(), replica.isServing()));
        }
        return new HostState(
                host.id(),
                host.node(),
                kind,
                host.phase(),
                host.isReachable(),
                host.resources(),
                held,
                Hosts.refusedBy(host),
                Optional.ofNullable(host.use()));
    }
}
