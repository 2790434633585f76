package io.swell.controller.load.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.Reported;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.status.DecisionText;
import io.swell.controller.status.DelayText;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Examination;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The autoscaler on the reports of a server's nodes, second by second. A node has ten connections, and starts in 30 s. */
class ServerScalingTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final String GOAL = "slo.wait = 500ms";

    private final class Node {
        int backlog;
        int mostPerSecond = Integer.MAX_VALUE;
        boolean getsRequests = true;

        LoadSnapshot play(int number, int arrivals) {
            int most = Math.min(Math.min(mostPerSecond, hiddenLimit), databaseLimit / nodes.size());
            int answers = Math.min(backlog + arrivals, Math.min(most, (int) (connections / requestSeconds)));
            backlog += arrivals - answers;
            int open = backlog + (int) Math.ceil(answers * requestSeconds);
            int running = isRefused ? 0 : Math.min(arePolls ? open : connections, open);
            report(number, true, arePolls ? 0.02 : (double) running / connections, running, open - running, answers);
            return new LoadSnapshot(open - running, running, 0, 0, arrivals, answers);
        }
    }

    private final List<Node> nodes = new ArrayList<>(List.of(new Node()));
    private Autoscaler autoscaler = start(GOAL);
    private LoadSnapshot load = LoadSnapshot.ZERO;
    private long second;
    private int startingSeconds;
    private int mostNodes = Integer.MAX_VALUE;

    private double requestSeconds = 0.2;
    private int connections = 10;

    /** Answers a second of one node, and of all together. */
    private int hiddenLimit = Integer.MAX_VALUE;

    private int databaseLimit = Integer.MAX_VALUE;
    private double cpuSeconds;
    private boolean isSizeUnknown;
    private boolean isRefused;
    private boolean arePolls;
    private boolean nodesReport = true;

    private static SwellSettings settings(String policy) {
        return SwellSettings.fromConfig(ConfigFactory.parseString(
                        "swell.deployments.shop { server = true, autoscaling { max-replicas = 20, " + policy + " } }")
                .withFallback(ConfigFactory.defaultReference()));
    }

    private static Autoscaler start(String policy) {
        SwellSettings settings = settings(policy);
        Autoscaler started = new Autoscaler(settings.controller(), () -> 0);
        started.load().admit(Reported.A, true, true);
        started.deploy(settings.deployments().get(0), 0);
        return started;
    }

    private void report(int node, boolean hasReplica, double utilization, int running, int queued, int answers) {
        String pool = (running + queued == 0 ? Part.CPU : Part.CONNECTIONS).words();
        var progress = new ServerUse.Progress(answers, isRefused ? queued : 0, pool, arePolls ? running : 0);
        if (nodesReport) {
            autoscaler.observeServer(
                    new ServerUse(
                                    SHOP,
                                    ProcessId.of("node-" + node, 1),
                                    hasReplica,
                                    utilization,
                                    pool,
                                    running,
                                    queued,
                                    answers * cpuSeconds,
                                    progress,
                                    /* startSeconds= */ 0,
                                    /* sizeUnknown= */ false,
                                    Optional.empty())
                            .withUnknownSize(isSizeUnknown),
                    second * 1_000_000);
        }
    }

    /** Returns the highest target. */
    private int play(int seconds, int perSecond) {
        int most = 0;
        for (int i = 0; i < seconds; i++) {
            long now = ++second * 1_000_000;
            int used = (int) nodes.stream().filter(node -> node.getsRequests).count();
            load = load.withoutCounts();
            for (int number = 0; number < nodes.size(); number++) {
                Node node = nodes.get(number);
                load = load.plus(node.play(number, node.getsRequests ? (perSecond + number % used) / used : 0));
            }
            load = load.extrapolated(1_000_000);
            autoscaler
                    .load()
                    .record(
                            Reported.by(Reported.A, second)
                                    .names(0, "shop")
                                    .row(0, 1, load)
                                    .build(),
                            now);
            autoscaler.observeRunning(SHOP, nodes.size());
            autoscaler.decide(now);
            follow(Math.min(mostNodes, target()));
            most = Math.max(most, target());
        }
        return most;
    }

    private void follow(int target) {
        startingSeconds = target > nodes.size() ? startingSeconds + 1 : 0;
        while (startingSeconds >= 30 && nodes.size() < target) {
            nodes.add(new Node());
        }
        while (nodes.size() > target) {
            nodes.get(0).backlog += nodes.remove(nodes.size() - 1).backlog;
        }
    }

    private int target() {
        return autoscaler.target(SHOP);
    }

    /** What the status says of it. */
    private String delay() {
        SwellSettings settings = settings(GOAL);
        long now = second * 1_000_000;
        ReplicaFleet fleet =
                new ReplicaFleet(settings.controller(), Duration.ZERO, () -> "", new SplittableRandom(1), now);
        DeployedSpecs specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
        return DelayText.of(Diagnosis.of(new Examination(autoscaler, fleet, specs, now).of(SHOP)), "request");
    }

    private LoadAccount account() {
        return autoscaler.of(SHOP).account();
    }

    private ServerNodes.Summary summary() {
        return ((ServerNodes) account().capacity()).summary();
    }

    @Test
    void nodesFollowTheUseOfTheirFullestPart() {
        assertThat(play(120, 10)).isOne();

        assertThat(play(300, 200)).isGreaterThanOrEqualTo(5);
        assertThat(account().capacity().present()).isEqualTo(10);

        play(2 * 3_600, 10);
        assertThat(target()).isOne();
    }

    @Test
    void nodesOfUnknownSizeGetNoMoreCpuLoadThanOneHasBorne() {
        isSizeUnknown = true;
        cpuSeconds = 0.02;
        connections = 10_000;
        nodes.addAll(List.of(new Node(), new Node(), new Node()));
        autoscaler.adopt(SHOP, 4);

        assertThat(play(3_600, 100)).isEqualTo(4);
        assertThat(DecisionText.of(autoscaler.explain(SHOP, second * 1_000_000)))
                .startsWith("holds 4: the size of the nodes is unknown");

        play(900, 40);
        assertThat(target()).isEqualTo(2);

        isSizeUnknown = false;
        play(10, 40);
        assertThat(target()).isOne();
    }

    @Test
    void requestsThatWaitForAnotherServiceBuyNoNode() {
        connections = 10_000;
        play(60, 100);
        requestSeconds = 20;

        assertThat(play(300, 100)).isOne();
    }

    @Test
    void loadThatArrivesBeforeTheNodesReportsBuysNoNode() {
        nodesReport = false;
        connections = 10_000;
        requestSeconds = 20;

        assertThat(play(5, 100)).isOne();
    }

    @Test
    void aQueueForADatabaseThatGivesNoConnectionBuysNoNode() {
        play(60, 10);
        isRefused = true;
        databaseLimit = 0;

        assertThat(play(300, 10)).isOne();
        assertThat(summary().lacksConnections()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {GOAL, "policy = ongoing-requests", "policy = panic-window", "policy = target-tracking"})
    void eachStallGetsOneNodeWhichGoesWithIt(String policy) {
        autoscaler = start(policy + ", target-ongoing-requests = 7");
        play(120, 10);
        for (int stall = 0; stall < 3; stall++) {
            databaseLimit = 0;
            assertThat(play(5, 10)).as("a pause").isOne();
            assertThat(play(85, 10)).isEqualTo(2);
            assertThat(delay())
                    .isEqualTo(
                            "no request has succeeded for 90 s; they wait for a database connection or another pool");

            databaseLimit = Integer.MAX_VALUE;
            assertThat(play(30, 10)).isEqualTo(2);
            assertThat(play(60, 10)).isOne();
            assertThat(account().calls().usual().recentSeconds()).isBetween(0.19, 0.21);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GOAL, "policy = ongoing-requests", "policy = panic-window", "policy = target-tracking"})
    void aNodeWhoseConnectionsHaveLeakedGetsOneBesideIt(String policy) {
        autoscaler = start(policy + ", target-ongoing-requests = 7");
        play(120, 10);
        nodes.get(0).mostPerSecond = 0;

        assertThat(play(600, 10)).isEqualTo(2);
        assertThat(nodes).hasSize(2);
        assertThat(account().capacity().present()).isEqualTo(10);
        assertThat(delay()).startsWith("no request succeeds at node-0");
    }

    @Test
    void knowsWhatRequestsWaitForBeforeTheirNodeCountsAsStalled() {
        play(60, 10);
        databaseLimit = 0;
        play(5, 10);

        assertThat(summary().stalled()).isEmpty();
        assertThat(account().capacity().awaited()).isEqualTo(Part.CONNECTIONS);
    }

    @Test
    void aControllerThatTakesOverInAStallRecognizesIt() {
        databaseLimit = 0;
        play(10, 10);

        assertThat(account().slowdown()).isEqualTo(Slowdown.STALLED);
    }

    @Test
    void requestsThatStaySlowAfterASilenceAreDemand() {
        play(120, 10);
        databaseLimit = 0;
        play(4, 10);
        databaseLimit = Integer.MAX_VALUE;
        requestSeconds = 4;

        assertThat(play(16, 10)).isGreaterThan(1);
        assertThat(account().slowdown()).isEqualTo(Slowdown.FULL_IN_JVM);
    }

    @Test
    void aSlowerPageIsNoBottleneck() {
        requestSeconds = 0.01;
        play(30, 10);
        requestSeconds = 0.5;
        mostNodes = 1;
        play(60, 70);
        assertThat(account().bottleneck().finding()).as("it looks like one").isPresent();

        mostNodes = 4;
        for (int i = 0; i < 200; i++) {
            play(1, 70);
            assertThat(account().slowdown()).isNotIn(Slowdown.STALLED, Slowdown.FULL_BEHIND);
            assertThat(account().finding()).isEmpty();
        }
    }

    @Test
    void aFullDatabaseIsABottleneckOnceANodeHasFailedToHelp() {
        requestSeconds = 0.01;
        databaseLimit = 20;
        play(30, 10);
        mostNodes = 1;
        play(60, 70);
        assertThat(account().slowdown()).isNotIn(Slowdown.STALLED, Slowdown.FULL_BEHIND);

        mostNodes = 2;
        play(70, 70);
        assertThat(account().slowdown()).isEqualTo(Slowdown.FULL_BEHIND);
    }

    @Test
    void anUnknownLimitOfEachNodeGetsOneNodeAtATimeWhileItsLoadLasts() {
        connections = 1_000_000;
        hiddenLimit = 40;
        play(60, 10);

        assertThat(play(40, 100)).isEqualTo(2);
        assertThat(delay()).contains("nothing that Swell measures is full");
        assertThat(play(900, 100)).isEqualTo(3);
        assertThat(nodes).hasSize(3).allMatch(node -> node.backlog == 0);

        play(120, 10);
        assertThat(target()).isOne();
    }

    @Test
    void anUnknownLimitOfAllNodesGetsOnlyOne() {
        connections = 1_000_000;
        databaseLimit = 40;
        play(60, 10);

        assertThat(play(900, 100)).isEqualTo(2);
    }

    @Test
    void aQueueBesideAnIdleNodeIsNamedAfterHalfAMinute() {
        autoscaler = start(GOAL + ", min-replicas = 2");
        mostNodes = 2;
        nodes.add(new Node());
        nodes.get(1).getsRequests = false;

        play(20, 60);
        assertThat(summary().overloaded()).isEmpty();
        play(30, 60);

        assertThat(summary().overloaded()).contains(ProcessId.of("node-0", 1));
        assertThat(summary().curable()).isZero();
    }

    @Test
    void anIdleNodeWithoutAReplicaIsNoSignOfABadBalancer() {
        mostNodes = 1;
        for (int i = 0; i < 120; i++) {
            report(1, false, 0, 0, 0, 0);
            play(1, 60);
        }

        assertThat(summary().overloaded()).isEmpty();
        assertThat(target()).isGreaterThan(1);
    }

    @Test
    void afterALoadTheStatusStillNamesItsLimit() {
        play(60, 10);
        play(20, 0);

        assertThat(summary().fullest()).isEqualTo(Part.CPU);
        assertThat(summary().limit()).isEqualTo(Part.CONNECTIONS);
    }

    @Test
    void aNodeThatHasGoneIsForgotten() {
        report(1, true, 0.5, 5, 0, 25);
        play(15, 10);

        assertThat(summary().busy()).isEqualTo(0.2);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "5, true", "0, false", "5, false"})
    void onlyLongPollsAreNeitherAStallNorAPile(int otherAnswers, boolean onPurpose) {
        connections = 100_000;
        play(60, 20);
        arePolls = onPurpose;
        hiddenLimit = otherAnswers;

        assertThat(play(40, 20)).isEqualTo(onPurpose || otherAnswers == 0 ? 1 : 2);
        assertThat(delay().isEmpty()).isEqualTo(onPurpose);
    }

    @Test
    void aBurstOfLongPollsIsNotTakenForAsManyOrdinaryRequests() {
        play(300, 10);
        arePolls = true;
        hiddenLimit = 0;

        assertThat(List.of(play(5, 100), play(20, 0))).containsOnly(1);
    }
}
