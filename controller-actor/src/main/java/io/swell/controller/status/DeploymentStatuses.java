package io.swell.controller.status;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.bottleneck.Bottleneck;
import io.swell.controller.bottleneck.ProcessorUse;
import io.swell.controller.cure.CureFinder;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.Decision;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.FleetView;
import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.ServerAdvice;
import io.swell.controller.slots.ServerNodes;
import io.swell.controller.status.DecisionText.Subject;
import io.swell.controller.throughput.Window;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.Part;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Builds the status of one deployment: its load, its target, its replicas, and the reason of the latest decision. */
final class DeploymentStatuses {

    /** Fewer failures in a row may be chance. */
    private static final int FAILURES_OF_NOTE = 20;

    private static final String TAKING_OVER =
            "a new controller has taken over, and does not know yet which replicas run";

    private final Term term;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final ServerAdvice advice;
    private final CureFinder cures;
    private final long wallOffsetMicros;

    /** @param wallOffsetMicros wall time less monotonic time */
    DeploymentStatuses(
            Term term,
            Autoscaler autoscaler,
            ReplicaFleet fleet,
            DeployedSpecs specs,
            NodeScaler nodes,
            long wallOffsetMicros) {
        this.term = term;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.advice = nodes.advice();
        this.cures = nodes.cures();
        this.wallOffsetMicros = wallOffsetMicros;
    }

    /** @param decisions number of the latest decisions that are included */
    DeploymentStatus of(DeploymentConfig config, int decisions, long nowMicros) {
        DeploymentLoad load = autoscaler.load().load(config.id());
        FleetView view = fleet.of(config.id());
        DeploymentScaler scaler = autoscaler.of(config.id());
        Optional<ServerStatus> server = advice.status(config, decisions > 0);
        String trouble = scaler.policyTrouble();
        String unit = scaler.queue().worker().jobOr("request");
        String nothingWorks = load.failuresInARow() < FAILURES_OF_NOTE
                ? ""
                : "none of the last " + load.failuresInARow() + " " + unit + "s succeeded";
        Optional<LatenessText> late = lateness(config, scaler.account(), nowMicros);
        Optional<Lateness> lateness =
                late.map(text -> text.status(config.autoscaling().slo().violations(), unit));
        String stuck = Optional.of(SlowdownText.of(scaler.account()))
                .filter(text -> !text.isEmpty())
                .or(() -> late.map(text -> longWait(config, text, nowMicros)).filter(text -> !text.isEmpty()))
                .or(() -> lateness.filter(Lateness::missesGoal).map(Lateness::sentence))
                .orElse("");
        Decision latest = autoscaler.explain(config.id(), nowMicros);
        String doubt = isDatabaseFull(config)
                        && server.filter(it -> it.wanted() > it.nodes()).isPresent()
                ? "further nodes would only test whether the database is the limit"
                : "";
        Explanation why = withAdvisedNumber(
                DecisionText.present(latest, subject(config), FleetView.joined(doubt, view.limit())), config, server);
        Optional<Performance> performance = performance(config, scaler.account(), nowMicros);
        Optional<Part> cause =
                stuck.isEmpty() ? causeOfBottleneck(performance) : Optional.of(causeOfDelays(scaler.account(), late));
        Availability health = trouble.isEmpty() ? availability(view) : Availability.UNHEALTHY;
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
                isTakingOver()
                        ? TAKING_OVER
                        : FleetView.joined(
                                trouble, scaler.queue().trouble(), nothingWorks, stuck, view.detail(), scaler.breach()),
                config.autoscaling().policy(),
                order(scaler.order(nowMicros)),
                why.sentence(),
                newest(decisions, scaler.history(), subject(config)),
                view.health() == DeploymentHealth.DEGRADED
                        || !nothingWorks.isEmpty()
                        || !stuck.isEmpty()
                        || !scaler.queue().trouble().isEmpty(),
                specs.applied(config.id()),
                Optional.of(why),
                scaler.queue().deadJobs().orElse(0),
                performance,
                config.autoscaling().minReplicas() == config.autoscaling().maxReplicas(),
                fleet.warming(config.id()),
                ClusterStatus.MoreStatus.NONE
                        .withServer(server)
                        .withLateness(lateness)
                        .withRemedies(cures.status(config, cause))
                        .withOldestJobSeconds(scaler.queue().oldestJobSeconds()));
    }

    private static Optional<Part> causeOfBottleneck(Optional<Performance> performance) {
        return performance
                .map(Performance::bottleneck)
                .filter(code -> !code.isEmpty())
                .map(code -> code.equals(Bottleneck.PROCESSORS.code()) ? Part.CPU : Part.UNKNOWN);
    }

    private static Part causeOfDelays(LoadAccount account, Optional<LatenessText> late) {
        return late.filter(any -> SlowdownText.of(account).isEmpty())
                .map(LatenessText::mainCause)
                .orElseGet(account.capacity()::awaited);
    }

    /** A reason names the number that an HPA gets. */
    private Explanation withAdvisedNumber(Explanation why, DeploymentConfig config, Optional<ServerStatus> server) {
        if (server.isEmpty() || !server.get().advises() || server.get().wanted() == advice.decided(config)) {
            return why;
        }
        String since = (autoscaler.of(config.id()).account().slowdown().nodesHelp()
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
            return Subject.REPLICAS;
        }
        return advice.advises(config) ? Subject.ADVISED_NODES : Subject.NODES;
    }

    /** Empty where no wait is measured: without a goal or requests, and for a scale target. */
    private Optional<LatenessText> lateness(DeploymentConfig config, LoadAccount account, long nowMicros) {
        return config.autoscaling().sloWait().filter(goal -> config.hosted()).flatMap(goal -> account.misses()
                .counts(nowMicros)
                .map(counts -> new LatenessText(
                        counts,
                        isDatabaseFull(config)
                                ? Part.DATABASE
                                : LatenessText.cause(account, fleet.processors(config.id()), counts),
                        goal)));
    }

    private boolean isDatabaseFull(DeploymentConfig config) {
        return cures.present(config)
                .filter(found -> found.cause() == Part.DATABASE)
                .isPresent();
    }

    /** What a server's requests wait for, if that takes long. A request counts as late only when it ends. */
    private String longWait(DeploymentConfig config, LatenessText late, long nowMicros) {
        return config.isServer() && autoscaler.load().load(config.id()).queued() > 0
                ? autoscaler
                        .of(config.id())
                        .bottleneck()
                        .recent(nowMicros)
                        .map(recent -> ServerText.longWait(late.cause(), recent, late.goal()))
                        .orElse("")
                : "";
    }

    private Optional<Performance> performance(DeploymentConfig config, LoadAccount account, long nowMicros) {
        if (config.isServer() && account.silence().isLastingStall()) {
            return Optional.empty(); // the last answers say nothing about the present
        }
        return account.bottleneck().recent(nowMicros).map(recent -> {
            ProcessorUse use = fleet.processors(config.id());
            String unit = autoscaler.of(config.id()).queue().worker().jobOr("request");
            Optional<Bottleneck> bottleneck = Bottleneck.of(account.finding(), use);
            return new Performance(
                    recent.rate(),
                    recent.atOnce(),
                    recent.perRequest(recent.waitedSeconds()),
                    recent.perRequest(recent.workedSeconds()),
                    bottleneck.map(Bottleneck::code).orElse(""),
                    bottleneck
                            .map(found -> BottleneckText.of(found, account.slowdown(), account.finding(), use, unit))
                            .map(text -> config.isServer() ? ServerText.inNodes(text) : text)
                            .orElse(""),
                    config.isServer()
                            ? ""
                            : BottleneckText.cpuAdvice(
                                    use, config.resources().amounts().getOrDefault("cpu", 0.0)),
                    Optional.of(sizing(config, recent, use)));
        });
    }

    private ClusterStatus.ReplicaSizing sizing(DeploymentConfig config, Window recent, ProcessorUse use) {
        DeploymentScaler scaler = autoscaler.of(config.id());
        if (scaler.slots() instanceof ServerNodes server) {
            return ServerText.of(server, use, cures.present(config));
        }
        SlotText text = new SlotText(config, scaler.account(), scaler.queue().worker());
        boolean isBehindHandler =
                Bottleneck.of(scaler.bottleneck().finding(), use).equals(Optional.of(Bottleneck.BEHIND_HANDLER));
        return new ClusterStatus.ReplicaSizing(
                scaler.slots().present(),
                scaler.slots().use().cpu(),
                text.reason(),
                isBehindHandler || cures.present(config).isPresent()
                        ? ""
                        : text.advice(
                                recent, fleet.running(config.id()), scaler.target(), use.offeredCpu(), use.hosts()));
    }

    /** What its fixed {@code max-ongoing-requests} costs; empty if that fits. */
    String slotAdvice(DeploymentConfig config, long nowMicros) {
        return autoscaler
                .of(config.id())
                .bottleneck()
                .recent(nowMicros)
                .map(recent ->
                        sizing(config, recent, fleet.processors(config.id())).advice())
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
