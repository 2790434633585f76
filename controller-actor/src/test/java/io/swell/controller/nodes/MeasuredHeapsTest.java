package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.testsupport.Seeds;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Nodes have a heap of 1,000 MiB, and use 30 of them. No deployment declares memory. */
class MeasuredHeapsTest {

    private final Map<String, Integer> sizes = new TreeMap<>();
    private final Map<String, Integer> grownByNode = new HashMap<>();
    private String leaking = "";

    private PooledCluster start(int maxNodes, List<Integer> mib) {
        mib.forEach(each -> sizes.put("m" + (100 + sizes.size()), each));
        StringBuilder hocon = new StringBuilder(CrashingCluster.POOL)
                .append("deployment-defaults.resources.cpu = 0.01, node-pools.general.max-nodes = " + maxNodes);
        sizes.keySet().forEach(name -> hocon.append("\ndeployments." + name + " {}"));
        PooledCluster cluster = new PooledCluster(hocon.toString());
        cluster.platform().offered =
                new ResourceAmounts(Map.of("cpu", 4.0, "memory", ReplicaHostSettings.offeredOf(1_000L * HostHeap.MIB)));
        cluster.beforeReport = this::measure;
        sizes.keySet().forEach(name -> cluster.scale(name, 1));
        return cluster;
    }

    private void measure(SimulatedHost host) {
        Map<String, Integer> measured = new HashMap<>(sizes);
        measured.keySet().removeIf(name -> host.running(name).isEmpty());
        int live = 30
                + grownByNode.getOrDefault(host.id, 0)
                + measured.entrySet().stream()
                        .mapToInt(each ->
                                each.getValue() * host.running(each.getKey()).size())
                        .sum();
        assertThat(live).as("the heap of " + host.id).isLessThan(1_000);
        host.heap = Optional.of(
                new HostHeap(live, 30, 1_000, measured, false, host.id.equals(leaking) ? "the heap grows" : ""));
    }

    private int running(PooledCluster cluster) {
        return sizes.keySet().stream().mapToInt(cluster::running).sum();
    }

    @Test
    void modelsOfUnknownSizeGetTheNodesTheyNeedAndThenStay() {
        Seeds.check(20, random -> {
            sizes.clear();
            List<Integer> mib =
                    random.ints(Seeds.between(random, 5, 40), 0, 190).boxed().toList();
            PooledCluster cluster = start(20, mib).run(300);

            assertThat(running(cluster)).isEqualTo(mib.size());
            assertThat(cluster.hosts())
                    .hasSizeLessThanOrEqualTo(
                            1 + mib.stream().mapToInt(it -> it).sum() / 570);
            cluster.orders.clear();
            cluster.failOver();
            assertThat(cluster.run(100).orders).isEmpty();
        });
    }

    @Test
    void smallDeploymentsStartOnceEachOnOneNode() {
        PooledCluster cluster = start(5, Collections.nCopies(60, 0)).run(50);

        assertThat(cluster.orders).hasSize(60);
        assertThat(cluster.platform().orders).isOne();
    }

    @Test
    void slowStartsOverlapOnlyAfterOneHasTakenNoMemory() {
        assertThat(mostConcurrentStarts(0)).isGreaterThanOrEqualTo(4);
        assertThat(mostConcurrentStarts(20)).isOne();
    }

    private int mostConcurrentStarts(int mib) {
        sizes.clear();
        PooledCluster cluster = start(1, Collections.nCopies(8, mib));
        int most = 0;
        while (running(cluster) < sizes.size()) {
            assertThat(cluster.now).isLessThan(120 * Times.SECOND);
            cluster.step();
            cluster.hosts().forEach(host -> host.startMicros = 5 * Times.SECOND / 2);
            most = Math.max(most, cluster.orders.size() - running(cluster));
        }
        return most;
    }

    @Test
    void furtherReplicasCountWithTheSizeOfTheFirst() {
        PooledCluster cluster = start(5, List.of(300)).scale("m100", 5).run(60);

        assertThat(running(cluster)).isEqualTo(5);
        assertThat(cluster.platform().orders).isEqualTo(3);
    }

    /** This host divides what it has measured by replicas that it has not measured yet. */
    @Test
    void aSizeThatFallsWhileItsHostMeasuresIsNotBelieved() {
        PooledCluster cluster = start(1, List.of(300)).run(30);
        cluster.beforeReport = host -> host.heap = Optional.of(new HostHeap(
                330, 30, 1_000, Map.of("m100", 300 / host.running("m100").size()), true, ""));

        cluster.scale("m100", 4).run(10);

        assertThat(running(cluster)).isEqualTo(2);
        assertThat(cluster.fleet.of(new DeploymentId("m100")).detail()).contains("each needs memory 300 MiB");
    }

    @Test
    void aGuessKeepsNoDeploymentFromTheOnlyNode() {
        assertThat(running(start(1, List.of(600, 0, 0)).run(30))).isEqualTo(3);
    }

    @Test
    void theLastNodeIsFilledButNotOverfilled() {
        PooledCluster cluster = start(1, Collections.nCopies(12, 100)).run(60);

        assertThat(running(cluster)).isEqualTo(8);
        assertThat(cluster.fleet.unplaced())
                .hasSize(4)
                .allMatch(id -> cluster.fleet.of(id).detail().contains("heap"));
    }

    @Test
    void nodesWithLargeCachesAreNotMerged() {
        PooledCluster cluster = start(5, List.of(0, 0)).scale("m101", 0).run(30);
        grownByNode.put("general-1", 790);
        cluster.scale("m101", 1).run(20);
        grownByNode.putAll(Map.of("general-1", 500, "general-2", 500));

        assertThat(cluster.run(300).hosts()).map(host -> host.id).containsExactly("general-1", "general-2");
    }

    @Test
    void aLeakingNodeIsNamedAndReplacedWhileItServes() {
        PooledCluster cluster = start(2, List.of(100, 0)).run(30);
        leaking = "general-1";

        assertThat(cluster.run(2).pool().troubles()).contains("on node general-1, the heap grows");
        assertThat(cluster.fleet.of(new DeploymentId("m101")).detail()).contains("may leak", "the heap grows");
        for (int second = 0; second < 30; second++) {
            assertThat(running(cluster.run(1))).isGreaterThanOrEqualTo(2);
        }
        assertThat(cluster.hosts()).map(host -> host.id).containsExactly("general-2");
    }
}
