package io.swell.controller.status;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.Decision;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.FleetView;
import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.bottleneck.Bottleneck;
import io.swell.controller.load.slots.ActorWindows;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.nodes.ServerAdvice;
import io.swell.controller.status.DecisionText.Subject;
import io.swell.controller.status.diagnosis.Alarm;
import io.swell.controller.status.diagnosis.Cause;
import io.swell.controller.status.diagnosis.Diagnoses;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.controller.status.verdict.VerdictKeeper;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ChainStatus;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DecisionStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import io.swell.shared.protocol.ClusterStatus.OrderStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.ServerStatus;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.MessageFindings;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Builds the status of one deployment: its load, its target, its replicas, and the reason of the latest decision. */
final class DeploymentStatuses {

    private static final String TAKING_OVER =
            "a new controller has taken over, and does not know yet which replicas run";

    private static final String OVERLOAD =
            "messages have long been queued; RouterOptions.withTimeout gives up old ones, so that others are in time";

    private final Term term;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final ServerAdvice advice;
    private final VerdictKeeper verdicts;
    private final Diagnoses diagnoses;
    private final long wallOffsetMicros;

    /** @param wallOffsetMicros wall time less monotonic time */
    DeploymentStatuses(
            Term term,
            Autoscaler autoscaler,
            ReplicaFleet fleet,
            DeployedSpecs specs,
            ServerAdvice advice,
            Diagnoses diagnoses,
            VerdictKeeper verdicts,
            long wallOffsetMicros) {
        this.term = term;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.advice = advice;
        this.verdicts = verdicts;
        this.diagnoses = diagnoses;
        this.wallOffsetMicros = wallOffsetMicros;
    }

    /** @param decisions number of the latest decisions that are included */
    DeploymentStatus of(DeploymentConfig config, int decisions, long nowMicros) {
        DeploymentLoad load = autoscaler.load().load(config.id());
        FleetView view = fleet.of(config.id());
        DeploymentScaler scaler = autoscaler.of(config.id());
        Optional<ServerStatus> server = verdicts.status(config, decisions > 0);
        String unit = scaler.unit();
        Diagnosis diagnosis = diagnoses.of(config.id());
        Decision latest = autoscaler.explain(config.id(), nowMicros);
        String doubt = diagnosis.cause() == Cause.DATABASE
                        && server.filter(it -> it.wanted() > it.nodes()).isPresent()
                ? "further nodes would only test whether the database is the limit"
                : "";
        String overload = scaler.slots() instanceof ActorWindows windows
                        && windows.hasLastingOverload()
                        && !scaler.outlook().hasBatch()
                ? OVERLOAD
                : "";
        String draining = SicknessText.ofDraining(diagnosis.evidence().sick());
        MessageFindings findings = fleet.findings(config.id());
        Explanation why = withAdvisedNumber(
                DecisionText.present(
                        latest,
                        subject(config),
                        FleetView.joined(doubt, overload, draining, FindingsText.of(findings), view.limit())),
                config,
                server);
        Optional<Lateness> lateness = LatenessText.of(diagnosis, unit);
        boolean seesLateOnes = lateness.filter(it -> it.late() > 0).isPresent();
        Optional<String> unmeasured = config.autoscaling()
                .sloWait()
                .flatMap(goal -> scaler.unmeasured()
                        .or(() -> FindingsText.unmeasured(findings).filter(_ -> !seesLateOnes)));
        Availability health = diagnosis.isUnhealthy() ? Availability.UNHEALTHY : Availability.DEPLOYED;
        return new DeploymentStatus(
                config.id(),
                load.queued(),
                load.ongoing(),
                latest.desired(),
                scaler.target(),
                view.starting(),
                config.hosted() ? view.running() : fleet.running(config.id()),
                view.draining(),
                view.pending(),
                view.hosts().stream().map(ProcessId::address).toList(),
                isTakingOver() ? Availability.UNKNOWN : health,
                isTakingOver() ? TAKING_OVER : detail(diagnosis, view),
                config.autoscaling().policy(),
                order(scaler.order(nowMicros)),
                why.sentence(),
                newest(decisions, scaler.history(), subject(config)),
                diagnosis.isDegraded(),
                specs.applied(config.id()),
                Optional.of(why),
                scaler.queue().deadJobs().orElse(0),
                performance(diagnosis),
                config.autoscaling().minReplicas() == config.autoscaling().maxReplicas(),
                fleet.warming(config.id()),
                server,
                scaler.queue().oldestJobSeconds(),
                lateness.filter(_ -> unmeasured.isEmpty()),
                cures(diagnosis).status(),
                load.counters().failures() + load.counters().rejections(),
                unmeasured,
                chain(diagnosis, nowMicros),
                diagnosis.troubles().stream().map(Alarm::code).toList(),
                unit);
    }

    /** The troubles, the gravest first, and then what else goes on. */
    String detail(Diagnosis diagnosis, FleetView view) {
        Symptoms seen = diagnosis.evidence();
        DeploymentScaler scaler = autoscaler.of(seen.config().id());
        return FleetView.joined(
                scaler.policyTrouble(),
                scaler.queue().trouble(),
                diagnosis.isUnhealthy() ? "" : LossText.of(seen, scaler.unit()),
                SicknessText.ofRunning(seen.sick()),
                scaler.unmeasured().isPresent() && seen.missesGoal()
                        ? "jobs are late"
                        : DelayText.of(diagnosis, scaler.unit()),
                view.detail(),
                scaler.outlook().breach());
    }

    private Optional<ChainStatus> chain(Diagnosis diagnosis, long nowMicros) {
        DeploymentId id = diagnosis.evidence().config().id();
        return Optional.of(new ChainStatus(
                        autoscaler.chains().callersOf(id, nowMicros),
                        autoscaler.chains().calleesOf(id, nowMicros),
                        diagnosis.link().map(link -> link.deployment().name()).orElse("")))
                .filter(chain -> !chain.callers().isEmpty() || !chain.callees().isEmpty());
    }

    private CureText cures(Diagnosis diagnosis) {
        DeploymentScaler scaler = autoscaler.of(diagnosis.evidence().config().id());
        return new CureText(diagnosis, scaler.unit(), scaler.target());
    }

    /** A reason names the number that an HPA gets. */
    private Explanation withAdvisedNumber(Explanation why, DeploymentConfig config, Optional<ServerStatus> server) {
        if (server.isEmpty() || !server.get().advises() || server.get().wanted() == advice.decided(config)) {
            return why;
        }
        String since = (diagnoses.of(config.id()).usefulReplicas().isEmpty()
                        ? "by the bounds and the spare nodes of its pool"
                        : "more nodes did not raise the throughput")
                + "; ";
        return new Explanation(
                why.code(), "would run " + server.get().wanted(), since + why.cause(), since + why.summary());
    }

    /** Whether replicas of an earlier controller may run on hosts that have not reported yet. */
    boolean isTakingOver() {
        return term.number() > 1 && !fleet.isComplete();
    }

    Subject subject(DeploymentConfig config) {
        if (!config.isServer()) {
            return autoscaler.of(config.id()).account().calls().areOfRouters() ? Subject.ACTORS : Subject.REPLICAS;
        }
        return advice.advises(config) ? Subject.ADVISED_NODES : Subject.NODES;
    }

    private Optional<Performance> performance(Diagnosis diagnosis) {
        Symptoms seen = diagnosis.evidence();
        DeploymentConfig config = seen.config();
        if (config.isServer() && seen.waits().silentSeconds() > 0) {
            return Optional.empty(); // the last answers say nothing about the present
        }
        return seen.recent()
                .map(recent -> new Performance(
                        recent.rate(),
                        recent.atOnce(),
                        recent.perRequest(recent.waitedSeconds()),
                        recent.perRequest(recent.workedSeconds()),
                        diagnosis.bottleneck().map(Bottleneck::code).orElse(""),
                        BottleneckText.of(diagnosis, autoscaler.of(config.id()).unit()),
                        config.isServer()
                                ? ""
                                : BottleneckText.cpuAdvice(
                                        seen.hosts(),
                                        config.resources().amounts().getOrDefault("cpu", 0.0)),
                        Optional.of(sizing(diagnosis, recent))));
    }

    private ClusterStatus.ReplicaSizing sizing(Diagnosis diagnosis, ThroughputWindow recent) {
        Symptoms seen = diagnosis.evidence();
        DeploymentId id = seen.config().id();
        DeploymentScaler scaler = autoscaler.of(id);
        int slots = scaler.slots().present();
        double cpu = scaler.slots().use().cpu();
        Optional<Diagnosis.Advice> specific = diagnosis.specificAdvice();
        if (seen.server().isPresent()) {
            Symptoms.NodeSize size = seen.server().get().size();
            return new ClusterStatus.ReplicaSizing(
                    slots,
                    cpu,
                    ServerText.reason(diagnosis, size),
                    specific.map(cures(diagnosis)::sentence).orElseGet(() -> ServerText.slowStart(size)));
        }
        SlotText text = new SlotText(seen, scaler.account(), scaler.queue().worker());
        boolean isBehindHandler = diagnosis.bottleneck().equals(Optional.of(Bottleneck.BEHIND_HANDLER));
        return new ClusterStatus.ReplicaSizing(
                slots,
                cpu,
                text.reason(),
                isBehindHandler || specific.isPresent() || diagnosis.link().isPresent()
                        ? ""
                        : text.advice(
                                recent,
                                fleet.running(id),
                                scaler.target(),
                                seen.hosts().offeredCpu(),
                                seen.hosts().hosts()));
    }

    /** What its fixed {@code max-ongoing-requests} costs; empty if that fits. */
    String slotAdvice(DeploymentId deployment) {
        Diagnosis diagnosis = diagnoses.of(deployment);
        return diagnosis
                .evidence()
                .recent()
                .map(recent -> sizing(diagnosis, recent).advice())
                .orElse("");
    }

    static Availability availability(FleetView view) {
        return view.health() == DeploymentHealth.UNHEALTHY ? Availability.UNHEALTHY : Availability.DEPLOYED;
    }

    private List<DecisionStatus> newest(int most, List<Decision> history, Subject subject) {
        return history.subList(Math.max(0, history.size() - Math.max(0, most)), history.size()).stream()
                .map(each -> decision(each, subject))
                .toList();
    }

    private DecisionStatus decision(Decision decision, Subject subject) {
        Explanation why = DecisionText.past(decision, subject);
        return new DecisionStatus(
                (wallOffsetMicros + decision.atMicros()) / 1_000,
                decision.desired(),
                decision.before(),
                decision.target(),
                why.sentence(),
                Optional.of(why));
    }

    private static Optional<OrderStatus> order(@Nullable ScalingOrder order) {
        return Optional.ofNullable(order)
                .map(it -> new OrderStatus(
                        switch (it.kind()) {
                            case PAUSE -> OrderStatus.Kind.PAUSED;
                            case SCALE -> OrderStatus.Kind.SCALED;
                        },
                        it.replicas(),
                        it.untilMillis() == ScalingOrder.UNLIMITED
                                ? OptionalLong.empty()
                                : OptionalLong.of(it.untilMillis())));
    }
}
