package io.swell.controller.cycle;

import static java.util.Objects.requireNonNull;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Homes;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.status.cure.CureFinder;
import io.swell.controller.status.diagnosis.Diagnoses;
import io.swell.controller.status.diagnosis.Examination;
import io.swell.controller.status.verdict.VerdictKeeper;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.RouterNeeds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One cycle of the controller: it decides targets, diagnoses, plans nodes, counts for the verdicts, plans replicas, and tells the autoscaler what runs. No other class calls these
 * steps, so the cluster, the simulator and the tests cannot differ in them. Between cycles, their reports go straight to the three parts.
 *
 * <p>A cycle handles only the deployments that changed or are due. The exceptions are the hosts' measurements, twice a second, the plan of a
 * cluster with node pools, every second, and the CPU reservations, every five seconds. One thread only.
 */
public final class ControlCycle {

    private final DeployedSpecs specs;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final Examination examination;
    private final Diagnoses diagnoses;
    private final NodeScaler nodes;
    private final VerdictKeeper verdicts;
    private final SlotOrders slots;
    private final BroadcastHolds holds;

    /** The deployments that were last placed as those of local pools. */
    private final Set<DeploymentId> local = new HashSet<>();

    private boolean hasTargets;

    /** To be created before a host reports to the fleet. */
    public ControlCycle(
            SwellSettings settings, DeployedSpecs specs, Autoscaler autoscaler, ReplicaFleet fleet, long nowMicros) {
        this(settings, specs, autoscaler, fleet, UnaryOperator.identity(), nowMicros);
    }

    /** @param evidence may replace what the detectors find, to try the readers of a diagnosis */
    public ControlCycle(
            SwellSettings settings,
            DeployedSpecs specs,
            Autoscaler autoscaler,
            ReplicaFleet fleet,
            UnaryOperator<Diagnoses.Source> evidence,
            long nowMicros) {
        this.specs = specs;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.examination = new Examination(autoscaler, fleet, specs, nowMicros);
        this.diagnoses = new Diagnoses(evidence.apply(examination));
        this.nodes = new NodeScaler(settings.nodePools(), autoscaler, fleet, specs, diagnoses, nowMicros);
        this.verdicts = new VerdictKeeper(autoscaler, nodes.advice(), diagnoses);
        this.slots = new SlotOrders(specs, autoscaler, fleet);
        this.holds = new BroadcastHolds(specs, autoscaler, fleet.held());
        autoscaler.setNodes(new NodesOfActors(fleet));
        examination.cures().setRollouts(nodes::rolloutOf);
        nodes.setReplacementTimeout(settings.replicaHost().replacementTimeout());
    }

    /** Runs a cycle, and returns whether another one must follow immediately. Nothing is decided before all hosts have reported. */
    public boolean run(long nowMicros, Effects out) {
        if (fleet.isComplete()) {
            slots.read(nowMicros);
            holds.review(!hasTargets, nowMicros);
            decide(nowMicros, out);
            slots.send(out);
        }
        examination.update(nowMicros);
        diagnoses.renew();
        if (fleet.isComplete()) {
            nodes.limitByConnections(cures().budgets());
            nodes.plan(nowMicros).forEach(out::node);
            nodes.planner().takeEnded().forEach(out::nodeEnded);
            verdicts.update(nodes.servers(), nowMicros);
        }
        fleet.plan(nowMicros).forEach(out::replica);
        if (hasTargets && holds.holdStarted(nowMicros)) {
            decide(nowMicros, out);
            fleet.plan(nowMicros).forEach(out::replica);
        }
        fleet.takeQuestions().forEach(out::ask);
        diagnoses.renew(); // the plans may have changed the health
        return observe(out) || (fleet.isComplete() && !hasTargets);
    }

    /** Runs cycles until no other must follow. For virtual time, in which no message can arrive between them. */
    public void settle(long nowMicros, Effects out) {
        boolean again = true;
        while (again) {
            again = run(nowMicros, out);
        }
    }

    /** When the next cycle is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        long decisions = Math.min(Math.min(autoscaler.dueMicros(), nodes.dueMicros()), holds.dueMicros());
        return Math.min(fleet.isComplete() ? decisions : Long.MAX_VALUE, fleet.dueMicros());
    }

    private void decide(long nowMicros, Effects out) {
        if (!hasTargets) {
            hasTargets = true;
            specs.ids().forEach(this::place);
        }
        List<Autoscaler.Change> changes = autoscaler.decide(nowMicros);
        List<DeploymentId> otherNeeds = autoscaler.takeOtherNeeds();
        otherNeeds.forEach(out::needChanged);
        out.decided(changes);
        Stream.concat(changes.stream().map(Autoscaler.Change::deployment), otherNeeds.stream())
                .forEach(deployment -> {
                    place(deployment);
                    if (fleet.isLocal(deployment)) {
                        out.routesChanged(deployment);
                    }
                });
    }

    /** Gives the fleet a deployment's target. A scale target has no replicas on hosts, and local pools start their own. */
    public void place(DeploymentId deployment) {
        DeploymentScaler scaler = autoscaler.of(deployment);
        fleet.setIdleTerms(deployment, scaler.idleTerms());
        fleet.setTarget(
                deployment,
                requireNonNull(specs.config(deployment)).hosted() && !fleet.isLocal(deployment) ? scaler.needed() : 0);
    }

    /** Tells the autoscaler what the fleet has seen, and returns whether that needs new decisions. */
    private boolean observe(Effects out) {
        boolean hasChanged = false;
        for (DeploymentId changed : fleet.takeRoutingChanges()) {
            out.routesChanged(changed);
            if (fleet.isLocal(changed) ? local.add(changed) : local.remove(changed)) {
                hasChanged |= placeAgain(changed);
            }
            fleet.latestStart(changed).ifPresent(took -> autoscaler.observeStart(changed, took));
            fleet.latestWarmUp(changed).ifPresent(took -> autoscaler.observeWarmUp(changed, took));
            autoscaler.observeWarming(changed, fleet.warming(changed));
            hasChanged |= autoscaler.observeRunning(changed, fleet.running(changed));
            hasChanged |= autoscaler.observeActors(changed, fleet.actors(changed));
        }
        return hasChanged;
    }

    private boolean placeAgain(DeploymentId deployment) {
        boolean isDeployed = specs.config(deployment) != null;
        if (isDeployed) {
            place(deployment);
        }
        return isDeployed;
    }

    /** Takes in what the routers of a process need. */
    public void take(ProcessId process, RouterNeeds needs, long nowMicros) {
        if (needs.hasBroadcast()) {
            holds.broadcastWaits(needs.deployment(), nowMicros);
        }
        if (needs.unseen() != RouterNeeds.Unseen.NONE) {
            autoscaler.observeUnseenWork(needs.deployment(), nowMicros);
        }
        autoscaler.observeDemand(needs.deployment(), needs.demand(), nowMicros);
        if (needs.staying() != RouterNeeds.Staying.NONE) {
            DeploymentLoad load = autoscaler.load().find(needs.deployment());
            int messages = needs.stayingQueued();
            double share = messages == 0 ? 0 : (double) messages / Math.max(messages, load == null ? 0 : load.queued());
            fleet.noteHome(
                    needs.deployment(),
                    process,
                    new Homes.Backlog(messages, share, needs.staying() == RouterNeeds.Staying.OVERDUE),
                    nowMicros);
        }
    }

    /** A process has left the cluster. */
    public void nodeGone(ProcessId process, long nowMicros) {
        fleet.hostGone(process, nowMicros);
        cures().nodeGone(process);
        specs.all().stream()
                .filter(DeploymentConfig::isServer)
                .forEach(server -> autoscaler.of(server.id()).slots().nodeGone(process));
    }

    /** The time of a call by which a host judges a new replica's warm-up. 0 without recent calls, and for workers, which set their own pace. */
    public long usualCallMicros(DeploymentId deployment, long nowMicros) {
        return fleet.hasWorkers(deployment) ? 0 : autoscaler.usualCallMicros(deployment, nowMicros);
    }

    /** How many of the deployment's long computing jobs may share a core; 0 for any number. */
    public int jobsPerCore(DeploymentId deployment) {
        return slots.jobsPerCore(deployment);
    }

    /** The part that takes in the providers' answers. */
    public NodeScaler nodes() {
        return nodes;
    }

    public Diagnoses diagnoses() {
        return diagnoses;
    }

    public VerdictKeeper verdicts() {
        return verdicts;
    }

    /** The part that takes in the readings of pools. */
    public CureFinder cures() {
        return examination.cures();
    }
}
