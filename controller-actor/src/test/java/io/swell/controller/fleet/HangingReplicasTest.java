package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replicas that run but complete no requests are replaced with growing backoffs, and no replicas are added to them. */
final class HangingReplicasTest {

    private static final String WHY = "5 of 5 slots are taken";

    private final Scene scene = Scene.with("a", "b");

    @Test
    void aDeploymentWhoseReplicasAllHangDoesNotGrow() {
        runWith(1);
        hang();
        scene.settle();
        assertThat(scene.starts()).as("the replacement").hasSize(1);
        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.DEGRADED);
        assertThat(scene.view().detail()).contains(WHY);

        scene.fleet.setTarget(ID, 5);
        scene.settle();
        assertThat(scene.starts()).isEmpty();
        scene.settleAndProgress();
        assertThat(scene.running()).as("only the replacement runs").isEqualTo(1);

        // A replica counts as stable after 16 s.
        scene.seconds(15).settleAndProgress();
        assertThat(scene.running()).isEqualTo(1);
        scene.seconds(1).settleAndProgress();
        assertThat(scene.running()).isEqualTo(5);
        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    @Test
    void aDeploymentWithOneWorkingReplicaGrows() {
        runWith(2);
        ObservedReplica hangs = scene.on("a").get(0);
        scene.host("a").show(hangs.replica(), ReplicaPhase.RUNNING, WHY);
        scene.report(scene.host("a"));

        scene.fleet.setTarget(ID, 4);
        scene.settleAndProgress();

        assertThat(scene.running()).isEqualTo(4);
        assertThat(scene.on("a")).extracting(ObservedReplica::replica).doesNotContain(hangs.replica());
    }

    // The first replica hangs after a long run. The backoff for its replacements starts at 1 s.
    @Test
    void replacementsThatHangTooAreReplacedMoreAndMoreSlowly() {
        runWith(1);
        hang();
        for (int i = 0; i < 3; i++) {
            scene.seconds(5).settleAndProgress();
            assertThat(scene.starts()).hasSize(1);
            scene.seconds(5);
            hang();
        }

        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.UNHEALTHY);
        assertThat(scene.view().detail()).contains("3 replicas failed soon after the start", WHY);
        scene.settleAndProgress();
        assertThat(scene.starts()).isEmpty();
        scene.seconds(5).settleAndProgress();
        assertThat(scene.starts()).hasSize(1);
    }

    // The replicas hang 5 s after their start; a replica counts as stable after 16 s.
    @Test
    void hungReplicasAreReplacedAsSoonAsNewOnesServe() {
        scene.deploy("v1", 3);
        scene.settleAndProgress();
        List<ReplicaId> hung = List.copyOf(scene.routable());
        scene.seconds(5);
        hang();

        for (int i = 0; i < 5; i++) {
            scene.seconds(1.5).settleAndProgress();
        }

        assertThat(scene.routable()).hasSize(3).doesNotContainAnyElementsOf(hung);
    }

    @Test
    void aNewVersionThatHangsDoesNotReplaceAWorkingOne() {
        scene.hosts.values().forEach(host -> host.busy = new HashMap<>());
        runWith(3);
        List<ReplicaId> working = List.copyOf(scene.routable());
        scene.deploy("v2", 3);

        for (int i = 0; i < 10; i++) {
            scene.settle();
            scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);
            for (FakeHost host : scene.hosts.values()) {
                for (ObservedReplica replica : List.copyOf(host.replicas.values())) {
                    if (replica.version().equals("v2") && replica.phase() == ReplicaPhase.RUNNING) {
                        host.setBusy(replica.replica(), 5);
                        host.show(replica.replica(), ReplicaPhase.RUNNING, WHY);
                    }
                }
                scene.report(host);
            }
            scene.settle();
            assertThat(scene.routable()).containsAll(working);
            scene.progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
            scene.seconds(5);
        }

        assertThat(scene.view().detail()).contains(WHY);
    }

    @Test
    void aStartThatDoesNotEndIsReported() {
        scene.deploy("v1", 1);
        scene.settle();
        assertThat(scene.view().detail()).isEmpty();

        scene.seconds(60).plan();

        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.DEGRADED);
        assertThat(scene.view().detail())
                .isEqualTo("1 replica is not ready, the first for 60 s: the handler's start has not ended");
    }

    private void runWith(int replicas) {
        scene.deploy("v1", replicas);
        scene.settleAndProgress();
        scene.seconds(60);
    }

    private void hang() {
        for (FakeHost host : scene.hosts.values()) {
            List.copyOf(host.replicas.values())
                    .forEach(replica -> host.show(replica.replica(), ReplicaPhase.RUNNING, WHY));
            scene.report(host);
        }
    }
}
