package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaOperation.Reconfigure;
import io.swell.controller.fleet.deployments.ReplicaOperation.Start;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReconfigurationTest {

    private final Scene scene = Scene.with("a");
    private List<ReplicaId> first = List.of();

    @BeforeEach
    void runThreeReplicas() {
        deploy("v1", "code");
        scene.fleet.setTarget(ID, 3);
        scene.settleAndProgress();
        first = scene.routable();
        first.forEach(replica -> report(replica, "v1", true));
    }

    @Test
    void replicasAreReconfiguredOneAfterAnotherAndNoneIsReplaced() {
        deploy("v2", "code");

        for (int i = 0; i < 3; i++) {
            assertThat(scene.plan()).singleElement().isInstanceOf(Reconfigure.class);
            ReplicaId ordered = scene.orders.get(0).replica();
            assertThat(scene.plan()).isEmpty();
            report(ordered, "v2", true);
        }

        assertThat(scene.seconds(120).plan()).isEmpty();
        assertThat(scene.routable()).containsExactlyInAnyOrderElementsOf(first);
        assertThat(scene.on("a")).extracting(ObservedReplica::version).containsOnly("v2");
    }

    @Test
    void afterARefusalTheRestIsReplaced() {
        deploy("v2", "code");
        ReplicaId kept = scene.plan().get(0).replica();
        report(kept, "v2", true);
        report(scene.plan().get(0).replica(), "v1", false);

        scene.settleAndProgress();

        assertThat(scene.orders).noneMatch(Reconfigure.class::isInstance);
        assertThat(scene.routable()).hasSize(3).filteredOn(first::contains).containsExactly(kept);
    }

    @Test
    void anOrderIsRepeatedUntilItsTimeIsOver() {
        deploy("v2", "code");
        List<ReplicaOperation> order = scene.plan();

        assertThat(scene.seconds(2).plan()).isEqualTo(order);
        assertThat(scene.seconds(60).plan()).singleElement().isInstanceOf(Start.class);
    }

    @Test
    void otherChangesReplaceReplicas() {
        deploy("v2", "other code");

        assertThat(scene.plan()).singleElement().isInstanceOf(Start.class);
    }

    @Test
    void handlersThatCannotBeReconfiguredAreReplaced() {
        first.forEach(replica -> report(replica, "v1", false));
        deploy("v2", "code");

        assertThat(scene.plan()).singleElement().isInstanceOf(Start.class);
    }

    private void deploy(String version, String code) {
        scene.fleet.deploy(ID, new ReplicaTemplate(version, Scene.cpu(1), Duration.ofSeconds(20), code, false, true));
    }

    private void report(ReplicaId replica, String version, boolean isReconfigurable) {
        FakeHost host = scene.host("a");
        host.replicas.put(
                replica,
                PlainReplica.observed(
                        replica,
                        version,
                        ReplicaPhase.RUNNING,
                        "",
                        null,
                        OptionalInt.empty(),
                        0,
                        "",
                        isReconfigurable,
                        "",
                        false));
        host.unheard.changed(replica);
        scene.report(host);
    }
}
