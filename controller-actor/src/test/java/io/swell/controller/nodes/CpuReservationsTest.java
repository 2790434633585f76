package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.testsupport.Shares;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments d0, d1… have one replica of five slots, which declares one processor. */
class CpuReservationsTest {

    private static final String POOL =
            "node-pools.general { resources.cpu = 2, max-nodes = 30, spare = 0, keep-empty = 10s }\n";
    private static final ProcessId CALLER = new ProcessId("caller:2551", 1);

    private PooledCluster cluster = new PooledCluster("");
    private String[] names = {};
    private long[] integrals = {};
    private long[] answers = {};
    private boolean areAnswered;
    private long sequence;

    private void start(int deployments, String hocon) {
        names = IntStream.range(0, deployments).mapToObj(i -> "d" + i).toArray(String[]::new);
        cluster = new PooledCluster(IntStream.range(0, deployments)
                        .mapToObj(i -> "deployments.d" + i + ".autoscaling {}\n")
                        .collect(Collectors.joining())
                + "deployment-defaults.autoscaling.max-replicas = 1\n" + hocon);
        connect();
    }

    private void connect() {
        integrals = new long[names.length];
        answers = new long[names.length];
        sequence = 0;
        for (String name : names) {
            cluster.autoscaler.order(new DeploymentId(name), null, cluster.now);
        }
        cluster.autoscaler.load().admit(CALLER, true, true);
    }

    /** @param running by deployment, its requests in service */
    private void play(int seconds, IntUnaryOperator running) {
        for (int second = 0; second < seconds; second++) {
            LoadColumns columns = LoadColumns.ofSize(names.length);
            for (int i = 0; i < names.length; i++) {
                long[] counters = new long[LoadCounters.REPORTED];
                counters[LoadCounters.RUNNING] = running.applyAsInt(i);
                counters[LoadCounters.RUNNING_MICROS] = integrals[i];
                counters[LoadCounters.ARRIVALS] = areAnswered ? answers[i] + counters[LoadCounters.RUNNING] : 0;
                counters[LoadCounters.COMPLETIONS] = answers[i];
                answers[i] += areAnswered ? counters[LoadCounters.RUNNING] : 0;
                integrals[i] += counters[LoadCounters.RUNNING] * Times.SECOND;
                columns.set(i, i, 1, new LoadSnapshot(counters));
            }
            MetricsReport report = new MetricsReport(
                    CALLER,
                    sequence + 1,
                    sequence++,
                    0,
                    1,
                    cluster.now,
                    Term.NONE,
                    0,
                    false,
                    0,
                    names,
                    PackedLoad.of(columns));
            cluster.autoscaler.load().record(report, cluster.now);
            cluster.run(1);
        }
    }

    private long starts() {
        return cluster.orders.stream()
                .filter(ReplicaOperation.Start.class::isInstance)
                .map(ReplicaOperation::replica)
                .distinct()
                .count();
    }

    private double leastFreeCpu() {
        return cluster.fleet.rooms().stream()
                .mapToDouble(host -> host.free().getOrDefault("cpu", 0.0))
                .min()
                .orElseThrow();
    }

    private void assertAllRun() {
        assertThat(names).allMatch(name -> cluster.running(name) >= 1);
    }

    @Test
    void fiftyIdleDeploymentsRunOnOneNode() {
        start(50, POOL);

        play(60, deployment -> 0);

        assertAllRun();
        assertThat(cluster.platform().orders).isOne();
    }

    @Test
    void manyIdleDeploymentsLeaveRoomForABusyOne() {
        start(600, "");
        cluster.addOutside("only", 1);
        play(10, deployment -> 0);
        assertThat(leastFreeCpu()).isGreaterThan(0.5);

        play(20, deployment -> deployment == 0 ? 2 : 0);
        assertThat(cluster.fleet.unplaced()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.9})
    void singleCallsMoveReplicasOnlyFromAHostThatIsBusy(double cpu) {
        start(100, "");
        SimulatedHost host = cluster.addOutside("only", 1);
        play(12, deployment -> 0);
        cluster.fleet.hostUsed(host.process, new HostUse(1, cpu, false, 0, 0, List.of()));

        play(1, deployment -> 1);
        play(6, deployment -> 0);

        assertThat(cluster.fleet.unplaced().isEmpty()).isEqualTo(cpu < 0.5);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 3, 3.7", "2, 1, 2.3"})
    void deploymentsThatNoHostListsReserveTogetherWhatTheirHostUses(double cpu, double leastFree, double mostFree) {
        start(100, "");
        SimulatedHost host = cluster.addOutside("only", 4);
        play(12, deployment -> 0);
        cluster.fleet.hostUsed(host.process, new HostUse(4, cpu, false, 0, 0, List.of()));

        areAnswered = true;
        play(12, deployment -> 1);

        assertThat(cluster.fleet.unplaced()).isEmpty();
        assertThat(leastFreeCpu()).isBetween(leastFree, mostFree);
    }

    @ParameterizedTest
    @ValueSource(strings = {"autoscaling.share-when-quiet = false", "resources.gpu = 1", "resources.memory = 1G"})
    void theSwitchAndOtherResourcesKeepReplicasApart(String setting) {
        start(6, POOL + "node-pools.general.resources { gpu = 2, memory = 2G }\ndeployment-defaults." + setting);

        play(60, deployment -> 0);

        assertAllRun();
        assertThat(cluster.platform().orders).isEqualTo(3);
    }

    @Test
    void busyDeploymentsMoveToNewNodesWithoutAGapAndShareAgainWhenTheyAreQuiet() {
        start(20, POOL);
        play(60, deployment -> 0);

        for (int second = 0; second < 150; second++) {
            play(1, deployment -> deployment < 5 ? 4 : 0);
            assertAllRun();
        }
        assertThat(cluster.hosts()).hasSize(3);
        assertThat(leastFreeCpu()).isGreaterThan(-0.25);

        play(400, deployment -> 0);
        assertAllRun();
        assertThat(cluster.hosts()).hasSize(1);
    }

    @Test
    void manySlightlyBusyDeploymentsGetNodesForTheirLoadAndAReserve() {
        start(20, POOL);
        play(60, deployment -> 0);

        play(300, deployment -> 1);

        assertAllRun();
        assertThat(cluster.hosts()).as("for 4 busy processors").hasSizeBetween(3, 5);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aLightRandomLoadMovesNoReplica(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        start(20, POOL);
        play(60, deployment -> 0);

        play(600, deployment -> random.nextInt(6) == 0 ? 1 : 0);

        assertThat(starts()).isEqualTo(20);
        assertThat(cluster.platform().orders).isOne();
    }

    @Test
    void measuredProcessorsCountThoughNoSlotIsBusy() {
        start(2, POOL);
        play(60, deployment -> 0);
        HostUse.Share computing = Shares.withoutCalls(new DeploymentId("d0"), 1, 0.9, false, 0);

        cluster.fleet.hostUsed(cluster.hosts().get(0).process, new HostUse(2, 0.9, false, 0, 0, List.of(computing)));
        play(90, deployment -> 0);

        assertThat(leastFreeCpu()).isBetween(0.99, 1.0);
    }

    @Test
    void aReplicaThatUsesItsContainersLimitReservesTheWholeCpuThatJavaCountsThere() {
        start(1, "");
        SimulatedHost host = cluster.addOutside("only", 1);
        play(60, deployment -> 0);
        HostUse.Share computing = Shares.withoutCalls(new DeploymentId("d0"), 1, 0.22, false, 0);

        cluster.fleet.hostUsed(host.process, new HostUse(0.25, 0.22, false, 0, 0, List.of(computing)));
        play(120, deployment -> 0);

        assertThat(leastFreeCpu()).isZero();
        assertThat(cluster.fleet.sharing().roomFor(computing.deployment()).present())
                .isEqualTo(0.25);
    }

    @Test
    void aNewControllerOrdersAndMovesNothing() {
        start(20, POOL);
        play(200, deployment -> deployment < 3 ? 4 : 0);
        long starts = starts();

        cluster.replaceController();
        connect();
        play(200, deployment -> deployment < 3 ? 4 : 0);

        assertThat(starts()).isEqualTo(starts);
        assertThat(cluster.platform().orders).isEqualTo(2);
        assertThat(cluster.hosts()).hasSize(2);
    }

    @Test
    void twoDeploymentsRunOnOneProcessorAndAreUpdatedWhileOneIsBusy() {
        start(2, "");
        SimulatedHost host = cluster.addOutside("only", 1);
        play(120, deployment -> deployment == 0 ? 5 : 0);
        assertThat(cluster.fleet.unplaced()).isEmpty();

        cluster.update("d0", "2");
        cluster.update("d1", "2");
        play(60, deployment -> deployment == 0 ? 5 : 0);

        assertAllRun();
        assertThat(host.replicas.values()).hasSize(2).allMatch(replica -> replica.version.equals("2"));
    }

    @Test
    void aBusyReplicaWithNowhereToGoServesOnAndAsksForANode() {
        start(2, "");
        cluster.addOutside("only", 1);

        play(120, deployment -> 5);

        assertAllRun();
        assertThat(starts()).isEqualTo(2);
        assertThat(cluster.scaler.nodeDemand(cluster.now).get().wanted()).isEqualTo(2);

        play(120, deployment -> 0);
        assertThat(cluster.fleet.unplaced()).isEmpty();
        assertThat(starts()).isEqualTo(2);
    }

    @Test
    void ordersNoNodeThatCouldNotHoldTheReplicaWhenItIsBusy() {
        start(1, POOL + "deployments.d0.resources.cpu = 3");

        play(60, deployment -> 0);

        assertThat(cluster.platform().orders).isZero();
    }

    @Test
    void aQuietReplicaGoesToANodeThatHoldsItWhenBusyAndStaysThere() {
        start(3, POOL + """
                node-pools.general.price-per-hour = 1
                node-pools.large { resources.cpu = 8, max-nodes = 2, spare = 0, keep-empty = 10s, price-per-hour = 9 }
                deployments.d0.resources.cpu = 8
                """);
        cluster.addOutside("small", 2);

        play(1_200, deployment -> 0);

        assertAllRun();
        assertThat(nodesThatStarted("d0")).singleElement().asString().contains("large");
        assertThat(nodesThatStarted("d1")).singleElement().asString().contains("small");
    }

    @Test
    void withoutPoolsAQuietReplicaChoosesTheLargeNode() {
        start(6, "deployment-defaults.resources.cpu = 4");
        cluster.addOutside("small", 3);
        cluster.addOutside("large", 4).mayRunController = true;

        play(30, deployment -> 0);

        assertThat(names)
                .allSatisfy(name -> assertThat(nodesThatStarted(name))
                        .singleElement()
                        .asString()
                        .contains("large"));
    }

    /** Hosts measure so much CPU for each running call, and {@code unassigned} more that they cannot assign. */
    private void play(int seconds, IntUnaryOperator running, double cpuOfCall, double unassigned) {
        for (int second = 0; second < seconds; second++) {
            for (SimulatedHost host : cluster.hosts()) {
                List<HostUse.Share> shares = new ArrayList<>();
                for (int i = 0; i < names.length; i++) {
                    int here = host.running(names[i]).size();
                    double calls = here == 0
                            ? 0
                            : here * Math.min(5, (double) running.applyAsInt(i) / cluster.running(names[i]));
                    if (calls > 0) {
                        shares.add(new HostUse.Share(
                                new DeploymentId(names[i]), here, calls * cpuOfCall, false, 0, calls, 0, 0));
                    }
                }
                double cpu = shares.stream()
                        .mapToDouble(share -> share.cpu() + share.calls() * unassigned)
                        .sum();
                cluster.fleet.hostUsed(host.process, new HostUse(2, cpu, false, 0, 0, shares));
            }
            play(1, running);
        }
    }

    @ParameterizedTest(name = "CPU of a call: {0} measured, {1} in other threads or processes")
    @CsvSource({"0.014, 0, 1", "0.2, 0, 4", "0, 0.2, 4", "0, 0.014, 1"})
    void busyReplicasGetNodesForTheirCpuAndNotForTheirSlots(double measured, double unassigned, int nodes) {
        start(1, POOL + "deployments.d0.autoscaling { max-replicas = 8, target-ongoing-requests = 5 }");
        play(60, deployment -> 0);

        play(1_200, deployment -> 40, measured, unassigned);

        assertThat(cluster.running("d0")).isEqualTo(8);
        assertThat(cluster.hosts()).hasSize(nodes);
    }

    @Test
    void aNewControllerDoesNotTakeBusySlotsForCpu() {
        start(
                1,
                POOL
                        + "deployments.d0.autoscaling { min-replicas = 8, max-replicas = 8 }\nnode-pools.general.min-nodes = 2");
        play(300, deployment -> 40, 0.014, 0);
        long starts = starts();
        int orders = cluster.platform().orders;

        cluster.scale("d0", 8).replaceController();
        connect();
        play(200, deployment -> 40, 0.014, 0);

        assertThat(starts()).isEqualTo(starts);
        assertThat(cluster.platform().orders).isEqualTo(orders);
    }

    @Test
    void thePoolsReasonNamesUseReserveAndNodes() {
        start(1, POOL + "deployments.d0.autoscaling { max-replicas = 8, target-ongoing-requests = 5 }");
        play(60, deployment -> 0);
        play(1_200, deployment -> 40, 0.05, 0);

        assertThat(cluster.pool().reason())
                .matches("2.0 CPUs are in use and (0.[7-9]|1.[0-4]) in reserve, which takes 2 nodes of 2 CPUs");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node-pools.general.min-nodes = 3 | 3 nodes because min-nodes is 3",
                "node-pools.general.spare = 1 | 2 nodes with its spare capacity",
                "node-pools.general.resources.memory = 2G, deployment-defaults.resources.memory = 1G | 2 nodes for the replicas' memory"
            })
    void thePoolsReasonSaysWhatElseNeedsNodes(String setting, String needs) {
        start(4, POOL + setting);
        play(120, deployment -> 0);

        assertThat(cluster.pool().reason()).endsWith("which takes 1 node of 2 CPUs; the pool needs " + needs);
    }

    @Test
    void theReplicasThatABurstAddsWaitForNodesOfTheirOwn() {
        start(
                2,
                POOL
                        + "deployment-defaults.autoscaling { max-replicas = 8, upscale-delay = 0s, look-back-period = 2s }");
        play(120, deployment -> 0);
        SimulatedHost shared = cluster.hosts().get(0);

        for (int second = 0; second < 150; second++) {
            play(1, deployment -> deployment == 0 ? 40 : 0, 0.2, 0);
            assertThat(shared.running("d0")).hasSizeLessThanOrEqualTo(2);
        }

        assertThat(cluster.running("d0")).isEqualTo(8);
        assertThat(nodesThatStarted("d1")).as("the neighbour stays").hasSize(1);
    }

    @Test
    void aMinimumOfTwoReplicasSharesCpusButNotOneNode() {
        start(20, POOL + "deployment-defaults.autoscaling { min-replicas = 2, max-replicas = 4 }");
        play(300, deployment -> 0);
        assertTwoNodesEach();
        assertThat(cluster.hosts()).hasSize(2);
        assertThat(cluster.pool().nodes()).allMatch(node -> node.why().contains("must not all run on one node"));

        play(300, deployment -> deployment < 5 ? 16 : 0);
        assertThat(cluster.hosts()).hasSizeGreaterThan(5);
        play(1_800, deployment -> 0);

        assertTwoNodesEach();
        assertThat(cluster.hosts()).hasSize(2);
    }

    private void assertTwoNodesEach() {
        assertThat(names)
                .allSatisfy(name -> assertThat(cluster.hosts())
                        .filteredOn(host -> !host.running(name).isEmpty())
                        .hasSize(2));
    }

    @Test
    void twoReplicasThatFitOnOneNodeAsDeclaredGetNoSecond() {
        start(1, POOL + "deployments.d0.autoscaling { min-replicas = 2, max-replicas = 2 }");
        play(300, deployment -> 0);

        assertThat(cluster.running("d0")).isEqualTo(2);
        assertThat(cluster.platform().orders).isOne();
    }

    @Test
    void aNodeOutsideThePoolsIsOneOfTheTwo() {
        start(6, POOL + "deployment-defaults.autoscaling { min-replicas = 2, max-replicas = 2 }");
        cluster.addOutside("fixed", 2);
        play(300, deployment -> 0);

        assertTwoNodesEach();
        assertThat(cluster.platform().machines).hasSize(1);
    }

    @Test
    void onlySmallDeploymentsThatReserveNothingElseHaveCheapReplicas() {
        start(5, POOL + """
                node-pools.general.resources { gpu = 2, memory = 4G }
                deployments { d2.resources.gpu = 1, d3.resources.memory = 1G, d4.autoscaling.share-when-quiet = false }
                """);
        play(120, deployment -> deployment == 0 ? 4 : 0);

        assertThat(names)
                .filteredOn(name ->
                        cluster.autoscaler.of(new DeploymentId(name)).account().hasCheapReplicas())
                .containsExactly("d1");
    }

    @Test
    void anOverrideReservesInFull() {
        start(1, POOL);
        cluster.scale("d0", 6);
        play(120, deployment -> 0);

        assertThat(cluster.hosts()).hasSize(3);
    }

    private List<String> nodesThatStarted(String deployment) {
        return cluster.orders.stream()
                .filter(order -> order instanceof ReplicaOperation.Start
                        && order.replica().deployment().name().equals(deployment))
                .map(order -> order.host().address())
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void aHandOverUnderASteadyLoadStartsNoReplica(int sizes) {
        IntUnaryOperator load = deployment -> 1 + deployment % sizes;
        start(60, POOL + "deployment-defaults.max-ongoing-requests = 20");
        play(900, load);
        long starts = starts();
        int nodes = cluster.hosts().size();

        Stream.of(names).forEach(name -> cluster.scale(name, 1));
        cluster.failOver();
        connect();
        play(900, load);

        assertThat(starts()).isEqualTo(starts);
        assertThat(cluster.hosts()).hasSize(nodes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewControllerMovesReplicasOnlyFromAHostThatIsFull(boolean isFull) {
        start(10, "");
        SimulatedHost host = cluster.addOutside("only", 1);
        play(20, deployment -> 0);

        cluster.failOver();
        connect();
        play(5, deployment -> 0);
        cluster.fleet.hostUsed(host.process, new HostUse(1, isFull ? 1 : 0.6, isFull, 0, 0, List.of()));
        play(20, deployment -> 1);

        assertThat(cluster.fleet.unplaced().isEmpty()).isEqualTo(!isFull);
    }
}
