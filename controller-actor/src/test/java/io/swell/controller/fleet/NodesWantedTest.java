package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static io.swell.controller.fleet.Scene.cpu;
import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.nodes.planning.NodeDemand;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The number for an outside scaler, in a cluster without pools. */
class NodesWantedTest {

    private static void need(Scene scene, int replicas) {
        scene.fleet.forgoUnneeded(id -> replicas);
        scene.settleAndProgress();
    }

    @Test
    void replicasWithoutRoomThatOnlyADelayKeepsAskForNoNodeUntilTheyAreNeededAgain() {
        Scene scene = Scene.with("a");
        scene.deploy("1", 10);
        scene.settleAndProgress();
        need(scene, 10);
        assertThat(demandOf(scene).wanted()).isEqualTo(3);

        need(scene, 1);
        assertThat(demandOf(scene).wanted()).isEqualTo(1);
        assertThat(scene.running()).as("those that run have their delay").isEqualTo(4);
        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.HEALTHY);
        assertThat(scene.view().detail())
                .isEqualTo("6 replicas fit on no node and were not started; the load no longer needs them");

        need(scene, 7);
        assertThat(scene.view().pending()).isEqualTo(3);
    }

    @Test
    void replicasThatHaveRoomAreStartedAndReplacedWhateverIsNeeded() {
        Scene scene = Scene.with("a", "b", "c");
        scene.deploy("1", 6);
        need(scene, 1);
        scene.fleet.hostGone(scene.process("c"), scene.now);
        scene.hosts.remove("c");
        need(scene, 1);
        need(scene, 1);

        assertThat(scene.running()).isEqualTo(6);
    }

    @Test
    void isTheNumberOfMembersUntilAllHaveReported() {
        Scene scene = Scene.with("a", "b");
        scene.replaceController();
        scene.expectAll();
        scene.report(scene.host("a"));

        assertThat(demandOf(scene).wanted()).isEqualTo(2);
    }

    @Test
    void doesNotGrowWithNodesThatAreOfNoUseToPendingReplicas() {
        Scene scene = new Scene();
        scene.report(scene.addHost("gpu", new ResourceAmounts(Map.of("gpu", 1.0))));
        scene.expectAll();
        scene.fleet.deploy(ID, template("1", new ResourceAmounts(Map.of("gpu", 1.0)), Duration.ZERO));
        scene.fleet.setTarget(ID, 2);
        for (int plain = 0; plain < 4; plain++) {
            scene.settleAndProgress();
            assertThat(demandOf(scene).wanted()).isEqualTo(2);
            scene.report(scene.addHost("plain" + plain, cpu(4)));
        }
    }

    @Test
    void isNotZeroWhileAReplicaFitsNoNode() {
        Scene scene = Scene.with("a");
        scene.fleet.deploy(ID, template("1", cpu(8), Duration.ZERO));
        scene.fleet.setTarget(ID, 1);
        scene.settle();

        assertThat(demandOf(scene).wanted()).isEqualTo(1);
    }

    @Test
    void staysTheSameWhileReplicasAreSpread() {
        Scene scene = Scene.with("a");
        scene.deploy("1", 4);
        scene.settleAndProgress();
        scene.report(scene.addHost("b", cpu(4)));
        scene.seconds(61);
        for (int step = 0; step < 8; step++) {
            scene.settle();
            assertThat(demandOf(scene).wanted()).isEqualTo(1);
            if (!scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING)) {
                scene.progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
            }
        }
        assertThat(scene.on("b")).hasSize(2);
    }

    @Test
    void isNotZeroWhileTheLastReplicaDrains() {
        Scene scene = Scene.with("a");
        scene.deploy("1", 1);
        scene.settleAndProgress();
        scene.fleet.setTarget(ID, 0);
        scene.settle();

        assertThat(demandOf(scene)).isEqualTo(new NodeDemand(1, 1));
        scene.settleAndProgress();
        assertThat(demandOf(scene)).isEqualTo(new NodeDemand(1, 0));
    }

    @Test
    void isOneIfNoNodeIsKnown() {
        Scene scene = Scene.with();
        scene.deploy("1", 50);
        scene.settle();

        assertThat(demandOf(scene)).isEqualTo(new NodeDemand(0, 1));
    }

    private static NodeDemand demandOf(Scene scene) {
        return NodeDemand.prepare(scene.fleet, scene.fleet.snapshot(scene.fleet::target, id -> true), 0, scene.now)
                .get();
    }
}
