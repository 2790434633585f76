package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.Times;
import io.swell.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A platform that replaces nodes by itself, as a Deployment of Kubernetes does, and nodes through which calls enter. */
class PlatformRolloutsTest {

    /** Each replica fills a node. */
    private static final String CLUSTER = """
            node-pools.general { resources.cpu = 1, max-nodes = 8, spare = 0, keep-empty = 4s, start-time = 10s, poll-interval = 1s }
            deployments.web { resources.cpu = 1, graceful-shutdown-timeout = 60s, autoscaling { look-back-period = 2s, max-replicas = 8 } }
            """;

    private static PooledCluster running(int replicas) {
        PooledCluster cluster =
                new PooledCluster(CLUSTER).scale("web", replicas).run(30);
        assertThat(cluster.running("web")).isEqualTo(replicas);
        return cluster;
    }

    @Test
    void aRolloutFinishesWheneverItBeginsWhileTheLoadFalls() {
        for (int steps = 0; steps < 20; steps++) {
            PooledCluster cluster = running(4).scale("web", 1).run(steps / 2.0);
            cluster.platform().rollOut(false);

            cluster.runUntil(() -> !cluster.platform().rollsOut(), 60);

            assertThat(cluster.run(20).platform().machines)
                    .as("after %d steps", steps)
                    .hasSize(1);
            assertThat(cluster.platform().orders).isEqualTo(4);
            assertThat(cluster.running("web")).isEqualTo(1);
        }
    }

    @Test
    void aRolloutThatIsUndoneDoesNotWaitForSealedNodes() {
        PooledCluster cluster = running(4);
        cluster.platform().keepsNodes = true;
        cluster.scale("web", 1).run(10);
        assertThat(cluster.hosts()).filteredOn(host -> host.sealed).hasSize(3);
        cluster.platform().rollOut(true);
        cluster.run(5).platform().undo();
        cluster.platform().keepsNodes = false;

        cluster.runUntil(() -> cluster.platform().machines.size() == 1, 30);
    }

    @Test
    void oneMissingReplicaOrdersOneNodeBesideTheSurge() {
        for (boolean isBroken : List.of(false, true)) {
            PooledCluster cluster = running(3);
            cluster.platform().rollOut(isBroken);
            cluster.run(2).scale("web", 4);

            cluster.runUntil(() -> cluster.running("web") == 4, 15);

            assertThat(cluster.run(100).platform().orders).isEqualTo(4);
        }
    }

    @Test
    void aRolloutThatDoesNotFinishIsNamedWithoutAGap() {
        PooledCluster cluster = running(2);
        cluster.platform().rollOut(true);
        cluster.scale("web", 1).run(65);

        for (int second = 0; second < 900; second++) {
            assertThat(cluster.run(1).pool().troubles())
                    .anyMatch(trouble -> trouble.startsWith("the rollout does not finish"))
                    .anyMatch(trouble -> trouble.endsWith("does not start: exit code 1"));
        }
        cluster.platform().undo();
        assertThat(cluster.run(20).pool().troubles()).isEmpty();
        assertThat(cluster.platform().machines).hasSize(1);
    }

    @Test
    void aHealthyRolloutIsNoTrouble() {
        PooledCluster cluster = running(8);
        cluster.platform().rollOut(false);

        while (cluster.platform().rollsOut()) {
            assertThat(cluster.run(1).pool().troubles()).isEmpty();
        }
    }

    @Test
    void aNodeThatTheProviderDoesNotEndIsNamedWithoutAGap() {
        PooledCluster cluster = running(2);
        cluster.platform().keepsNodes = true;
        cluster.scale("web", 1).run(135);

        for (int second = 0; second < 300; second++) {
            assertThat(cluster.run(1).pool().troubles())
                    .singleElement()
                    .asString()
                    .startsWith("the provider does not end node");
        }
    }

    @Test
    void aDrainWaitsForTheRolloutAndOrdersNothingMeanwhile() {
        PooledCluster cluster = running(2);
        cluster.platform().rollOut(true);
        cluster.run(2).scaler.planner().drain("general-1");

        assertThat(cluster.run(30).pool().toString()).contains("drained: waits for the rollout");
        assertThat(cluster.platform().orders).isEqualTo(2);
        cluster.platform().undo();
        assertThat(cluster.run(40).platform().machines).hasSize(2).doesNotContainKey("general-1");
    }

    @Test
    void aCallThatEnteredThroughANodeKeepsItAndProtectsIt() {
        PooledCluster cluster = running(2);
        cluster.hosts().forEach(host -> host.callEndsMicros = cluster.now + 200 * Times.SECOND);

        cluster.scale("web", 0).run(100).replaceController();

        assertThat(cluster.run(95).platform().live()).isEqualTo(2);
        assertThat(cluster.platform().protections.values()).containsExactly(true, true);
        assertThat(cluster.pool().troubles()).isEmpty();
        assertThat(cluster.run(15).platform().machines).isEmpty();
        assertThat(cluster.platform().removedBusy).isEmpty();
    }

    @Test
    void aSealedNodeSaysWhichOfItsOwnWorkItWaitsFor() {
        PooledCluster cluster = running(2);
        cluster.hosts().forEach(host -> host.ownWork = Optional.of("the listener of invoices"));

        assertThat(cluster.scale("web", 0).run(100).pool().toString()).contains("waits for the listener of invoices");

        cluster.hosts().forEach(host -> host.ownWork = Optional.empty());
        assertThat(cluster.run(15).platform().machines).isEmpty();
    }

    @Test
    void thePoolKeepsTheLastNodeThatServesCallersUnlessOneOutsideDoes() {
        PooledCluster cluster = new PooledCluster(CLUSTER);
        cluster.platform().servesCallers = true;
        cluster.scale("web", 3).run(30).scale("web", 0).run(60);
        assertThat(cluster.platform().machines).hasSize(1);
        assertThat(cluster.pool().toString()).contains("callers enter through this pool");

        cluster.addOutside("gateway", 0.1).servesCallers = true;

        assertThat(cluster.run(30).platform().machines).isEmpty();
    }

    @Test
    void aGracePeriodThatIsTooShortForTheLongestJobIsNamed() {
        PooledCluster cluster = running(1);
        cluster.scaler.setReplacementTimeout(Duration.ofSeconds(60));
        cluster.platform().gracePeriod = Optional.of(Duration.ofSeconds(149));
        assertThat(cluster.run(3).pool().troubles())
                .singleElement()
                .asString()
                .contains("jobs of web that take up to 60 s", "grace period to 150 s");

        cluster.platform().gracePeriod = Optional.of(Duration.ofSeconds(150));
        assertThat(cluster.run(3).pool().troubles()).isEmpty();
    }

    @Test
    void underRandomRolloutsLoadsAndFaultsThePoolComesToRest() {
        Seeds.check(Integer.getInteger("seeds", 30), random -> {
            PooledCluster cluster = new PooledCluster(CLUSTER, random.nextLong());
            SimulatedPlatform platform = cluster.platform();
            cluster.faults = random.nextDouble(0.1);
            int target = 0;
            for (int step = 0; step < 600; step++) {
                switch (random.nextInt(100)) {
                    case 0, 1, 2 -> target = random.nextInt(7);
                    case 3 -> platform.rollOut(false);
                    case 4 -> {
                        platform.undo();
                        platform.rollOut(random.nextBoolean());
                    }
                    case 5 -> platform.undo();
                    case 6 -> cluster.replaceController();
                    case 7 -> platform.startMicros = random.nextLong(20 * Times.SECOND);
                    default -> {}
                }
                cluster.scale("web", target).step();
                assertThat(platform.ordered).isLessThanOrEqualTo(8);
            }
            cluster.faults = 0;
            platform.undo();
            int last = target;

            cluster.runUntil(
                    () -> !platform.rollsOut() && platform.machines.size() == last && cluster.running("web") == last,
                    1_200);

            assertThat(platform.removedBusy).isEmpty();
            cluster.run(30).orders.clear();
            int orders = platform.orders;
            assertThat(cluster.run(60).orders).as("at rest").isEmpty();
            assertThat(platform.orders).isEqualTo(orders);
            assertThat(platform.machines).hasSize(last);
        });
    }
}
