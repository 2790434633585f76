package io.swell.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.swell.controller.decision.DecisionReason;
import io.swell.controller.load.ProcessView;
import io.swell.controller.load.bottleneck.Bottleneck;
import io.swell.controller.status.ClusterMetrics;
import io.swell.controller.status.ClusterMetrics.Cause;
import io.swell.controller.status.ClusterMetrics.OfDeployment;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.ServerStatus.VerdictTotals;
import io.swell.shared.protocol.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Metrics that only the controller knows. Only its node shows them, so that a sum over nodes is right: gauges exist
 * while it runs here, and counters rise only then.
 */
final class ClusterMeters {

    /** A gauge of the whole cluster. */
    private record Figure(String name, String unit, String description, ToDoubleFunction<ClusterMetrics> value) {}

    private static final List<Figure> FIGURES = List.of(
            new Figure(
                    "swell.controller.term",
                    "",
                    "Number of the controller; rises by one with each fail-over.",
                    metrics -> metrics.term().number()),
            new Figure(
                    "swell.controller.lag",
                    "seconds",
                    "How long the last message waited for the controller.",
                    metrics -> metrics.lagMicros() / 1e6),
            new Figure(
                    "swell.nodes",
                    "",
                    "Nodes that can run replicas, without those that are leaving.",
                    metrics -> metrics.nodes().get().present()));

    /** Without pools; with them, {@link PoolMeters} has a row for each. */
    private static final Figure NODES_WANTED = new Figure(
            "swell.nodes.wanted",
            "",
            "Nodes that all replicas need, by their resources.",
            metrics -> metrics.nodes().get().wanted());

    /** A gauge of each deployment for which it is a number. */
    record DeploymentFigure(String name, String description, ToDoubleFunction<OfDeployment> value) {}

    static final DeploymentFigure LATE_ALLOWED = new DeploymentFigure(
            "swell.requests.late.allowed.ratio",
            "Share of requests that may wait longer than slo.wait.",
            deployment -> deployment.promised().orElse(Double.NaN));

    private static final List<DeploymentFigure> DEPLOYMENT_FIGURES = List.of(
            new DeploymentFigure("swell.requests.waiting", "Requests that wait for a replica.", OfDeployment::waiting),
            new DeploymentFigure("swell.requests.running", "Requests that replicas work on.", OfDeployment::running),
            new DeploymentFigure(
                    "swell.replicas.wanted",
                    "Replicas that the policy wants, before delays, bounds and budgets.",
                    OfDeployment::wanted),
            new DeploymentFigure(
                    "swell.replicas.target", "Replicas that the deployment should have.", OfDeployment::target),
            new DeploymentFigure("swell.replicas.pending", "Replicas that fit on no node.", OfDeployment::pending),
            new DeploymentFigure(
                    "swell.replicas.slots", "Requests that each replica takes concurrently.", OfDeployment::slots),
            new DeploymentFigure("swell.replicas.cpu", "Processors that all replicas use together.", OfDeployment::cpu),
            new DeploymentFigure(
                    "swell.bottleneck.processors",
                    "1 while the CPU of its nodes limits the deployment, or 0.",
                    deployment -> has(deployment, Bottleneck.PROCESSORS)),
            new DeploymentFigure(
                    "swell.bottleneck.behind.handler",
                    "1 while something behind the handler limits the deployment, or 0.",
                    deployment -> has(deployment, Bottleneck.BEHIND_HANDLER)),
            new DeploymentFigure(
                    "swell.deployment.healthy",
                    "1, or 0 if replicas cannot start or the policy cannot be used.",
                    deployment -> deployment.isHealthy() ? 1 : 0),
            new DeploymentFigure(
                    "swell.deployment.degraded",
                    "1 while its status is degraded, or 0.",
                    deployment -> deployment.isDegraded() ? 1 : 0),
            new DeploymentFigure(
                    "swell.deployment.suspected",
                    "1 while it may be what crashes nodes or leaks on one, or 0.",
                    deployment -> deployment.isSuspected() ? 1 : 0),
            new DeploymentFigure(
                    "swell.jobs.dead",
                    "Jobs of a worker that were given up.",
                    deployment -> deployment.queue().deadJobs().stream()
                            .asDoubleStream()
                            .findAny()
                            .orElse(Double.NaN)),
            new DeploymentFigure(
                    "swell.jobs.oldest.age.seconds",
                    "For how long the oldest waiting job of a worker has been due.",
                    deployment -> deployment.queue().oldestJobSeconds().stream()
                            .asDoubleStream()
                            .findAny()
                            .orElse(Double.NaN)),
            new DeploymentFigure(
                    "swell.jobs.stalled",
                    "1 if jobs of a worker do not move or its backlog cannot be read, else 0.",
                    ClusterMeters::stalled),
            LATE_ALLOWED,
            ofVerdict(
                    "swell.verdict.measured.seconds",
                    "Time that the verdict covers, 30 days at most.",
                    VerdictTotals::seconds),
            ofVerdict(
                    "swell.verdict.guessed.seconds",
                    "The part of that time in which Swell's number is a guess.",
                    VerdictTotals::guessedSeconds),
            ofVerdict("swell.verdict.gap.seconds", "Time that the verdict lacks.", VerdictTotals::gapSeconds),
            ofVerdict(
                    "swell.verdict.ran.node.seconds",
                    "Node-seconds that the server ran for.",
                    VerdictTotals::ranNodeSeconds),
            ofVerdict(
                    "swell.verdict.advised.node.seconds",
                    "Node-seconds that Swell would have run, without its controller.",
                    VerdictTotals::swellNodeSeconds),
            ofVerdict("swell.verdict.requests", "Requests that the verdict covers.", VerdictTotals::requests),
            ofVerdict("swell.verdict.ran.late.requests", "Those that were late.", VerdictTotals::late),
            ofVerdict(
                    "swell.verdict.advised.late.requests",
                    "An estimate of those that would have been late with Swell's nodes.",
                    VerdictTotals::swellLate),
            ofVerdict(
                    "swell.verdict.hpa.node.seconds",
                    "Node-seconds under an HPA that follows Swell's number.",
                    VerdictTotals::hpaNodeSeconds),
            ofVerdict(
                    "swell.verdict.hpa.late.requests",
                    "An estimate of the requests that would have been late under that HPA.",
                    VerdictTotals::hpaLate));

    private final MeterRegistry registry;
    private final Predicate<String> isServer;
    private final List<Gauge> gauges = new ArrayList<>();
    private final Map<DeploymentFigure, MultiGauge> byDeployment = new LinkedHashMap<>();
    private final MultiGauge reportAges;
    private final PoolMeters pools;
    private final Map<Cause, Long> counted = new HashMap<>();
    private Term countedTerm = Term.NONE;

    /** The latest metrics, which gauges read; null while no controller runs here. */
    private volatile @Nullable ClusterMetrics latest;

    private volatile Map<String, OfDeployment> deployments = Map.of();
    private volatile Map<String, Double> ages = Map.of();

    ClusterMeters(MeterRegistry registry, Predicate<String> isServer) {
        this.isServer = isServer;
        this.registry = registry;
        for (DeploymentFigure figure : DEPLOYMENT_FIGURES) {
            byDeployment.put(
                    figure,
                    MultiGauge.builder(figure.name())
                            .description(figure.description())
                            .register(registry));
        }
        this.pools = new PoolMeters(registry);
        this.reportAges = MultiGauge.builder("swell.report.age")
                .baseUnit("seconds")
                .description("Time since the last load report of each node.")
                .register(registry);
    }

    private static DeploymentFigure ofVerdict(String name, String description, ToDoubleFunction<VerdictTotals> value) {
        return new DeploymentFigure(
                name,
                description,
                deployment -> deployment.verdict().map(value::applyAsDouble).orElse(Double.NaN));
    }

    /** Not a number for a deployment that is called. */
    private static double stalled(OfDeployment deployment) {
        if (!deployment.queue().trouble().isEmpty()) {
            return 1;
        }
        return deployment.queue().deadJobs().isPresent() ? 0 : Double.NaN;
    }

    /** The controller of this process has answered. */
    synchronized void show(ClusterMetrics metrics) {
        boolean isNew = latest == null;
        latest = metrics;
        if (isNew) {
            FIGURES.forEach(this::register);
            if (metrics.pools().isEmpty()) {
                register(NODES_WANTED);
            }
        }
        Map<String, OfDeployment> named = new HashMap<>();
        metrics.deployments().forEach(each -> named.put(each.deployment().name(), each));
        Map<String, Double> reported = new HashMap<>();
        for (ProcessView process : metrics.processes()) {
            if (process.reportAgeMicros() >= 0) {
                reported.put(process.process().address(), process.reportAgeMicros() / 1e6);
            }
        }
        deployments = named;
        ages = reported;
        showRows();
        registerDecisions();
        count(metrics);
        pools.show(metrics.term(), metrics.pools().map(NodesStatus::pools).orElse(List.of()));
    }

    /** No controller runs in this process. */
    synchronized void hide() {
        if (latest != null) {
            gauges.forEach(registry::remove);
            gauges.clear();
            pools.hide();
            latest = null;
            deployments = Map.of();
            ages = Map.of();
            showRows();
        }
    }

    /** Existing rows need not be replaced: they read the latest values. */
    private void showRows() {
        byDeployment.forEach((figure, gauge) -> gauge.register(
                deployments.entrySet().stream()
                        .filter(each -> !Double.isNaN(value(figure, each.getValue())))
                        .map(Map.Entry::getKey)
                        .<Row<?>>map(
                                name -> Row.of(Tags.of("deployment", name), () -> value(figure, deployments.get(name))))
                        .toList(),
                false));
        reportAges.register(
                ages.keySet().stream()
                        .<Row<?>>map(node -> Row.of(Tags.of("node", node), () -> ages.getOrDefault(node, Double.NaN)))
                        .toList(),
                false);
    }

    private static double has(OfDeployment deployment, Bottleneck bottleneck) {
        return deployment.bottleneck().filter(bottleneck::equals).isPresent() ? 1 : 0;
    }

    private static double value(DeploymentFigure figure, @Nullable OfDeployment deployment) {
        return deployment == null ? Double.NaN : figure.value().applyAsDouble(deployment);
    }

    private void register(Figure figure) {
        gauges.add(Gauge.builder(figure.name(), () -> {
                    ClusterMetrics metrics = latest;
                    return metrics == null ? Double.NaN : figure.value().applyAsDouble(metrics);
                })
                .baseUnit(figure.unit().isEmpty() ? null : figure.unit())
                .description(figure.description())
                .register(registry));
    }

    /** Adds the controller's new decisions, which it counts from the beginning of its term. */
    private void count(ClusterMetrics metrics) {
        if (!metrics.term().equals(countedTerm)) {
            countedTerm = metrics.term();
            counted.clear();
        }
        metrics.decisions().forEach((cause, total) -> {
            long before = counted.getOrDefault(cause, 0L);
            if (total > before) { // answers may arrive out of order
                counted.put(cause, total);
                decisions(cause).increment((double) total - before);
            }
        });
    }

    /**
     * At 0, since a rate is known only for counters that were there before they rose. Servers never have most reasons, and their
     * registry may bill each series, so they get the rare ones when those occur.
     */
    private void registerDecisions() {
        List<DecisionReason> expected = deployments.keySet().stream().allMatch(isServer)
                ? List.of(DecisionReason.AS_WANTED)
                : List.of(DecisionReason.values());
        for (DecisionReason reason : expected) {
            decisions(new Cause(reason, true));
            decisions(new Cause(reason, false));
        }
    }

    private Counter decisions(Cause cause) {
        return Counter.builder("swell.decisions")
                .description("Changes of a deployment's target.")
                .tags("reason", cause.reason().code(), "direction", cause.isUp() ? "up" : "down")
                .register(registry);
    }
}
