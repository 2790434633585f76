package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.FleetView;
import io.swell.controller.nodes.planning.NodeDemand;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServingNodesTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final String POOL =
            "node-pools.general { resources.cpu = 2, min-nodes = 1, max-nodes = 9, spare = 0, keep-empty = 10s }\n";

    private static String recommending(int nodes) {
        return "deployments.shop { server = true, autoscaling { slo.wait = 1s, recommend-only = true, min-replicas = %d, max-replicas = %d } }"
                .formatted(nodes, nodes);
    }

    private static PooledCluster withThreeNodes(String deployment) {
        PooledCluster cluster = new PooledCluster(POOL + deployment);
        cluster.platform().servesCallers = true;
        cluster.platform().ordered = 3;
        cluster.autoscaler.order(SHOP, null, 0);
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void recommendOnlyKeepsTheNodesAndGivesItsNumber(int recommended) {
        PooledCluster cluster = withThreeNodes(recommending(recommended)).run(600);

        assertThat(cluster.hosts()).hasSize(3);
        assertThat(cluster.hostsSoFar()).isEqualTo(3);
        assertThat(cluster.running("shop")).isEqualTo(3);
        assertThat(cluster.pool().wanted()).isEqualTo(recommended);
        assertThat(cluster.scaler.planner().roll("general")).get().asString().contains("recommend-only");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void recommendOnlyGivesItsNumberWithoutAPool(int recommended) {
        PooledCluster cluster = new PooledCluster(recommending(recommended));
        cluster.autoscaler.order(SHOP, null, 0);
        for (String name : new String[] {"a", "b", "c"}) {
            cluster.outside.add(
                    new SimulatedHost("", name, 1, new ResourceAmounts(Map.of(ResourceAmounts.SERVER, 1.0))));
        }

        assertThat(cluster.run(60).scaler.nodeDemand(cluster.now).get()).isEqualTo(new NodeDemand(3, recommended));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void allServingNodesCountAsRunningAndAdviceThatIsNotFollowedIsNoFault(int target) {
        PooledCluster cluster = new PooledCluster("deployments.shop { server = true, autoscaling.slo.wait = 1s }");
        for (String name : new String[] {"a", "b", "c"}) {
            cluster.outside.add(
                    new SimulatedHost("", name, 1, new ResourceAmounts(Map.of(ResourceAmounts.SERVER, 1.0))));
        }

        FleetView shop = cluster.scale("shop", target).run(60).fleet.of(SHOP);

        assertThat(shop.running()).isEqualTo(3);
        assertThat(shop.hosts()).hasSize(3);
        assertThat(shop.health()).isEqualTo(FleetView.DeploymentHealth.HEALTHY);
        assertThat(shop.detail()).isEmpty();

        shop.hosts().forEach(cluster.fleet::hostUnreachable);
        assertThat(cluster.fleet.of(SHOP).unreachableNodes()).isEqualTo(3);
    }

    @Test
    void theNodeOfAnIdleServerIsNeededButNotUsed() {
        PooledCluster cluster = withThreeNodes(recommending(3)).run(120);

        assertThat(cluster.pool().reason()).isEqualTo("the pool needs 3 nodes for the requests of shop");
        assertThat(cluster.pool().nodes()).hasSize(3).allSatisfy(node -> {
            assertThat(node.used()).isZero();
            assertThat(node.why()).isEqualTo("needed for the requests of shop");
        });
    }

    @Test
    void anOperatorsNumberTakesPrecedenceOverRecommendOnly() {
        assertThat(withThreeNodes(recommending(1))
                        .run(60)
                        .scale("shop", 2)
                        .run(300)
                        .hosts())
                .hasSize(2);
    }

    @Test
    void aPausedServerKeepsItsNodesWithoutAReplica() {
        PooledCluster cluster =
                withThreeNodes("deployments.shop { server = true, autoscaling { slo.wait = 1s, max-replicas = 9 } }");
        cluster.platform().startMicros = 0;
        cluster.autoscaler.order(SHOP, new ScalingOrder(ScalingOrder.Kind.PAUSE, 1, ScalingOrder.UNLIMITED), 0);

        assertThat(cluster.run(600).hosts()).hasSize(3);
        assertThat(cluster.scale("shop", 1).run(300).hosts()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPausedServerGetsItsSpareNodesOnlyOnce(int spare) {
        PooledCluster cluster = withThreeNodes("node-pools.general.spare = " + spare
                + "\ndeployments.shop { server = true, autoscaling { slo.wait = 1s, max-replicas = 9 } }");
        cluster.platform().startMicros = 0;
        cluster.autoscaler.order(SHOP, new ScalingOrder(ScalingOrder.Kind.PAUSE, 1, ScalingOrder.UNLIMITED), 0);

        assertThat(cluster.run(600).hosts()).hasSize(3);
        assertThat(cluster.hostsSoFar()).isEqualTo(3);
    }

    @Test
    void nodesStayWhileTheyServeAServerThatTheControllerKnowsByAnotherName() {
        PooledCluster cluster = besideAnHpa();
        cluster.platform().managedBy = "";
        for (int second = 0; second < 300; second += 5) {
            for (SimulatedHost host : cluster.hosts()) {
                cluster.autoscaler.observeServer(
                        new ServerUse(
                                new DeploymentId("store"),
                                host.process,
                                false,
                                0.7,
                                "cpu",
                                5,
                                0,
                                1,
                                new ServerUse.Progress(50, 0, "", /* onPurpose= */ 0),
                                /* startSeconds= */ 0,
                                /* sizeUnknown= */ false,
                                Optional.empty()),
                        cluster.now);
            }
            cluster.run(5);
        }

        assertThat(cluster.hosts()).hasSize(3).noneMatch(host -> host.sealed);
        assertThat(cluster.pool().troubles()).singleElement().asString().contains("swell.deployments.store.server");
        assertThat(cluster.run(300).hosts())
                .as("after the application was renamed")
                .hasSize(1);
    }

    @Test
    void aTakeOverBeginsWithTheNodesThatRun() {
        PooledCluster cluster = besideAnHpa();

        cluster.platform().managedBy = "";

        assertThat(cluster.run(9).hosts()).hasSize(3).noneMatch(host -> host.sealed);
        assertThat(cluster.run(120).hosts()).hasSize(1);
    }

    @Test
    void aSealedNodeTakesRequestsAgainWhenTheHpaReturns() {
        PooledCluster cluster = besideAnHpa();
        cluster.platform().keepsNodes = true;
        cluster.platform().managedBy = "";
        assertThat(cluster.run(30).hosts()).anyMatch(host -> host.sealed && !host.staysReady);

        cluster.platform().managedBy = "HorizontalPodAutoscaler shop";

        assertThat(cluster.run(10).hosts()).hasSize(3).allMatch(host -> !host.sealed || host.staysReady);
    }

    private static PooledCluster besideAnHpa() {
        PooledCluster cluster =
                withThreeNodes("deployments.shop { server = true, autoscaling { slo.wait = 1s, max-replicas = 9 } }");
        cluster.platform().managedBy = "HorizontalPodAutoscaler shop";
        return cluster.scale("shop", 1).run(600);
    }
}
