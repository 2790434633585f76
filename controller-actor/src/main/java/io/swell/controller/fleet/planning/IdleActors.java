package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules for a router's actors that the load does not need. Such an actor becomes {@linkplain Replica#isIdle idle} instead of being
 * stopped: it costs next to nothing, while its stop ends its state. It is stopped only
 *
 * <ul>
 *   <li>if the {@link IdleTerms} do not let it stay
 *   <li>if its node is closed, its version is replaced, or it hangs
 *   <li>to give its room to a replica that has found none, or its place to one of the {@link HomeActors}
 * </ul>
 */
public final class IdleActors {

    private IdleActors() {}

    /** Of an update, the version with more actors counts. */
    public static ActorCounts count(DeploymentState deployment) {
        if (!deployment.isDeployed() || !deployment.isOfRouters()) {
            return ActorCounts.NONE;
        }
        List<Replica> actors = present(deployment);
        Map<Host, List<Replica>> byHost = byHost(actors);
        int current = (int) actors.stream().filter(deployment::isCurrent).count();
        return new ActorCounts(
                Math.max(current, actors.size() - current),
                byHost.values().stream()
                        .mapToInt(there -> Math.min(there.size(), poolSize(there, actors)))
                        .sum(),
                byHost.size(),
                (int) actors.stream().filter(it -> it.isIdle() && it.isPinned()).count(),
                LocalPoolHold.NONE);
    }

    /** The actors that start or run on hosts that keep them. */
    static List<Replica> present(DeploymentState deployment) {
        return deployment.withIdle(it -> it.isServing() && !it.host().isVacated() && !deployment.isTried(it));
    }

    static Map<Host, List<Replica>> byHost(List<Replica> actors) {
        Map<Host, List<Replica>> byHost = new HashMap<>();
        actors.forEach(it ->
                byHost.computeIfAbsent(it.host(), first -> new ArrayList<>()).add(it));
        return byHost;
    }

    /** The size of the pool on one host; 0 for none. Until an actor there runs and has told it, that of the other hosts counts. */
    static int poolSize(List<Replica> there, List<Replica> all) {
        return (there.stream().anyMatch(Replica::isRunning) ? there : all)
                .stream().mapToInt(it -> it.routee().poolSize()).max().orElse(0);
    }

    static boolean allStay(DeploymentState deployment) {
        return deployment.idleTerms().mayStay() && deployment.idleTerms().keepsAll(count(deployment));
    }

    /** How many further actors the terms allow; negative if there are too many. */
    static int room(DeploymentState deployment) {
        return deployment.idleTerms().most() - present(deployment).size();
    }

    /** Whether several actors stay on one node and leave no room for the floor's actor on another. None is stopped for that, so the status says it. */
    public static boolean crowdOneNode(DeploymentState deployment, Hosts hosts) {
        ActorCounts actors = count(deployment);
        if (!deployment.idleTerms().hasFloor()
                || deployment.broadcastHold() != BroadcastHold.NONE
                || actors.nodes() != 1
                || actors.all() < 2
                || !deployment.idleTerms().keepsAll(actors)
                || room(deployment) > 0) {
            return false;
        }
        Host crowded = present(deployment).getFirst().host();
        return ActorFloor.candidates(deployment, hosts).anyMatch(host -> !host.equals(crowded));
    }

    /** Makes idle actors needed again, as far as the target lacks replicas and their hosts have the processors. */
    static void wake(DeploymentState deployment, Hosts hosts, long now) {
        List<Replica> idle = deployment.idle();
        if (idle.isEmpty()) {
            return;
        }
        int missing = RollingUpdate.missing(Census.of(deployment, now));
        if (missing == 0) {
            return;
        }
        HostNeed need = HostChoice.need(deployment, deployment.template(), hosts);
        List<Replica> best = new ArrayList<>(VictimOrder.rank(idle));
        Collections.reverse(best);
        best.sort(Comparator.comparing(it -> !it.isPinned()));
        for (Replica actor : best) {
            if (missing > 0 && deployment.isCurrent(actor) && !actor.lacksHeap() && mayWake(actor, deployment, need)) {
                deployment.setIdle(actor, false);
                missing--;
            }
        }
    }

    /** A pinned actor must not be displaced by a new one. */
    private static boolean mayWake(Replica actor, DeploymentState deployment, HostNeed need) {
        return actor.isPinned()
                ? !actor.host().isVacated()
                : actor.host().takesReplicas()
                        && (deployment.needsNoProcessors() || deployment.mayOverbook() || hasProcessors(actor, need));
    }

    private static boolean hasProcessors(Replica actor, HostNeed need) {
        double more = Packing.cpu(need.reserved()) - Packing.cpu(actor.held());
        return (need.waives(NodeFilter.CPU_SATURATED) || !actor.host().isUsedUp())
                && (more <= 0 || actor.host().wouldFit(new ResourceAmounts(Map.of(Packing.CPU, more)), Map.of()));
    }

    /** Those on hosts that leave or are closed. They go with the needed ones there, and serve beside them until then. */
    static List<Replica> onVacatedHosts(DeploymentState deployment) {
        return deployment.count(it -> it.isRunning() && it.host().isVacated()) > 0
                ? List.of()
                : select(deployment, it -> it.host().isVacated());
    }

    /** Those that hang, and those of an older version once the newer one works. */
    static List<Replica> outdated(DeploymentState deployment) {
        boolean isReplaced =
                !deployment.isInDoubt() && deployment.count(it -> it.isRunning() && deployment.isCurrent(it)) > 0;
        return select(deployment, it -> !it.flaw().isEmpty() || (isReplaced && deployment.isOutdated(it)));
    }

    private static List<Replica> select(DeploymentState deployment, Predicate<Replica> which) {
        return deployment.idle().stream().filter(which).toList();
    }

    /** Those that the terms do not let stay. A needed actor that still starts displaces none. */
    static List<Replica> beyondTerms(DeploymentState deployment) {
        int excess = -room(deployment) - deployment.count(Replica::isStarting);
        boolean allStay = allStay(deployment);
        if (allStay && excess <= 0) {
            return List.of();
        }
        List<Replica> left = present(deployment);
        List<Replica> going = new ArrayList<>();
        List<Replica> ofFloor = new ArrayList<>();
        for (Replica actor :
                VictimOrder.rank(select(deployment, it -> !it.host().isVacated()))) {
            if (actor.isPinned()
                    || deployment.idleTerms().isPool()
                    || (deployment.idleTerms().hasFloor() && ActorFloor.needs(actor, left))) {
                ofFloor.add(actor);
            } else if (!allStay || going.size() < excess) {
                going.add(actor);
                left.remove(actor);
            }
        }
        ofFloor.stream()
                .sorted(Comparator.comparing(Replica::isPinned))
                .limit(Math.max(0, excess - going.size()))
                .forEach(going::add);
        return going;
    }

    /** The fewest idle actors of one host that must go so that a replica fits there; empty if that helps nowhere. Some may drain already. */
    static List<Replica> inTheWayOf(HostNeed need, Hosts hosts) {
        return hosts.all().stream()
                .filter(host -> host.idle() > 0 && fitsWithoutIdle(need, host))
                .map(host -> inTheWayOf(need, host))
                .filter(actors -> !actors.isEmpty())
                .min(Comparator.comparingLong(
                        actors -> actors.stream().filter(Replica::isServing).count()))
                .orElse(List.of());
    }

    private static boolean fitsWithoutIdle(HostNeed need, Host host) {
        Optional<NodeFilter> objection = NodeFilter.first(need, host);
        boolean isOfRoom = objection.equals(Optional.of(NodeFilter.NO_CAPACITY))
                || objection.equals(Optional.of(NodeFilter.HEAP_FULL))
                || (objection.equals(Optional.of(NodeFilter.OTHER_NEIGHBOURS)) && host.idle() == host.size());
        return isOfRoom && fits(need, host, host.heldByIdle());
    }

    private static boolean fits(HostNeed need, Host host, Map<String, Double> freed) {
        return host.spareHeap() + freed.getOrDefault(Packing.MEMORY, 0.0) > 0 && host.hasCapacityFor(need, freed);
    }

    /** Those that drain already come first, and then the largest. */
    private static List<Replica> inTheWayOf(HostNeed need, Host host) {
        List<Replica> idle = idleOn(host);
        if (NodeFilter.OTHER_NEIGHBOURS.objects(need, host)) {
            return idle;
        }
        idle.sort(Comparator.comparing(Replica::isServing)
                .thenComparingDouble(it -> -Packing.memory(it.held()))
                .thenComparingLong(it -> -it.number()));
        List<Replica> going = new ArrayList<>();
        Map<String, Double> freed = new HashMap<>();
        double grown = host.grownBytesOfEach();
        for (Replica actor : idle) {
            Map<String, Double> its = new HashMap<>(actor.held().amounts());
            its.merge(Packing.MEMORY, grown, Double::sum);
            if (its.entrySet().stream()
                    .anyMatch(each -> each.getValue() > 0 && lacks(need, host, each.getKey(), freed))) {
                going.add(actor);
                its.forEach((name, amount) -> freed.merge(name, amount, Double::sum));
            }
        }
        return going;
    }

    private static boolean lacks(HostNeed need, Host host, String resource, Map<String, Double> freed) {
        double needed = need.reserved().amounts().getOrDefault(resource, 0.0);
        return (resource.equals(Packing.MEMORY) && host.spareHeap() + freed.getOrDefault(resource, 0.0) <= 0)
                || (needed > 0 && !host.wouldFit(new ResourceAmounts(Map.of(resource, needed)), freed));
    }

    /**
     * The idle actors that must go before a deployment's very first start, whose size is unknown: those with memory, if they hold more than
     * is free. A start that overflows the heap may end the JVM.
     */
    static List<Replica> inTheWayOfFirstStart(DeploymentState deployment, Host host) {
        boolean mayNotFit = !deployment.trackRecord().hasEverRun()
                && Packing.memory(deployment.template().resources()) == 0
                && host.idleBytes() > host.spareHeap();
        return mayNotFit
                ? idleOn(host).stream()
                        .filter(it -> Packing.memory(it.held()) > 0)
                        .toList()
                : List.of();
    }

    private static List<Replica> idleOn(Host host) {
        List<Replica> idle = host.replicas();
        idle.removeIf(it -> !it.givesWay());
        return idle;
    }
}
