package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A pool whose replicas all run. A node holds four of them. */
class QuietPoolTest {

    private static final String POOL = """
            node-pools.general { resources.cpu = 4, max-nodes = 6, spare = 0, keep-empty = 10s, start-time = 10s }
            deployment-defaults.autoscaling.look-back-period = 2s
            deployments.web {}
            """;

    @Test
    void aNewControllerDoesNotTakeOldNodesForNewOnesAndMovesNoReplicaThere() {
        PooledCluster cluster =
                new PooledCluster(POOL + "deployments.other {}, node-pools.general { min-nodes = 2, max-nodes = 2 }");
        cluster.scale("other", 8).run(100);
        cluster.scale("other", 0).run(10);
        SimulatedHost second = cluster.hosts().get(1);
        second.isSilent = true;
        cluster.scale("web", 2).run(8);
        second.isSilent = false;
        cluster.run(100).orders.clear();
        assertThat(second.running("web")).isEmpty();

        cluster.failOver();

        assertThat(cluster.run(100).orders).isEmpty();
    }

    @Test
    void aLargeClusterOrdersANodeAsSoonAsASmallOneAndStillRemovesIt() {
        String many = IntStream.range(0, 500)
                .mapToObj("deployments.idle-%d {}\n"::formatted)
                .collect(Collectors.joining());
        PooledCluster cluster = new PooledCluster(POOL + many).scale("web", 4).run(30);

        for (int nodes = 2; nodes <= 5; nodes++) {
            assertThat(cluster.scale("web", 4 * nodes).run(1.5).platform().orders)
                    .isEqualTo(nodes);
            cluster.run(15 + nodes);
        }

        assertThat(cluster.scale("web", 4).run(60).hosts()).hasSize(1);
    }
}
