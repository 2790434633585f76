package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.accounting.PoolMemory;
import io.swell.shared.config.ResourceAmounts;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pool without {@code resources}. Its nodes start in 10 s, and a replica of {@code web} takes one CPU. */
class LearnedSizeTest {

    private static PooledCluster withNodesOf(double cpu, String more) {
        PooledCluster cluster = new PooledCluster("""
                node-pools.general { max-nodes = 9, spare = 0, keep-empty = 5s }
                deployment-defaults.autoscaling.look-back-period = 2s
                deployments { web {}, large.resources.cpu = 4 }
                """ + more);
        cluster.platform().offered = new ResourceAmounts(Map.of("cpu", cpu, "memory", 1e9));
        return cluster;
    }

    @Test
    void ordersAllNodesAtOnceAsIfTheyWereLikeThePresentHost() {
        PooledCluster cluster = withNodesOf(2, "");
        cluster.addOutside("first", 2);

        assertThat(cluster.scale("web", 8).run(7).platform().orders).isEqualTo(3);
        assertThat(cluster.run(30).running("web")).isEqualTo(8);
        assertThat(cluster.platform().orders).isEqualTo(3);
    }

    @Test
    void theFirstNodeCorrectsAGuessThatIsTooLarge() {
        PooledCluster cluster = withNodesOf(1, "");
        cluster.addOutside("first", 4);

        assertThat(cluster.scale("web", 8).run(7).platform().orders).isOne();
        assertThat(cluster.run(30).running("web")).isEqualTo(8);
        assertThat(cluster.platform().orders).isEqualTo(4);
        assertThat(cluster.pool().troubles()).isEmpty();
    }

    @Test
    void aReplicaThatIsLargerThanTheGuessGetsANode() {
        PooledCluster cluster = withNodesOf(4, "");
        cluster.addOutside("first", 1);

        assertThat(cluster.run(10).scale("large", 1).run(20).running("large")).isOne();
        assertThat(cluster.platform().orders).isOne();
    }

    @Test
    void withoutAHostOneNodeComesFirstAndTheNextControllerRemembersItsSize() {
        PooledCluster cluster = withNodesOf(2, "");
        assertThat(cluster.scale("web", 6).run(7).platform().orders).isOne();
        assertThat(cluster.run(30).running("web")).isEqualTo(6);
        assertThat(cluster.scale("web", 0).run(100).platform().machines).isEmpty();
        byte[] saved = PoolMemory.write(cluster.scaler.planner().memory());

        cluster.replaceController();
        cluster.scaler.planner().restore(PoolMemory.read(saved));

        assertThat(cluster.scale("web", 6).run(7).platform().machines).hasSize(3);
    }

    @Test
    void keepsSpareNodesBeforeItKnowsTheirSize() {
        PooledCluster cluster =
                withNodesOf(2, "node-pools.general.spare = 2, deployments { web = null, large = null }");

        assertThat(cluster.run(100).platform().machines).hasSize(2);
        assertThat(cluster.platform().orders).isEqualTo(2);
    }
}
