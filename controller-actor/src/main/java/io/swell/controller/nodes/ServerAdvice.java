package io.swell.controller.nodes;

import io.swell.controller.cure.Relief;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.diagnosis.Cause;
import io.swell.controller.diagnosis.Diagnoses;
import io.swell.controller.diagnosis.Diagnosis;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.Reporters;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.slots.Capacity;
import io.swell.controller.verdict.PoolTerms;
import io.swell.controller.verdict.ServerSample;
import io.swell.controller.verdict.ServerSample.Condition;
import io.swell.controller.verdict.VerdictContext;
import io.swell.controller.verdict.Verdicts;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.protocol.ServerStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says how many nodes Swell would run for the servers that something else sizes, and gives their {@link Verdicts} a sample each second. */
public final class ServerAdvice {

    /** Reports come once a second, and some a little early. */
    private static final long INTERVAL_MICROS = 900_000;

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final NodePlanner planner;
    private final Diagnoses diagnoses;
    private final Verdicts verdicts = new Verdicts();
    private List<Capacity> measured = List.of();
    private long dueMicros = Long.MIN_VALUE;

    ServerAdvice(Autoscaler autoscaler, ReplicaFleet fleet, NodePlanner planner, Diagnoses diagnoses) {
        this.diagnoses = diagnoses;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.planner = planner;
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    void update(List<DeploymentConfig> servers, long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + INTERVAL_MICROS;
        measured = servers.stream()
                .map(server -> autoscaler.of(server.id()).slots())
                .toList();
        verdicts.retain(servers.stream().map(DeploymentConfig::id).toList());
        fleet.setAdvised(
                servers.stream().filter(this::advises).map(DeploymentConfig::id).collect(Collectors.toSet()));
        for (DeploymentConfig server : servers) {
            if (advises(server) && nodes(server) > 0) {
                PoolTerms terms = terms(server);
                autoscaler.of(server.id()).observeNodeStart(terms.startSeconds(), fleet.pending(server.id()) > 0);
                verdicts.observe(server.id(), sample(server, nowMicros), terms);
                verdicts.add(server.id(), takeEarly(server));
            } else {
                verdicts.pause(server.id(), autoscaler.wallMillis(nowMicros));
                if (!advises(server)) {
                    takeEarly(server); // or they would count if it advises later
                }
            }
        }
    }

    private EarlyRequests takeEarly(DeploymentConfig server) {
        return autoscaler.of(server.id()).slots().takeEarly();
    }

    /** By address, how full the nodes of all servers are. */
    public Map<String, Double> utilizations() {
        Map<String, Double> all = new HashMap<>();
        measured.forEach(nodes -> nodes.utilizations().forEach((node, used) -> all.merge(node, used, Math::max)));
        return all;
    }

    /** Empty unless the deployment is a server. */
    public Optional<ServerStatus> status(DeploymentConfig config, boolean withTimeline) {
        if (!config.isServer()) {
            return Optional.empty();
        }
        PoolTerms terms = terms(config);
        return Optional.of(new ServerStatus(
                nodes(config),
                advises(config) ? wanted(config) : autoscaler.target(config.id()),
                advises(config),
                verdicts.of(
                        config.id(),
                        terms,
                        new VerdictContext(
                                config.autoscaling().sloWait().isPresent(),
                                config.autoscaling().slo().violations(),
                                advises(config),
                                diagnoses.of(config.id()).advice().stream()
                                        .map(Diagnosis.Advice::remedy)
                                        .toList()),
                        withTimeline)));
    }

    /** Whether something other than Swell sets the number of its nodes. */
    public boolean advises(DeploymentConfig server) {
        return planner.poolFor(server.resources()).filter(Pool::isOwn).isEmpty();
    }

    /** An overloaded node is often unreachable for moments. It counts until the cluster removes it. */
    private int nodes(DeploymentConfig server) {
        return fleet.hostsServing(server.id()) + fleet.of(server.id()).unreachableNodes();
    }

    /** The number for an HPA. */
    int wanted(DeploymentConfig server) {
        Diagnosis diagnosis = diagnoses.of(server.id());
        int useful = Math.max(nodes(server), diagnosis.usefulReplicas().orElse(Integer.MAX_VALUE));
        return Math.min(
                diagnosis.evidence().findings().connections().mostNodes(),
                terms(server).nodesFor(Math.min(useful, decided(server))));
    }

    /** The number of the latest decision, before a pool's terms and a bottleneck. */
    public int decided(DeploymentConfig server) {
        DeploymentScaler scaler = autoscaler.of(server.id());
        return server.autoscaling().overlays().recommendOnly() ? scaler.recommended() : scaler.target();
    }

    /** Without a pool, those of a pool with the default settings. The JVM's start time is 0 until a node has reported it. */
    private PoolTerms terms(DeploymentConfig server) {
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

    private ServerSample sample(DeploymentConfig server, long nowMicros) {
        DeploymentScaler scaler = autoscaler.of(server.id());
        DeploymentLoad load = autoscaler.load().load(server.id());
        return new ServerSample(
                nowMicros,
                autoscaler.wallMillis(nowMicros),
                nodes(server),
                wanted(server),
                scaler.account().fullness(load.ongoing() - load.queued()).busyReplicas(),
                new ServerSample.Requests(load.queued(), load.arrivals(), load.ends(), load.lateWaits()),
                condition(server, scaler),
                server.autoscaling().sloWait().map(wait -> wait.toNanos() / 1e9).orElse(Double.POSITIVE_INFINITY));
    }

    private Condition condition(DeploymentConfig server, DeploymentScaler scaler) {
        Diagnosis diagnosis = diagnoses.of(server.id());
        if (diagnosis.byNodes() != Relief.LIKELY) {
            return diagnosis.cause() == Cause.UNEVEN ? Condition.UNEVEN : Condition.STALLED;
        }
        Reporters reporters = autoscaler.load().reporters();
        return scaler.isFrozen() || reporters.fresh() < reporters.known() ? Condition.INCOMPLETE : Condition.SOUND;
    }
}
