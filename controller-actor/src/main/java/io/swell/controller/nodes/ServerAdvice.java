package io.swell.controller.nodes;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.DeploymentConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says how many nodes Swell would run for the servers that something else sizes. */
public final class ServerAdvice {

    /** Reports come once a second, and some a little early. */
    public static final long INTERVAL_MICROS = 900_000;

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final NodePlanner planner;
    private final NodeLimits limits;

    private List<Capacity> measured = List.of();
    private long dueMicros = Long.MIN_VALUE;

    ServerAdvice(Autoscaler autoscaler, ReplicaFleet fleet, NodePlanner planner, NodeLimits limits) {
        this.limits = limits;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.planner = planner;
    }

    void update(List<DeploymentConfig> servers, long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + INTERVAL_MICROS;
        measured = servers.stream()
                .map(server -> autoscaler.of(server.id()).slots())
                .toList();

        fleet.setAdvised(
                servers.stream().filter(this::advises).map(DeploymentConfig::id).collect(Collectors.toSet()));
        for (DeploymentConfig server : servers) {
            if (advises(server) && nodes(server) > 0) {
                autoscaler
                        .of(server.id())
                        .observeNodeStart(terms(server).startSeconds(), fleet.pending(server.id()) > 0);
            }
        }
    }

    /** By address, how full the nodes of all servers are. */
    public Map<String, Double> utilizations() {
        Map<String, Double> all = new HashMap<>();
        measured.forEach(nodes -> nodes.utilizations().forEach((node, used) -> all.merge(node, used, Math::max)));
        return all;
    }

    /** Whether something other than Swell sets the number of its nodes. */
    public boolean advises(DeploymentConfig server) {
        return planner.poolFor(server.resources()).filter(Pool::isOwn).isEmpty();
    }

    /** An overloaded node is often unreachable for moments. It counts until the cluster removes it. */
    public int nodes(DeploymentConfig server) {
        return fleet.hostsServing(server.id()) + fleet.of(server.id()).unreachableNodes();
    }

    /** The number for an HPA. */
    public int wanted(DeploymentConfig server) {
        int useful = Math.max(nodes(server), limits.usefulReplicas(server.id()).orElse(Integer.MAX_VALUE));
        return Math.min(limits.mostNodes(server.id()), terms(server).nodesFor(Math.min(useful, decided(server))));
    }

    /** The number of the latest decision, before a pool's terms and a bottleneck. */
    public int decided(DeploymentConfig server) {
        DeploymentScaler scaler = autoscaler.of(server.id());
        return server.autoscaling().overlays().recommendOnly() ? scaler.recommended() : scaler.target();
    }

    /** Without a pool, those of a pool with the default settings. The JVM's start time is 0 until a node has reported it. */
    public PoolTerms terms(DeploymentConfig server) {
        int fewest = server.autoscaling().minReplicas();
        double jvmSeconds = autoscaler.of(server.id()).slots().startSeconds();
        return planner.poolFor(server.resources())
                .map(pool -> new PoolTerms(
                        Math.max(fewest, pool.fewestNodes()),
                        pool.mostNodes(),
                        (int) Math.ceil(pool.spare()),
                        jvmSeconds > 0 && pool.startTimes.all().isEmpty()
                                ? jvmSeconds
                                : Math.max(jvmSeconds, pool.startTimes.usualMicros() / 1e6),
                        pool.keepEmptyMicros() / 1e6))
                .orElseGet(() -> new PoolTerms(
                        fewest,
                        Integer.MAX_VALUE,
                        0,
                        jvmSeconds,
                        Pool.defaultKeepEmptyMicros(
                                        jvmSeconds > 0 ? Math.round(jvmSeconds * Times.SECOND) : Times.MINUTE)
                                / 1e6));
    }
}
