package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.ObjectCensus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One controller launches 5,000 nodes and carries out 10,000 updates, in some simulated days with rolls, crashes and lost machines. */
class AgedPoolTest {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");
    private static final String SETTINGS = """
            node-pools.general { resources.cpu = 2, max-nodes = 30, spare = 0, start-time = 10s, keep-empty = 5s, poll-interval = 2s }
            deployment-defaults.autoscaling { min-replicas = 0, max-replicas = 20 }
            deployments { a {}, b {}, c {}, d {}, e {}, f {} }
            """;

    private final CrashingCluster faults = new CrashingCluster(SETTINGS, 1);
    private final PooledCluster aged = faults.cluster;
    private int updates;
    private int rounds;

    @Test
    void itKeepsNoMoreThanAtHalfItsAgeAndDecidesLikeAFreshOne() {
        liveUntil(2_500, 5_000);
        ObjectCensus halfway = new ObjectCensus(aged.scaler);
        liveUntil(5_000, 10_000);

        assertThat(halfway.count("ReplicaFleet.hosts")).isPositive();
        assertThat(new ObjectCensus(aged.scaler).grownSince(halfway, 10)).isEmpty();
        assertThat(savedSize()).as("with at most the latest crash").isLessThan(500);
        assertThat(course(aged)).isEqualTo(course(new PooledCluster(SETTINGS).run(600)));
    }

    @Test
    void theBillKeepsTheCostOfDeploymentsThatHaveGoneButNotAllTheirNames() {
        List<String> names =
                IntStream.range(0, 1_000).mapToObj(i -> "tenant-" + i).toList();
        PooledCluster cluster = new PooledCluster("""
        node-pools.general { resources.cpu = 100, min-nodes = 1, max-nodes = 1, start-time = 1s }
        deployments { %s {} }
        """.formatted(String.join(" {}, ", names))).run(30);
        for (int from = 0; from < names.size(); from += 100) {
            List<String> present = names.subList(from, from + 100);
            present.forEach(name -> cluster.scale(name, 1));
            cluster.run(6);
            present.forEach(name -> cluster.scale(name, 0));
        }
        cluster.run(5);

        assertThat(new ObjectCensus(cluster.scaler).count("Uses.deployments"))
                .as("names and amounts")
                .isBetween(400, 900);
        assertThat(cluster.pool().usage().paid().nodeSeconds()).isCloseTo(cluster.nodeSeconds, within(5.0));
    }

    private void liveUntil(int nodes, int allUpdates) {
        while (aged.hostsSoFar() < nodes || updates < allUpdates) {
            rounds++;
            NAMES.forEach(name -> aged.scale(name, aged.random.nextInt(2, 7)));
            for (int pass = 0; pass < 4; pass++) {
                faults.run(10);
                NAMES.forEach(name -> aged.update(name, "version " + ++updates));
            }
            if (rounds % 10 == 0) {
                aged.hosts().stream().findFirst().ifPresent(host -> faults.end(host, rounds % 20 == 0 ? 134 : 137));
            } else if (rounds % 10 == 5) {
                aged.scaler.planner().roll("general");
            }
            faults.run(20);
            NAMES.forEach(name -> aged.scale(name, 0));
            aged.runUntil(() -> aged.platform().machines.isEmpty(), 3_600);
            aged.orders.clear();
            aged.commands.clear();
            aged.platform().exits.clear();
            aged.fleet.takeColdStarts(); // as the history does
            aged.ended.clear();
        }
        aged.run(7_200);
    }

    /** What a controller saves of its pools, in bytes or elements. */
    private int savedSize() {
        NodePlanner planner = aged.scaler.planner();
        return aged.fleet.quarantine().save(0).length
                + new ObjectCensus(List.of(planner.orders(), planner.memory())).total();
    }

    /** The nodes and replicas at the end of each step of a rise, an update and a fall. */
    private static List<String> course(PooledCluster cluster) {
        List<String> course = new ArrayList<>();
        int before = cluster.hostsSoFar();
        for (int replicas : List.of(1, 5, 9, 2, 0)) {
            cluster.update("a", "for " + replicas);
            cluster.scale("a", replicas).scale("b", replicas);
            for (int seconds : List.of(5, 25, 600)) {
                cluster.run(seconds);
                course.add("%d launched, %d nodes, %d and %d replicas"
                        .formatted(
                                cluster.hostsSoFar() - before,
                                cluster.platform().machines.size(),
                                cluster.running("a"),
                                cluster.running("b")));
            }
        }
        return course;
    }
}
