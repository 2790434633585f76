package io.swell.controller.nodes;

import static io.swell.controller.nodes.CloudFaultsTest.REGULAR;
import static io.swell.controller.nodes.CloudFaultsTest.SPOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.NodeCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A platform has limits of its own, and others write its count. A node holds two replicas, and starts in 10 s. */
class ProviderLimitsTest {

    @Test
    void aListedMaximumIsNeverExceededAndIsNamed() {
        PooledCluster cluster = new PooledCluster(SPOT);
        cluster.platform().maximum = 2;

        assertThat(cluster.scale("web", 10).run(30).running("web")).isEqualTo(4);
        assertThat(counts(cluster)).containsExactly(2);
        assertThat(cluster.pool().troubles()).containsExactly("needs 5 nodes, but the provider allows 2");
    }

    @Test
    void theNextPoolTakesWhatIsAboveAListedMaximum() {
        PooledCluster cluster = new PooledCluster(SPOT + REGULAR);
        cluster.platform().maximum = 2;

        assertThat(cluster.run(2).scale("web", 10).run(15).running("web")).isEqualTo(10);
        assertThat(cluster.platform("regular").orders).isEqualTo(3);
    }

    @Test
    void aListedMinimumKeepsEmptyNodes() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 6).run(25);
        cluster.platform().minimum = 2;

        assertThat(cluster.scale("web", 0).run(60).pool().nodes())
                .hasSize(2)
                .allMatch(node -> node.why().equals("the provider's minimum is 2"));
    }

    @Test
    void aRefusedOrderIsHalvedUntilTheUnlistedLimitIsReached() {
        PooledCluster cluster = new PooledCluster(SPOT);
        cluster.platform().refusesAbove = 4;

        assertThat(cluster.scale("web", 12).run(15).running("web")).isEqualTo(8);
        assertThat(counts(cluster)).startsWith(6, 3, 6, 4);
        assertThat(cluster.run(300).pool().troubles())
                .anyMatch(trouble -> trouble.startsWith("requesting nodes failed: the count is above"));
        assertThat(counts(cluster)).as("with growing pauses").hasSizeLessThan(20);
    }

    @Test
    void aCountThatWasResetIsRaisedAboveTheMachinesThatRun() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 6).run(25);
        cluster.platform().ordered = 0;

        assertThat(cluster.run(30).platform().machines).containsOnlyKeys("a-spot-1", "a-spot-2", "a-spot-3");
        assertThat(cluster.scale("web", 8).run(15).running("web")).isEqualTo(8);
        assertThat(counts(cluster)).containsExactly(3, 4);
    }

    @Test
    void machinesAreRemovedAfterTheirCountWasReset() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 6).run(25);
        cluster.platform().ordered = 1;

        assertThat(cluster.scale("web", 0).run(60).platform().machines).isEmpty();
        assertThat(cluster.platform().ordered).isZero();
    }

    @Test
    void aMachineThatSomeoneElseAddedIsRemovedAndNoReplicaMoves() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 4).run(25);
        cluster.platform().growTo(3, cluster.now);
        cluster.orders.clear();

        assertThat(cluster.run(60).platform().machines).containsOnlyKeys("a-spot-1", "a-spot-2");
        assertThat(cluster.orders).isEmpty();
    }

    /** All that providers were asked to grow to. */
    private static List<Integer> counts(PooledCluster cluster) {
        return cluster.commands.stream()
                .filter(NodeCommand.Call.class::isInstance)
                .flatMap(call -> ((NodeCommand.Call) call).growTo().stream().boxed())
                .toList();
    }
}
