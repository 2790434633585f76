package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.cli.doctor.RunningCluster;
import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.Effects;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.SickReplica;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.load.account.RecentMisses.Counts;
import io.swell.controller.load.bottleneck.Bottleneck;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.chain.Link;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.status.StatusBoard;
import io.swell.controller.status.cure.Findings;
import io.swell.controller.status.cure.Peak;
import io.swell.controller.status.cure.Remedy;
import io.swell.controller.status.diagnosis.Cause;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.controller.status.diagnosis.Vitals;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.page.view.RowView;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.Part;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.ServerStatus;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.testsupport.Shares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives the real readers the evidence of each cause, and of each pair of causes. A server has three nodes and a target of six. A fifth of
 * its requests are late, and its throughput does not rise.
 */
class OneDiagnosisTest {

    private enum Nodes {
        HELP,
        MAY_HELP,
        DO_NOT_HELP
    }

    /** @param words of the advice */
    private record Row(
            Cause cause, String code, Nodes nodes, String bottleneck, String words, Consumer<Evidence> evidence) {

        @Override
        public String toString() {
            return cause.name();
        }
    }

    private static final String SHOP_CONFIG =
            "deployments.shop { server = true, autoscaling { slo.wait = 500ms, max-replicas = 6, policy = ongoing-requests, target-ongoing-requests = 1, upscale-delay = 0s, look-back-period = 2s } }";
    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final String BEHIND = "behind-handler";

    /** Of two causes, the earlier one counts. */
    private static final List<Row> TABLE = List.of(
            new Row(
                    Cause.HEAP,
                    "heap",
                    Nodes.DO_NOT_HELP,
                    "",
                    "larger heap",
                    seen -> seen.hosts.add(1, new HostUse(1, 1, true, 0, 0, List.of()).withPauses(0.5, 0))),
            new Row(
                    Cause.UNEVEN,
                    "balancer",
                    Nodes.DO_NOT_HELP,
                    "",
                    "least requests",
                    seen -> seen.overloaded = Optional.of("a")),
            new Row(
                    Cause.DISPATCHER,
                    "dispatcher",
                    Nodes.HELP,
                    "",
                    "a dispatcher of their own",
                    seen -> seen.hosts.add(
                            1,
                            new HostUse(
                                    1,
                                    0.1,
                                    false,
                                    0,
                                    0,
                                    List.of(Shares.withoutCalls(SHOP, 1, 0.1, false, 0)
                                            .lackingThreads())))),
            new Row(Cause.CPU, "cpu", Nodes.HELP, "processors", "more CPU", seen -> seen.slowdown = Slowdown.CPU),
            new Row(
                    Cause.NETWORK,
                    "network",
                    Nodes.DO_NOT_HELP,
                    BEHIND,
                    "check that all nodes answer",
                    seen -> seen.forNetwork = true),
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
                    seen -> seen.present = Optional.of(Evidence.peak(new Remedy.Leak(5, 10)))),
            new Row(
                    Cause.CALLEE,
                    "callee",
                    Nodes.DO_NOT_HELP,
                    BEHIND,
                    "shop waits for ledger, which is at max-replicas",
                    seen -> seen.link = Optional.of(new Link(new DeploymentId("ledger"), Link.Limit.MAX_REPLICAS))),
            new Row(Cause.STUCK, "actor", Nodes.MAY_HELP, BEHIND, "is stuck", seen -> seen.add(ServingState.STUCK)),
            new Row(
                    Cause.SUSPECT,
                    "actor",
                    Nodes.MAY_HELP,
                    BEHIND,
                    "is suspect",
                    seen -> seen.add(ServingState.SUSPECT)),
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
                    seen -> seen.present = Optional.of(Evidence.peak(new Remedy.FullDatabase(10, Evidence.HELD)))),
            new Row(Cause.BEHIND_HANDLER, "unknown", Nodes.DO_NOT_HELP, BEHIND, "widen the limit", seen -> {
                seen.slowdown = Slowdown.FULL_BEHIND;
                seen.plateau = Evidence.flat(OptionalInt.of(4));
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
                    seen -> seen.misses = Evidence.missing(200, 500)),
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
        Evidence seen = new Evidence();
        second.evidence().accept(seen);
        first.evidence().accept(seen);
        // Requests that hang do not wait for a CPU, however full it is.
        Row expected = first.cause() == Cause.CPU && second.cause() == Cause.STALLED ? second : first;
        boolean haveNodesFailed = seen.plateau.orElseThrow().usefulReplicas().isPresent()
                && expected.bottleneck().equals(BEHIND);

        Shop cluster = new Shop("", seen).run(310);
        StatusBoard board = cluster.board;
        DeploymentStatus status = board.deployment(SHOP, cluster.now).status().orElseThrow();
        Cure cure = status.remedies().orElseThrow().cures().get(0);
        ServerStatus server = status.server().orElseThrow();
        ServerStatus.Verdict verdict = server.verdict().orElseThrow();
        Optional<Bottleneck> metric = board.metrics(cluster.now, new ReportPace(Duration.ofSeconds(1), 0))
                .deployments()
                .get(0)
                .bottleneck();

        assertThat(status.degraded()).isTrue();
        assertThat(List.of(status.lateness().orElseThrow().cause(), cure.cause()))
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
        assertThat(List.of(server.wanted(), 3 + wantedOfPool(seen)))
                .as("for an HPA, and for the planner")
                .containsOnly(haveNodesFailed ? 4 : 6);
        pageAndDoctorAgree(DeploymentView.of(status), expected);
    }

    /** The page of one deployment prints its cures as they are, while the list and the doctor choose among the sentences. */
    private static void pageAndDoctorAgree(DeploymentView shop, Row expected) {
        String cure = shop.cures().get(0).sentence();
        RowView row = RowView.of(shop, 77, 0.2);
        List<String> findings = RunningCluster.findings(
                new DeploymentsView(List.of(shop), List.of(), null, List.of(), List.of(), /* onlyController= */ null),
                List.of());

        assertThat(row.needsAttention()).isTrue();
        assertThat(row.why()).startsWith(shop.detail());
        // Behind an unknown cause, the late requests may still wait for a thread.
        Stream.of(Part.values())
                .filter(part -> part != Part.UNKNOWN && part.code().equals(expected.code()))
                .forEach(part -> assertThat(shop.detail()).contains(part == Part.CALLEE ? "ledger" : part.awaited()));
        assertThat(findings)
                .isNotEmpty()
                .allSatisfy(finding -> assertThat(finding).endsWith(cure));
    }

    /** The nodes that the planner wants beside the three. */
    private static int wantedOfPool(Evidence seen) {
        Shop shop = new Shop(
                "node-pools.general { provider = external, resources.cpu = 1, max-nodes = 9, spare = 0 }", seen);
        return shop.run(15)
                .cycle
                .nodes()
                .planner()
                .status()
                .orElseThrow()
                .pools()
                .get(0)
                .wanted();
    }

    /** What the detectors have found, for a row to change. */
    private static final class Evidence {

        static final Remedy.Held HELD = new Remedy.Held(0.5, 0.05, List.of());

        final ProcessorUse hosts = new ProcessorUse(SHOP);
        Optional<Counts> misses = missing(200, 0);
        double silentSeconds;
        boolean forNetwork;
        Optional<Link> link = Optional.empty();
        Slowdown slowdown = Slowdown.NONE;
        Optional<Symptoms.Plateau> plateau = flat(OptionalInt.empty());
        Optional<String> overloaded = Optional.empty();
        boolean lacksConnections;
        Optional<Peak> present = Optional.empty();
        final List<SickReplica> sick = new ArrayList<>();

        void add(ServingState state) {
            sick.add(new SickReplica(new ReplicaId(SHOP, "a"), "a:2551", new Sickness(state, "why"), 10, false));
        }

        static Optional<Symptoms.Plateau> flat(OptionalInt usefulReplicas) {
            return Optional.of(new Symptoms.Plateau(window(10), window(100), usefulReplicas));
        }

        static ThroughputWindow window(int atOnce) {
            return new ThroughputWindow(20, 1_540, 1_540, 0, 0, 20.0 * atOnce, false);
        }

        /** Of 1,000 requests. */
        static Optional<Counts> missing(int late, int unexplained) {
            Optional<Unexplained> slow = Optional.of(new Unexplained(SHOP, unexplained, 0, "GET /", 2, 0.1));
            return Optional.of(
                    new Counts(1_000, late, unexplained, 0, false, true, slow.filter(any -> unexplained > 0)));
        }

        static Peak peak(Remedy remedy) {
            return new Peak("size", 10, 1, 1_800_000_000_000L, Optional.empty(), remedy);
        }

        Symptoms symptoms(DeploymentConfig config) {
            Symptoms.NodeSize size = new Symptoms.NodeSize(10, Part.THREADS, false, false);
            return new Symptoms(
                    config,
                    misses,
                    Optional.of(window(100)),
                    new Symptoms.Waits(0, Part.THREADS, Part.UNKNOWN, silentSeconds, link, forNetwork),
                    slowdown,
                    plateau,
                    hosts,
                    Optional.of(new Symptoms.Server(3, 1, 2, overloaded, Optional.empty(), lacksConnections, size)),
                    new Findings(present, List.of(), Findings.NONE.connections(), Double.POSITIVE_INFINITY),
                    sick,
                    Vitals.SOUND);
        }
    }

    /** A real cycle, with three hosts whose replicas start immediately, and 100 queued requests. */
    private static final class Shop implements Effects {

        private static final ProcessId CALLER = new ProcessId("a:2551", 1);

        final ControlCycle cycle;
        final StatusBoard board;
        long now;

        private final Autoscaler autoscaler;
        private final ReplicaFleet fleet;
        private final Map<ProcessId, List<ObservedReplica>> hosts = new LinkedHashMap<>();
        private int replicas;

        Shop(String pools, Evidence seen) {
            SwellSettings settings =
                    SwellSettings.fromConfig(ConfigFactory.parseString("swell {" + pools + "\n" + SHOP_CONFIG + "}")
                            .withFallback(ConfigFactory.defaultReference()));
            DeploymentConfig config = settings.deployments().get(0);
            DeployedSpecs specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
            autoscaler = new Autoscaler(settings.controller(), () -> 0);
            fleet = new ReplicaFleet(
                    settings.controller(), Duration.ofSeconds(3), () -> "r" + ++replicas, new SplittableRandom(1), 0);
            cycle = new ControlCycle(settings, specs, autoscaler, fleet, detectors -> id -> seen.symptoms(config), 0);
            board = new StatusBoard(
                    new Term(1, 1),
                    autoscaler,
                    fleet,
                    cycle.nodes(),
                    cycle.diagnoses(),
                    cycle.verdicts(),
                    new AppliedPools(List.of()),
                    specs,
                    0);
            autoscaler.deploy(config, 0);
            autoscaler.adopt(SHOP, 3);
            autoscaler.load().admit(CALLER, true, true);
            fleet.deploy(
                    SHOP,
                    new ReplicaTemplate("1", config.resources(), config.gracefulShutdownTimeout(), "1", false, true));
            List.of("a", "b", "c").forEach(name -> hosts.put(new ProcessId(name + ":2551", 1), List.of()));
            fleet.hostsExpected(hosts.keySet());
        }

        Shop run(int seconds) {
            for (int second = 1; second <= seconds; second++) {
                now += 1_000_000;
                report(second);
                cycle.settle(now, this);
            }
            return this;
        }

        private void report(long sequence) {
            ResourceAmounts offered = new ResourceAmounts(Map.of(ResourceAmounts.SERVER, 1.0));
            hosts.forEach((host, running) -> fleet.hostReported(
                    new HostChanges(
                            host,
                            HostChanges.EVERYTHING,
                            sequence,
                            offered,
                            false,
                            running,
                            List.of(),
                            Optional.empty(),
                            Optional.empty()),
                    now));
            LoadColumns load = LoadColumns.ofSize(1);
            load.set(0, 0, 1, new LoadSnapshot(100, 0, 0, 0, 100, 0).extrapolated(now));
            String[] names = {SHOP.name()};
            autoscaler
                    .load()
                    .record(
                            new MetricsReport(
                                    CALLER, sequence, 0, 0, 1, 0, Term.NONE, 0, false, 0, names, PackedLoad.of(load)),
                            now);
        }

        @Override
        public void replica(ReplicaOperation order) {
            if (order instanceof ReplicaOperation.Start) {
                hosts.put(
                        order.host(),
                        List.of(new ObservedReplica(
                                order.replica(),
                                "1",
                                ReplicaPhase.RUNNING,
                                "",
                                null,
                                OptionalInt.empty(),
                                0,
                                "",
                                false,
                                "",
                                false,
                                false,
                                Optional.empty(),
                                MessageFindings.NONE,
                                false,
                                RouteeTraits.PLAIN)));
            }
        }

        @Override
        public void node(NodeCommand command) {}
    }
}
