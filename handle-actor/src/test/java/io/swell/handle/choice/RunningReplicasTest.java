package io.swell.handle.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.routing.Loads;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningReplicasTest {

    @Test
    void requestsWaitForADeployedDeploymentEvenWithoutReplicas() {
        assertThat(Loads.table(1, List.of()).whyNotRunning()).isEmpty();
        assertThat(RunningReplicas.NOT_KNOWN_YET.whyNotRunning()).isEmpty();
    }

    @Test
    void requestsWaitForAnUnhealthyDeploymentOnlyWhileAReplicaRuns() {
        assertThat(Loads.table(Availability.UNHEALTHY, "no class Foo", 1, List.of())
                        .whyNotRunning())
                .contains("no class Foo");
        assertThat(Loads.table(Availability.UNHEALTHY, "", 1, List.of()).whyNotRunning())
                .contains("its replicas cannot start");
        assertThat(Loads.table(Availability.UNHEALTHY, "no class Foo", 1, Loads.replicas(1))
                        .whyNotRunning())
                .isEmpty();
    }

    @Test
    void requestsDoNotWaitForAnUnknownDeploymentEvenIfReplicasRun() {
        assertThat(Loads.table(Availability.UNKNOWN, "", 1, Loads.replicas(1)).whyNotRunning())
                .contains("there is no such deployment");
    }

    @Test
    void theNextBackOffToEndIsThatOfAReplicaThatMayHaveRoom() {
        List<ReplicaLoad> replicas = Loads.replicas(5);
        replicas.get(0).pause().refused(0, 50, 50);
        replicas.get(1).pause().refused(0, 20, 20);
        replicas.get(2).pause().refused(0, 5, 5);
        Loads.fill(replicas.get(2), 1);
        replicas.get(3).pause().refused(0, 5, 5);
        replicas.get(3).drains();
        RunningReplicas table = Loads.table(1, replicas);

        assertThat(table.nextTry(Loads.call(0, 0, 1), 1)).hasValue(20);
        assertThat(table.nextTry(Loads.call(0, 0, 1), 20)).hasValue(50);
        assertThat(table.nextTry(Loads.call(0, 0, 1), 50))
                .hasValue(10_000_050); // a connection without room is checked every 10 ms
        Loads.fill(replicas.get(0), 1);
        Loads.fill(replicas.get(1), 1);
        Loads.fill(replicas.get(4), 1);
        assertThat(table.nextTry(Loads.call(0, 0, 1), 50)).isEmpty();
    }

    @Test
    void copiesTheListItIsCreatedFrom() {
        List<ReplicaLoad> replicas = new ArrayList<>(Loads.replicas(1));
        RunningReplicas table = Loads.table(1, replicas);
        replicas.clear();
        assertThat(table.replicas()).hasSize(1);
    }
}
