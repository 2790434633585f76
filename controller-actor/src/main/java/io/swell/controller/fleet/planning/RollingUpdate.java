package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.Replica.LongStart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Plans the next step of replacing a deployment's replicas with a new version. How many replicas to start and which to retire, so that
 * a new version comes in before the old one goes: at most {@link #surge} replicas beyond the target at a time, and no fewer than the
 * target serve. If starts do not end, up to another surge starts beside them, so that one broken host does not stop an update. Without
 * older replicas, the result is the target less the present replicas. Stopping old replicas first would cost capacity, and a
 * deployment with one replica would be unavailable.
 */
public final class RollingUpdate {

    /** A fifth of the target, at least one. */
    private static final int SURGE_DIVISOR = 5;

    private RollingUpdate() {}

    public static int surge(int target) {
        return Math.max(1, target / SURGE_DIVISOR);
    }

    /** Most replicas at a time. */
    static int most(Census census) {
        int surge = surge(census.target());
        return census.target() + surge + Math.min(surge, census.stuck());
    }

    /** When an update or a first start stops waiting for the next start that does not end; never without one. */
    public static long nextStuckMicros(DeploymentState deployment, long now) {
        return deployment.count(isOutdated(deployment)) == 0
                        && (!deployment.isDeployed()
                                || deployment.placed() >= deployment.target()
                                || deployment
                                        .trackRecord()
                                        .hasRun(deployment.template().version()))
                ? Micros.NEVER
                : deployment.replicas(replica -> replica.isStarting() && !LongStart.STUCK.is(replica, now)).stream()
                        .mapToLong(LongStart.STUCK::fromMicros)
                        .min()
                        .orElse(Micros.NEVER);
    }

    /** How many of the current version to start, unless another {@link StartLimit} is tighter. */
    public static int missing(Census census) {
        int wanted = census.target() - census.current();
        int room = most(census) - census.serving();
        return Math.max(0, Math.min(wanted, room));
    }

    /** Number of surplus replicas of the current version. If only the surge is too large, starting ones are surplus. */
    public static int surplus(Census census) {
        int beyondSurge = census.serving() - most(census);
        return Math.max(0, Math.max(census.current() - census.target(), Math.min(census.starting(), beyondSurge)));
    }

    static List<Replica> surplus(DeploymentState deployment, Census census) {
        int count = surplus(census);
        if (count == 0) {
            return List.of();
        }
        List<Replica> ranked =
                VictimOrder.rank(deployment.replicas(r -> r.isServing() && deployment.isCurrent(r) && !r.mustMove()));
        boolean needsTwoHosts = deployment.prefersTwoHosts() || deployment.movesToSecondHost();
        return (needsTwoHosts ? VictimOrder.keepingTwoHosts(ranked) : ranked).subList(0, count);
    }

    /** Older replicas that the newer ones have replaced. */
    static List<Replica> redundant(DeploymentState deployment, Census census) {
        return first(redundantCount(deployment, census), deployment, isOutdated(deployment));
    }

    private static int redundantCount(DeploymentState deployment, Census census) {
        // Only an older version that works need be kept until the newer one has proved itself.
        boolean isUpdate = deployment.count(replica -> replica.isRunning()
                        && deployment.isOlder(replica)
                        && replica.flaw().isEmpty())
                > 0;
        int replacing = isUpdate && deployment.isInDoubt() ? 0 : census.ready();
        return Math.min(census.outdated(), replacing + census.outdated() - census.target());
    }

    /** Current replicas that can take over from others. While newer ones crash early, they do not count. */
    private static int replacing(DeploymentState deployment, Census census) {
        return deployment.backoff().hasEarlyCrashes() ? 0 : census.ready();
    }

    /**
     * Replicas on hosts that leave or are closed, if they have been replaced. Those on hosts that must empty come first, and also go if
     * there is no room elsewhere and no node can be added.
     */
    static List<Replica> replaced(DeploymentState deployment, Census census, Hosts hosts) {
        int count = replacedCount(deployment, census, hosts);
        return count <= 0
                ? List.of()
                : VictimOrder.rank(deployment.replicas(r -> r.isRunning() && r.mustMove() && !deployment.isTried(r)))
                        .stream()
                        .sorted(Comparator.comparing(replica -> !replica.host().mustEmpty()))
                        .limit(count)
                        .toList();
    }

    private static int replacedCount(DeploymentState deployment, Census census, Hosts hosts) {
        if (census.leaving() == 0) {
            return 0;
        }
        int awaited = census.target() - census.outdated() - replacing(deployment, census);
        int replaced = census.leaving() - Math.max(0, awaited);
        if (awaitsNode(deployment, hosts)) {
            return replaced;
        }
        int ending = deployment.count(r -> r.isRunning() && r.host().mustEmpty() && !deployment.isTried(r));
        return Math.max(replaced, ending - Math.max(0, awaited - deployment.pending()));
    }

    /** Whether replicas have found no room, and a pool adds a node for them. */
    public static boolean awaitsNode(DeploymentState deployment, Hosts hosts) {
        return deployment.pending() > 0
                && hosts.supply().mayGrowFor(deployment.template().resources(), deployment.code());
    }

    /** Whether some running replicas are removed while others stay, so that idle ones should be chosen. */
    static boolean choosesAmongRunning(DeploymentState deployment, Census census, Hosts hosts) {
        return census.target() > 0
                && (surplus(census) > census.starting()
                        || redundantCount(deployment, census) > 0
                        || isSome(replacedCount(deployment, census, hosts), census.leaving())
                        || !makeRoom(deployment, hosts).isEmpty());
    }

    /**
     * Older replicas to drain first because there is no room for both: on each of up to a surge of hosts the fewest that
     * make room for one newer replica. Only when nothing is under way that may help by itself. While others have taken
     * the room that was made before, only replicas that do not work go.
     */
    static List<List<Replica>> makeRoom(DeploymentState deployment, Hosts hosts) {
        if (deployment.pending() == 0
                || isUnsettled(deployment)
                || Census.awaitsWarmth(deployment)
                || awaitsNode(deployment, hosts)) {
            return List.of();
        }
        List<Replica> candidates = VictimOrder.rank(deployment.replicas(isOutdated(deployment)
                .and(replica -> deployment.roomOwed() == 0 || !replica.flaw().isEmpty())));
        if (candidates.isEmpty()) {
            return List.of();
        }
        HostNeed need = HostChoice.need(deployment, deployment.template(), hosts);
        return hosts.all().stream()
                .filter(host -> NodeFilter.first(need, host).orElse(NodeFilter.NO_CAPACITY) == NodeFilter.NO_CAPACITY)
                .map(host -> sacrificeOn(host, candidates, need))
                .filter(sacrifice -> !sacrifice.isEmpty())
                .sorted(Comparator.<List<Replica>>comparingInt(List::size)
                        .thenComparingInt(RollingUpdate::requestsAtRisk))
                .limit(Math.min(deployment.pending(), surge(deployment.target())))
                .toList();
    }

    private static boolean isSome(int count, int all) {
        return count > 0 && count < all;
    }

    private static int requestsAtRisk(List<Replica> replicas) {
        return replicas.stream().mapToInt(Replica::requestsAtRisk).sum();
    }

    /** The first candidates on that host that make room; empty if all of them do not. */
    private static List<Replica> sacrificeOn(Host host, List<Replica> candidates, HostNeed need) {
        List<Replica> sacrifice = new ArrayList<>();
        Map<String, Double> released = new HashMap<>();
        for (Replica replica : candidates) {
            if (replica.host() == host) {
                sacrifice.add(replica);
                replica.held().amounts().forEach((name, amount) -> released.merge(name, amount, Double::sum));
                if (host.hasCapacityFor(need, released)) {
                    return sacrifice;
                }
            }
        }
        return List.of();
    }

    private static boolean isUnsettled(DeploymentState deployment) {
        return deployment.isInDoubt() || deployment.count(replica -> !replica.isRunning() && !replica.drainsLong()) > 0;
    }

    private static Predicate<Replica> isOutdated(DeploymentState deployment) {
        return replica -> replica.isRunning() && deployment.isOutdated(replica) && !replica.mustMove();
    }

    private static List<Replica> first(int count, DeploymentState deployment, Predicate<Replica> which) {
        return count <= 0
                ? List.of()
                : VictimOrder.rank(deployment.replicas(which)).subList(0, count);
    }
}
