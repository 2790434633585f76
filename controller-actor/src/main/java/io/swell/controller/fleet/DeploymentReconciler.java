package io.swell.controller.fleet;

import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.controller.fleet.Replica.LongStart;
import io.swell.controller.fleet.ReplicaLife.Draining;
import io.swell.controller.fleet.ReplicaLife.Running;
import io.swell.controller.fleet.ReplicaLife.Starting;
import io.swell.controller.fleet.ReplicaLife.Stopped;
import io.swell.controller.fleet.RollingUpdate.Census;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Starts and stops replicas until each deployment has its target number. There are three steps: {@link #endUnwanted} stops overdue
 * replicas, and starting ones on hosts that leave and of older versions; {@link #startMissing} starts missing ones of all deployments
 * together; {@link #drainAndTry} drains those on hosts that leave and of older versions, as far as others serve, and surplus ones, and
 * starts those of a version on trial. Until all hosts have reported, only replicas that have ended are removed: others may run unseen.
 * It changes states and sends nothing; {@link OrderBook} derives the orders.
 */
final class DeploymentReconciler {

    /** A deployment that lacks replicas, while they are being started. */
    private static final class Lacking {

        final DeploymentState deployment;
        final Census census;
        final Placement placement;
        /** How many may start now. */
        final int allowed;

        final int position;
        int started;

        Lacking(DeploymentState deployment, Census census, Placement placement, int allowed, int position) {
            this.deployment = deployment;
            this.census = census;
            this.placement = placement;
            this.allowed = allowed;
            this.position = position;
        }

        double shareOfTarget() {
            return (double) (census.serving() + started) / census.target();
        }

        int missing() {
            return RollingUpdate.missing(census) - started;
        }
    }

    private final Hosts hosts;
    private final FleetTiming timing;
    private final Supplier<String> suffixes;
    private final Set<DeploymentId> workers = new HashSet<>();
    private long replicasNumbered;

    DeploymentReconciler(Hosts hosts, FleetTiming timing, Supplier<String> suffixes) {
        this.hosts = hosts;
        this.timing = timing;
        this.suffixes = suffixes;
    }

    void setWorkers(DeploymentId deployment, boolean areWorkers) {
        if (areWorkers) {
            workers.add(deployment);
        } else {
            workers.remove(deployment);
        }
    }

    boolean hasWorkers(DeploymentId deployment) {
        return workers.contains(deployment);
    }

    void endUnwanted(DeploymentState deployment, long now) {
        deployment.backoff().advance(deployment.count(Replica::isStarting) > 0, now);
        endOverdue(deployment, now);
        deployment.reconfiguration().observe(deployment, now);
        if (!hosts.wasComplete()) {
            return;
        }
        if (!deployment.isDeployed()) {
            deployment.setMisfit("");
            retire(deployment, deployment.replicas(Replica::isServing), "its deployment was removed", now);
            return;
        }
        deployment.setMisfit(hosts.whyNeverFits(deployment.template().resources()));
        if (deployment.hasTarget()) {
            deployment.checkFit();
            retire(
                    deployment,
                    deployment.replicas(r -> r.isStarting() && r.host().isVacated()),
                    "its host leaves",
                    now);
            deployment
                    .hang()
                    .observe(
                            deployment.replicas(Replica::isRunning),
                            deployment.count(Replica::isServing),
                            timing.stableMicros(),
                            now);
            retire(
                    deployment,
                    deployment.replicas(r -> r.isStarting() && deployment.isOutdated(r)),
                    replacedBy(deployment),
                    now);
        }
    }

    /**
     * Starts missing replicas while there is room, each time one of the deployment that has the smallest share of its
     * target. So each gets its first replica before any gets its second, in whatever order they come. Of equal ones, a
     * deployment that has removed replicas to make room comes first: an update must not give its only replica's room to another.
     */
    void startMissing(Collection<DeploymentState> deployments, long now) {
        PriorityQueue<Lacking> queue = new PriorityQueue<>(Comparator.comparingDouble(Lacking::shareOfTarget)
                .thenComparing(lacking -> lacking.deployment.roomOwed() == 0)
                .thenComparingInt(lacking -> lacking.position));
        for (DeploymentState deployment : deployments) {
            if (isPlaced(deployment)) {
                Census census = Census.of(deployment, now);
                // After a lowered target, fewer of the removed replicas need a replacement.
                deployment.oweRoom(Math.min(deployment.roomOwed(), census.target() - census.serving()));
                int allowed = Math.min(
                        RollingUpdate.missing(census),
                        deployment.backoff().allowed(census.starting() - census.slow(), now));
                if (allowed > 0) {
                    queue.add(new Lacking(
                            deployment,
                            census,
                            placement(deployment, deployment.template(), now),
                            allowed,
                            queue.size()));
                } else {
                    deployment.setPending(0, "");
                }
            }
        }
        Map<ResourceAmounts, String> full = new HashMap<>();
        while (!queue.isEmpty()) {
            Lacking next = queue.remove();
            DeploymentState deployment = next.deployment;
            Optional<Host> host = full.containsKey(deployment.reserved(deployment.template()))
                    ? Optional.empty()
                    : next.placement.choose(deployment.takeReserved());
            if (host.isPresent()) {
                deployment.add(newReplica(deployment, deployment.template(), host.get(), now));
            } else if (!overbook(deployment, now)) {
                deployment.setPending(next.missing(), shortage(next, full));
                continue;
            }
            deployment.oweRoom(deployment.roomOwed() - 1);
            next.started++;
            if (next.started < next.allowed) {
                queue.add(next);
            } else {
                deployment.setPending(0, "");
            }
        }
    }

    /** Where no node can be added, starts the first replica of a deployment that shares processors, and returns whether it did. */
    private boolean overbook(DeploymentState deployment, long now) {
        ReplicaTemplate template = deployment.template();
        if (!deployment.mayOverbook() || hosts.supply().mayGrowFor(template.resources(), template.version())) {
            return false;
        }
        Optional<Host> host = placement(deployment, template, Reservation.withoutCpu(template.resources()), now)
                .choose();
        host.ifPresent(chosen -> deployment.add(newReplica(deployment, template, chosen, now)));
        return host.isPresent();
    }

    /**
     * Why the replicas fit on no host, in words.
     *
     * @param full resources that fit on no host, and why: computed once, since thousands of deployments may wait for room
     */
    private String shortage(Lacking lacking, Map<ResourceAmounts, String> full) {
        ReplicaTemplate template = lacking.deployment.template();
        if (awaitsProcessors(lacking.deployment, template)) {
            return "the CPU of its nodes is saturated, and no other node has capacity";
        }
        String known = full.get(lacking.deployment.reserved(template));
        String shortage = known == null ? lacking.placement.shortage() : known;
        Map<ProcessId, String> unable = hosts.unable(template.version());
        if (unable.isEmpty()) {
            full.put(lacking.deployment.reserved(template), shortage);
            return shortage;
        }
        return shortage + "; not on " + unable.size() + " of " + hosts.all().size() + " hosts: "
                + unable.values().iterator().next();
    }

    void drainAndTry(DeploymentState deployment, long now) {
        if (isPlaced(deployment)) {
            drainUnneeded(deployment, now);
            deployment.trial().ifPresent(trial -> meetTrial(deployment, trial, now));
        }
    }

    private boolean isPlaced(DeploymentState deployment) {
        return hosts.wasComplete() && deployment.isDeployed() && deployment.hasTarget();
    }

    private static String replacedBy(DeploymentState deployment) {
        return "replaced by version " + deployment.template().version();
    }

    private void drainUnneeded(DeploymentState deployment, long now) {
        if (RollingUpdate.choosesAmongRunning(deployment, Census.of(deployment, now), hosts)
                && !deployment.knowsHowBusy(now, timing.orderTimeoutMicros())) {
            return;
        }
        deployment.inquiry().end();
        retire(
                deployment,
                RollingUpdate.replaced(deployment, Census.of(deployment, now), hosts),
                "it was replaced on another host",
                now);
        retire(
                deployment,
                RollingUpdate.redundant(deployment, Census.of(deployment, now)),
                replacedBy(deployment),
                now);
        List<List<Replica>> sacrifices = RollingUpdate.makeRoom(deployment, hosts);
        if (!sacrifices.isEmpty()) {
            deployment.oweRoom(deployment.roomOwed() + sacrifices.size());
            sacrifices.forEach(
                    onOneHost -> retire(deployment, onOneHost, "frees capacity: " + replacedBy(deployment), now));
        }
        List<Replica> tooMany = RollingUpdate.surplus(deployment, Census.of(deployment, now));
        retire(deployment, tooMany, "the target is " + deployment.target(), now);
    }

    /** A configuration on trial that failed once is not started again; the trial ends. */
    private void meetTrial(DeploymentState deployment, ReplicaTrial trial, long now) {
        ReplicaTemplate tried = trial.template();
        List<Replica> serving = deployment.replicas(replica -> deployment.isTried(replica)
                && replica.isServing()
                && !replica.host().isVacated());
        retire(
                deployment,
                deployment.replicas(replica -> deployment.isTried(replica)
                        && replica.isServing()
                        && (replica.host().isVacated() || serving.indexOf(replica) >= trial.replicas())),
                "it is tried with fewer replicas",
                now);
        trial.setShortage("");
        Placement placement = placement(deployment, tried, now);
        for (int i = serving.size(); i < trial.replicas() && trial.trouble().isEmpty(); i++) {
            Optional<Host> host = placement.choose();
            if (host.isEmpty()) {
                trial.setShortage(placement.shortage());
                return;
            }
            deployment.add(newReplica(deployment, tried, host.get(), now));
        }
    }

    /**
     * Starts one more replica on a host that stays anyway and has at least two fewer than another, and returns whether it did. Pools pack
     * their replicas, so one is moved there only if all are on one host.
     */
    boolean move(DeploymentState deployment, long now) {
        Map<Host, Integer> byHost = new HashMap<>();
        deployment.replicas().forEach(replica -> byHost.merge(replica.host(), 1, Integer::sum));
        int most = byHost.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        if (most < 2 || !hosts.wasComplete() || !deployment.isSettled()) {
            return false;
        }
        Optional<Host> host = placement(deployment, deployment.template(), now)
                .choose()
                .filter(chosen -> (!chosen.isRemovable() || (chosen.isKept() && byHost.size() == 1))
                        && byHost.getOrDefault(chosen, 0) + 2 <= most);
        host.ifPresent(chosen -> deployment.addMover(newReplica(deployment, deployment.template(), chosen, now)));
        return host.isPresent();
    }

    /** The deadline for a replica of that version that drains from now on. */
    long drainDeadline(DeploymentState deployment, String version, long now) {
        long grace = Micros.of(deployment.templateOf(version).gracefulShutdownTimeout());
        return Micros.after(Micros.after(now, grace), timing.orderTimeoutMicros());
    }

    long nextNumber() {
        return replicasNumbered++;
    }

    private void endOverdue(DeploymentState deployment, long now) {
        for (Replica replica : deployment.replicas()) {
            if (replica.life() instanceof Draining draining && draining.deadlineMicros() <= now) {
                deployment.move(replica, afterDeadline(replica, draining, now));
            } else if (replica.life() instanceof Stopped stopped
                    && stopped.isOver(now)
                    && replica.host().isReachable()) {
                deployment.forget(replica);
            }
        }
    }

    private ReplicaLife afterDeadline(Replica replica, Draining draining, long now) {
        if (workers.contains(replica.id().deployment())) {
            return new Draining(draining.orderDueMicros(), Micros.NEVER, draining.reason());
        }
        // Its callers may still wait, or an earlier controller has let it drain without a deadline.
        return replica.host().node().drainsWithoutDeadline()
                ? new Draining(
                        draining.orderDueMicros(), Micros.after(now, timing.orderTimeoutMicros()), draining.reason())
                : draining.toStopped(now, "did not finish in time");
    }

    private Placement placement(DeploymentState deployment, ReplicaTemplate template, long now) {
        return placement(deployment, template, deployment.reserved(template), now);
    }

    private Placement placement(DeploymentState deployment, ReplicaTemplate template, ResourceAmounts need, long now) {
        String version = template.version();
        Map<ProcessId, Integer> slow = new HashMap<>();
        deployment
                .replicas(replica -> LongStart.SLOW.is(replica, now))
                .forEach(replica -> slow.merge(replica.host().id(), 1, Integer::sum));
        boolean avoidsUsedUp = awaitsProcessors(deployment, template);
        return new Placement(
                hosts.all().stream()
                        .filter(host -> host.takesReplicas(version) && !(avoidsUsedUp && host.isUsedUp()))
                        .toList(),
                need,
                deployment.replicas(
                        replica -> replica.isServing() && replica.host().phase() != Phase.CLOSED),
                host -> deployment.backoff().failuresOn(host)
                        + slow.getOrDefault(host, 0)
                        + (isSuspect(deployment, host, now) ? 1 : 0));
    }

    /** A node of a pool on which the planner does not count comes after those that it has ordered instead. */
    private boolean isSuspect(DeploymentState deployment, ProcessId process, long now) {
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

    private Replica newReplica(DeploymentState deployment, ReplicaTemplate template, Host host, long now) {
        ReplicaId id = new ReplicaId(deployment.id(), suffixes.get());
        return new Replica(id, template.version(), host, nextNumber(), now, new Starting(now));
    }

    /** Drains what runs, stops what starts. */
    private void retire(DeploymentState deployment, List<Replica> victims, String why, long now) {
        for (Replica replica : victims) {
            String reason = replica.flaw().isEmpty() ? why : "replaced: " + replica.flaw();
            if (replica.life() instanceof Running running) {
                // A node that is to be retired is open again after a fail-over, until the planner has closed it.
                boolean movesByChoice = replica.host().phase() == Phase.CLOSED
                        || (replica.host().phase() == Phase.OPEN
                                && replica.host().isRetiring())
                        || (replica.hasOutgrownHost() && replica.host().isRemovable());
                boolean hasTime = movesByChoice && replica.flaw().isEmpty();
                long deadline = hasTime ? Micros.NEVER : drainDeadline(deployment, replica.version(), now);
                deployment.move(replica, running.toDraining(now, deadline, reason));
            } else if (replica.isStarting() && workers.contains(deployment.id())) {
                // It may have started and taken jobs since its host's last report.
                deployment.move(replica, new Draining(now, Micros.NEVER, reason));
            } else if (replica.life() instanceof Starting starting) {
                deployment.move(replica, starting.toStopped(now, reason));
            }
        }
    }
}
