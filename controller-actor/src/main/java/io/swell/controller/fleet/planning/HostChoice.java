package io.swell.controller.fleet.planning;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.crashes.Restraint.Sharing;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.deployments.Reservation;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostNeed;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.fleet.hosts.Replica.LongStart;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides what a new replica asks of a host, which hosts its {@link Placement} avoids, and what is given up if none has room. */
final class HostChoice {

    /** Replicas of equal size fit on the same hosts. */
    record Size(ResourceAmounts reserved, ResourceAmounts declared) {

        static Size of(DeploymentState deployment) {
            return new Size(
                    deployment.reserved(deployment.template()),
                    deployment.template().resources());
        }
    }

    private final Hosts hosts;

    HostChoice(Hosts hosts) {
        this.hosts = hosts;
    }

    /** A quiet replica would also fit on a host that cannot hold it when it is busy; those count only if no host or pool is large enough. */
    static HostNeed need(DeploymentState deployment, ReplicaTemplate template, Hosts hosts) {
        Code code = template.codeOf(deployment.id());
        Set<NodeFilter> waived = EnumSet.noneOf(NodeFilter.class);
        if (!hosts.anyCouldHold(template.resources(), code)) {
            waived.add(NodeFilter.TOO_SMALL);
        }
        if (!deployment.needsOtherProcessors(hosts) || !hosts.supply().mayGrowFor(template.resources(), code)) {
            waived.add(NodeFilter.CPU_SATURATED);
        }
        return new HostNeed(
                deployment.id(),
                code,
                template.resources(),
                deployment.reserved(template),
                deployment.neighbours(template),
                Sharing.NOBODY,
                waived);
    }

    Placement placement(DeploymentState deployment, ReplicaTemplate template, long now) {
        return placement(deployment, need(deployment, template, hosts), now);
    }

    /**
     * A host for a replica that found none. An actor that waits overbooks the processors of one. Other replicas get one only if no node can be
     * added. Suspects then mix with others and a guessed size is ignored. If that does
     * not help, the first replica of a deployment that shares processors overbooks them.
     */
    Optional<Host> lastResort(DeploymentState deployment, ReplicaTemplate template, long now) {
        if (template.equals(deployment.template()) && deployment.needsNoProcessors()) {
            HostNeed usual = need(deployment, template, hosts);
            HostNeed waiting = usual.relaxed(Reservation.withoutCpu(usual.reserved()), usual.sharing());
            return placement(deployment, waiting, now).choose().or(() -> withoutNewNode(deployment, template, now));
        }
        return withoutNewNode(deployment, template, now);
    }

    private Optional<Host> withoutNewNode(DeploymentState deployment, ReplicaTemplate template, long now) {
        if (hosts.supply()
                .mayGrowFor(
                        deployment.trackRecord().withHeap(template.resources()), template.codeOf(deployment.id()))) {
            return Optional.empty();
        }
        HostNeed usual = need(deployment, template, hosts);
        boolean isGuessed = deployment.trackRecord().isGuessed();
        HostNeed mixing = usual.relaxed(
                isGuessed ? deployment.reservedAsDeclared(template) : usual.reserved(),
                deployment.trackRecord().restraint(template.version()).sharing());
        boolean asksLess =
                isGuessed || hosts.all().stream().anyMatch(each -> NodeFilter.OTHER_NEIGHBOURS.objects(usual, each));
        Optional<Host> host = asksLess ? placement(deployment, mixing, now).choose() : Optional.empty();
        if (host.isPresent() || !template.equals(deployment.template()) || !deployment.mayOverbook()) {
            return host;
        }
        HostNeed overbooking = mixing.relaxed(Reservation.withoutCpu(mixing.reserved()), mixing.sharing());
        return placement(deployment, overbooking, now).choose();
    }

    private Placement placement(DeploymentState deployment, HostNeed need, long now) {
        return placement(deployment, need, hosts.all(), now);
    }

    Placement placement(DeploymentState deployment, HostNeed need, Collection<Host> candidates, long now) {
        Map<ProcessId, Integer> slow = new HashMap<>();
        deployment
                .replicas(replica -> LongStart.SLOW.is(replica, now))
                .forEach(replica -> slow.merge(replica.host().id(), 1, Integer::sum));
        return new Placement(
                candidates,
                need,
                deployment.withIdle(
                        replica -> replica.isServing() && replica.host().phase() != Phase.CLOSED),
                host -> deployment.backoff().failuresOn(host)
                        + slow.getOrDefault(host, 0)
                        + (isDoubted(deployment, host, now) ? 1 : 0)
                        + risk(deployment, need, host));
    }

    /** Suspects keep to their group, so that one crash tells much. They and first starts keep away from controllers. */
    private int risk(DeploymentState deployment, HostNeed need, ProcessId process) {
        Neighbours group = need.neighbours();
        if (!group.areSuspects()) {
            return deployment.trackRecord().hasRun(need.code().version()) || deployment.isFailing()
                    ? 0
                    : hosts.stake(process);
        }
        Host host = requireNonNull(hosts.find(process));
        return host.groups().contains(group) ? 0 : 1 + 3 * host.otherSuspects(group) + hosts.stake(process);
    }

    /**
     * Why the replicas fit on no host, in words.
     *
     * @param full resources that fit on no host, and why: computed once, since thousands of deployments may wait for room
     */
    String shortage(DeploymentState deployment, Placement placement, Map<Size, String> full) {
        ReplicaTemplate template = deployment.template();
        int without = hosts.without(deployment.code());
        if (without > 0) {
            return placement.shortage()
                    + (without == hosts.all().size()
                            ? ""
                            : "; its handler is registered on %d of %d nodes"
                                    .formatted(
                                            hosts.all().size() - without,
                                            hosts.all().size()));
        }
        if (!placement.asksOnlyForSize()) {
            return placement.shortage();
        }
        String known = full.get(Size.of(deployment));
        String shortage = known == null ? placement.shortage() : known;
        Map<ProcessId, String> unable = hosts.unable(template.version());
        if (unable.isEmpty()) {
            full.put(Size.of(deployment), shortage);
            return shortage;
        }
        return shortage + "; not on " + unable.size() + " of " + hosts.all().size() + " nodes: "
                + unable.values().iterator().next();
    }

    /** A node of a pool on which the planner does not count comes after those that it has ordered instead. */
    private boolean isDoubted(DeploymentState deployment, ProcessId process, long now) {
        Host host = deployment.backoff().hasFailingHosts() ? hosts.find(process) : null;
        return host != null
                && host.isRemovable()
                && deployment.backoff().doubt(deployment.id(), host, true, now) != null;
    }
}
