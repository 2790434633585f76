package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A {@link ModelCluster} under random partitions, broken links, pauses, kills and lost disks. */
class PartitionSimulationTest {

    private static final int FAULTS = 6;
    private static final int SECONDS_TO_HEAL = 300;

    @Test
    void noTwoClustersCallAProviderAndOneClusterIsLeft() {
        Seeds.check(80, random -> {
            ModelCluster cluster = playAnyFaults(new ModelCluster(3, false, random), random);

            assertThat(cluster.mostProviderCallers).isOne();
            assertHealed(cluster);
        });
    }

    @Test
    void aSingleControllerNodeFindsItsClusterAfterAnyFaults() {
        Seeds.check(40, random -> assertHealed(playAnyFaults(new ModelCluster(1, false, random), random)));
    }

    @Test
    void withoutTheProofTheSameFaultsLetTwoClustersCallAProvider() {
        assertThat(LongStream.rangeClosed(1, 200)).anyMatch(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ModelCluster cluster = new ModelCluster(3, false, random);
            cluster.needsProof = false;
            return playAnyFaults(cluster, random).mostProviderCallers > 1;
        });
    }

    @Test
    void noNodeOfTheApplicationExitsWhateverHappensToTheControllerNodes() {
        Seeds.check(80, random -> {
            int controllers = random.nextBoolean() ? 1 : 3;
            ModelCluster cluster = new ModelCluster(controllers, false, random);
            for (int fault = 0; fault < FAULTS; fault++) {
                for (int controller : cluster.seeds) {
                    switch (random.nextInt(3)) {
                        case 0 -> cluster.kill(controller, random.nextInt(2, 300), random.nextBoolean());
                        case 1 -> cluster.pause(controller, random.nextInt(200));
                        default -> {}
                    }
                }
                cluster.pause(controllers + random.nextInt(ModelCluster.APPLICATIONS), random.nextInt(61));
                cluster.run(random.nextInt(70, 200));
            }
            cluster.run(300 + SECONDS_TO_HEAL);

            assertThat(cluster.exits).allMatch(cluster.seeds::contains);
            assertHealed(cluster);
        });
    }

    @Test
    void aProgramsOwnSingletonNeverRunsOnTwoSides() {
        Seeds.check(40, random -> assertThat(playPartitions(true, random).mostSingletons)
                .isOne());
    }

    @Test
    void aSingletonThatWentUnnoticedWouldRunOnTwoSides() {
        assertThat(LongStream.rangeClosed(1, 100))
                .anyMatch(seed -> playPartitions(false, new SplittableRandom(seed)).mostSingletons > 1);
    }

    private static ModelCluster playPartitions(boolean isNoticed, SplittableRandom random) {
        ModelCluster cluster = new ModelCluster(random.nextInt(1, 4), isNoticed, random);
        for (int fault = 0; fault < FAULTS; fault++) {
            cutAnyhow(cluster, random);
            cluster.run(random.nextInt(5, 150));
        }
        return cluster;
    }

    private static ModelCluster playAnyFaults(ModelCluster cluster, SplittableRandom random) {
        for (int fault = 0; fault < FAULTS; fault++) {
            cutAnyhow(cluster, random);
            cluster.run(random.nextInt(20));
            for (int address = 0; address < cluster.nodes.size(); address++) {
                switch (random.nextInt(8)) {
                    case 0, 1 -> cluster.kill(address, random.nextInt(2, 40), random.nextInt(4) == 0);
                    case 2 -> cluster.pause(address, random.nextInt(150));
                    default -> {}
                }
            }
            cluster.run(random.nextInt(5, 150));
        }
        cluster.heal();
        cluster.run(150 + SECONDS_TO_HEAL);
        return cluster;
    }

    /** No cut, two sides, or one broken link. */
    private static void cutAnyhow(ModelCluster cluster, SplittableRandom random) {
        int size = cluster.nodes.size();
        int side = random.nextInt(1 << size);
        int from = random.nextInt(size);
        int to = random.nextInt(size);
        switch (random.nextInt(4)) {
            case 0 -> cluster.heal();
            case 1 -> cluster.cut((one, other) -> one == from && other == to && from != to, random.nextBoolean());
            default -> cluster.cut((one, other) -> (side >> one & 1) != (side >> other & 1), random.nextBoolean());
        }
    }

    private static void assertHealed(ModelCluster cluster) {
        assertThat(cluster.isOneCluster()).as("one cluster:%n%s", cluster).isTrue();
        assertThat(cluster.providerCallers()).isOne();
    }
}
