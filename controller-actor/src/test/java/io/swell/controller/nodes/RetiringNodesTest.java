package io.swell.controller.nodes;

import static io.swell.controller.nodes.CloudFaultsTest.REGULAR;
import static io.swell.controller.nodes.CloudFaultsTest.SPOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.nodes.machines.Times;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator can set and take back when nodes are retired. A node holds two replicas, and starts in 10 s. */
class RetiringNodesTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aRollReplacesAsManyNodesAtATimeAsMaxRetiringAllows(int budget) {
        PooledCluster cluster =
                new PooledCluster(SPOT + "node-pools.a-spot { max-nodes = 20, max-retiring = " + budget + " }");
        cluster.scale("web", 12).run(25);
        List<SimulatedHost> old = cluster.hosts();
        cluster.scaler.planner().roll("a-spot");

        long most = 0;
        for (int step = 0; step < 240; step++) {
            cluster.step();
            long replaced =
                    old.stream().filter(host -> host.running("web").isEmpty()).count();
            most = Math.max(most, cluster.platform().orders - old.size() - replaced);
            assertThat(cluster.running("web")).isGreaterThanOrEqualTo(12);
        }

        assertThat(most).as("replacements under way").isEqualTo(budget);
        assertThat(cluster.hosts()).hasSize(6).doesNotContainAnyElementsOf(old);
        assertThat(cluster.platform().orders).isEqualTo(12);
    }

    @Test
    void aCancelledRollKeepsTheOldNodesAndRemovesTheReplacement() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 4).run(25);
        cluster.scaler.planner().roll("a-spot");
        assertThat(cluster.run(5).platform().machines).containsKey("a-spot-3");
        cluster.orders.clear();

        assertThat(cluster.scaler.planner().cancelRoll("a-spot")).isEmpty();
        cluster.failOver();

        assertThat(cluster.run(60).platform().machines).containsOnlyKeys("a-spot-1", "a-spot-2");
        assertThat(cluster.orders).isEmpty();
        assertThat(cluster.scaler.planner().cancelRoll("a-spot")).contains("the pool a-spot is not being rolled");
    }

    @Test
    void aRollThatIsCancelledAtAnyStepCutsOffNoJobAndLeavesNoNodeTooMany() {
        for (int steps = 1; steps < 60; steps += 2) {
            PooledCluster cluster = new PooledCluster(SPOT).scale("web", 4).run(25);
            cluster.hosts()
                    .forEach(host -> host.running("web")
                            .forEach(replica -> replica.jobEndsMicros = cluster.now + 40 * Times.SECOND));
            cluster.scaler.planner().roll("a-spot");
            cluster.run(steps / 2.0).scaler.planner().cancelRoll("a-spot");

            String story = "cancelled after " + steps + " steps";
            assertThat(cluster.run(80).platform().machines).as(story).hasSize(2);
            assertThat(cluster.running("web")).as(story).isEqualTo(4);
            assertThat(cluster.cutOff()).as(story).isEmpty();
        }
    }

    @Test
    void aDrainCanBeCancelledUntilItsNodeIsSealed() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 2).run(25);
        NodePlanner planner = cluster.scaler.planner();
        planner.drain("a-spot-1");
        cluster.run(5);

        assertThat(planner.cancelDrain("a-spot-1")).isEmpty();
        assertThat(cluster.run(60).platform().machines).containsOnlyKeys("a-spot-1");
        assertThat(planner.cancelDrain("a-spot-1")).contains("node a-spot-1 is not drained");

        SimulatedHost host = cluster.hosts().get(0);
        planner.drain("a-spot-1");
        cluster.runUntil(() -> host.sealed, 60);
        assertThat(planner.cancelDrain("a-spot-1")).contains("node a-spot-1 is being removed already");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void halfEmptyNodesAreMergedOnlyIfReplicasMayMove(boolean mayMove) {
        PooledCluster cluster = new PooledCluster(
                SPOT + "deployments { api {}, filler {} }, node-pools.a-spot.move-replicas = " + mayMove);
        cluster.scale("web", 1).scale("filler", 1).run(25).scale("api", 1).run(25);

        assertThat(cluster.scale("filler", 0).run(120).hosts()).hasSize(mayMove ? 1 : 2);
        if (!mayMove) {
            assertThat(cluster.pool().nodes())
                    .allMatch(node -> node.why().equals("it has replicas, and move-replicas is false"));
            assertThat(cluster.scale("api", 0).run(30).hosts())
                    .as("an empty node still goes")
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replicasReturnToSpotOnlyIfTheyMayMove(boolean mayMove) {
        PooledCluster cluster = new PooledCluster(SPOT + REGULAR + "node-pools.regular.move-replicas = " + mayMove);
        cluster.platform().quota = 0;
        cluster.scale("web", 2).run(60).platform().quota = Integer.MAX_VALUE;

        assertThat(cluster.run(300).price()).isEqualTo(mayMove ? 0.03 : 0.09);
    }

    @Test
    void anAppliedPriceIsBilledFromThenOnAndSurvivesAFailOver() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pools.a-spot.price-per-hour = 3600");
        double first = cluster.scale("web", 2).run(100).pool().usage().paid().price();
        assertThat(first).isCloseTo(100, within(2.0));

        cluster.apply("node-pools.a-spot.price-per-hour = 36000").run(50).failOver();

        assertThat(cluster.run(50).pool().usage().paid().price()).isCloseTo(first + 1_000, within(30.0));
    }

    @Test
    void anAppliedPriceMovesReplicasToThePoolThatIsNowCheaper() {
        PooledCluster cluster =
                new PooledCluster(SPOT + REGULAR).scale("web", 4).run(25);

        cluster.apply("node-pools.a-spot.price-per-hour = 0.5").run(200);

        assertThat(cluster.platform().machines).isEmpty();
        assertThat(cluster.platform("regular").machines).hasSize(2);
    }
}
