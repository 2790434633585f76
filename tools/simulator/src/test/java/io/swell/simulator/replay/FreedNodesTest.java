package io.swell.simulator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Timeline;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FreedNodesTest {

    private static final String POOL = "swell.node-pools.general { resources.cpu = 4, max-nodes = 9 }\n";
    private static final String DEPLOYMENTS =
            "swell.deployments { a { resources.cpu = 1 }, b { resources.cpu = 1, autoscaling { min-replicas = 2, max-replicas = 2 } } }";

    @Test
    void replicasThatLeaveANodeInUseSaveNothing() {
        assertThat(sentence(of(POOL + DEPLOYMENTS).orElseThrow(), 6, 3))
                .contains("would free no node of the pool general");
    }

    @Test
    void saysHowManyNodesBecomeFree() {
        assertThat(sentence(of(POOL + DEPLOYMENTS).orElseThrow(), 3, 2)).contains("up to 1.00 nodes");
        assertThat(sentence(of(POOL + DEPLOYMENTS).orElseThrow(), 3, 2.75)).contains("up to 0.25 nodes");
    }

    @Test
    void anIdleReplicaThatSharesFreesNoProcessors() {
        String beside = POOL + DEPLOYMENTS + "\nswell.deployments.b.resources.cpu = 1.75\n";

        assertThat(sentence(of(beside).orElseThrow(), 1, 0)).contains("no node");
        assertThat(sentence(
                        of(beside + "swell.deployments.a.autoscaling.share-when-quiet = false")
                                .orElseThrow(),
                        1,
                        0))
                .contains("about 1.00 nodes");
    }

    @Test
    void noNodeBelowTheMinimumIsFreed() {
        assertThat(sentence(
                        of(POOL + "swell.node-pools.general.min-nodes = 2\n" + DEPLOYMENTS)
                                .orElseThrow(),
                        3,
                        2))
                .contains("no node");
    }

    @Test
    void inARunningClusterTheOthersCountAsTheyAre() {
        List<NodeStatus> nodes = List.of(new NodeStatus("x", "x:1", "open", 3, 0.75, ""));
        PoolStatus pool = new PoolStatus(
                "general",
                "",
                0,
                9,
                1,
                1,
                0,
                0,
                "",
                List.of(),
                nodes,
                Usage.of(0, 0, 0, Map.of(), 0, 0, 0, 0),
                Timeline.EMPTY,
                Optional.empty(),
                Optional.empty(),
                /* reason= */ "");
        FreedNodes alone =
                of(POOL + DEPLOYMENTS).orElseThrow().now(new NodesStatus(List.of(pool), List.of(), List.of()), 3);

        assertThat(sentence(alone, 3, 2)).contains("no node");
    }

    @Test
    void saysNothingWithoutAPoolOrOfMoreReplicas() {
        assertThat(of(DEPLOYMENTS)).isEmpty();
        assertThat(sentence(of(POOL + DEPLOYMENTS).orElseThrow(), 2, 3)).isEmpty();
    }

    private static Optional<FreedNodes> of(String hocon) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString(hocon).withFallback(ConfigFactory.defaultReference()));
        return FreedNodes.of(settings.deployments().get(0), settings);
    }

    private static String sentence(FreedNodes nodes, double before, double after) {
        return nodes.sentence(run(before), run(after), List.of(new PastLoad.Period(0, 100, 100)));
    }

    private static Estimate run(double replicas) {
        Estimate.Range any = new Estimate.Range(0, 0);
        return new Estimate(100 * replicas, 0, 0, 0, 0, List.of(replicas), any, any);
    }
}
