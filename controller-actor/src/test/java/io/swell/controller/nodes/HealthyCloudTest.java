package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The control: on a cloud that delivers, the rules for faults and prices keep orders of nodes and moves of replicas within fixed limits. */
class HealthyCloudTest {

    private static final String COMMON = """
            node-pool-defaults { resources.cpu = 4, max-nodes = 12, spare = 0, start-time = 10s }
            node-pools.general.price-per-hour = 0.05
            deployment-defaults.autoscaling { look-back-period = 2s, max-replicas = 20 }
            deployments { web.resources.cpu = 0.5, api.resources.cpu = 1, batch.resources.cpu = 2 }
            """;

    static final List<String> CLOUDS =
            List.of("", "node-pools.regular.price-per-hour = 0.17", "node-pools.general { min-nodes = 2, spare = 1 }");

    static final int SEEDS = 5;

    /** For each cloud, what {@link #play} returns without those rules. */
    private static final List<Counts> LIMITS = List.of(new Counts(32, 131), new Counts(32, 131), new Counts(38, 137));

    /** @param starts of replicas; the targets are the same, so any more are moves */
    record Counts(int orders, int starts) {}

    static Counts play(String cloud) {
        int orders = 0;
        int starts = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            PooledCluster cluster = new PooledCluster(COMMON + cloud, seed).run(5);
            for (int change = 0; change < 12; change++) {
                String deployment = List.of("web", "api", "batch").get(random.nextInt(3));
                cluster.scale(deployment, random.nextInt(8)).run(15 + random.nextInt(45));
            }
            orders += cluster.platforms.values().stream()
                    .mapToInt(platform -> platform.orders)
                    .sum();
            starts += (int) cluster.orders.stream()
                    .filter(ReplicaOperation.Start.class::isInstance)
                    .count();
        }
        return new Counts(orders, starts);
    }

    @Test
    void ordersAndMovesNoMoreThanVersion03() {
        for (int i = 0; i < CLOUDS.size(); i++) {
            Counts now = play(CLOUDS.get(i));
            System.out.println(now + " " + CLOUDS.get(i));

            assertThat(now.orders())
                    .as(CLOUDS.get(i))
                    .isBetween(1, LIMITS.get(i).orders());
            assertThat(now.starts())
                    .as(CLOUDS.get(i))
                    .isBetween(1, LIMITS.get(i).starts());
        }
    }
}
