package io.swell.controller.status.diagnosis;

import static java.util.Objects.requireNonNull;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.account.Outcomes;
import io.swell.controller.load.account.QueueAge;
import io.swell.controller.load.account.RecentMisses.Counts;
import io.swell.controller.load.chain.Link;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.status.cure.CureFinder;
import io.swell.controller.status.cure.Findings;
import io.swell.controller.status.cure.RequestCounters;
import io.swell.controller.status.cure.Situation;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.Optional;

/** Collects the {@link Symptoms} of a deployment from all detectors. One thread only. */
public final class Examination implements Diagnoses.Source {

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final CureFinder cures;
    private long cycleMicros;

    public Examination(Autoscaler autoscaler, ReplicaFleet fleet, DeployedSpecs specs, long nowMicros) {
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.cures = new CureFinder(autoscaler, fleet, specs);
        this.cycleMicros = nowMicros;
    }

    /** The detector that takes in the readings of pools. */
    public CureFinder cures() {
        return cures;
    }

    /** To be called in each cycle, after its decisions. */
    public void update(long nowMicros) {
        cycleMicros = nowMicros;
        if (fleet.isComplete()) {
            cures.update(this::situation, nowMicros);
        }
    }

    @Override
    public boolean hasPlateau(DeploymentId deployment) {
        return specs.config(deployment) != null
                && autoscaler.of(deployment).account().finding().isPresent();
    }

    @Override
    public Symptoms of(DeploymentId deployment) {
        DeploymentConfig config = requireNonNull(specs.config(deployment));
        return of(config, cures.of(config));
    }

    private Symptoms of(DeploymentConfig config, Findings findings) {
        LoadAccount account = autoscaler.of(config.id()).account();
        Capacity capacity = account.capacity();
        boolean measuresWaits = config.autoscaling().sloWait().isPresent() && config.hosted();
        Optional<Counts> misses = measuresWaits ? account.misses().counts(cycleMicros) : Optional.empty();
        if (account.calls().areOfRouters()) {
            misses = misses.map(Counts::ofMessages);
        }
        // Some calls wait at any callee.
        boolean doWaitsMatter = account.chain().isHeldUp()
                || misses.filter(counts -> counts.late() > 0).isPresent();
        Optional<Link> link = doWaitsMatter ? autoscaler.chains().linkOf(config.id()) : Optional.empty();
        return new Symptoms(
                config,
                misses,
                account.bottleneck().recent(cycleMicros),
                new Symptoms.Waits(
                        autoscaler.load().load(config.id()).queued(),
                        capacity.causeOfWaits(),
                        capacity.awaited(),
                        account.silence().isLastingStall() ? account.silence().seconds() : 0,
                        link,
                        account.holdUps().blamesLink(cycleMicros)),
                account.slowdown(),
                account.finding()
                        .map(found -> new Symptoms.Plateau(
                                found.fewer(),
                                found.more(),
                                account.bottleneck().usefulReplicas(capacity.reach()))),
                fleet.processors(config.id()),
                capacity instanceof ServerNodes nodes ? Optional.of(server(config, nodes)) : Optional.empty(),
                findings,
                fleet.sick(config.id(), cycleMicros),
                vitals(config));
    }

    private Vitals vitals(DeploymentConfig config) {
        DeploymentScaler scaler = autoscaler.of(config.id());
        Outcomes outcomes = scaler.account().outcomes();
        QueueAge queue = scaler.account().queueAge();
        AutoscalingConfig scaling = config.autoscaling();
        long reportedMicros = queue.isEmpty() ? cycleMicros : autoscaler.load().oldestReportMicros(cycleMicros);
        return new Vitals(
                fleet.health(config.id()),
                !scaler.policyTrouble().isEmpty(),
                !scaler.queue().trouble().isEmpty(),
                outcomes.recent(cycleMicros),
                new Vitals.Errors(
                        outcomes.usualErrors().share(), outcomes.usualErrors().alarmingShare()),
                new Vitals.Waiting(
                        Math.max(
                                queue.oldestSeconds(reportedMicros),
                                queue.isEmpty() ? 0 : scaler.account().holdUps().longestWaitSeconds(cycleMicros)),
                        scaling.sloWait()
                                .map(goal -> queue.olderThan(goal.toMillis() / 1e3, reportedMicros))
                                .orElse(0L),
                        !queue.isEmpty()
                                && scaler.target() >= scaling.maxReplicas()
                                && scaling.minReplicas() < scaling.maxReplicas()),
                scaler.wanted());
    }

    private Symptoms.Server server(DeploymentConfig config, ServerNodes nodes) {
        ServerNodes.Summary all = nodes.summary();
        return new Symptoms.Server(
                Math.max(1, fleet.hostsServing(config.id())),
                all.busy(),
                all.idle(),
                all.overloaded().map(ProcessId::address),
                nodes.stalledNode().map(ProcessId::address),
                all.lacksConnections(),
                new Symptoms.NodeSize(
                        all.stalledCalls() > 0 ? 0 : all.capacity(),
                        all.limit(),
                        nodes.isSizeUnknown(),
                        nodes.needsSlowStart()));
    }

    /** Pools are judged by what is known without them, or a finding would keep itself alive. */
    private Situation situation(DeploymentConfig config) {
        Symptoms seen = of(config, Findings.NONE);
        Cause cause = Cause.of(seen);
        DeploymentLoad load = autoscaler.load().load(config.id());

        return new Situation(
                config,
                cause.isOfNodes() ? cause.part(seen) : seen.waits().queuedAt(),
                seen.nodes(),
                !seen.meetsGoal(),
                seen.slowdown() == Slowdown.STALLED,
                new RequestCounters(cycleMicros, load.ends(), load.ongoing(), load.queued()),
                seen.hosts().mostPaused());
    }
}
