package io.swell.bench.batches;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.simulator.peers.Hpa;
import java.time.Duration;

/** What decides the number of real nodes. Program, router, quotas and JVMs are the same for all. */
sealed interface RealFleet {

    /** With the first node, they leave half a processor of two to the bench and the kernel. */
    int MOST_NODES = 2;

    /** Gives each node that joins an actor, which reserves all of it. */
    String ACTOR_ON_EACH =
            "swell.deployments.%s.autoscaling { min-replicas = %d, max-replicas = %2$d, share-when-quiet = false }\n"
                    .formatted(Platform.DEPLOYMENT, 1 + MOST_NODES);

    String POOL = Platform.pool(MOST_NODES) + "swell.node-pools.pool.processes.main-class = " + JobNode.class.getName()
            + "\n";

    /** Of the first node. */
    String settings();

    /** Is called before the first job. */
    default void awaitReady(LimitedCluster cluster) {}

    /** Is called twice a second, with the jobs that wait or run. */
    default void follow(double now, long open, LimitedCluster cluster) {}

    /** Swell's pool, with its defaults. */
    record OfSwell() implements RealFleet {
        @Override
        public String settings() {
            return POOL;
        }
    }

    /** All nodes, from before the first job. */
    record ForPeak() implements RealFleet {

        private static final int PATIENCE_SECONDS = 180;

        @Override
        public String settings() {
            return POOL + ACTOR_ON_EACH + "swell.node-pools.pool.min-nodes = " + MOST_NODES;
        }

        @Override
        public void awaitReady(LimitedCluster cluster) {
            for (int i = 0;
                    cluster.pool().stream()
                                    .filter(node -> node.joinedNanos().isPresent())
                                    .count()
                            < MOST_NODES;
                    i++) {
                BenchFailure.unless(i < PATIENCE_SECONDS, "the fleet for the peak does not start");
                Rig.sleep(Duration.ofSeconds(1));
            }
        }
    }

    /** The bench launches and ends JVMs by {@link Keda}'s rule. */
    final class ByKeda implements RealFleet {

        private final Hpa hpa;
        private final double target;
        private double nextSync;
        private int pods = 1;

        /** @param lead for how long the batch has waited at the first sync */
        ByKeda(BenchBatch batch, Platform platform, double lead) {
            hpa = Keda.hpa(platform);
            target = Keda.bestTarget(batch, platform);
            nextSync = (batch.rounds().getFirst() + lead) % Hpa.SYNC_SECONDS;
        }

        /** A node that is told to end does not wait for its actor to be replaced. */
        @Override
        public String settings() {
            return ACTOR_ON_EACH + "swell.replica-host.replacement-timeout = 0s";
        }

        @Override
        public void follow(double now, long open, LimitedCluster cluster) {
            if (now >= nextSync) {
                int wanted = hpa.byAverageValue(nextSync, new Hpa.Sample((double) open, pods), target, pods);
                nextSync += Hpa.SYNC_SECONDS;
                for (; pods < wanted; pods++) {
                    cluster.launch();
                }
                for (; pods > wanted; pods--) {
                    cluster.endLatest();
                }
            }
        }
    }
}
