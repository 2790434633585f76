package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The control: the planner touches only the nodes of configured pools. */
class WithoutPoolsTest {

    private static final String DEPLOYMENTS =
            "deployments { web.resources.cpu = 0.5, api {}, batch.resources.cpu = 2 }\n";

    /** Targets change, updates run and nodes join, always with room for all. */
    private static PooledCluster play(String pools, String poolOfHosts, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        PooledCluster cluster = new PooledCluster(DEPLOYMENTS + pools);
        for (int step = 0; step < 12; step++) {
            if (step < 2 || random.nextInt(4) == 0) {
                SimulatedHost host =
                        new SimulatedHost(poolOfHosts, "host-" + step, 1, new ResourceAmounts(Map.of("cpu", 16.0)));
                cluster.outside.add(host);
            }
            String name = List.of("web", "api", "batch").get(random.nextInt(3));
            if (random.nextInt(4) == 0) {
                cluster.update(name, "version-" + step);
            }
            cluster.run(1).scale(name, random.nextInt(7)).run(random.nextInt(70));
        }
        return cluster;
    }

    @Test
    void anOutsideScalerIsToldToKeepOneNodeForAWorkerThatNobodyElseReads() {
        PooledCluster cluster = new PooledCluster(
                        "deployments.queue.autoscaling { min-replicas = 0, backlog.drain-within = 1m }")
                .run(5);
        assertThat(cluster.scaler.nodeDemand(cluster.now).get().wanted()).isEqualTo(1);

        cluster.scaler.offered(
                new DeploymentId("queue"), cluster.addOutside("node", 1).process.address(), cluster.now);
        assertThat(cluster.run(1).scaler.nodeDemand(cluster.now).get().wanted()).isEqualTo(1);

        cluster.scaler.offered(new DeploymentId("queue"), "controller:2551", cluster.now);
        assertThat(cluster.scaler.nodeDemand(cluster.now).get().wanted()).isZero();
    }

    @Test
    void replicasGetTheSameOrdersAsWithoutAnyPool() {
        Seeds.check(10, random -> {
            long seed = random.nextLong();
            List<ReplicaOperation> before = play("", "", seed).orders;
            PooledCluster naming = play("", "not-configured", seed);
            PooledCluster unused = play("node-pools.general { resources.cpu = 4, max-nodes = 5, spare = 0 }", "", seed);

            assertThat(naming.orders).isNotEmpty().isEqualTo(before);
            assertThat(naming.commands).isEmpty();
            assertThat(naming.scaler.planner().status()).isEmpty();
            assertThat(naming.scaler.dueMicros()).isEqualTo(Long.MAX_VALUE);
            assertThat(unused.orders).as("a pool that is not needed").isEqualTo(before);
            assertThat(unused.platform().orders).isZero();
        });
    }
}
