package io.swell.controller.nodes.planning;

import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.nodes.machines.Pool;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * How many nodes a cluster without pools needs, for another autoscaler that reads it as a metric. The planner's own steps compute it, as if
 * the nodes of each size were a pool with {@code provider = external} and no spare room.
 *
 * @param present hosts that do not leave, whether they can be reached or not
 */
public record NodeDemand(int present, int wanted) {

    /**
     * Reads the fleet now, and returns the planning, which takes long and may run on any thread. Until all hosts have reported, all members
     * are wanted: the other autoscaler would act on a lower number.
     *
     * @param least nodes that are wanted even without replicas
     */
    public static Supplier<NodeDemand> prepare(ReplicaFleet fleet, FleetSnapshot needs, int least, long nowMicros) {
        int present = fleet.stayingHosts();
        if (!fleet.isComplete() || !fleet.hasAllTargets()) {
            return known(present, Math.max(1, fleet.members()));
        }
        int floor = Math.max(least, fleet.unplaced().isEmpty() ? 0 : 1);
        boolean isSpreading = fleet.isSpreading();
        return () -> new NodeDemand(present, Math.max(floor, wanted(needs, isSpreading, nowMicros)));
    }

    /** The same within bounds, of which the upper one takes precedence. */
    public NodeDemand within(int least, int most) {
        return new NodeDemand(present, Math.min(most, Math.max(least, wanted)));
    }

    /** Needs no planning. */
    public static Supplier<NodeDemand> known(int present, int wanted) {
        return () -> new NodeDemand(present, wanted);
    }

    /** While the fleet is spreading, replicas beyond the targets are only being moved, and so need no room. */
    static int wanted(FleetSnapshot fleet, boolean isSpreading, long now) {
        Map<DeploymentId, Integer> left = new HashMap<>();
        fleet.deployments().forEach(demand -> left.merge(demand.deployment(), demand.needed(), Integer::sum));
        Predicate<Held> needsRoom = replica ->
                !isSpreading || (replica.serving() && left.merge(replica.deployment(), -1, Integer::sum) >= 0);

        Map<ResourceAmounts, List<HostState>> bySize = new LinkedHashMap<>();
        Map<ResourceAmounts, String> names = new HashMap<>();
        List<HostState> hosts = new ArrayList<>();
        for (HostState host : fleet.hosts()) {
            String pool = names.computeIfAbsent(host.resources(), size -> "size-" + names.size());
            HostState member = inPool(host, pool, needsRoom);
            hosts.add(member);
            bySize.computeIfAbsent(host.resources(), first -> new ArrayList<>()).add(member);
        }
        Map<String, Pool> pools = new LinkedHashMap<>();
        bySize.values().forEach(members -> pools.put(members.getFirst().node().pool(), Pool.impliedBy(members, now)));

        Layout layout = new Layout(new FleetSnapshot(hosts, fleet.deployments(), true), pools, now);
        // A further node would lack a handler that all present ones lack.
        layout.placeMissing(fleet.deployments().stream()
                .filter(demand -> demand.missing() > 0
                        && (hosts.isEmpty()
                                || !hosts.stream()
                                        .allMatch(host -> demand.code().isMissingIn(host.handlers()))))
                .toList());
        Consolidation consolidation = new Consolidation(layout);
        boolean isShort = pools.values().stream().anyMatch(layout::isShort);
        return pools.values().stream()
                .mapToInt(pool -> consolidation.nodesWanted(pool, !isShort))
                .sum();
    }

    /**
     * The other autoscaler may remove any node, and cuts off what runs there. So a node that may run the controller counts like any other,
     * and a replica that drains like one that serves. Failed starts ask for no node, since nothing would limit how many are tried.
     */
    private static HostState inPool(HostState host, String pool, Predicate<Held> needsRoom) {
        HostNode node = host.node();
        return new HostState(
                host.process(),
                new HostNode(pool, host.process().address(), false, false, node.requestsAtRisk(), node.zone()),
                HostKind.PLAIN,
                host.upNumber(),
                host.phase(),
                host.reachable(),
                host.resources(),
                host.replicas().stream()
                        .filter(needsRoom)
                        .map(replica -> new Held(replica.deployment(), replica.resources(), true, replica.isPinned()))
                        .toList(),
                host.refusedVersions(),
                host.handlers(),
                Map.of(),
                host.use(),
                host.occupancy());
    }
}
