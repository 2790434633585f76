package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static io.swell.controller.fleet.Scene.version;
import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Four hosts have room for four replicas each and run four replicas of v1; then v2 is deployed or tried. */
class TrialTest {

    private static final String MISSING = "handler com.acme.V2 is not on the class path";

    private final Scene scene = Scene.with("a", "b", "c", "d");

    @BeforeEach
    void run() {
        scene.deploy("v1", 4);
        scene.settleAndProgress();
    }

    @Test
    void aVersionRunsOnlyOnHostsThatHaveItsHandler() {
        lack("a", "b");
        scene.deploy("v2", 10);
        scene.settleAndProgress();

        assertThat(count("v2", "a") + count("v2", "b")).isZero();
        assertThat(count("v2", "c") + count("v2", "d")).isEqualTo(8);
        assertThat(scene.view().detail()).contains("not on 2 of 4 nodes: " + MISSING);
    }

    @Test
    void aNewHostMustConfirmAHandlerThatOthersLackBeforeItGetsReplicas() {
        lack("a", "b", "c");
        scene.deploy("v2", 6);
        scene.settleAndProgress();
        FakeHost joined = scene.addHost("e", Scene.cpu(4));
        scene.expectAll();
        scene.report(joined);
        scene.settleAndProgress();
        assertThat(scene.on("e")).isEmpty();

        scene.fleet.handlersChecked(joined.id, Map.of("v2", ""));
        scene.settleAndProgress();

        assertThat(count("v2", "e")).isEqualTo(2);
    }

    @Test
    void aTrialWithoutRoomSaysWhy() {
        scene.deploy("v1", 16);
        scene.settleAndProgress();
        scene.fleet.tryOut(ID, version("v2"), 1);
        scene.settleAndProgress();

        assertThat(scene.fleet.trialShortage(ID)).isEqualTo("each needs cpu 1, and no node has more than cpu 0 free");

        scene.deploy("v1", 15);
        scene.settleAndProgress();
        scene.settleAndProgress();
        assertThat(scene.fleet.trialShortage(ID)).isEmpty();
        assertThat(scene.fleet.tried(ID)).hasSize(1);
    }

    @Test
    void replicasOnTrialRunBesideTheOthersAndGetNoOrdinaryCalls() {
        List<ReplicaId> before = scene.routable();
        scene.fleet.tryOut(ID, version("v2"), 2);
        scene.settleAndProgress();

        assertThat(scene.fleet.tried(ID)).hasSize(2);
        assertThat(scene.routable()).isEqualTo(before);
        assertThat(scene.running()).isEqualTo(4);
        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.HEALTHY);

        scene.fleet.endTrial(ID);
        scene.settleAndProgress();
        assertThat(all()).hasSize(4).allMatch(replica -> replica.version().equals("v1"));
        assertThat(scene.routable()).isEqualTo(before);
    }

    @Test
    void replicasOnTrialUseTheResourcesAndTimeoutOfTheirOwnVersion() {
        ReplicaTemplate larger = template("v2", Scene.cpu(3), Duration.ofMinutes(15));
        scene.fleet.tryOut(ID, larger, 1);
        scene.plan();

        assertThat(scene.starts())
                .extracting(order -> ((ReplicaOperation.Start) order).template())
                .containsExactly(larger);
        assertThat(scene.fleet.rooms())
                .extracting(room -> room.free().get("cpu"))
                .contains(0.0);
    }

    @Test
    void aReplicaOnTrialStartsOnceThereIsRoom() {
        ReplicaTemplate larger = template("v2", Scene.cpu(4), Duration.ofSeconds(20));
        scene.fleet.tryOut(ID, larger, 1);
        scene.settleAndProgress();
        assertThat(scene.fleet.tried(ID)).isEmpty();

        FakeHost joined = scene.addHost("e", Scene.cpu(4));
        scene.expectAll();
        scene.report(joined);
        scene.fleet.tryOut(ID, larger, 1);
        scene.settleAndProgress();

        assertThat(scene.fleet.tried(ID)).hasSize(1);
    }

    @Test
    void replicasOfASuccessfulTrialKeepRunning() {
        scene.fleet.tryOut(ID, version("v2"), 1);
        scene.settleAndProgress();
        ReplicaId tried = scene.fleet.tried(ID).get(0).replica();

        scene.deploy("v2", 4);
        scene.settleAndProgress();

        assertThat(all()).hasSize(4).allMatch(replica -> replica.version().equals("v2"));
        assertThat(scene.routable()).contains(tried);
    }

    @Test
    void aFailedStartOnTrialIsNotRepeatedAndKeepsTheDeploymentHealthy() {
        scene.fleet.tryOut(ID, version("v2"), 1);
        scene.settle();
        scene.progress(ReplicaPhase.STARTING, ReplicaPhase.START_FAILED, "no model");
        scene.settle();

        assertThat(scene.fleet.trialTrouble(ID)).endsWith("no model");
        assertThat(scene.seconds(60).plan()).isEmpty();
        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.HEALTHY);
    }

    private void lack(String... names) {
        scene.hosts.forEach((name, host) ->
                scene.fleet.handlersChecked(host.id, Map.of("v2", List.of(names).contains(name) ? MISSING : "")));
    }

    private long count(String version, String host) {
        return scene.on(host).stream()
                .filter(replica -> replica.version().equals(version))
                .count();
    }

    private List<ObservedReplica> all() {
        return scene.hosts.values().stream()
                .flatMap(host -> host.replicas.values().stream())
                .toList();
    }
}
