package io.swell.controller.nodes;

import static io.swell.controller.nodes.CrashingCluster.BAD;
import static io.swell.controller.nodes.CrashingCluster.POOL;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BadNeighboursTest {

    private static final String TWO = "deployments { shop {}, bad {} }\n";

    private static CrashingCluster fixed(int nodes) {
        CrashingCluster world = new CrashingCluster(TWO, 1);
        for (int i = 0; i < nodes; i++) {
            world.cluster.addOutside("n" + i, 8);
        }
        world.cluster.scale("shop", nodes).run(10);
        return world;
    }

    private static CrashingCluster pooled(String more) {
        CrashingCluster world = new CrashingCluster(POOL + TWO + more, 1);
        world.cluster.scale("shop", 1).run(20);
        return world;
    }

    @Test
    void newCodeStartsOnceAwayFromControllersAndThenEverywhere() {
        PooledCluster cluster = new PooledCluster(TWO);
        cluster.addOutside("a", 8).mayRunController = true;
        SimulatedHost plain = cluster.addOutside("b", 2);

        assertThat(cluster.scale("shop", 5).run(1).orders)
                .map(ReplicaOperation::host)
                .containsExactly(plain.process);
        assertThat(cluster.run(2).running("shop")).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void supervisedNodesBlameAfterTwoCrashes(int nodes) {
        CrashingCluster world = fixed(nodes);
        world.cluster.scale(BAD, 3);
        world.run(600);

        assertThat(world.crashes).isEqualTo(2);
        assertThat(world.everBlamed).containsExactly(BAD);
        assertThat(world.view("shop").health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void twoKillsDuringAStartBlameNobodyAndDelayItOnlyBySeconds(int nodes) {
        CrashingCluster world = fixed(nodes);
        world.reportsExits = false;
        world.cluster.scale(BAD, 1);
        for (int second = 0; second < 300 && world.crashes < 2; second++) {
            world.run(1);
        }
        world.lastsSeconds = Integer.MAX_VALUE;
        world.run(45);

        assertThat(world.crashes).isEqualTo(2);
        assertThat(world.view(BAD).health()).isNotEqualTo(DeploymentHealth.UNHEALTHY);
        assertThat(world.cluster.running(BAD)).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aStartThatKeepsEndingItsNodeWithoutEvidenceIsContained(int nodes) {
        CrashingCluster world = fixed(nodes);
        world.reportsExits = false;
        world.cluster.scale(BAD, 1);
        world.run(150);
        assertThat(world.crashes).isEqualTo(3);
        world.run(750);
        assertThat(world.crashes).isEqualTo(4);
        assertThat(world.view(BAD).health()).isEqualTo(DeploymentHealth.UNHEALTHY);
        assertThat(world.view(BAD).detail()).startsWith("suspected").contains("cause unknown");
        assertThat(world.view("shop").health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aProviderWithoutExitsContainsCrashesButBlamesNobody(int lastsSeconds) {
        CrashingCluster world = pooled("");
        world.reportsExits = false;
        world.lastsSeconds = lastsSeconds;
        world.cluster.scale(BAD, 1);
        world.run(900);

        assertThat(world.everBlamed).doesNotContain("shop");
        assertThat(world.view(BAD).detail()).contains("suspected", "cause unknown");
        assertThat(world.view("shop").health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @Test
    void aServerWhoseNodesCrashIsNeverHeldBack() {
        CrashingCluster world =
                new CrashingCluster(POOL + "deployments.bad { server = true, autoscaling.slo.wait = 1s }", 1);
        world.lastsSeconds = 0;
        world.cluster.scale(BAD, 2);
        for (int second = 0; second < 600; second++) {
            world.run(1);
            assertThat(world.cluster.fleet.quarantine().restraints()).isEmpty();
        }
        assertThat(world.crashes).isGreaterThan(6);
    }

    @Test
    void machinesThatAreLostHalfAnHourApartAreNotLostInARow() {
        CrashingCluster world = pooled("");
        world.reportsExits = false;
        for (int loss = 0; loss < 5; loss++) {
            world.run(1_800);
            world.end(world.cluster.hosts().get(0), 137);
            world.run(20);

            assertThat(world.cluster.fleet.quarantine().restraints()).isEmpty();
        }
    }

    @Test
    void aBlamedVersionPausesNoPoolAndWaitsForAnOperator() {
        CrashingCluster world = pooled("");
        world.cluster.scale(BAD, 2);
        world.run(200);
        assertThat(world.view(BAD).health()).isEqualTo(DeploymentHealth.UNHEALTHY);
        assertThat(world.cluster.pool().troubles()).isEmpty();
        assertThat(world.cluster.hosts()).hasSize(1);

        world.lastsSeconds = Integer.MAX_VALUE;
        world.cluster.fleet.quarantine().clear(new DeploymentId(BAD), world.cluster.now);

        assertThat(world.cluster.run(5).running(BAD)).isEqualTo(2);
    }

    @Test
    void laterAttemptsOfABlamedVersionHitNoNeighbourAndCanClearIt() {
        CrashingCluster world = pooled("");
        world.cluster.scale(BAD, 2);
        world.run(200);
        List<ProcessId> shop = world.view("shop").hosts();
        world.run(1_000);
        assertThat(world.crashes).isEqualTo(3);
        assertThat(world.view("shop").hosts()).isEqualTo(shop);

        world.lastsSeconds = Integer.MAX_VALUE;
        world.run(3_600);

        assertThat(world.cluster.running(BAD)).isEqualTo(2);
        assertThat(world.view(BAD).health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @Test
    void aNewNeighbourOfAnOldCulpritIsSuspectedButNotBlamed() {
        CrashingCluster world = new CrashingCluster(POOL + TWO + "node-pools.general.max-nodes = 1", 1);
        world.lastsSeconds = Integer.MAX_VALUE;
        world.cluster.scale(BAD, 1).run(700).scale("shop", 1).run(5);
        world.lastsSeconds = 40;
        world.run(800);

        assertThat(world.everBlamed).containsExactly(BAD);
        assertThat(world.cluster.running("shop")).isOne();
    }

    @Test
    void nodesThatOneRequestEndsTogetherBlameNobody() {
        CrashingCluster world = pooled("");
        world.cluster.scale("shop", 12).run(700);
        List.copyOf(world.cluster.hosts()).subList(0, 2).forEach(host -> {
            world.end(host, 134);
            world.run(3);
        });
        world.run(40);

        assertThat(world.everBlamed).isEmpty();
        assertThat(world.cluster.running("shop")).isEqualTo(12);
    }

    @Test
    void dedicatedNodesAreLaunchedAndNeverShared() {
        CrashingCluster world = pooled("deployments.alone.dedicated-nodes = true, node-pools.general.max-nodes = 2");
        world.cluster.scale("alone", 2).run(300).failOver();
        world.cluster.scale("shop", 5).run(60);

        assertThat(world.cluster.running("alone")).isEqualTo(2);
        assertThat(world.view("shop").pending()).isOne();
        assertThat(world.view("alone").hosts())
                .doesNotContainAnyElementsOf(world.view("shop").hosts());
        assertThat(world.cluster.platform().orders).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nodesThatAreKilledAgainAndAgainDelayNoReplica(int nodes) {
        CrashingCluster world = fixed(nodes);
        world.lastsSeconds = Integer.MAX_VALUE;
        world.cluster.scale(BAD, 2).run(10);
        for (int kill = 0; kill < 12; kill++) {
            world.end(world.cluster.outside.get(0), 137);
            world.run(13);

            assertThat(world.cluster.running("shop") + world.cluster.running(BAD))
                    .isEqualTo(nodes + 2);
        }
        assertThat(world.everBlamed).isEmpty();
    }
}
