package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.SimulatedPlatform.Fate;
import io.swell.controller.nodes.SimulatedPlatform.Machine;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The three machines of a pool are removed from the cluster, and keep running. */
class LostMachinesTest {

    private final PooledCluster cluster = new PooledCluster("""
            node-pools.general { resources.cpu = 1, max-nodes = 9, spare = 0, start-time = 10s, poll-interval = 1s }
            deployments.web {}
            """);

    private List<Machine> lost = List.of();

    @Test
    void theyGoOneAtATimeAfterTheirReplacementsHaveJoined() {
        loseAll();
        cluster.platform().quota = 3;
        cluster.run(1_000);
        assertThat(terminated()).isZero();

        cluster.platform().quota = 9;
        cluster.runUntil(() -> terminated() > 0, 1_000);
        assertThat(cluster.hosts()).hasSize(3);
        cluster.run(10);
        assertThat(terminated()).isOne();
        cluster.runUntil(() -> terminated() == 3, 1_000);
    }

    @Test
    void theNextControllerKeepsThemWhileNoReplacementJoins() {
        loseAll();
        cluster.addOutside("own", 0.5);
        cluster.platform().fate = Fate.ISOLATED;
        cluster.failOver();
        cluster.run(3_000);

        assertThat(terminated()).isZero();
    }

    @Test
    void atMaxNodesOneMakesRoomAndTheNextWaitsForItsReplacement() {
        cluster.apply("node-pools.general.max-nodes = 3");
        loseAll();
        cluster.platform().fate = Fate.ISOLATED;
        cluster.run(1_000);
        assertThat(terminated()).isOne();

        cluster.platform().fate = Fate.JOIN;
        cluster.runUntil(() -> cluster.running("web") == 3, 1_000);
    }

    @Test
    void aMachineThatServesCallersMakesRoomOnlyAfterTheStartTimeout() {
        cluster.apply("node-pools.general.max-nodes = 3").platform().servesCallers = true;
        loseAll();

        assertThat(cluster.runUntil(() -> terminated() > 0, 700)).isGreaterThanOrEqualTo(600);
    }

    @Test
    void theOnlyControllerReplacesThemWithoutAMajorityAndTerminatesNone() {
        loseAll();
        cluster.scaler.planner().suspend("most nodes do not answer", true, cluster.now);

        assertThat(cluster.run(1_000).running("web")).isEqualTo(3);
        assertThat(terminated()).isZero();
        assertThat(cluster.pool().troubles()).contains("most nodes do not answer");
    }

    private void loseAll() {
        lost = List.copyOf(cluster.scale("web", 3).run(120).platform().machines.values());
        for (Machine machine : lost) {
            machine.host = null;
            machine.isFrozen = true;
        }
    }

    private long terminated() {
        return lost.stream().filter(Machine::isEnding).count();
    }
}
