package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.Reported;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.testsupport.Shares;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Nodes have two processors, and room for 20 replicas by what these declare. */
class BottlenecksAndPoolsTest {

    private static final DeploymentId WEB = new DeploymentId("web");
    private static final String POOL =
            "node-pools.general { resources.cpu = 2, max-nodes = 3, spare = 0, keep-empty = 20s }\n";
    private static final String SMALL = "deployments.web.resources.cpu = 0.1\n";

    private static void uses(PooledCluster cluster, SimulatedHost host, double cpu) {
        boolean usedUp = cpu > 1.8;
        HostUse.Share share = Shares.withoutCalls(WEB, host.running("web").size(), cpu, usedUp, 0);
        cluster.fleet.hostUsed(host.process, new HostUse(2, cpu, usedUp, 100, 400, List.of(share)));
    }

    @Test
    void theNextReplicaGoesToAHostWithFreeProcessors() {
        PooledCluster cluster = new PooledCluster(SMALL);
        SimulatedHost busy = cluster.addOutside("a", 2);
        SimulatedHost free = cluster.addOutside("b", 2);
        cluster.scale("web", 2).run(10);

        uses(cluster, busy, 2);
        cluster.scale("web", 6).run(10);
        assertThat(free.running("web")).hasSize(5);

        uses(cluster, free, 2);
        cluster.scale("web", 8).run(10);
        assertThat(cluster.running("web")).as("without a pool, nothing waits").isEqualTo(8);
    }

    @Test
    void usedUpProcessorsOrderANodeForTheNextReplica() {
        PooledCluster cluster = new PooledCluster(POOL + SMALL).scale("web", 4).run(30);
        SimulatedHost first = cluster.hosts().get(0);
        uses(cluster, first, 1.5);
        cluster.scale("web", 5).run(30);
        assertThat(cluster.platform().orders).isEqualTo(1);

        uses(cluster, first, 2);
        cluster.scale("web", 8).runUntil(() -> cluster.running("web") == 8, 60);

        assertThat(cluster.platform().orders).isEqualTo(2);
        assertThat(cluster.hosts())
                .extracting(host -> host.running("web").size())
                .containsExactly(5, 3);
    }

    @Test
    void atThePoolsMaximumReplicasStartOnUsedUpNodes() {
        PooledCluster cluster = new PooledCluster(POOL + SMALL + "node-pools.general.max-nodes = 1")
                .scale("web", 4)
                .run(30);

        uses(cluster, cluster.hosts().get(0), 2);

        assertThat(cluster.scale("web", 8).run(30).running("web")).isEqualTo(8);
    }

    @Test
    void nodesAreMergedOnlyIfTheMeasuredProcessorsFit() {
        PooledCluster cluster = new PooledCluster(POOL + SMALL).scale("web", 4).run(30);
        uses(cluster, cluster.hosts().get(0), 2);
        cluster.scale("web", 8).runUntil(() -> cluster.running("web") == 8, 60);

        cluster.hosts().forEach(host -> uses(cluster, host, 1.2));
        assertThat(cluster.run(900).hosts()).hasSize(2);

        cluster.hosts().forEach(host -> uses(cluster, host, 0.4));
        assertThat(cluster.run(900).hosts()).hasSize(1);
    }

    @Test
    void aBottleneckBehindTheHandlerOrdersNodesOnlyAsATestAndEverMoreSeldom() {
        assertThat(crowded(working -> 16 * working, 110).platform().orders).isEqualTo(3);

        assertThat(crowded(working -> 80, 110).platform().orders).isEqualTo(1);
        PooledCluster later = crowded(working -> 80, 1_200);
        assertThat(later.platform().orders).isEqualTo(2);
        assertThat(later.autoscaler.of(WEB).bottleneck().finding()).isPresent();
    }

    @Test
    void requestsThatGetHeavierAsReplicasAreAddedGetTheirNodes() {
        IntUnaryOperator heavier = working -> working <= 5 ? 16 * working : 3 * working;
        assertThat(crowded(heavier, 110).autoscaler.of(WEB).bottleneck().finding())
                .as("it looks like a bottleneck")
                .isPresent();

        PooledCluster cluster = crowded(heavier, 240);

        assertThat(cluster.running("web")).isEqualTo(60);
        assertThat(cluster.autoscaler.of(WEB).bottleneck().finding()).isEmpty();
    }

    /** 100 callers meet one replica, and soon fill one node. After 80 s they are 300. Runs for so many seconds. */
    private static PooledCluster crowded(IntUnaryOperator answersPerSecond, int seconds) {
        PooledCluster cluster = new PooledCluster(
                POOL + SMALL + "deployments.web.autoscaling { max-replicas = 60, target-ongoing-requests = 5 }");
        cluster.scale("web", 1).run(30);
        cluster.autoscaler.order(WEB, null, cluster.now);
        cluster.autoscaler.load().admit(Reported.A, true, true);
        LoadSnapshot load = LoadSnapshot.ZERO;
        for (int second = 1; second <= seconds; second++) {
            int callers = second <= 80 ? 100 : 300;
            int working = Math.min(callers, 5 * cluster.running("web"));
            int answers = answersPerSecond.applyAsInt(working);
            load = load.withoutCounts()
                    .plus(new LoadSnapshot(callers - working, working, 0, 0, answers, answers))
                    .extrapolated(Times.SECOND);
            cluster.autoscaler
                    .load()
                    .record(
                            Reported.by(Reported.A, second)
                                    .names(0, "web")
                                    .row(0, 1, load)
                                    .build(),
                            cluster.now);
            cluster.run(1);
        }
        return cluster;
    }
}
