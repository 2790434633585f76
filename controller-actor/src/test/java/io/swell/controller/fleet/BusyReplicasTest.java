package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** If only some replicas of a deployment are removed, those with the fewest running requests are. */
final class BusyReplicasTest {

    private final Scene scene = Scene.with("a", "b");

    @BeforeEach
    void hostsCountRequests() {
        scene.hosts.values().forEach(host -> host.busy = new HashMap<>());
    }

    @Test
    void removesAnIdleReplicaInsteadOfTheNewest() {
        List<ReplicaId> oldestFirst = runWith(4);
        busy(oldestFirst.get(0), 1);
        busy(oldestFirst.get(2), 3);
        busy(oldestFirst.get(3), 1);

        scene.fleet.setTarget(ID, 3);
        scene.settle();

        assertThat(drained()).containsExactly(oldestFirst.get(1));
    }

    @Test
    void asksHostsForTheirRequestsBeforeRemovingAReplica() {
        List<ReplicaId> oldestFirst = runWith(2);
        busy(oldestFirst.get(0), 1);
        scene.hosts.values().forEach(host -> host.replicas.keySet().forEach(host.unheard::changed));
        scene.hosts.values().forEach(scene::report);
        scene.seconds(60);
        busy(oldestFirst.get(0), 0);
        busy(oldestFirst.get(1), 1);

        scene.fleet.setTarget(ID, 1);
        assertThat(scene.plan()).as("orders before hosts have answered").isEmpty();
        scene.settle();

        assertThat(drained()).containsExactly(oldestFirst.get(0));
    }

    // The fleet waits 2 s for an answer, as long as for the effect of an order.
    @Test
    void waitsTwoSecondsForAHostThatDoesNotAnswer() {
        List<ReplicaId> oldestFirst = runWith(2);

        scene.fleet.setTarget(ID, 1);

        assertThat(scene.plan()).isEmpty();
        assertThat(scene.fleet.dueMicros()).isEqualTo(scene.now + 2_000_000);
        assertThat(scene.seconds(1.9).plan()).isEmpty();
        scene.seconds(0.1).plan();
        assertThat(drained()).containsExactly(oldestFirst.get(1));
    }

    @Test
    void asksNoHostIfAllReplicasAreRemoved() {
        runWith(2);

        scene.fleet.setTarget(ID, 0);

        assertThat(scene.plan()).hasSize(2);
        assertThat(scene.fleet.takeQuestions()).isEmpty();
    }

    @Test
    void anUpdateReplacesIdleReplicasFirst() {
        List<ReplicaId> oldestFirst = runWith(3);
        busy(oldestFirst.get(1), 1);
        busy(oldestFirst.get(2), 1);
        scene.fleet.deploy(ID, Scene.version("v2"));
        scene.settle();
        scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);

        scene.settle();

        assertThat(drained()).containsExactly(oldestFirst.get(0));
    }

    private List<ReplicaId> runWith(int target) {
        scene.deploy("v1", target);
        scene.settleAndProgress();
        scene.seconds(60);
        return scene.starts().stream().map(ReplicaOperation::replica).toList();
    }

    private void busy(ReplicaId replica, int requests) {
        scene.hosts.values().forEach(host -> host.setBusy(replica, requests));
    }

    private List<ReplicaId> drained() {
        return scene.drains().stream().map(ReplicaOperation::replica).toList();
    }
}
