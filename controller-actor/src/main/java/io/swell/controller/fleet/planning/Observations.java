package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.FleetTiming;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import io.swell.controller.fleet.hosts.ReplicaLife.Starting;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Updates the controller's record of replicas from a host's report: changes the states of known replicas, adopts unknown ones, and
 * removes those that have ended or are missing in an inventory. A replica that fails or vanishes counts as a failure of its
 * deployment, unless its host leaves.
 */
public final class Observations {

    private final Function<DeploymentId, DeploymentState> deployments;
    private final DeploymentReconciler reconciler;
    private final FleetTiming timing;
    private final Attention attention;

    public Observations(
            Function<DeploymentId, DeploymentState> deployments,
            DeploymentReconciler reconciler,
            FleetTiming timing,
            Attention attention) {
        this.deployments = deployments;
        this.reconciler = reconciler;
        this.timing = timing;
        this.attention = attention;
    }

    /** Takes in changes that the host has accepted. Replicas that they do not mention cost nothing. */
    public void fold(Host host, HostChanges changes, long now) {
        changes.changed().forEach(observed -> show(host, observed, changes.sequence(), now));
        for (Replica replica : ended(host, changes)) {
            vanish(deployments.apply(replica.id().deployment()), replica, now);
        }
    }

    private void show(Host host, ObservedReplica observed, long sequence, long now) {
        DeploymentState deployment = deployments.apply(observed.replica().deployment());
        Replica known = host.find(observed.replica());
        Replica replica = known == null ? adopt(deployment, host, observed, now) : known;
        if (observed.requestsAtRisk().isPresent()) {
            replica.counted(observed.requestsAtRisk().getAsInt(), now);
            if (deployment.inquiry().isOpen()) {
                attention.touch(deployment.id());
            }
        }
        replica.setBlockedMillis(observed.blockedMillis());
        replica.setOnlyLocal(observed.onlyLocal());
        if (observed.findings().hadBroadcast()
                && !replica.findings().hadBroadcast()
                && observed.phase() == ReplicaPhase.RUNNING) {
            attention.hadBroadcast(deployment.id());
        }
        replica.setFindings(observed.findings());
        replica.setCycle(observed.cycle());
        boolean hasOtherWarmth = replica.setWarming(observed.isWarming());
        if (hasOtherWarmth && !observed.isWarming() && observed.phase() == ReplicaPhase.RUNNING) {
            deployment.warmedUp(replica, now);
        }
        if (replica.setConfiguration(observed.version(), observed.isReconfigurable()) || hasOtherWarmth) {
            deployment.regroup();
            attention.touch(deployment.id());
            attention.routingChanged(deployment.id());
        }
        replica.setRoutee(observed.routee());
        if (replica.setWaiting(
                observed.phase() == ReplicaPhase.DRAINING && !observed.detail().isEmpty())) {
            attention.touch(deployment.id());
            attention.touchUnplaced();
        }
        if (replica.setActor(
                observed.isOfRouters(),
                observed.hasWindow(),
                observed.sickness().orElse(null),
                now)) {
            attention.touch(deployment.id());
            attention.routingChanged(deployment.id());
        }
        if (replica.shownIn(sequence, observed.place()) && replica.isRunning()) {
            attention.routingChanged(deployment.id());
        }
        if (known != null) {
            advance(deployment, known, observed, now);
        }
        if (observed.phase() == ReplicaPhase.RUNNING && replica.setFlaw(observed.detail())) {
            flawChanged(deployment, replica, now);
        }
    }

    /**
     * Notes which versions have run, and their sizes, once the host has measured them.
     *
     * @param isHeapNews whether the heap differs from that of the host's last report
     */
    public void measure(Host host, HostChanges changes, boolean isHeapNews, long now) {
        Stream<Replica> replicas = isHeapNews
                ? host.replicas().stream()
                : changes.changed().stream()
                        .map(each -> host.find(each.replica()))
                        .filter(Objects::nonNull);
        Set<DeploymentState> measured = new LinkedHashSet<>();
        replicas.filter(replica -> replica.isRunning()
                        && (!host.isMeasuring() || host.heapOf(replica.id().deployment()) > 0))
                .forEach(replica -> {
                    DeploymentState deployment = deployments.apply(replica.id().deployment());
                    if (!deployment.trackRecord().hasRun(replica.version())) {
                        deployment.trackRecord().ran(replica.version(), false, now);
                        attention.touch(deployment.id());
                    }
                    measured.add(deployment);
                });
        if (host.heap().isPresent()) {
            measured.forEach(DeploymentState::measureHeap);
        }
        if (isHeapNews) {
            attention.touchUnplaced();
        }
    }

    /** A replica that hangs soon after its start counts as a crash, since the next one may hang too. A stuck actor does so only in an update. */
    private void flawChanged(DeploymentState deployment, Replica replica, long now) {
        attention.touch(deployment.id());
        attention.routingChanged(deployment.id());
        if (deployment.isTried(replica)) {
            deployment.trial().orElseThrow().failed(replica.flaw());
            return;
        }
        boolean isUpdate = deployment.count(each -> each.isRunning() && deployment.isOlder(each)) > 0;
        if (replica.hasCommonFlaw() && replica.isRunning()) {
            deployment.hang().flawFound();
        }
        if ((replica.hasCommonFlaw() || (!replica.flaw().isEmpty() && isUpdate))
                && replica.life() instanceof Running running
                && !deployment.isOlder(replica)
                && !replica.host().isLeaving()) {
            deployment.backoff().crashed(replica, now - running.sinceMicros(), replica.flaw(), now);
        }
    }

    /** A replica that its host has never reported has not ended: its order is still under way. */
    private static List<Replica> ended(Host host, HostChanges changes) {
        Stream<Replica> candidates = changes.isWhole()
                ? host.replicas().stream().filter(replica -> !replica.wasShownIn(changes.sequence()))
                : changes.removed().stream().map(host::find).filter(Objects::nonNull);
        return candidates.filter(replica -> replica.life().wasShown()).toList();
    }

    /** How long the replica has run is unknown. It counts as stable, so that a crash does not count as an early one. */
    private Replica adopt(DeploymentState deployment, Host host, ObservedReplica observed, long now) {
        long deadline = reconciler.drainDeadline(deployment, observed.version(), now);
        ReplicaLife life = ReplicaLife.adopted(observed, now, now - timing.stableMicros(), deadline);
        Replica replica = new Replica(observed.replica(), observed.version(), host, reconciler.nextNumber(), now, life);
        deployment.add(replica);
        if (replica.isRunning()) {
            deployment.trackRecord().ran(replica.version(), true, now);
        }
        if (observed.phase() == ReplicaPhase.START_FAILED && counts(deployment, replica)) {
            attention.routingChanged(deployment.id());
            deployment.backoff().startFailed(replica, observed.detail(), now);
        }
        attention.touch(deployment.id());
        return replica;
    }

    private void advance(DeploymentState deployment, Replica replica, ObservedReplica observed, long now) {
        ReplicaLife before = replica.life();
        ReplicaLife after = before.seen(observed, now, reconciler.drainDeadline(deployment, replica.version(), now));
        if (!after.equals(before)) {
            deployment.move(replica, after);
            judge(deployment, replica, before, observed.phase(), observed.detail(), now);
            attention.touch(deployment.id());
        }
    }

    private void vanish(DeploymentState deployment, Replica replica, long now) {
        ReplicaPhase phase = replica.isStarting() ? ReplicaPhase.START_FAILED : ReplicaPhase.CRASHED;
        judge(deployment, replica, replica.life(), phase, "its node no longer has it", now);
        deployment.forget(replica);
        attention.touch(deployment.id());
    }

    /** Notes a start, failure or crash of the deployment when a replica changes its phase. */
    private void judge(
            DeploymentState deployment,
            Replica replica,
            ReplicaLife before,
            ReplicaPhase phase,
            String detail,
            long now) {
        boolean served = before instanceof Running || before instanceof Starting;
        if (served
                && deployment.isTried(replica)
                && (phase == ReplicaPhase.START_FAILED || phase == ReplicaPhase.CRASHED)) {
            deployment.trial().orElseThrow().failed("on " + replica.host().id().address() + ": " + detail);
        }
        if (!served || phase == ReplicaPhase.STARTING || !counts(deployment, replica)) {
            return;
        }
        attention.routingChanged(deployment.id()); // the deployment's health may have changed
        if (phase == ReplicaPhase.START_FAILED) {
            deployment.backoff().startFailed(replica, detail, now);
        } else if (phase == ReplicaPhase.CRASHED) {
            long ran = before instanceof Running running ? now - running.sinceMicros() : 0;
            deployment.backoff().crashed(replica, ran, detail, now);
        } else if (before instanceof Starting) {
            deployment.backoff().started(replica.host(), now);
        }
    }

    private static boolean counts(DeploymentState deployment, Replica replica) {
        return deployment.isCurrent(replica) && !replica.host().isLeaving();
    }
}
