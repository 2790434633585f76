package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.SimulatedPlatform.Fate;
import io.swell.controller.nodes.SimulatedPlatform.Machine;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowingPoolsTest {

    private static final String GENERAL =
            "node-pools.general { resources.cpu = 2, max-nodes = 5, spare = 0, keep-empty = 20s }\n";
    private static final String WEB = GENERAL + "deployments.web {}\n";
    private static final DeploymentId WEB_ID = new DeploymentId("web");

    @Test
    void ordersAllMissingNodesAtOnceAndOnlyOnce() {
        PooledCluster cluster = new PooledCluster(WEB).run(10).scale("web", 7);

        assertThat(cluster.runUntil(() -> cluster.platform().ordered > 0, 10)).isLessThanOrEqualTo(1);
        assertThat(cluster.platform().ordered).isEqualTo(4);
        cluster.run(600);
        assertThat(cluster.running("web")).isEqualTo(7);
        assertThat(cluster.platform().orders).isEqualTo(4);
        assertThat(cluster.pool().startMillis()).isEqualTo(10_000);
        assertThat(cluster.pool().troubles()).isEmpty();
    }

    @Test
    void fillsNodesOutsidePoolsFirstAndNeverClosesThem() {
        PooledCluster cluster = new PooledCluster(WEB);
        SimulatedHost own = cluster.addOutside("own", 3);
        cluster.scale("web", 3).run(60);
        assertThat(cluster.platform().orders).isZero();

        cluster.scale("web", 5).run(60).scale("web", 3).run(60);
        assertThat(own.running("web")).hasSize(3);
        assertThat(cluster.platform().machines).isEmpty();

        cluster.scale("web", 0).run(600);
        assertThat(cluster.status().outside())
                .extracting(NodeStatus::state, NodeStatus::why)
                .containsExactly(tuple("open", "it is in no pool"));
    }

    @Test
    void buysNoPlainNodeForAReplicaThatNeedsAGpu() {
        PooledCluster cluster = new PooledCluster(GENERAL + "deployments.model.resources.gpu = 1");
        cluster.outside.add(new SimulatedHost("", "gpu", 1, new ResourceAmounts(Map.of("cpu", 2.0, "gpu", 1.0))));
        cluster.scale("model", 2).run(600);

        assertThat(cluster.platform().orders).isZero();
        assertThat(cluster.status().troubles())
                .containsExactly(
                        "no node is requested for model: no pool has nodes with cpu 1, gpu 1; write that in the resources of a pool that has it, or lower the deployment's");
    }

    @Test
    void leavesGpuNodesToReplicasThatNeedThem() {
        PooledCluster cluster = new PooledCluster(WEB + """
                node-pools.gpu { resources { cpu = 8, gpu = 1 }, max-nodes = 5, spare = 0 }
                deployments.model.resources.gpu = 1""");
        cluster.scale("web", 20).run(60);
        assertThat(cluster.platform("gpu").orders).isZero();

        cluster.scale("web", 10).scale("model", 2).run(60);
        assertThat(cluster.platform("gpu").orders).isEqualTo(2);
        assertThat(cluster.running("model")).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 0", "8, 0, 1", "10, 1, 1"})
    void ordersFromThePoolThatIsCheapestForTheMissingReplicas(int replicas, int small, int large) {
        PooledCluster cluster = new PooledCluster(WEB + """
                node-pools.general.price-per-hour = 1
                node-pools.large { resources.cpu = 8, max-nodes = 5, spare = 0, price-per-hour = 3 }""");
        cluster.run(5).scale("web", replicas).run(60);

        assertThat(cluster.platform("general").orders).isEqualTo(small);
        assertThat(cluster.platform("large").orders).isEqualTo(large);
    }

    @Test
    void aReplicaThatFitsOnlyAPoolWaitsForItsNodeWithoutBeingUnhealthy() {
        PooledCluster cluster = new PooledCluster(WEB + "deployments.web.resources { cpu = 2, memory = 1GiB }");
        cluster.platform().offered = new ResourceAmounts(Map.of("cpu", 2.0, "memory", 4e9));
        cluster.addOutside("small", 1);
        cluster.scale("web", 1).run(5);

        assertThat(cluster.fleet.of(WEB_ID).health()).isNotEqualTo(DeploymentHealth.UNHEALTHY);
        cluster.runUntil(() -> cluster.running("web") == 1, 20);
    }

    @Test
    void stopsAtMaxNodesAndSaysSo() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 1_000).run(30);

        assertThat(cluster.platform().orders).isEqualTo(5);
        assertThat(cluster.pool().troubles()).singleElement().asString().endsWith("nodes, but max-nodes is 5");
    }

    @Test
    void keepsMinNodesAndSpareRoom() {
        PooledCluster cluster = new PooledCluster(WEB + "node-pools.general { min-nodes = 2, spare = 1 }").run(600);
        assertThat(cluster.platform().live()).isEqualTo(2);

        cluster.scale("web", 4).run(600);
        assertThat(cluster.platform().orders).isEqualTo(3);
        assertThat(cluster.pool().nodes()).extracting(NodeStatus::why).contains("needed for spare capacity");
    }

    @Test
    void keepsAsMuchRoomFreeAsTheLoadKeepsGrowingWhileANodeStarts() {
        PooledCluster cluster = new PooledCluster(WEB + "node-pools.general { spare = auto, max-nodes = 20 }");
        cluster.platform().startMicros = Times.MINUTE;
        for (int replicas = 1; replicas <= 20; replicas++) {
            cluster.scale("web", replicas).run(30);
        }
        assertThat(cluster.pool().spare()).isEqualTo(1);

        for (int replicas = 21; replicas <= 26; replicas++) {
            cluster.scale("web", replicas).run(30);
            assertThat(cluster.running("web")).isEqualTo(replicas);
        }
    }

    @Test
    void aSingleStepKeepsNoRoomFree() {
        PooledCluster cluster = new PooledCluster(WEB + "node-pools.general.spare = auto")
                .run(20)
                .scale("web", 6)
                .run(900);

        assertThat(cluster.platform().orders).isEqualTo(3);
    }

    @Test
    void keepsOneNodeForAWorkerWhoseBacklogNobodyElseReads() {
        PooledCluster cluster = new PooledCluster(
                        GENERAL + "deployments.queue.autoscaling { min-replicas = 0, backlog.drain-within = 1m }")
                .run(600);
        assertThat(cluster.pool().nodes())
                .extracting(NodeStatus::why)
                .containsExactly("no process outside the pools reads the backlog of queue");

        cluster.runUntil(
                () -> {
                    cluster.scaler.offered(new DeploymentId("queue"), "controller:2551", cluster.now);
                    return cluster.platform().machines.isEmpty();
                },
                30);
        assertThat(cluster.platform().orders).isEqualTo(1);
    }

    @Test
    void replicasOfANodeThatIsToldToEndServeUntilItsReplacementHasThem() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 2).run(120);
        Machine spot = cluster.platform().machines.values().iterator().next();
        Objects.requireNonNull(spot.host).leaving = true; // the platform does not know

        assertThat(cluster.runUntil(() -> cluster.platform().orders == 2, 10)).isLessThanOrEqualTo(1);
        while (!spot.host.replicas.isEmpty()) {
            assertThat(cluster.run(0.5).running("web")).isGreaterThanOrEqualTo(2);
        }
        assertThat(cluster.platform().orders).isEqualTo(2);
    }

    @Test
    void ordersNoSecondReplacementIfThePlatformOrdersOne() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 2).run(120);
        cluster.platform().end(cluster.platform().machines.values().iterator().next(), cluster.now + Times.MINUTE);

        assertThat(cluster.run(120).running("web")).isEqualTo(2);
        assertThat(cluster.platform().orders).isEqualTo(1);
    }

    @Test
    void replicasDrainAtOnceWhenTheWholeClusterEnds() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 2).run(120);
        cluster.scaler.planner().clusterEnds();
        cluster.hosts().get(0).leaving = true;

        assertThat(cluster.run(2).running("web")).isZero();
        assertThat(cluster.platform().orders).isEqualTo(1);
    }

    @Test
    void anUpdateOfAFullPoolBorrowsANodeInsteadOfStoppingReplicasFirst() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 4).run(120);
        cluster.update("web", "2");

        for (int i = 0; i < 240; i++) {
            assertThat(cluster.run(0.5).running("web")).isGreaterThanOrEqualTo(4);
        }
        assertThat(cluster.hosts())
                .hasSize(2)
                .flatMap(host -> host.running("web"))
                .allMatch(replica -> replica.version.equals("2"));
        assertThat(cluster.platform().orders).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"CRASH_LOOP, exit code 1", "EXIT, exit code 1"})
    void namesNodesThatFailAndTriesEverMoreRarely(Fate fate, String cause) {
        PooledCluster cluster = new PooledCluster(WEB + "node-pools.general.poll-interval = 1s").run(5);
        cluster.platform().fate = fate;
        cluster.scale("web", 2);

        cluster.runUntil(() -> cluster.pool().troubles().toString().contains(cause), 15);
        assertThat(cluster.run(3_600).platform().orders).isBetween(3, 10);

        cluster.platform().fate = Fate.JOIN;
        cluster.scale("web", 8).runUntil(() -> cluster.running("web") == 8, 1_600);
        assertThat(cluster.run(5).pool().troubles()).isEmpty();
        assertThat(cluster.platform().machines).hasSize(4);
    }

    @Test
    void ordersEverMoreRarelyIfNodesDieSoonAfterJoining() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 2);
        for (int second = 0; second < 3_600; second++) {
            if (!cluster.run(1).hosts().isEmpty()) {
                cluster.run(5).platform().machines.clear();
                cluster.platform().ordered = 0;
            }
        }
        assertThat(cluster.platform().orders).isBetween(3, 12);
        assertThat(cluster.pool().troubles()).singleElement().asString().contains("after it had joined");
    }

    @Test
    void namesAQuotaAndTakesItsOrdersBack() {
        PooledCluster cluster = new PooledCluster(WEB).run(5);
        cluster.platform().quota = 1;
        cluster.scale("web", 6);

        cluster.runUntil(() -> cluster.pool().troubles().contains("exceeded quota: pods"), 15);
        assertThat(cluster.run(3_600).platform().orders)
                .as("two are renewed after each start-timeout")
                .isBetween(4, 3 + 2 * 6);
        cluster.scale("web", 2).run(60);
        assertThat(cluster.platform().ordered).isEqualTo(1);
    }

    @Test
    void namesAndRemovesANodeThatRunsAndNeverJoins() {
        PooledCluster cluster = new PooledCluster(WEB + "node-pools.general { start-timeout = 1m }").run(5);
        cluster.addOutside("own", 0.5);
        cluster.run(5).platform().fate = Fate.ISOLATED;
        cluster.scale("web", 2).run(5 + 15); // its process runs after 5 s
        assertThat(cluster.pool().troubles())
                .singleElement()
                .asString()
                .startsWith("node general-1 runs, but has not joined the cluster");

        cluster.platform().fate = Fate.JOIN;
        assertThat(cluster.run(120).platform().machines).containsOnlyKeys("general-2");
    }

    @Test
    void namesAProviderThatFailsAndGoesOnAfterwards() {
        PooledCluster cluster = new PooledCluster(WEB).scale("web", 2).run(60);
        cluster.platform().outage = "403 Forbidden";
        cluster.scale("web", 4).run(15);
        assertThat(cluster.pool().troubles()).containsExactly("the provider fails to list: 403 Forbidden");

        cluster.run(600).platform().outage = "";
        cluster.runUntil(() -> cluster.running("web") == 4, 90);
    }

    @Test
    void haltsIfANodeOffersLessThanDeclared() {
        PooledCluster cluster = new PooledCluster(WEB + "deployments.web.resources.cpu = 2");
        cluster.platform().offered = new ResourceAmounts(Map.of("cpu", 1.0));
        cluster.scale("web", 1).run(600);

        assertThat(cluster.platform().orders).isEqualTo(1);
        assertThat(cluster.pool().troubles())
                .singleElement()
                .asString()
                .startsWith("node general-1 offers cpu 1, but the pool declares 2");
    }

    @Test
    void triesNewNodesEverMoreRarelyIfTheyLackTheHandler() {
        PooledCluster cluster = new PooledCluster(WEB + "node-pools.general.min-nodes = 1").run(30);
        cluster.fleet.handlersChecked(cluster.hosts().get(0).process, Map.of("1", "no such class"));
        cluster.scale("web", 2);
        for (int second = 0; second < 600; second++) {
            cluster.run(1)
                    .hosts()
                    .forEach(host -> cluster.fleet.handlersChecked(host.process, Map.of("1", "no such class")));
        }

        assertThat(cluster.platform().orders).isBetween(2, 5);
        assertThat(cluster.orders).noneMatch(ReplicaOperation.Start.class::isInstance);
        assertThat(cluster.status().troubles())
                .containsExactly(
                        "no node is requested for web: its replicas do not start on new nodes either; another is tried later");
    }

    @Test
    void onlyAdvisesBesideAnotherAutoscaler() {
        PooledCluster cluster = new PooledCluster(WEB);
        cluster.platform().managedBy = "HorizontalPodAutoscaler swell-node";
        cluster.platform().ordered = 2;
        assertThat(cluster.scale("web", 7).run(60).pool().wanted()).isEqualTo(4);
        assertThat(cluster.scale("web", 1).run(600).pool().wanted()).isEqualTo(1);

        assertThat(cluster.platform().ordered).isEqualTo(2);
        assertThat(cluster.commands).allMatch(NodeCommand.Call.class::isInstance);
    }
}
