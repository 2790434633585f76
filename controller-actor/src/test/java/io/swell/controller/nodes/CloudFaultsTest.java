package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.SimulatedPlatform.Fate;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.testsupport.Seeds;
import io.swell.testsupport.Shares;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Machines fail, run out and get old. Nodes start in 10 s. */
class CloudFaultsTest {

    static final String SPOT = """
            node-pool-defaults { resources.cpu = 2, max-nodes = 6, spare = 0, keep-empty = 10s, start-time = 10s, poll-interval = 1s }
            node-pools.a-spot.price-per-hour = 0.03
            deployment-defaults { graceful-shutdown-timeout = 2s, autoscaling.look-back-period = 2s }
            deployments.web {}
            """;

    static final String REGULAR = "node-pools.regular.price-per-hour = 0.09\n";

    @Test
    void theFirstMachineOfAnEmptyPoolIsGivenUpIfItNeverJoins() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pools.a-spot { start-timeout = 15s, max-nodes = 1 }");
        cluster.hasRealStart = true;
        cluster.platform().fate = Fate.ISOLATED;
        cluster.platform().fateLasts = 1;

        assertThat(cluster.scale("web", 2).run(60).platform().machines).containsOnlyKeys("a-spot-2");
    }

    @Test
    void aThrottledListingBuysNothingDearer() {
        PooledCluster cluster = new PooledCluster(SPOT + REGULAR).run(10);
        cluster.platform().outage = "rate exceeded";
        cluster.scale("web", 2).run(30).platform().outage = "";

        assertThat(cluster.run(40).running("web")).isEqualTo(2);
        assertThat(cluster.platform("regular").orders).isZero();
    }

    @Test
    void aMemberWithAnotherIdKeepsItsMachineAndIsNamed() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pool-defaults.start-timeout = 40s");
        cluster.platform().fate = Fate.MISNAMED;
        cluster.scale("web", 2).run(120);

        assertThat(cluster.platform().machines).containsOnlyKeys("a-spot-1");
        assertThat(cluster.pool().troubles()).singleElement().asString().contains("has the id host-of-a-spot-1");
    }

    @Test
    void theMachinesOfARenamedPoolStayAndTheStatusSaysWhy() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pool-defaults.start-timeout = 40s");
        cluster.platform().nameOnNodes = "former";
        cluster.scale("web", 4).run(25).failOver();

        assertThat(cluster.run(150).platform().machines).containsOnlyKeys("a-spot-1", "a-spot-2");
        assertThat(cluster.running("web")).isEqualTo(4);
        assertThat(cluster.pool().troubles())
                .singleElement()
                .asString()
                .contains("names the pool former, which is not configured");
    }

    @Test
    void aRollReplacesEveryNodeAndCutsOffNoJobWheneverTheControllerDies() {
        for (int killedAt = 0; killedAt < 64; killedAt += 3) {
            PooledCluster cluster = new PooledCluster(SPOT).scale("web", 4).run(25);
            cluster.hosts().forEach(host -> host.running("web").get(0).jobEndsMicros = cluster.now + Times.MINUTE);
            assertThat(cluster.scaler.planner().roll("a-spot")).isEmpty();
            for (int step = 0; step < 160; step++) {
                if (step == killedAt) {
                    cluster.failOver();
                }
                assertThat(cluster.run(0.5).running("web")).isGreaterThanOrEqualTo(4);
            }

            assertThat(cluster.platform().machines)
                    .as("killed at " + killedAt)
                    .containsOnlyKeys("a-spot-3", "a-spot-4");
            assertThat(cluster.cutOff()).as("killed at " + killedAt).isEmpty();
            assertThat(cluster.scaler.planner().rollOf("a-spot")).isEmpty();
        }
    }

    @Test
    void aRollWhoseReplicasFailStopsAndKeepsTheOldNodes() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 4).run(25);
        cluster.platform().fate = Fate.SICK;
        cluster.scaler.planner().roll("a-spot");
        for (int second = 0; second < 150; second++) {
            assertThat(cluster.run(1).running("web")).isEqualTo(4);
        }

        assertThat(cluster.platform().machines).containsOnlyKeys("a-spot-1", "a-spot-2");
        assertThat(cluster.pool().troubles())
                .containsExactly(
                        "the roll has stopped: replicas of web fail on the new node a-spot-3: No space left on device");
    }

    @Test
    void aDrainedNodeIsReplacedEvenIfReplicasAreNotMovedToSave() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pools.a-spot.move-replicas = false")
                .scale("web", 2)
                .run(25);
        assertThat(cluster.scaler.planner().drain("a-spot-1")).isEmpty();

        assertThat(cluster.run(3).pool().nodes().get(0).why()).isEqualTo("drained: waits for its replacement");
        assertThat(cluster.run(30).platform().machines).containsOnlyKeys("a-spot-2");
    }

    @Test
    void newResourcesReplaceTheNodesAndAMaximumOfZeroEmptiesThePool() {
        PooledCluster cluster = new PooledCluster(SPOT).scale("web", 4).run(25);
        cluster.platform().offered = new ResourceAmounts(Map.of("cpu", 4.0));
        cluster.apply("node-pools.a-spot { resources.cpu = 4 }");
        assertThat(cluster.run(40).platform().machines).containsOnlyKeys("a-spot-3");

        cluster.hosts().get(0).running("web").get(0).jobEndsMicros = cluster.now + 20 * Times.SECOND;
        cluster.apply("node-pools.a-spot { resources.cpu = 4, max-nodes = 0 }");
        assertThat(cluster.run(40).platform().machines).isEmpty();
        assertThat(cluster.cutOff()).isEmpty();
    }

    @Test
    void poolsOfDifferentSizesSettleWithinAFifthOfTheLowestPrice() {
        Seeds.check(Integer.getInteger("seeds", 5), random -> {
            PooledCluster cluster = new PooledCluster(
                    SPOT + "node-pools.large { resources.cpu = 8, price-per-hour = 0.08 }", random.nextLong());
            int replicas = 0;
            for (int change = 0; change < 5; change++) {
                replicas = 1 + random.nextInt(20);
                cluster.scale("web", replicas).run(25);
            }
            double lowest = Double.MAX_VALUE;
            for (int large = 0; large <= 3; large++) {
                lowest = Math.min(lowest, 0.08 * large + 0.03 * Math.ceil(Math.max(0, replicas - 8 * large) / 2.0));
            }

            assertThat(cluster.run(400).price()).as(replicas + " replicas").isLessThanOrEqualTo(1.2 * lowest);
            cluster.orders.clear();
            assertThat(cluster.run(150).orders).isEmpty();
        });
    }

    @Test
    void aRollWhoseNodesNeverJoinStops() {
        PooledCluster cluster = new PooledCluster(SPOT + REGULAR + "node-pool-defaults.start-timeout = 1m");
        cluster.scale("web", 4).run(25).platform().fate = Fate.ISOLATED;
        cluster.scaler.planner().roll("a-spot");

        assertThat(cluster.run(120).platform().machines).containsOnlyKeys("a-spot-1", "a-spot-2");
        assertThat(cluster.platform("regular").orders).isZero();
        assertThat(cluster.pool().troubles())
                .contains("the roll has stopped: node a-spot-3 did not join within start-timeout");
    }

    @Test
    void aRollOfAFullPoolAtItsMaximumWaitsAndSaysWhy() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pools.a-spot.max-nodes = 2");
        cluster.scale("web", 4).run(25).scaler.planner().roll("a-spot");

        assertThat(cluster.run(30).pool().troubles())
                .singleElement()
                .asString()
                .endsWith("is outdated: its replacement needs one node more, but max-nodes is 2");
        cluster.apply("node-pools.a-spot { max-nodes = 3 }");
        assertThat(cluster.run(60).platform().machines).containsOnlyKeys("a-spot-3", "a-spot-4");
    }

    @Test
    void plainReplicasDoNotKeepAGpuNode() {
        PooledCluster cluster = new PooledCluster(SPOT + """
                node-pools.gpu { resources { cpu = 8, gpu = 1 }, price-per-hour = 3 }
                deployments.model.resources.gpu = 1""");
        cluster.scale("web", 2)
                .run(25)
                .scale("model", 1)
                .run(25)
                .scale("web", 4)
                .run(25);
        cluster.scale("model", 0).run(100);

        assertThat(cluster.price()).isEqualTo(0.06);
        assertThat(cluster.running("web")).isEqualTo(4);
    }

    @Test
    void consolidationSendsNoReplicaToANodeWhoseProcessorsAreUsedUp() {
        PooledCluster cluster = new PooledCluster(
                SPOT + "node-pools.a-spot.resources.cpu = 4, deployments { api {}, job {}, filler {} }");
        cluster.scale("web", 3)
                .scale("filler", 1)
                .run(20)
                .scale("api", 1)
                .scale("filler", 4)
                .run(20);
        cluster.scale("job", 2).run(20);
        SimulatedHost saturated = cluster.hosts().get(0);
        cluster.fleet.hostUsed(
                saturated.process,
                new HostUse(4, 4, true, 0, 0, List.of(Shares.withoutCalls(new DeploymentId("web"), 3, 4, false, 0))));
        cluster.orders.clear();

        assertThat(cluster.scale("filler", 0).run(40).hosts()).hasSize(2);
        assertThat(cluster.orders)
                .filteredOn(ReplicaOperation.Start.class::isInstance)
                .isNotEmpty()
                .noneMatch(order -> order.host().equals(saturated.process));
    }

    @Test
    void replicasUseASecondNodeThatThePoolKeepsAnyway() {
        PooledCluster cluster = new PooledCluster(SPOT + "node-pools.a-spot { resources.cpu = 4, min-nodes = 2 }");

        assertThat(cluster.run(25).scale("web", 3).run(5).hosts())
                .hasSize(2)
                .noneMatch(host -> host.replicas.isEmpty());
    }
}
