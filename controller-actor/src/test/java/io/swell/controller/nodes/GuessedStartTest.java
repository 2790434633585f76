package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.Times;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start time of a pool that has not timed a start. */
class GuessedStartTest {

    private static PooledCluster cluster(String setting, int jvmSeconds) {
        PooledCluster cluster = new PooledCluster(
                "deployments.web {}, node-pools.general { resources.cpu = 1, max-nodes = 5, spare = 0, %s }"
                        .formatted(setting));
        cluster.scaler.planner().observeJvmStart(jvmSeconds * Times.SECOND);
        return cluster;
    }

    @ParameterizedTest
    @CsvSource({
        "provider = processes, 4, 4",
        "provider = kubernetes, 25, 35",
        "provider = com.acme.Pods, 4, 14",
        "provider = processes, 3600, 60",
        "provider = command, 4, 60",
        "start-time = 60s, 4, 60",
        "start-time = 3s, 4, 3"
    })
    void followsTheControllersOwnStartUnlessItIsWrittenOrMachinesBoot(String setting, int jvmSeconds, int seconds) {
        assertThat(cluster(setting, jvmSeconds).run(10).pool().startMillis()).isEqualTo(1_000L * seconds);
    }

    @Test
    void aGuessThatIsTooShortGetsNoNodeOrderedTwiceAndTheFirstStartCorrectsIt() {
        PooledCluster cluster = cluster("provider = com.acme.Cloud", 2);
        cluster.platform().startMicros = 100 * Times.SECOND;

        cluster.scale("web", 1).runUntil(() -> cluster.running("web") == 1, 120);

        assertThat(cluster.platform().orders).isOne();
        assertThat(cluster.pool().startMillis()).isBetween(100_000L, 102_000L);
    }
}
