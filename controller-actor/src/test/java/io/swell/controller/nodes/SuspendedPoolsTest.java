package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.SimulatedPlatform.Fate;
import org.junit.jupiter.api.Test;

class SuspendedPoolsTest {

    private static final String WHY = "only 1 of 3 voters is in this cluster";

    private final PooledCluster cluster = new PooledCluster("""
            node-pools.general { resources.cpu = 2, max-nodes = 5, spare = 0, keep-empty = 20s, start-timeout = 1m }
            deployments.web {}
            """);

    @Test
    void noNodeIsOrderedOrClosedAndTheStatusSaysWhy() {
        cluster.scale("web", 4).run(60);
        suspend(WHY);
        cluster.commands.clear();

        cluster.scale("web", 8).run(300).scale("web", 1).run(300);

        assertThat(cluster.commands).isEmpty();
        assertThat(cluster.pool().troubles()).containsExactly(WHY);
        suspend("");
        assertThat(cluster.run(120).platform().ordered).isEqualTo(1);
        assertThat(cluster.pool().troubles()).isEmpty();
    }

    @Test
    void anAbsentNodeHasTheWholeStartTimeoutAfterwards() {
        cluster.addOutside("own", 0.5);
        cluster.run(10).platform().fate = Fate.ISOLATED;
        cluster.scale("web", 2).run(20);
        suspend(WHY);
        cluster.run(600);

        suspend("");

        assertThat(cluster.run(50).platform().machines).containsOnlyKeys("general-1");
        assertThat(cluster.run(20).platform().machines).doesNotContainKey("general-1");
    }

    private void suspend(String why) {
        cluster.scaler.planner().suspend(why, false, cluster.now);
    }
}
