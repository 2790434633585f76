package io.swell.controller.nodes;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Keeps the node planner from taking a server's node for empty. Such a node gets requests with or without a replica, so it is surplus only
 * by a target that follows the load.
 *
 * <ul>
 *   <li>With {@code recommend-only}, the target follows the nodes, the pools stay as they are, and the planner plans for the recommendation.
 *   <li>While the target is frozen, as by a pause, all of the server's nodes stay. Spare nodes serve too, so they must not count as
 *       needed: the planner would add further ones without end.
 * </ul>
 */
final class ServingNodes {

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final NodePlanner planner;
    private final Map<DeploymentId, Integer> nodes = new HashMap<>();

    private List<DeploymentConfig> servers = List.of();
    private List<DeploymentConfig> recommending = List.of();

    ServingNodes(Autoscaler autoscaler, ReplicaFleet fleet, DeployedSpecs specs, NodePlanner planner) {
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.planner = planner;
    }

    /** Counts the nodes of the servers whose targets do not follow their load. */
    void update(List<DeploymentConfig> reconfigured, long nowMicros) {
        if (reconfigured.stream().anyMatch(DeploymentConfig::isServer)
                || servers.stream().anyMatch(server -> specs.config(server.id()) == null)) {
            servers = specs.all().stream().filter(DeploymentConfig::isServer).toList();
        }
        recommending = servers.stream()
                .filter(server -> onlyRecommends(server, nowMicros))
                .toList();
        nodes.clear();
        for (DeploymentConfig server : servers) {
            DeploymentId id = server.id();
            if (server.autoscaling().overlays().recommendOnly()
                    || autoscaler.of(id).isFrozen()) {
                nodes.put(id, fleet.hostsServing(id));
            }
            autoscaler.observeNodes(id, nodes.getOrDefault(id, 0));
        }
    }

    /** An operator's number takes precedence. */
    private boolean onlyRecommends(DeploymentConfig server, long nowMicros) {
        ScalingOrder order = autoscaler.of(server.id()).order(nowMicros);
        return server.autoscaling().overlays().recommendOnly()
                && (order == null || order.kind() != ScalingOrder.Kind.SCALE);
    }

    List<DeploymentConfig> all() {
        return servers;
    }

    List<DeploymentConfig> recommending() {
        return recommending;
    }

    /** As {@link ReplicaFleet#snapshot}, with the needs of servers corrected. */
    FleetSnapshot snapshot(ToIntFunction<DeploymentId> needed, Predicate<DeploymentId> hasOwnReserve) {
        Set<DeploymentId> advised =
                recommending.stream().map(DeploymentConfig::id).collect(Collectors.toSet());
        ToIntFunction<DeploymentId> corrected = id -> {
            Integer serving = nodes.get(id);
            if (serving == null) {
                return needed.applyAsInt(id);
            }
            DeploymentScaler scaler = autoscaler.of(id);
            int replicas = advised.contains(id) ? scaler.recommended() : needed.applyAsInt(id);
            return scaler.isFrozen() ? Math.max(replicas, serving - spareNodes(id)) : replicas;
        };

        return fleet.snapshot(corrected, hasOwnReserve).withoutSurplusOf(advised);
    }

    private int spareNodes(DeploymentId server) {
        return Optional.ofNullable(specs.config(server))
                .flatMap(config -> planner.poolFor(config.resources()))
                .map(pool -> pool.config().spare().orElse((int) Math.ceil(pool.spare())))
                .orElse(0);
    }
}
