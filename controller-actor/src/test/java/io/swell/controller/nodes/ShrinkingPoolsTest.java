package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.accounting.PoolMemory;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShrinkingPoolsTest {

    private static final String CLUSTER = """
            node-pools.general { resources.cpu = 2, max-nodes = 5, spare = 0, keep-empty = 20s, price-per-hour = 36 }
            deployments { small {}, other {}, large.resources.cpu = 2 }
            """;

    /** Two nodes, each with one replica of {@code small} and room for one more. */
    private static PooledCluster halfFull(String settings) {
        PooledCluster cluster = new PooledCluster(CLUSTER + settings);
        cluster.scale("small", 1)
                .scale("other", 1)
                .run(60)
                .scale("small", 2)
                .run(60)
                .scale("other", 0)
                .run(3);
        assertThat(cluster.hosts()).hasSize(2).allMatch(host -> host.replicas.size() == 1);
        cluster.orders.clear();
        return cluster;
    }

    @Test
    void removesAnEmptyNodeAfterKeepEmpty() {
        PooledCluster cluster = new PooledCluster(CLUSTER)
                .scale("small", 4)
                .run(60)
                .scale("small", 2)
                .run(10);
        assertThat(cluster.pool().nodes())
                .extracting(NodeStatus::why)
                .anyMatch(why -> why.startsWith("not needed; keep-empty ends in"));

        assertThat(cluster.runUntil(() -> cluster.platform().ordered == 1, 30)).isBetween(10.0, 14.0);
        assertThat(cluster.orders)
                .filteredOn(ReplicaOperation.Start.class::isInstance)
                .hasSize(4);
    }

    @Test
    void loadThatReturnsWithinKeepEmptyFindsItsNode() {
        PooledCluster cluster = new PooledCluster(CLUSTER).scale("small", 4).run(60);
        for (int i = 0; i < 20; i++) {
            cluster.scale("small", 2).run(15).scale("small", 4).run(15);
        }
        assertThat(cluster.commands).allMatch(NodeCommand.Call.class::isInstance);
        assertThat(cluster.platform().orders).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void smallReplicasThatAreSpreadMakeRoomForALargeOneWhichNeverStops(int maxNodes) {
        PooledCluster cluster = halfFull("node-pools.general.max-nodes = " + maxNodes)
                .scale("large", 1)
                .run(60);
        assertThat(cluster.platform().machines).hasSize(2);
        assertThat(cluster.running("large")).isEqualTo(1);
        assertThat(cluster.running("small")).isEqualTo(2);
        assertThat(cluster.orders)
                .filteredOn(order -> order.replica().deployment().name().equals("large"))
                .hasSize(1);

        cluster.orders.clear();
        int ordered = cluster.platform().orders;
        assertThat(cluster.run(600).orders).isEmpty();
        assertThat(cluster.platform().orders).isEqualTo(ordered);
    }

    @Test
    void removesTheEmptyNodeAndNotTheOneWithAJob() {
        PooledCluster cluster = new PooledCluster(CLUSTER)
                .scale("large", 1)
                .run(60)
                .scale("small", 1)
                .run(30);
        SimulatedHost busy = cluster.hosts().get(1);
        busy.running("small").get(0).jobEndsMicros = cluster.now + 90 * Times.SECOND;
        cluster.scale("large", 0).run(45);

        assertThat(cluster.hosts()).containsExactly(busy);
        assertThat(busy.running("small")).hasSize(1);
        assertThat(cluster.platform().protections).containsEntry(busy.id, true);
        assertThat(cluster.run(60).platform().protections).containsEntry(busy.id, false);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void movesTheIdleReplicaAndNotTheBusyOne(int position) {
        PooledCluster cluster = halfFull("");
        SimulatedHost busy = cluster.hosts().get(position);
        busy.running("small").get(0).jobEndsMicros = Long.MAX_VALUE;

        for (int i = 0; i < 120; i++) {
            assertThat(cluster.run(0.5).running("small")).isGreaterThanOrEqualTo(2);
        }
        assertThat(cluster.hosts()).containsExactly(busy);
    }

    @Test
    void aJobOnAClosedNodeHasNoDeadlineEvenUnderAnotherController() {
        PooledCluster cluster = halfFull("");
        cluster.hosts().forEach(host -> host.running("small").get(0).jobEndsMicros = cluster.now + Times.HOUR);
        cluster.run(60);
        assertThat(cluster.pool().nodes())
                .extracting(NodeStatus::why)
                .contains("waits for its requests and jobs to finish: 1 left");

        cluster.replaceController();
        assertThat(cluster.run(3_500).hosts()).hasSize(2);
        assertThat(cluster.run(60).hosts()).hasSize(1);
        assertThat(cluster.cutOff()).isEmpty();
    }

    @Test
    void opensAClosedNodeInsteadOfOrderingOne() {
        PooledCluster cluster = halfFull("");
        cluster.hosts().forEach(host -> host.running("small").get(0).jobEndsMicros = Long.MAX_VALUE);
        cluster.run(60).scale("other", 1).run(5);

        assertThat(cluster.running("other")).isEqualTo(1);
        assertThat(cluster.platform().orders).isEqualTo(2);
    }

    @Test
    void movesNoReplicaOntoASurplusNode() {
        PooledCluster cluster = new PooledCluster(CLUSTER + "node-pools.general.keep-empty = 5m")
                .scale("small", 2)
                .run(60);
        cluster.orders.clear();
        cluster.platform().ordered = 2;

        for (int i = 0; i < 200; i++) {
            assertThat(cluster.run(1).pool().wanted()).isEqualTo(1);
        }
        assertThat(cluster.run(200).platform().machines).containsOnlyKeys("general-1");
        assertThat(cluster.orders).isEmpty();
    }

    /** With one replica left, the choice of the one that stops decides. With none, both nodes are empty. */
    @Test
    void removesTheYoungestOfEqualNodes() {
        for (int replicas = 0; replicas <= 1; replicas++) {
            for (int oldest = 0; oldest <= 1; oldest++) {
                PooledCluster cluster = new PooledCluster(CLUSTER + "node-pools.general.min-nodes = 1")
                        .scale("large", 2)
                        .run(120);
                SimulatedHost stays = cluster.hosts().get(oldest);
                cluster.fleet.setUpNumber(stays.process, 1);
                cluster.fleet.setUpNumber(cluster.hosts().get(1 - oldest).process, 2);

                assertThat(cluster.scale("large", replicas).run(600).hosts())
                        .as("%d replicas, and node %d is the oldest", replicas, oldest)
                        .containsExactly(stays);
            }
        }
    }

    @Test
    void neverRemovesTheOnlyNodeThatMayRunTheController() {
        PooledCluster cluster = new PooledCluster(CLUSTER);
        cluster.platform().ordered = 2;
        cluster.platform().advance(0);
        cluster.now = Times.MINUTE;
        cluster.platform().advance(cluster.now);
        cluster.hosts().get(1).mayRunController = true;

        assertThat(cluster.run(600).pool().nodes())
                .extracting(NodeStatus::why)
                .containsExactly("it may run the controller");
    }

    @Test
    void aPoolOfControllerNodesKeepsItsThreeOldest() {
        PooledCluster cluster = new PooledCluster(CLUSTER);
        cluster.platform().ordered = 5;
        cluster.platform().advance(0);
        cluster.now = Times.MINUTE;
        cluster.platform().advance(cluster.now);
        cluster.hosts().forEach(host -> host.mayRunController = true);
        for (int i = 0; i < 5; i++) {
            cluster.fleet.setUpNumber(cluster.hosts().get(i).process, 5 - i);
        }

        assertThat(cluster.run(600).platform().machines).containsOnlyKeys("general-3", "general-4", "general-5");
    }

    @Test
    void removesNothingWhileANodeWithReplicasIsUnreachable() {
        PooledCluster cluster = new PooledCluster(CLUSTER)
                .scale("small", 4)
                .run(120)
                .scale("small", 2)
                .run(5);
        SimulatedHost busy = cluster.hosts().stream()
                .filter(host -> !host.replicas.isEmpty())
                .findFirst()
                .orElseThrow();
        busy.isSilent = true;

        assertThat(cluster.run(120).platform().machines).hasSize(2);
    }

    @Test
    void booksEveryNodeSecondOnce() {
        PooledCluster cluster = new PooledCluster(CLUSTER + "deployments { small.resources.cpu = 0.75, other = null }");
        cluster.scale("small", 3).run(610).scale("small", 0).run(390);
        Usage usage = cluster.pool().usage();

        assertThat(usage.paid().nodeSeconds()).isCloseTo(cluster.nodeSeconds, withinPercentage(1));
        assertThat(usage.deployments().get("small")).isCloseTo(3 * 0.375 * 600, withinPercentage(1));
        assertThat(usage.unusable()).as("a quarter of the full node").isCloseTo(0.25 * 600, withinPercentage(1));
        assertThat(usage.spare()).isCloseTo(0.625 * 600 + 2 * 20, withinPercentage(2));
        assertThat(usage.starting()).isCloseTo(2 * 10, withinPercentage(15));
        assertThat(usage.fixedFleet().price()).isCloseTo(2 * 1_000 * 0.01, withinPercentage(1));
    }

    @Test
    void theFixedFleetSurvivesAFailOverAndWhatVersion03SavedIsRead() {
        PooledCluster cluster = new PooledCluster(CLUSTER)
                .scale("small", 4)
                .run(200)
                .scale("small", 1)
                .run(100);
        byte[] saved = PoolMemory.write(cluster.scaler.planner().memory());
        Usage before = cluster.pool().usage();
        cluster.replaceController();
        cluster.scaler.planner().restore(PoolMemory.read(saved));

        assertThat(cluster.run(100).pool().usage().fixedNodes()).isEqualTo(2);
        assertThat(cluster.pool().usage().paid().price())
                .isCloseTo(before.paid().price() + 100 * 0.01, withinPercentage(2));

        int bills = Double.BYTES + 2 * Integer.BYTES + 3 * Double.BYTES;
        PoolMemory old = PoolMemory.read(Arrays.copyOf(saved, saved.length - bills - Double.BYTES))
                .get(0);
        assertThat(old.usage().paid().price()).isCloseTo(before.paid().price(), withinPercentage(0.1));
        assertThat(old.secondsByNeed()).isEmpty();
    }

    @Test
    void theNextControllerContinuesFromWhatWasMeasured() {
        PooledCluster cluster = new PooledCluster(CLUSTER).scale("small", 2).run(100);
        byte[] saved = PoolMemory.write(cluster.scaler.planner().memory());
        cluster.replaceController();
        cluster.scaler.planner().restore(PoolMemory.read(saved));

        assertThat(cluster.run(100).pool().usage().paid().nodeSeconds()).isCloseTo(200, withinPercentage(2));
        assertThat(cluster.pool().startMillis()).isEqualTo(10_000);
        assertThat(PoolMemory.read(Arrays.copyOf(saved, saved.length - 1))).isEmpty();
        saved[0]++;
        assertThat(PoolMemory.read(saved)).as("a later format").isEqualTo(List.of());
    }
}
