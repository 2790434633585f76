package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.load.slots.IdleTerms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The actors that a router's deployment has without any load, unless {@code min-replicas} is written: on each node those of the pool that
 * it replaces there, and otherwise one on each of two nodes. They start as {@link IdleActors}, so only on nodes that have room anyway.
 * While Swell cannot see their work, the floor is the written {@code max-replicas}.
 */
final class ActorFloor {

    private ActorFloor() {}

    /** Whether the floor would lack an actor without this one. */
    static boolean needs(Replica actor, List<Replica> all) {
        List<Replica> there =
                all.stream().filter(it -> it.host().equals(actor.host())).toList();
        return there.size() <= Math.max(1, IdleActors.poolSize(there, all))
                && (isOfPool(all) || IdleActors.byHost(all).size() <= IdleTerms.NODES);
    }

    /** The hosts on which the floor lacks an actor, with or without room. */
    static List<Host> lacking(DeploymentState deployment, Hosts hosts) {
        if (!deployment.idleTerms().startsActors()
                || !deployment.isOfRouters()
                || !deployment.neighbours(deployment.template()).equals(Neighbours.ORDINARY)
                || IdleActors.room(deployment) <= 0) {
            return List.of();
        }
        if (deployment.idleTerms().isPool()) {
            return candidates(deployment, hosts).toList();
        }
        List<Replica> all = IdleActors.present(deployment);
        Map<Host, List<Replica>> byHost = IdleActors.byHost(all);
        if (!isOfPool(all) && byHost.size() >= IdleTerms.NODES) {
            return List.of();
        }
        return candidates(deployment, hosts)
                .filter(host -> !byHost.containsKey(host)
                        || byHost.get(host).size() < IdleActors.poolSize(byHost.get(host), all))
                .toList();
    }

    static Stream<Host> candidates(DeploymentState deployment, Hosts hosts) {
        return hosts.all().stream()
                .filter(host -> host.takesReplicas() && !host.isRetiring() && !host.rejects(deployment.code()));
    }

    private static boolean isOfPool(List<Replica> actors) {
        return actors.stream().anyMatch(it -> it.routee().poolSize() > 0);
    }

    /**
     * The host for the floor's next actor; empty if there is none now. It waits until the needed actors run, and while idle ones give way to
     * a neighbour.
     */
    static Optional<Host> next(DeploymentState deployment, Hosts hosts, HostChoice choice, long now) {
        List<Host> lacking = lacking(deployment, hosts);
        if (lacking.isEmpty()
                || deployment.isInDoubt()
                || deployment.count(it -> it.isRunning() && deployment.isCurrent(it)) < deployment.target()
                || !deployment.trackRecord().hasRun(deployment.template().version())
                || deployment.backoff().allowed(deployment.countWithIdle(Replica::isStarting), now) <= 0) {
            return Optional.empty();
        }
        HostNeed usual = HostChoice.need(deployment, deployment.template(), hosts);
        HostNeed need = usual.relaxed(deployment.reservedIfIdle(deployment.template()), usual.sharing());
        Map<Host, List<Replica>> byHost = IdleActors.byHost(IdleActors.present(deployment));
        List<Host> candidates = lacking.stream()
                .filter(host ->
                        !host.isGivingWay() && deployment.backoff().doubt(deployment.id(), host, true, now) == null)
                .toList();
        // The hosts with the fewest come first, so that all share a tight max-replicas.
        return candidates.stream()
                .map(host -> byHost.getOrDefault(host, List.of()).size())
                .distinct()
                .sorted()
                .map(count -> choice.placement(
                                deployment,
                                need,
                                candidates.stream()
                                        .filter(host -> byHost.getOrDefault(host, List.of())
                                                        .size()
                                                == count)
                                        .toList(),
                                now)
                        .choose())
                .flatMap(Optional::stream)
                .findFirst();
    }
}
