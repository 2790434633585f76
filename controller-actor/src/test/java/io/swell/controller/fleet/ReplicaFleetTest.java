package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static io.swell.controller.fleet.Scene.cpu;
import static io.swell.controller.fleet.Scene.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaOperation.Start;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.Reception;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scaling up and down to a target, and orders that are repeated until hosts report their effect. */
final class ReplicaFleetTest {

    private final Scene scene = Scene.with("a", "b");

    @Test
    void spreadsNewReplicasOverTheHosts() {
        scene.deploy("v1", 4);
        scene.settle();

        assertThat(scene.on("a")).hasSize(2);
        assertThat(scene.on("b")).hasSize(2);
        assertThat(scene.view().starting()).isEqualTo(4);
        assertThat(scene.routable()).isEmpty();
    }

    @Test
    void aReplicaIsRoutableOnceItRuns() {
        scene.deploy("v1", 1);
        scene.settle();
        assertThat(scene.fleet.takeRoutingChanges()).isEmpty();

        scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);

        assertThat(scene.fleet.takeRoutingChanges()).containsExactly(ID);
        assertThat(scene.fleet.takeRoutingChanges()).isEmpty();
        assertThat(scene.routable()).hasSize(1);
        assertThat(scene.plan()).isEmpty();
    }

    @Test
    void aRepeatedReportChangesNoRoutes() {
        runWith(4);
        scene.fleet.takeRoutingChanges();

        scene.hosts.values().forEach(scene::report);

        assertThat(scene.fleet.takeRoutingChanges()).isEmpty();
    }

    @Test
    void aFailedStartIsPublishedToHandles() {
        scene.deploy("v1", 1);
        scene.settle();

        scene.progress(ReplicaPhase.STARTING, ReplicaPhase.START_FAILED);

        assertThat(scene.fleet.takeRoutingChanges()).containsExactly(ID);
    }

    @Test
    void aDrainingReplicaHasNoRoute() {
        runWith(2);
        scene.fleet.takeRoutingChanges();

        scene.fleet.setTarget(ID, 1);
        scene.plan();

        assertThat(scene.drains()).hasSize(1);
        assertThat(scene.fleet.takeRoutingChanges()).containsExactly(ID);
        assertThat(scene.routable())
                .hasSize(1)
                .doesNotContain(scene.drains().get(0).replica());
        assertThat(scene.view().draining()).isEqualTo(1);
    }

    @Test
    void aDrainedReplicaIsStoppedAndThenForgotten() {
        runWith(2);
        scene.fleet.setTarget(ID, 1);
        scene.settle();
        assertThat(scene.stops()).isEmpty();

        scene.progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
        scene.settle();

        assertThat(scene.stops()).hasSize(1);
        assertThat(scene.on("a").size() + scene.on("b").size()).isEqualTo(1);
        assertThat(scene.view().draining()).isZero();
    }

    @Test
    void aWorkerDrainsWithoutADeadline() {
        runWith(1);
        scene.fleet.setWorkers(ID, true);
        scene.fleet.setTarget(ID, 0);
        scene.settle();
        scene.seconds(86_400).settle();
        assertThat(scene.stops()).isEmpty();

        scene.progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
        scene.settle();
        assertThat(scene.stops()).hasSize(1);
    }

    @Test
    void aStartingWorkerIsDrainedSinceItMayHaveJobsAlready() {
        scene.fleet.setWorkers(ID, true);
        scene.deploy("v1", 1);
        scene.settle();
        scene.fleet.setTarget(ID, 0);
        scene.settle();

        assertThat(scene.drains()).hasSize(1);
        assertThat(scene.stops()).isEmpty();
    }

    // The replica has 20 s to drain, and the controller allows 2 s more.
    @Test
    void aReplicaThatDoesNotFinishIsStoppedAfterItsTimeout() {
        runWith(1);
        scene.fleet.setTarget(ID, 0);
        scene.settle();

        assertThat(scene.fleet.dueMicros()).isEqualTo(scene.now + 22_000_000);
        assertThat(scene.seconds(21.9).plan()).isEmpty();
        scene.seconds(0.1).plan();

        assertThat(scene.stops())
                .singleElement()
                .satisfies(stop -> assertThat(stop.toString()).contains("did not finish in time"));
    }

    @Test
    void anOrderWithoutAReportedEffectIsRepeatedForTheSameReplica() {
        scene.deploy("v1", 1);
        ReplicaOperation lost = scene.plan().get(0);

        assertThat(scene.fleet.dueMicros()).isEqualTo(scene.now + 2_000_000);
        assertThat(scene.seconds(1.9).plan()).isEmpty();
        assertThat(scene.seconds(0.1).plan()).containsExactly(lost);
        assertThat(scene.seconds(2).plan()).containsExactly(lost);
    }

    @Test
    void drainsAndStopsAreRepeatedToo() {
        runWith(1);
        scene.fleet.setTarget(ID, 0);
        List<ReplicaOperation> drain = scene.plan();
        assertThat(drain).hasSize(1);
        assertThat(scene.seconds(2).plan()).isEqualTo(drain);

        scene.settle();
        scene.progress(ReplicaPhase.RUNNING, ReplicaPhase.DRAINED);
        List<ReplicaOperation> stop = scene.plan();
        assertThat(scene.stops()).hasSize(1);
        assertThat(scene.seconds(2).plan()).isEqualTo(stop);
    }

    @Test
    void anOrderWithAReportedEffectIsNotRepeated() {
        scene.deploy("v1", 1);
        scene.settle();

        assertThat(scene.fleet.dueMicros()).isEqualTo(Long.MAX_VALUE);
        assertThat(scene.seconds(60).plan()).isEmpty();
    }

    @Test
    void anOutdatedHostReportIsIgnored() {
        scene.deploy("v1", 1);
        HostChanges before = scene.host("a").report();
        scene.settle();
        scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);

        assertThat(scene.fleet.hostReported(before, scene.now)).isEqualTo(Reception.KNOWN);
        assertThat(scene.running()).isEqualTo(1);
    }

    @Test
    void aStartThatIsNoLongerWantedIsStoppedNotDrained() {
        runWith(1);
        scene.fleet.setTarget(ID, 2);
        scene.settle();
        scene.fleet.setTarget(ID, 1);
        scene.plan();

        assertThat(scene.stops()).hasSize(1);
        assertThat(scene.drains()).isEmpty();
        assertThat(scene.running()).isEqualTo(1);
    }

    // The start order was lost, so no report will ever show the effect of the stop order.
    @Test
    void aStoppedReplicaThatWasNeverReportedIsForgottenAfterARepeatedStop() {
        scene.deploy("v1", 1);
        scene.plan();
        scene.fleet.setTarget(ID, 0);
        assertThat(scene.plan()).hasSize(1);
        assertThat(scene.view().hosts()).hasSize(1);

        scene.seconds(2).plan();
        assertThat(scene.stops()).hasSize(1);
        scene.seconds(2).plan();

        assertThat(scene.view().hosts()).isEmpty();
        assertThat(scene.fleet.dueMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void removingADeploymentDrainsAllItsReplicasAndForgetsIt() {
        runWith(3);
        scene.fleet.remove(ID);
        scene.settle();
        assertThat(scene.drains()).hasSize(3);

        scene.settleAndProgress();

        assertThat(scene.fleet.deployments()).isEmpty();
        assertThat(scene.fleet.of(ID)).isEqualTo(FleetView.NOTHING);
    }

    @Test
    void aDeploymentThatReturnsWhileItDrainsStartsNewReplicas() {
        runWith(1);
        scene.fleet.remove(ID);
        scene.settle();

        scene.deploy("v1", 1);
        scene.settle();

        assertThat(scene.starts()).hasSize(1);
        assertThat(scene.view().draining()).isEqualTo(1);
    }

    @Test
    void replicasThatFitOnNoHostArePendingUntilThereIsRoom() {
        scene.deploy("v1", 10);
        scene.settleAndProgress();

        assertThat(scene.view().running()).isEqualTo(8);
        assertThat(scene.view().pending()).isEqualTo(2);
        assertThat(scene.view().detail())
                .isEqualTo("2 replicas fit on no node: each needs cpu 1, and no node has more than cpu 0 free");

        scene.report(scene.addHost("c", cpu(1)));
        scene.settleAndProgress();

        assertThat(scene.view().running()).isEqualTo(9);
        assertThat(scene.view().pending()).isEqualTo(1);
    }

    @Test
    void aHealthyDeploymentMayBeLimitedByItsHandler() {
        runWith(2);
        FakeHost host = scene.host("a");
        host.block(scene.on("a").get(0).replica(), 20);
        scene.report(host);

        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.HEALTHY);
        assertThat(scene.view().detail()).isEmpty();
        assertThat(scene.view().limit()).contains("blocks its replica for 20 ms per request", "replica.executor()");
    }

    @Test
    void resourcesThatOneDeploymentFreesGoToPendingReplicasOfAnother() {
        DeploymentId other = new DeploymentId("other");
        runWith(8);
        deploy(other, 1);
        scene.settle();
        assertThat(scene.fleet.of(other).pending()).isEqualTo(1);

        scene.fleet.setTarget(ID, 7);
        scene.settleAndProgress();

        assertThat(scene.fleet.running(other)).isEqualTo(1);
        assertThat(scene.fleet.of(other).pending()).isZero();
    }

    @Test
    void eachDeploymentGetsItsFirstReplicaBeforeAnyGetsItsSecond() {
        DeploymentId small = new DeploymentId("small");
        DeploymentId smaller = new DeploymentId("smaller");
        scene.deploy("v1", 10);
        deploy(small, 2);
        deploy(smaller, 1);
        scene.settleAndProgress();

        assertThat(scene.running()).isEqualTo(6);
        assertThat(scene.fleet.running(small)).isEqualTo(1);
        assertThat(scene.fleet.running(smaller)).isEqualTo(1);
        assertThat(scene.view().pending()).isEqualTo(4);
    }

    // 8 replicas fit and 16 are wanted, so each deployment gets half of its target.
    @Test
    void deploymentsShareScarceResourcesInProportionToTheirTargets() {
        DeploymentId other = new DeploymentId("other");
        scene.deploy("v1", 12);
        deploy(other, 4);
        scene.settleAndProgress();

        assertThat(scene.running()).isEqualTo(6);
        assertThat(scene.fleet.running(other)).isEqualTo(2);
    }

    @Test
    void newResourcesGoToADeploymentWithoutReplicasFirst() {
        DeploymentId late = new DeploymentId("late");
        scene.deploy("v1", 10);
        scene.settleAndProgress();
        deploy(late, 1);
        scene.settleAndProgress();
        assertThat(scene.running()).as("running replicas stay").isEqualTo(8);

        scene.report(scene.addHost("c", cpu(1)));
        scene.settleAndProgress();

        assertThat(scene.fleet.running(late)).isEqualTo(1);
        assertThat(scene.running()).isEqualTo(8);
    }

    @Test
    void aReportWithoutNewResourcesDoesNotPlanPendingReplicasAgain() {
        scene.deploy("v1", 10);
        scene.settleAndProgress();
        assertThat(scene.view().pending()).isEqualTo(2);

        scene.host("a").unheard.changed();
        scene.report(scene.host("a"));

        assertThat(scene.fleet.dueMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void idleDeploymentsAreNotPlanned() {
        for (int i = 0; i < 10_000; i++) {
            scene.fleet.deploy(new DeploymentId("idle-" + i), version("v1"));
            scene.fleet.setTarget(new DeploymentId("idle-" + i), 0);
        }
        scene.plan();

        assertThat(scene.fleet.dueMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aTargetNeedsADeploymentAndMustNotBeNegative() {
        assertThatThrownBy(() -> scene.fleet.setTarget(ID, 1))
                .hasMessage("target needs a deployment that was deployed, was: echo");
        scene.deploy("v1", 1);
        assertThatThrownBy(() -> scene.fleet.setTarget(ID, -1))
                .hasMessage("target of echo must not be negative, was: -1");
    }

    @Test
    void aStartOrderHasTheTemplateOfItsDeployment() {
        scene.deploy("v1", 1);

        assertThat(scene.plan())
                .singleElement()
                .isInstanceOfSatisfying(
                        Start.class, start -> assertThat(start.template()).isEqualTo(version("v1")));
    }

    private void deploy(DeploymentId deployment, int target) {
        scene.fleet.deploy(deployment, version("v1"));
        scene.fleet.setTarget(deployment, target);
    }

    private void runWith(int replicas) {
        scene.deploy("v1", replicas);
        scene.settleAndProgress();
        assertThat(scene.running()).isEqualTo(replicas);
    }
}
