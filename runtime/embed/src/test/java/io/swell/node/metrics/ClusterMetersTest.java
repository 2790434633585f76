package io.swell.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.controller.decision.DecisionReason;
import io.swell.controller.decision.QueueLimits;
import io.swell.controller.load.ProcessView;
import io.swell.controller.nodes.planning.NodeDemand;
import io.swell.controller.status.ClusterMetrics;
import io.swell.controller.status.ClusterMetrics.Cause;
import io.swell.controller.status.ClusterMetrics.OfDeployment;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Timeline;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.shared.protocol.Term;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Meters of the whole cluster, which only the node with the controller has. */
class ClusterMetersTest {

    private static final Cause COLD_START = new Cause(DecisionReason.COLD_START, true);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ClusterMeters meters = new ClusterMeters(registry, "shop"::equals);

    @Test
    void serversGetTheCounterOfARareDecisionWhenItOccurs() {
        meters.show(metrics(1, 0, "shop"));
        assertThat(registry.get("swell.decisions").counters()).hasSize(2);

        meters.show(metrics(1, 3, "shop"));
        assertThat(decisions()).isEqualTo(3);

        meters.show(metrics(1, 3, "shop", "echo"));
        assertThat(registry.get("swell.decisions").counters()).hasSize(2 * DecisionReason.values().length);
    }

    @Test
    void aNodeThatIsGoneLeavesNoSeriesInARegistryWithCommonTags() {
        registry.config().commonTags("application", "shop");
        var nested = new ClusterMeters(
                new CompositeMeterRegistry().add(new CompositeMeterRegistry().add(registry)), "shop"::equals);
        ClusterMetrics before = metrics(1, 0, "shop");
        nested.show(before);
        assertThat(registry.find("swell.report.age").gauges()).hasSize(1);

        nested.show(new ClusterMetrics(
                before.term(), 0, before.nodes(), before.deployments(), List.of(), Map.of(), Optional.empty()));

        assertThat(registry.find("swell.report.age").gauges()).isEmpty();
    }

    @Test
    void showsTheLatestTargetsDeploymentsAndReportAges() {
        meters.show(metrics(1, 3, "echo", "gone"));
        meters.show(metrics(1, 5, "echo", "new"));

        assertThat(registry.get("swell.replicas.target")
                        .tag("deployment", "echo")
                        .gauge()
                        .value())
                .isEqualTo(5);
        assertThat(deployments()).containsExactlyInAnyOrder("echo", "new");
        assertThat(registry.get("swell.report.age")
                        .tag("node", "10.0.0.1:25520")
                        .gauge()
                        .value())
                .isEqualTo(2);
        assertThat(registry.find("swell.report.age").gauges())
                .as("a node that never reported has no age")
                .hasSize(1);
    }

    /** Gauges of the same deployment on two nodes would count twice in a sum. */
    @Test
    void removesAllGaugesWhenTheControllerFailsOver() {
        meters.show(metrics(1, 3, "echo"));
        meters.hide();
        assertThat(registry.getMeters())
                .extracting(meter -> meter.getId().getName())
                .containsOnly("swell.decisions");

        meters.show(metrics(3, 4, "echo"));
        assertThat(registry.get("swell.controller.term").gauge().value()).isEqualTo(3);
    }

    @Test
    void addsTheDecisionsOfEachControllerThoughEachCountsFromZero() {
        meters.show(metrics(1, 3, "echo"));
        meters.show(metrics(1, 5, "echo"));
        assertThat(decisions()).isEqualTo(5);
        meters.hide();
        meters.show(metrics(4, 2, "echo"));
        assertThat(decisions()).isEqualTo(7);
    }

    /** A rate is known only for counters that were there before they rose. */
    @Test
    void countsDecisionsFromZeroForEachReason() {
        meters.show(metrics(1, 0, "echo"));
        assertThat(decisions()).isZero();
    }

    /** With two scrapers at the same time, the older answer may arrive last. */
    @Test
    void anOlderAnswerThatArrivesLateLowersNoCounter() {
        meters.show(metrics(1, 5, "echo"));
        meters.show(metrics(1, 3, "echo"));
        assertThat(decisions()).isEqualTo(5);
        meters.show(metrics(1, 6, "echo"));
        assertThat(decisions()).isEqualTo(6);
    }

    @Test
    void showsTheWantedNodesOfEachPoolInsteadOfOneNumberForAll() {
        ClusterMetrics plain = metrics(1, 3, "echo");
        meters.show(plain);
        assertThat(registry.get("swell.nodes.wanted").gauge().getId().getTags()).isEmpty();
        meters.hide();

        Usage none = Usage.of(0, 0, 0, Map.of(), 0, 0, 0, 0);
        PoolStatus gpu = new PoolStatus(
                "gpu",
                "external",
                0,
                9,
                1,
                7,
                0,
                0,
                "",
                List.of(),
                List.of(),
                none,
                Timeline.EMPTY,
                Optional.empty(),
                Optional.empty(),
                /* reason= */ "");
        meters.show(new ClusterMetrics(
                plain.term(),
                0,
                plain.nodes(),
                List.of(),
                List.of(),
                Map.of(),
                Optional.of(new NodesStatus(List.of(gpu), List.of(), List.of()))));

        assertThat(registry.get("swell.nodes.wanted").gauges()).hasSize(1);
        assertThat(registry.get("swell.nodes.wanted").tag("pool", "gpu").gauge().value())
                .isEqualTo(7);
    }

    /** @param number target of each deployment, and how often the controller has decided */
    private static ClusterMetrics metrics(long term, int number, String... deployments) {
        return new ClusterMetrics(
                new Term(term, 1),
                10,
                NodeDemand.known(2, 3),
                Stream.of(deployments)
                        .map(name -> new OfDeployment(
                                new DeploymentId(name),
                                0,
                                0,
                                number,
                                number,
                                0,
                                true,
                                false,
                                false,
                                OptionalDouble.empty(),
                                QueueLimits.NONE,
                                Optional.empty(),
                                40,
                                0.5,
                                Optional.empty()))
                        .toList(),
                List.of(
                        new ProcessView(new ProcessId("10.0.0.1:25520", 1), ProcessView.State.REPORTING, 2_000_000, 1),
                        new ProcessView(new ProcessId("10.0.0.2:25520", 2), ProcessView.State.EXPECTED, -1, 0)),
                Map.of(COLD_START, (long) number),
                Optional.empty());
    }

    private List<String> deployments() {
        return registry.find("swell.replicas.target").gauges().stream()
                .map(gauge -> String.valueOf(gauge.getId().getTag("deployment")))
                .toList();
    }

    private double decisions() {
        return registry.get("swell.decisions")
                .tags("reason", "cold_start", "direction", "up")
                .counter()
                .count();
    }
}
