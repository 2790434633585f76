package io.swell.controller.nodes;

import static io.swell.controller.diagnosis.Seen.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.bottleneck.Bottleneck;
import io.swell.controller.cure.Remedy;
import io.swell.controller.deploy.applied.AppliedPools;
import io.swell.controller.diagnosis.Cause;
import io.swell.controller.diagnosis.Diagnoses;
import io.swell.controller.diagnosis.Seen;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.load.Reported;
import io.swell.controller.pace.ReportPace;
import io.swell.controller.slots.Slowdown;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ServerStatus;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.HostUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives the real readers the evidence of each cause, and of each pair of causes. A server has three nodes and a target of six. A fifth of
 * its requests are late, and its throughput does not rise. Page and doctor read the status.
 */
class OneDiagnosisTest {

    private enum Nodes {
        HELP,
        MAY_HELP,
        DO_NOT_HELP
    }

    /** @param words of the advice */
    private record Row(
            Cause cause, String code, Nodes nodes, String bottleneck, String words, Consumer<Seen> evidence) {

        @Override
        public String toString() {
            return cause.name();
        }
    }

    private static final String SHOP_CONFIG =
            "deployments.shop { server = true, autoscaling { slo.wait = 500ms, max-replicas = 6, policy = ongoing-requests, target-ongoing-requests = 1, upscale-delay = 0s, look-back-period = 2s } }";
    private static final String BEHIND = "behind-handler";

    /** Of two causes, the earlier one counts. */
    private static final List<Row> TABLE = List.of(
            new Row(
                    Cause.HEAP,
                    "heap",
                    Nodes.DO_NOT_HELP,
                    "",
                    "larger heap",
                    seen -> seen.hosts.add(1, new HostUse(1, 1, true, 0, 0, List.of()).withPaused(0.5))),
            new Row(
                    Cause.UNEVEN,
                    "balancer",
                    Nodes.DO_NOT_HELP,
                    "",
                    "least requests",
                    seen -> seen.overloaded = Optional.of("a")),
            new Row(Cause.CPU, "cpu", Nodes.HELP, "processors", "more CPU", seen -> seen.slowdown = Slowdown.CPU),
            new Row(
                    Cause.NO_CONNECTIONS,
                    "connections",
                    Nodes.DO_NOT_HELP,
                    BEHIND,
                    "cannot open",
                    seen -> seen.lacksConnections = true),
            new Row(
                    Cause.LEAK,
                    "connections",
                    Nodes.DO_NOT_HELP,
                    BEHIND,
                    "do not come back",
                    seen -> seen.present = Optional.of(Seen.peak(new Remedy.Leak(5, 10)))),
            new Row(
                    Cause.STALLED,
                    "unknown",
                    Nodes.MAY_HELP,
                    BEHIND,
                    "look for a lock",
                    seen -> seen.silentSeconds = 15),
            new Row(
                    Cause.DATABASE,
                    "database",
                    Nodes.DO_NOT_HELP,
                    BEHIND,
                    "hot row",
                    seen -> seen.present = Optional.of(Seen.peak(new Remedy.FullDatabase(10, Seen.HELD)))),
            new Row(Cause.BEHIND_HANDLER, "unknown", Nodes.DO_NOT_HELP, BEHIND, "widen the limit", seen -> {
                seen.slowdown = Slowdown.FULL_BEHIND;
                seen.plateau = Seen.flat(OptionalInt.of(4));
            }),
            new Row(
                    Cause.PILE_UP,
                    "unknown",
                    Nodes.MAY_HELP,
                    BEHIND,
                    "look for a lock",
                    seen -> seen.slowdown = Slowdown.UNEXPLAINED),
            new Row(
                    Cause.SLOW_REQUESTS,
                    "unknown",
                    Nodes.MAY_HELP,
                    BEHIND,
                    "slow partner",
                    seen -> seen.misses = Seen.missing(200, 500)),
            new Row(
                    Cause.WARMING,
                    "threads",
                    Nodes.HELP,
                    BEHIND,
                    "add nodes",
                    seen -> seen.slowdown = Slowdown.WARMING),
            new Row(
                    Cause.FULL_IN_JVM,
                    "threads",
                    Nodes.HELP,
                    BEHIND,
                    "add nodes",
                    seen -> seen.slowdown = Slowdown.FULL_IN_JVM),
            new Row(Cause.QUEUED, "threads", Nodes.HELP, BEHIND, "add nodes", seen -> {}));

    static List<Arguments> pairs() {
        List<Arguments> pairs = new ArrayList<>();
        for (int first = 0; first < TABLE.size(); first++) {
            for (Row second : TABLE.subList(first, TABLE.size())) {
                pairs.add(Arguments.of(TABLE.get(first), second));
            }
        }
        return pairs;
    }

    @Test
    void theTableHasEveryCause() {
        assertThat(TABLE).extracting(Row::cause).containsExactly(Cause.values());
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void allReadersGiveTheSameAnswer(Row first, Row second) {
        PooledCluster cluster = new PooledCluster(SHOP_CONFIG);
        for (String name : List.of("a", "b", "c")) {
            cluster.outside.add(
                    new SimulatedHost("", name, 1, new ResourceAmounts(Map.of(ResourceAmounts.SERVER, 1.0))));
        }
        cluster.autoscale(SHOP, 3);
        cluster.autoscaler.load().admit(Reported.A, true, true);
        for (int report = 1; report <= 5; report++) {
            LoadSnapshot queue = new LoadSnapshot(100, 0, 0, 0, 100, 0).extrapolated(cluster.now);
            cluster.autoscaler
                    .load()
                    .record(
                            Reported.by(Reported.A, report)
                                    .names(0, "shop")
                                    .row(0, 1, queue)
                                    .build(),
                            cluster.now);
            cluster.run(1);
        }
        Seen seen = new Seen();
        seen.config = cluster.settings.deployments().get(0);
        seen.misses = Seen.missing(200, 0);
        seen.queuedAt = Part.THREADS;
        seen.plateau = Seen.flat(OptionalInt.empty());
        second.evidence().accept(seen);
        first.evidence().accept(seen);
        // Requests that hang do not wait for a CPU, however full it is.
        Row expected = first.cause() == Cause.CPU && second.cause() == Cause.STALLED ? second : first;
        boolean haveNodesFailed = seen.plateau.orElseThrow().usefulReplicas().isPresent()
                && expected.bottleneck().equals(BEHIND);

        StatusBoard board = boardWithVerdict(cluster, seen);
        DeploymentStatus status = board.deployment(SHOP, cluster.now).status().orElseThrow();
        Cure cure = status.more().remedies().orElseThrow().cures().get(0);
        ServerStatus server = status.more().server().orElseThrow();
        ServerStatus.Verdict verdict = server.verdict().orElseThrow();
        Optional<Bottleneck> metric = board.metrics(cluster.now, new ReportPace(Duration.ofSeconds(1), 0))
                .deployments()
                .get(0)
                .bottleneck();

        assertThat(status.degraded()).isTrue();
        assertThat(List.of(status.more().lateness().orElseThrow().cause(), cure.cause()))
                .containsOnly(expected.code());
        assertThat(cure.current()).isTrue();
        assertThat(cure.sentence()).contains(expected.words());
        assertThat(List.of(cure.nodesHelp(), !verdict.sentence().contains("would probably not help")))
                .containsOnly(expected.nodes() != Nodes.DO_NOT_HELP);
        assertThat(verdict.notes().toString().contains("overloaded or stalled"))
                .as("the verdict doubts its number")
                .isEqualTo(expected.nodes() != Nodes.HELP && expected.cause() != Cause.UNEVEN);
        assertThat(metric.map(Bottleneck::code).orElse("")).isEqualTo(expected.bottleneck());
        if (seen.silentSeconds == 0) {
            assertThat(status.performance().orElseThrow().bottleneck()).isEqualTo(expected.bottleneck());
            assertThat(status.performance().orElseThrow().diagnosis().contains("nodes do not help"))
                    .isEqualTo(expected.nodes() == Nodes.DO_NOT_HELP
                            && expected.bottleneck().equals(BEHIND));
        }
        assertThat(List.of(server.wanted(), 3 + wantedOfPool(cluster, seen)))
                .as("for an HPA, and for the planner")
                .containsOnly(haveNodesFailed ? 4 : 6);
    }

    private static StatusBoard boardWithVerdict(PooledCluster cluster, Seen seen) {
        NodeScaler nodes = plan(cluster, seen, List.of(), 310);
        return new StatusBoard(
                new Term(1, 1),
                cluster.autoscaler,
                cluster.fleet,
                nodes,
                new AppliedPools(List.of()),
                specsOf(cluster),
                0);
    }

    /** The nodes that the planner wants beside the three. */
    private static int wantedOfPool(PooledCluster cluster, Seen seen) {
        List<NodePoolConfig> pools = new PooledCluster(
                        "node-pools.general { provider = external, resources.cpu = 1, max-nodes = 9, spare = 0 }\n"
                                + SHOP_CONFIG)
                .settings.nodePools();
        return plan(cluster, seen, pools, 10)
                .planner()
                .status()
                .orElseThrow()
                .pools()
                .get(0)
                .wanted();
    }

    private static NodeScaler plan(PooledCluster cluster, Seen seen, List<NodePoolConfig> pools, int seconds) {
        NodeScaler nodes = new NodeScaler(
                pools,
                cluster.autoscaler,
                cluster.fleet,
                specsOf(cluster),
                new Diagnoses(id -> seen.symptoms()),
                cluster.now);
        for (int second = 0; second < seconds; second++) {
            cluster.now += 1_000_000;
            nodes.plan(cluster.now);
        }
        return nodes;
    }

    private static DeployedSpecs specsOf(PooledCluster cluster) {
        return new DeployedSpecs(cluster.settings.deployments(), List.of(), Map.of());
    }
}
