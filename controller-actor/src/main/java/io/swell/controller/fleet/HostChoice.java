package io.swell.controller.fleet;

import static java.util.Objects.requireNonNull;

import io.swell.controller.crashes.Restraint.Sharing;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.controller.fleet.Replica.LongStart;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides which hosts a {@link Placement} may choose from and which it avoids, and what is given up if none has room. */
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

    Placement placement(DeploymentState deployment, ReplicaTemplate template, long now) {
        Neighbours group = deployment.neighbours(template);
        return placement(
                deployment, template, deployment.reserved(template), host -> host.admits(deployment.id(), group), now);
    }

    /**
     * A host for a replica that found none, if no node can be added. Suspects then mix with others and a guessed size is ignored. If that does
     * not help, the first replica of a deployment that shares processors overbooks them.
     */
    Optional<Host> lastResort(DeploymentState deployment, ReplicaTemplate template, long now) {
        if (hosts.supply().mayGrowFor(deployment.trackRecord().withHeap(template.resources()), template.version())) {
            return Optional.empty();
        }
        Neighbours group = deployment.neighbours(template);
        Sharing sharing = deployment.trackRecord().restraint(template.version()).sharing();
        Predicate<Host> isAllowed = host -> host.admits(deployment.id(), group) || mayMix(host, group, sharing);
        boolean isGuessed = deployment.trackRecord().isGuessed();
        ResourceAmounts need = isGuessed ? deployment.reservedAsDeclared(template) : deployment.reserved(template);
        Optional<Host> host = isGuessed || hosts.all().stream().anyMatch(each -> !each.admits(deployment.id(), group))
                ? placement(deployment, template, need, isAllowed, now).choose()
                : Optional.empty();
        return host.isEmpty() && template.equals(deployment.template()) && deployment.mayOverbook()
                ? placement(deployment, template, Reservation.withoutCpu(need), isAllowed, now)
                        .choose()
                : host;
    }

    private static boolean mayMix(Host host, Neighbours group, Sharing sharing) {
        return !group.isDedicated()
                && !Neighbours.of(host.groups()).isDedicated()
                && (sharing == Sharing.ANYONE
                        || (sharing == Sharing.NO_OTHER_GROUP && otherSuspects(host, group) == 0));
    }

    private static int otherSuspects(Host host, Neighbours group) {
        return (int) host.groups().stream()
                .filter(each -> each.areSuspects() && !each.equals(group))
                .count();
    }

    private Placement placement(
            DeploymentState deployment,
            ReplicaTemplate template,
            ResourceAmounts need,
            Predicate<Host> isAllowed,
            long now) {
        Map<ProcessId, Integer> slow = new HashMap<>();
        deployment
                .replicas(replica -> LongStart.SLOW.is(replica, now))
                .forEach(replica -> slow.merge(replica.host().id(), 1, Integer::sum));
        boolean avoidsUsedUp = awaitsProcessors(deployment, template);
        return new Placement(
                        hosts.taking(template).stream()
                                .filter(host -> !(avoidsUsedUp && host.isUsedUp()))
                                .toList(),
                        need,
                        deployment.replicas(
                                replica -> replica.isServing() && replica.host().phase() != Phase.CLOSED),
                        host -> deployment.backoff().failuresOn(host)
                                + slow.getOrDefault(host, 0)
                                + (isDoubted(deployment, host, now) ? 1 : 0)
                                + risk(deployment, template, host))
                .among(isAllowed);
    }

    /** Suspects keep to their group, so that one crash tells much. They and first starts keep away from controllers. */
    private int risk(DeploymentState deployment, ReplicaTemplate template, ProcessId process) {
        Neighbours group = deployment.neighbours(template);
        if (!group.areSuspects()) {
            return deployment.trackRecord().hasRun(template.version()) || deployment.isFailing()
                    ? 0
                    : hosts.stake(process);
        }
        Host host = requireNonNull(hosts.find(process));
        return host.groups().contains(group) ? 0 : 1 + 3 * otherSuspects(host, group) + hosts.stake(process);
    }

    /**
     * Why the replicas fit on no host, in words.
     *
     * @param full resources that fit on no host, and why: computed once, since thousands of deployments may wait for room
     */
    String shortage(DeploymentState deployment, Placement placement, Map<Size, String> full) {
        ReplicaTemplate template = deployment.template();
        if (awaitsProcessors(deployment, template)) {
            return "the CPU of its nodes is saturated, and no other node has capacity";
        }
        if (!deployment.neighbours(template).equals(Neighbours.ORDINARY)) {
            return "it needs a node without other deployments";
        }
        String known = full.get(Size.of(deployment));
        String shortage = known == null ? shortage(template, placement) : known;
        Map<ProcessId, String> unable = hosts.unable(template.version());
        if (unable.isEmpty()) {
            full.put(Size.of(deployment), shortage);
            return shortage;
        }
        return shortage + "; not on " + unable.size() + " of " + hosts.all().size() + " nodes: "
                + unable.values().iterator().next();
    }

    private String shortage(ReplicaTemplate template, Placement placement) {
        boolean areTooSmall = hosts.taking(template).isEmpty()
                && hosts.all().stream().anyMatch(host -> host.takesReplicas(template.version()));
        return areTooSmall ? "each needs a node with " + Packing.words(template.resources()) : placement.shortage();
    }

    /** A node of a pool on which the planner does not count comes after those that it has ordered instead. */
    private boolean isDoubted(DeploymentState deployment, ProcessId process, long now) {
        Host host = deployment.backoff().hasSuspects() ? hosts.find(process) : null;
        return host != null
                && host.isRemovable()
                && deployment.backoff().doubt(deployment.id(), host, true, now) != null;
    }

    /** Whether a further replica waits for a new node, rather than join others that lack processors.  */
    private boolean awaitsProcessors(DeploymentState deployment, ReplicaTemplate template) {
        return hosts.supply().mayGrowFor(template.resources(), template.version())
                && deployment.needsOtherProcessors(hosts);
    }
}
