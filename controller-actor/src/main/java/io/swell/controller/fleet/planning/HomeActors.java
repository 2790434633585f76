package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.Homes;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules that give a deployment's {@link Homes} their actors. An actor that starts anyway goes to a home that lacks one. Otherwise a
 * further one starts there as an {@linkplain IdleActors idle actor}, and if the bounds allow no more, one on another node gives way. No other
 * node could do that work, so a home needs no free processors for it.
 */
final class HomeActors {

    /**
     * A further actor for a home.
     *
     * @param displaced the actor that gives way, if one must
     */
    record Start(Host home, List<Replica> displaced) {}

    private HomeActors() {}

    /** The home for a replica that the target lacks; empty if none needs it. In an update, each home gets the new version. */
    static Optional<Host> forMissing(DeploymentState deployment, Hosts hosts, long now) {
        return lacking(deployment, deployment::isCurrent, hosts, now).findFirst();
    }

    /** Empty if no home lacks an actor, or none can get one now. */
    static Optional<Start> next(DeploymentState deployment, Hosts hosts, long now) {
        if (deployment.homes().nodes().isEmpty()
                || deployment.broadcastHold() == BroadcastHold.HELD
                || deployment.target() == 0
                || deployment.isInDoubt()
                || !deployment.trackRecord().hasRun(deployment.template().version())
                || deployment.backoff().allowed(deployment.countWithIdle(Replica::isStarting), now) <= 0) {
            return Optional.empty();
        }

        int room = IdleActors.room(deployment);
        if (room < 0) {
            return Optional.empty();
        }
        return lacking(deployment, _ -> true, hosts, now)
                .flatMap(home -> room > 0
                        ? Stream.of(new Start(home, List.of()))
                        : displacedFor(home, deployment).stream().map(actor -> new Start(home, List.of(actor))))
                .findFirst();
    }

    /** The homes that lack such an actor and can take one, those with the fewest first. */
    private static Stream<Host> lacking(DeploymentState deployment, Predicate<Replica> counts, Hosts hosts, long now) {
        return deployment.homes().nodes().stream()
                .flatMap(node -> Stream.ofNullable(hosts.find(node)))
                .filter(home -> count(home, counts, deployment) < wanted(home, deployment)
                        && takesOne(home, deployment, hosts, now))
                .sorted(Comparator.comparingInt(home -> count(home, counts, deployment)));
    }

    private static int count(Host host, Predicate<Replica> which, DeploymentState deployment) {
        return deployment.countWithIdle(
                it -> it.host().equals(host) && it.isServing() && !deployment.isTried(it) && which.test(it));
    }

    private static int wanted(Host host, DeploymentState deployment) {
        return deployment.homes().wanted(host.id(), deployment.target());
    }

    private static boolean takesOne(Host home, DeploymentState deployment, Hosts hosts, long now) {
        HostNeed usual = HostChoice.need(deployment, deployment.template(), hosts);
        HostNeed need = usual.relaxed(deployment.reservedIfIdle(deployment.template()), usual.sharing());
        return deployment.backoff().doubt(deployment.id(), home, true, now) == null
                && Stream.of(NodeFilter.values())
                        .noneMatch(filter -> filter != NodeFilter.CPU_SATURATED
                                && !need.waives(filter)
                                && filter.objects(need, home));
    }

    /**
     * A home's first actor may take any other but the last one of another home. A further one takes only what its node can spare, and only for
     * an overdue backlog.
     */
    private static Optional<Replica> displacedFor(Host home, DeploymentState deployment) {
        List<Replica> all = IdleActors.present(deployment);
        Map<Host, List<Replica>> byHost = IdleActors.byHost(all);
        boolean isFirst = !byHost.containsKey(home);
        if (!isFirst && !deployment.homes().isOverdue(home.id())) {
            return Optional.empty();
        }

        Predicate<Replica> isLast =
                it -> byHost.getOrDefault(it.host(), List.of()).size() == 1;
        Predicate<Replica> isSpare =
                it -> byHost.getOrDefault(it.host(), List.of()).size() > wanted(it.host(), deployment);
        return VictimOrder.rank(all).stream()
                .filter(it -> !it.host().equals(home))
                .filter(isFirst ? isSpare.or(isLast.negate()) : isSpare.and(isLast.negate()))
                .min(Comparator.comparing(Replica::isPinned)
                        .thenComparing(it -> !it.isIdle())
                        .thenComparing(isLast::test));
    }
}
