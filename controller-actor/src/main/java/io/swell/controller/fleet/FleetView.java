package io.swell.controller.fleet;

import io.swell.controller.fleet.crashes.Restraint;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.Replica.LongStart;
import io.swell.controller.fleet.planning.IdleActors;
import io.swell.controller.fleet.planning.RollingUpdate;
import io.swell.controller.fleet.planning.StartLimit.Permit;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A snapshot of one deployment's replicas, for decisions and the status.
 *
 * @param target present target; the observed replicas until one has been set
 * @param starting replicas that were ordered and do not run yet
 * @param running replicas that are ready and do not drain, including those on hosts that have only just become unreachable; of a server
 *     also its nodes without a replica
 * @param draining replicas that drain
 * @param pending replicas that fit on no host
 * @param hosts where its replicas are, in order
 * @param detail problems and running updates, in words; may be empty
 * @param limit what limits its replicas although they work, in words; may be empty
 * @param unreachableNodes of a server, which may well be serving
 */
public record FleetView(
        int target,
        int starting,
        int running,
        int draining,
        int pending,
        List<ProcessId> hosts,
        DeploymentHealth health,
        String detail,
        String limit,
        int unreachableNodes) {

    static final FleetView NOTHING = new FleetView(0, 0, 0, 0, 0, List.of(), DeploymentHealth.HEALTHY, "", "", 0);

    public FleetView {
        hosts = List.copyOf(hosts);
    }

    static FleetView of(DeploymentState deployment, Hosts hosts, Permit permit, boolean isAdvised, long now) {
        OptionalLong arrival = arrival(deployment, hosts);
        List<ProcessId> serving = deployment.isServer() ? serving(deployment, hosts) : List.of();
        int starting = deployment.countWithIdle(Replica::isStarting);
        int running = deployment.countWithIdle(Replica::isRunning);
        return new FleetView(
                deployment.target(),
                starting,
                running == 0 ? 0 : Math.max(running, serving.size() - starting),
                deployment.count(Replica::isDraining),
                isAdvised ? 0 : deployment.pending(),
                hosts(deployment, serving),
                health(deployment, isAdvised || arrival.isPresent(), now),
                joined(detail(deployment, permit, now), isAdvised ? "" : missing(deployment, arrival)),
                joined(limit(deployment), crowded(deployment, hosts)),
                deployment.isServer() ? unreachable(deployment, hosts) : 0);
    }

    /** The time until the node that it waits for is there; empty if none is on its way. */
    static OptionalLong arrival(DeploymentState deployment, Hosts hosts) {
        return RollingUpdate.awaitsNode(deployment, hosts)
                ? hosts.supply().arrivalMicros(deployment.template().resources())
                : OptionalLong.empty();
    }

    static DeploymentHealth health(DeploymentState deployment, boolean mayLackNodes, long now) {
        boolean lacking = deployment.count(r -> r.isRunning() && deployment.isCurrent(r)) < deployment.target();
        if (!deployment.misfit().isEmpty()
                || deployment.lacksHandler()
                || deployment.restraint().standing().isUnhealthy()
                || deployment.backoff().isUnhealthy(lacking)) {
            return DeploymentHealth.UNHEALTHY;
        }
        if (!slowStarts(deployment, now).isEmpty()
                || !flawed(deployment).isEmpty()
                || deployment.hang().awaitsAnswer()
                || (deployment.pending() > 0 && !mayLackNodes)
                || isSuspected(deployment)) {
            return DeploymentHealth.DEGRADED;
        }
        return outdated(deployment) > 0 ? DeploymentHealth.UPDATING : DeploymentHealth.HEALTHY;
    }

    private static int unreachable(DeploymentState server, Hosts hosts) {
        return (int) hosts.all().stream()
                .filter(host -> !host.isReachable() && !host.isVacated())
                .filter(host -> host.free(ResourceAmounts.SERVER) >= 1
                        || host.replicas().stream()
                                .anyMatch(replica -> replica.id().deployment().equals(server.id())))
                .count();
    }

    /** The hosts of a server, which get requests with or without a replica. */
    static List<ProcessId> serving(DeploymentState server, Hosts hosts) {
        Set<Host> own = server.allReplicas().stream().map(Replica::host).collect(Collectors.toSet());
        return hosts.all().stream()
                .filter(host -> server.isDeployed() && host.mayServe(server.code(), own.contains(host)))
                .map(Host::id)
                .toList();
    }

    private static List<ProcessId> hosts(DeploymentState deployment, List<ProcessId> serving) {
        Set<ProcessId> hosts = new TreeSet<>(serving);
        deployment.allReplicas().forEach(replica -> hosts.add(replica.host().id()));
        return List.copyOf(hosts);
    }

    private static String detail(DeploymentState deployment, Permit permit, long now) {
        return joined(
                deployment.restraint().finding(),
                deployment.restraint().measure(),
                leak(deployment),
                deployment.backoff().trouble(),
                update(deployment),
                replacing(deployment),
                starting(deployment, now),
                leaving(deployment),
                absent(deployment),
                permit.words(deployment));
    }

    private static String missing(DeploymentState deployment, OptionalLong arrival) {
        if (deployment.isServer() && deployment.misfit().isEmpty()) {
            return missingNodes(deployment, arrival);
        }
        if (!deployment.uncreatedPool().isEmpty()) {
            return "no code has created the pool " + deployment.uncreatedPool();
        }
        return joined(
                arrival.isPresent() ? awaiting(deployment.pending(), arrival.getAsLong()) : pending(deployment),
                forgone(deployment));
    }

    private static String missingNodes(DeploymentState server, OptionalLong arrival) {
        if (server.pending() == 0) {
            return "";
        }
        String needs = "needs " + server.pending() + (server.pending() == 1 ? " more node" : " more nodes");
        return needs + (arrival.isPresent() ? ", expected " + when(arrival.getAsLong()) : ": " + server.shortage());
    }

    /** Whether it may be what crashes nodes, or what leaks on one. */
    static boolean isSuspected(DeploymentState deployment) {
        return !deployment.restraint().equals(Restraint.NONE) || deployment.count(FleetView::mayLeak) > 0;
    }

    private static boolean mayLeak(Replica replica) {
        return replica.isRunning() && !replica.host().node().leak().isEmpty();
    }

    private static String leak(DeploymentState deployment) {
        return deployment.replicas(FleetView::mayLeak).stream()
                .findFirst()
                .map(Replica::host)
                .map(host -> {
                    long others = host.replicas().stream()
                                    .map(each -> each.id().deployment())
                                    .distinct()
                                    .count()
                            - 1;
                    return "may leak: on %s, %s, %s"
                            .formatted(
                                    host.id().address(),
                                    others == 0 ? "where it runs alone" : "which it shares with " + others + " more",
                                    host.node().leak());
                })
                .orElse("");
    }

    private static String forgone(DeploymentState deployment) {
        return deployment.forgone() == 0
                ? ""
                : deployment.forgone() == 1
                        ? "1 replica fit on no node and was not started; the load no longer needs it"
                        : deployment.forgone()
                                + " replicas fit on no node and were not started; the load no longer needs them";
    }

    /** Joins the sentences that are not empty. */
    public static String joined(String... sentences) {
        String all = "";
        for (String sentence : sentences) {
            if (!sentence.isEmpty()) {
                all = all.isEmpty() ? sentence : all + "; " + sentence;
            }
        }
        return all;
    }

    private static String update(DeploymentState deployment) {
        int older = deployment.count(replica -> replica.isServing() && deployment.isOlder(replica));
        return older == 0
                ? ""
                : "updating to version %s: %d of %d replicas run it, %d an older one"
                        .formatted(
                                deployment.template().version(),
                                deployment.count(r -> r.isRunning() && !deployment.isOlder(r)),
                                deployment.target(),
                                older);
    }

    private static String replacing(DeploymentState deployment) {
        List<Replica> flawed = flawed(deployment);
        return flawed.isEmpty()
                ? ""
                : "replacing %d of its replicas: %s"
                        .formatted(flawed.size(), flawed.getFirst().flaw());
    }

    private static List<Replica> flawed(DeploymentState deployment) {
        return deployment.replicas(replica -> !replica.flaw().isEmpty() && !replica.drainsLong());
    }

    private static String starting(DeploymentState deployment, long now) {
        List<Replica> slow = slowStarts(deployment, now);
        return slow.isEmpty()
                ? ""
                : "%d %s not ready, the first for %d s: the handler's start has not ended"
                        .formatted(
                                slow.size(),
                                slow.size() == 1 ? "replica is" : "replicas are",
                                (now - slow.getFirst().knownSinceMicros()) / 1_000_000);
    }

    /** Oldest first. */
    private static List<Replica> slowStarts(DeploymentState deployment, long now) {
        return deployment.withIdle(replica -> LongStart.SLOW.is(replica, now));
    }

    private static String leaving(DeploymentState deployment) {
        int leaving = deployment.count(
                replica -> replica.isRunning() && replica.host().isVacated());
        if (leaving > 0) {
            return "%d on nodes that leave, until replaced".formatted(leaving);
        }
        return deployment.count(replica -> replica.isRunning() && replica.hasOutgrownHost() && !replica.lacksHeap())
                        == 0
                ? ""
                : "its load has outgrown the CPU that it shares; the replica serves until it is replaced";
    }

    private static String absent(DeploymentState deployment) {
        long absent = deployment.allReplicas().stream()
                .filter(replica -> replica.isServing() && replica.host().isAbsent())
                .count();
        return absent == 0 ? "" : "%d on unreachable nodes, not counted".formatted(absent);
    }

    private static String awaiting(int replicas, long micros) {
        return "%d %s for a node that is on its way, expected %s"
                .formatted(replicas, replicas == 1 ? "replica waits" : "replicas wait", when(micros));
    }

    /** In steps of 5 s, since callers are sent each change of the text. */
    private static String when(long micros) {
        return micros == 0 ? "any moment" : "in about " + 5 * (long) Math.ceil(micros / 5e6) + " s";
    }

    private static String pending(DeploymentState deployment) {
        if (deployment.pending() > 0) {
            return "%d %s on no node: %s"
                    .formatted(
                            deployment.pending(),
                            deployment.pending() == 1 ? "replica fits" : "replicas fit",
                            deployment.shortage());
        }
        return deployment.misfit().isEmpty() ? "" : "fits on no node: " + deployment.misfit();
    }

    private static String limit(DeploymentState deployment) {
        return joined(joined(blocking(deployment), cycle(deployment)), onlyLocal(deployment));
    }

    private static String crowded(DeploymentState deployment, Hosts hosts) {
        return IdleActors.crowdOneNode(deployment, hosts)
                ? "all actors run on one node; a second node gets one if more than %d are allowed (max-replicas)"
                        .formatted(deployment.idleTerms().most())
                : "";
    }

    private static String onlyLocal(DeploymentState deployment) {
        return deployment.withIdle(replica -> !replica.onlyLocal().isEmpty()).stream()
                .map(replica -> "a call works only within one process: " + replica.onlyLocal())
                .min(Comparator.naturalOrder())
                .orElse("");
    }

    private static String cycle(DeploymentState deployment) {
        List<Replica> inCycles = deployment.withIdle(
                replica -> replica.isRunning() && !replica.cycle().isEmpty());
        return inCycles.isEmpty()
                ? ""
                : "calls in the cycle "
                        + Collections.min(inCycles, Comparator.comparing(Replica::cycle))
                                .cycle() + " found all slots taken and needed spare ones";
    }

    private static String blocking(DeploymentState deployment) {
        long blockedMillis = 0;
        for (Replica replica : deployment.replicas(Replica::isRunning)) {
            blockedMillis = Math.max(blockedMillis, replica.blockedMillis());
        }
        return blockedMillis == 0
                ? ""
                : "limited by the handler, which blocks its replica for " + blockedMillis
                        + " ms per request instead of using replica.executor()";
    }

    private static int outdated(DeploymentState deployment) {
        return deployment.count(replica -> replica.isServing() && deployment.isOutdated(replica));
    }

    /** The health of a deployment. */
    public enum DeploymentHealth {
        HEALTHY,
        /** Replicas of an older version still serve. */
        UPDATING,
        /** Some replicas run but do not work, or do not become ready. */
        DEGRADED,
        /** Replicas fail to start again and again, or crash soon after; retries continue. */
        UNHEALTHY
    }
}
