package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.nodes.SimulatedPlatform.Fate;
import io.swell.controller.nodes.SimulatedPlatform.Machine;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Providers delay, fail and repeat, orders and reports are lost, and the controller dies. */
class PoolSimulationTest {

    private static final int MAX_NODES = 6;

    /** Jobs outlast the drain of {@code web} and {@code api}, so a move with a deadline would cut them off. */
    private static final String CLUSTER = """
            node-pools.general { resources.cpu = 4, max-nodes = 6, spare = 0, keep-empty = 4s, start-timeout = 40s, poll-interval = 1s }
            deployment-defaults { graceful-shutdown-timeout = 2s, autoscaling.look-back-period = 2s }
            deployments { web.resources.cpu = 0.5, api.resources.cpu = 1, batch.resources.cpu = 2 }
            """;

    private static final int STEPS_OF_THE_STORY = 150;

    /** Three nodes are ordered, two are left half full with a job each, one of these is emptied, and all go. */
    private static void playStory(PooledCluster cluster, int killedAt) {
        cluster.platform().startMicros = 3 * Times.SECOND;
        for (int step = 0; step < STEPS_OF_THE_STORY; step++) {
            switch (step) {
                case 0 -> cluster.scale("api", 1).scale("web", 6);
                case 25 -> cluster.scale("api", 2).scale("batch", 3);
                case 55 -> {
                    cluster.hosts()
                            .forEach(host -> host.running("api")
                                    .forEach(replica -> replica.jobEndsMicros = cluster.now + 30 * Times.SECOND));
                    cluster.scale("web", 0).scale("batch", 0);
                }
                default -> {}
            }
            if (step == killedAt) {
                cluster.replaceController();
            }
            cluster.step();
        }
    }

    @Test
    void aControllerThatDiesAtAnyStepCausesNoFurtherOrderAndLeavesNoNodeBehind() {
        for (int killedAt = 0; killedAt < STEPS_OF_THE_STORY; killedAt++) {
            PooledCluster cluster = new PooledCluster(CLUSTER, killedAt);
            cluster.faults = killedAt % 2 == 0 ? 0 : 0.02;
            playStory(cluster, killedAt);
            cluster.faults = 0;
            cluster.run(40);

            String story = "killed at step " + killedAt;
            assertThat(cluster.platform().orders).as(story).isEqualTo(3);
            assertThat(cluster.platform().machines).as(story).hasSize(1);
            assertThat(cluster.running("api")).as(story).isEqualTo(2);
            assertThat(cluster.platform().removedBusy).as(story).isEmpty();
            assertThat(cluster.cutOff()).as(story).isEmpty();
        }
    }

    @Test
    void aDeploymentIsNotDegradedWhileItsNodeIsOnItsWay() {
        PooledCluster cluster = new PooledCluster(CLUSTER + "node-pools.general.start-time = 30s").run(10);
        cluster.platform().startMicros = 30 * Times.SECOND;
        DeploymentId api = new DeploymentId("api");

        cluster.scale("api", 2).run(13);
        assertThat(cluster.fleet.of(api).health()).isEqualTo(DeploymentHealth.HEALTHY);
        assertThat(cluster.fleet.of(api).detail())
                .isEqualTo("2 replicas wait for a node that is on its way, expected in about 20 s");

        cluster.scale("api", 4 * MAX_NODES + 1).run(5);
        assertThat(cluster.fleet.of(api).health()).as("beyond max-nodes").isEqualTo(DeploymentHealth.DEGRADED);
        assertThat(cluster.fleet.of(api).detail()).contains("fit on no node");
    }

    @Test
    void underRandomFaultsNoBusyNodeIsRemovedAndThePoolEndsAtTheSizeThatIsNeeded() {
        Seeds.check(Integer.getInteger("seeds", 20), random -> {
            PooledCluster cluster = new PooledCluster(CLUSTER, random.nextLong());
            cluster.faults = random.nextDouble(0.15);
            Map<String, Integer> targets = new TreeMap<>(Map.of("web", 0, "api", 0, "batch", 0));
            for (int step = 0; step < 600; step++) {
                disturb(cluster, targets, random);
                cluster.step();
                assertThat(cluster.platform().ordered).isLessThanOrEqualTo(MAX_NODES);
            }
            cluster.faults = 0;
            cluster.platform().fate = Fate.JOIN;
            cluster.platform().quota = Integer.MAX_VALUE;

            cluster.runUntil(
                    () -> targets.keySet().stream()
                            .allMatch(name -> cluster.running(name) == targets.getOrDefault(name, 0)),
                    1_200);
            cluster.run(150);
            assertThat(cluster.platform().removedBusy).isEmpty();
            assertThat(cluster.cutOff()).isEmpty();
            assertThat(cluster.hosts())
                    .as("every node has joined, and is used")
                    .hasSize(cluster.platform().ordered)
                    .allMatch(host -> !host.replicas.isEmpty());
            double cpu = 0.5 * cluster.running("web") + cluster.running("api") + 2 * cluster.running("batch");
            assertThat(cluster.hosts()).hasSizeLessThanOrEqualTo((int) Math.ceil(cpu / 4) + 1);
            cluster.orders.clear();
            assertThat(cluster.run(30).orders).as("at rest").isEmpty();
        });
    }

    private static void disturb(PooledCluster cluster, Map<String, Integer> targets, SplittableRandom random) {
        SimulatedPlatform platform = cluster.platform();
        int event = random.nextInt(200);
        if (event < 8) {
            // Only those without jobs shrink: a downscale has its deadline.
            String name = random.nextBoolean() ? "web" : "batch";
            targets.put(name, Seeds.between(random, 0, name.equals("web") ? 12 : 4));
        } else if (event < 9) {
            targets.merge("api", 1, (before, more) -> Math.min(5, before + more));
        } else if (event < 20) {
            beginJob(cluster, random);
        } else if (event < 23) {
            cluster.replaceController();
        } else if (event < 25) {
            platform.fate = List.of(Fate.JOIN, Fate.JOIN, Fate.JOIN, Fate.CRASH_LOOP, Fate.EXIT, Fate.ISOLATED)
                    .get(random.nextInt(6));
            platform.quota = random.nextInt(4) == 0 ? 2 : Integer.MAX_VALUE;
            platform.startMicros = random.nextLong(20 * Times.SECOND);
        } else if (event < 26) {
            platform.machines.values().stream()
                    .filter(machine -> !machine.isEnding())
                    .findFirst()
                    .ifPresent(machine -> lose(cluster, machine, random));
        }
        targets.forEach(cluster::scale);
    }

    private static void beginJob(PooledCluster cluster, SplittableRandom random) {
        cluster.hosts().stream()
                .flatMap(host -> host.running("api").stream())
                .filter(replica -> random.nextBoolean())
                .forEach(replica -> replica.jobEndsMicros = cluster.now + random.nextLong(60 * Times.SECOND));
    }

    /** The platform takes a node, or starts its process again in place. Jobs that end so are not the planner's doing. */
    private static void lose(PooledCluster cluster, Machine machine, SplittableRandom random) {
        if (random.nextBoolean()) {
            machine.host = null;
        } else {
            cluster.platform().end(machine, cluster.now + Times.SECOND);
        }
    }
}
