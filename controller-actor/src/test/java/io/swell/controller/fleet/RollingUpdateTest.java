package io.swell.controller.fleet;

import static io.swell.controller.fleet.Scene.ID;
import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.fleet.planning.Census;
import io.swell.controller.fleet.planning.RollingUpdate;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rolling update starts replicas of the new version before it drains old ones. */
final class RollingUpdateTest {

    private final Scene scene = Scene.with("a", "b", "c", "d");

    @ParameterizedTest(name = "a target of {0} allows {1} more")
    @CsvSource({"0, 1", "1, 1", "5, 1", "9, 1", "10, 2", "100, 20"})
    void theSurgeIsAFifthOfTheTargetButAtLeastOne(int target, int surge) {
        assertThat(RollingUpdate.surge(target)).isEqualTo(surge);
    }

    @ParameterizedTest(name = "target {0}, starting {1}, running {2}, older {3}: start {4}")
    @CsvSource({
        "10, 0, 0, 0, 10", // the first deploy starts all at once
        "10, 0, 0, 10, 2", // an update starts a surge
        "10, 2, 0, 10, 0",
        "10, 0, 2, 8, 2",
        "10, 0, 0, 6, 6", // 6 replicas run and 12 are allowed
        "10, 0, 9, 1, 1",
        "10, 0, 10, 2, 0",
        "0, 0, 0, 3, 0",
    })
    void startsAsManyAsTheSurgeAllows(int target, int starting, int running, int outdated, int expected) {
        assertThat(RollingUpdate.missing(new Census(target, starting, 0, 0, running, running, outdated, 0)))
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "target {0}, starting {1}, running {2}, older {3}: {4} too many")
    @CsvSource({
        "10, 0, 10, 0, 0",
        "5, 0, 10, 0, 5",
        "5, 3, 4, 0, 2",
        "5, 2, 2, 3, 1", // the target was lowered: 7 replicas, 6 allowed; starting ones go first
        "5, 0, 4, 4, 0", // running replicas stay until newer ones replace them
    })
    void removesReplicasBeyondTheTargetAndTheSurge(int target, int starting, int running, int outdated, int expected) {
        assertThat(RollingUpdate.surplus(new Census(target, starting, 0, 0, running, running, outdated, 0)))
                .isEqualTo(expected);
    }

    @Test
    void capacityNeverFallsBelowTheTargetNorRisesAboveTheSurge() {
        runWith("v1", 10);
        scene.deploy("v2", 10);

        while (scene.view().health() == DeploymentHealth.UPDATING) {
            scene.settle();
            assertThat(scene.running()).isGreaterThanOrEqualTo(10);
            assertThat(scene.running() + scene.view().starting()).isLessThanOrEqualTo(12);
            scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);
            scene.settle();
            assertThat(scene.running()).isGreaterThanOrEqualTo(10);
            scene.progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
        }

        scene.settleAndProgress();
        assertThat(versions()).hasSize(10).containsOnly("v2");
    }

    @Test
    void theDetailShowsTheProgress() {
        runWith("v1", 2);
        scene.deploy("v2", 2);
        scene.settle();

        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.UPDATING);
        assertThat(scene.view().detail())
                .isEqualTo(
                        "updating to version v2: 0 of 2 replicas run it, 2 an older one; 1 replica waits: an update replaces a fifth of the replicas at a time");
    }

    @Test
    void startsOfAnOlderVersionAreStoppedAtOnce() {
        scene.deploy("v1", 3);
        scene.settle();
        scene.deploy("v2", 3);
        scene.plan();

        assertThat(scene.stops()).hasSize(3);
        assertThat(scene.starts()).hasSize(3);
    }

    @Test
    void aVersionThatDoesNotStartLeavesTheOlderOneServing() {
        runWith("v1", 4);
        scene.deploy("v2", 4);
        for (int i = 0; i < 3; i++) {
            scene.settle();
            scene.progress(ReplicaPhase.STARTING, ReplicaPhase.START_FAILED, "bad code");
            scene.settle();
            scene.now = scene.fleet.dueMicros();
        }

        assertThat(scene.running()).isEqualTo(4);
        assertThat(scene.view().health()).isEqualTo(DeploymentHealth.UNHEALTHY);
        assertThat(scene.view().detail()).contains("bad code").contains("4 an older one");
    }

    // v2 crashes one second after each start. One older replica is drained after the first start, and no more.
    @Test
    void aVersionThatCrashesEarlyReplacesAtMostOneOlderReplica() {
        runWith("v1", 4);
        scene.deploy("v2", 4);
        for (int i = 0; i < 6; i++) {
            scene.settle();
            scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);
            scene.settle();
            crashVersion("v2");
            scene.settle();
            scene.progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
            scene.now = scene.fleet.dueMicros();
        }

        assertThat(versions().filter("v1"::equals)).hasSizeGreaterThanOrEqualTo(3);
    }

    // No start on e ever ends. Both replicas of the surge are placed there, since it is empty.
    @Test
    void anUpdateContinuesThoughTheStartsOnOneHostNeverEnd() {
        runWith("v1", 10);
        scene.report(scene.addHost("e", Scene.cpu(4)));
        scene.deploy("v2", 10);
        scene.settle();
        assertThat(scene.on("e")).hasSize(2);
        scene.seconds(599).settle();
        assertThat(scene.starts()).isEmpty();

        assertThat(scene.fleet.dueMicros()).isEqualTo(scene.now + 1_000_000);
        scene.seconds(1);
        for (int i = 0; i < 10; i++) {
            scene.settle();
            assertThat(scene.running()).isGreaterThanOrEqualTo(10);
            assertThat(scene.running() + scene.view().starting()).isLessThanOrEqualTo(14);
            progressExceptOn("e");
        }

        assertThat(versions().filter("v2"::equals)).hasSize(10);
        assertThat(versions().filter("v1"::equals))
                .as("in place of those that hang")
                .hasSize(2);
        assertThat(scene.on("e")).hasSize(2);
    }

    private void progressExceptOn(String broken) {
        for (FakeHost host : scene.hosts.values()) {
            for (ObservedReplica replica : List.copyOf(host.replicas.values())) {
                if (replica.phase() == ReplicaPhase.DRAINING) {
                    host.show(replica.replica(), ReplicaPhase.DRAINED, "");
                } else if (replica.phase() == ReplicaPhase.STARTING && host != scene.host(broken)) {
                    host.show(replica.replica(), ReplicaPhase.RUNNING, "");
                }
            }
            scene.report(host);
        }
    }

    @Test
    void rollingBackIsAnUpdateToo() {
        runWith("v1", 4);
        scene.deploy("v2", 4);
        scene.settle();
        scene.progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);
        scene.settle();

        scene.deploy("v1", 4);
        scene.settleAndProgress();

        assertThat(versions()).hasSize(4).containsOnly("v1");
    }

    @Test
    void aFullClusterIsUpdatedByDrainingASurgeFirst() {
        runWith("v1", 16);
        scene.deploy("v2", 16);
        scene.settle();

        assertThat(scene.drains()).hasSize(3);
        assertThat(scene.running()).isEqualTo(13);
        scene.settleAndProgress();
        assertThat(versions()).hasSize(16).containsOnly("v2");
    }

    // Only 16 of the 20 wanted replicas fit; all 16 must get the new version.
    @Test
    void updatesADeploymentThatNeverReachedItsTarget() {
        runWith("v1", 20);
        assertThat(scene.running()).isEqualTo(16);

        scene.deploy("v2", 20);
        scene.settleAndProgress();

        assertThat(versions()).hasSize(16).containsOnly("v2");
        assertThat(scene.view().pending()).isEqualTo(4);
    }

    @Test
    void aVersionThatFitsOnNoHostDoesNotReplaceTheOlderOne() {
        runWith("v1", 2);
        scene.fleet.deploy(ID, template("v2", Scene.cpu(5), Duration.ZERO));
        scene.settleAndProgress();

        assertThat(versions()).hasSize(2).containsOnly("v1");
        assertThat(scene.view().detail())
                .contains("1 replica fits on no node: each needs cpu 5, and no node has more than cpu");
    }

    @Test
    void twoSmallReplicasMakeRoomForALargeOne() {
        Scene small = Scene.with("a");
        small.deploy("v1", 4);
        small.settleAndProgress();

        small.fleet.deploy(ID, template("v2", Scene.cpu(2), Duration.ZERO));
        small.fleet.setTarget(ID, 2);
        small.settleAndProgress();

        assertThat(small.on("a"))
                .hasSize(2)
                .allMatch(replica -> replica.version().equals("v2"));
    }

    // Another deployment takes all resources that are freed, so the update must stop draining.
    @Test
    void drainsAtMostASurgeIfAnotherDeploymentTakesTheResources() {
        DeploymentId greedy = new DeploymentId("greedy");
        runWith("v1", 16);
        scene.fleet.deploy(greedy, Scene.version("v1"));
        scene.fleet.setTarget(greedy, 16);
        scene.settle();

        scene.deploy("v2", 16);
        scene.settleAndProgress();

        assertThat(scene.running()).isGreaterThanOrEqualTo(13);
    }

    @Test
    void theOnlyReplicaIsUpdatedOnAFullHostThoughAnotherDeploymentWaitsForRoom() {
        DeploymentId waiting = new DeploymentId("waiting");
        DeploymentId others = new DeploymentId("others");
        Scene full = Scene.with("a");
        full.deploy("v1", 1);
        full.fleet.deploy(others, Scene.version("v1"));
        full.fleet.setTarget(others, 3);
        full.settleAndProgress();
        full.fleet.deploy(waiting, Scene.version("v1"));
        full.fleet.setTarget(waiting, 1);
        full.settleAndProgress();
        assertThat(full.fleet.pending(waiting)).isEqualTo(1);

        full.deploy("v2", 1);
        full.settleAndProgress();

        assertThat(full.fleet.running(ID)).isEqualTo(1);
        assertThat(full.fleet.pending(waiting)).isEqualTo(1);
    }

    // Some requests of this replica hang. It can still serve others, so it is drained only once its replacement runs.
    @Test
    void replacesAReplicaThatItsHostReportsAsHung() {
        runWith("v1", 2);
        ObservedReplica hung = scene.on("a").get(0);
        showFlaw(hung, "2 of 2 slots are taken");
        scene.settle();
        assertThat(scene.starts()).hasSize(1);
        assertThat(scene.drains()).isEmpty();
        assertThat(scene.view().detail()).isEqualTo("replacing 1 of its replicas: 2 of 2 slots are taken");

        scene.settleAndProgress();

        assertThat(scene.drains())
                .singleElement()
                .isEqualTo(new ReplicaOperation.Drain(
                        hung.replica(), scene.process("a"), "replaced: 2 of 2 slots are taken", false));
        assertThat(scene.running()).isEqualTo(2);
        assertThat(scene.routable()).doesNotContain(hung.replica());
        assertThat(scene.view().detail()).isEmpty();
    }

    @Test
    void replacesAtMostASurgeAtOnceThoughAllReplicasHang() {
        runWith("v1", 10);
        for (FakeHost host : scene.hosts.values()) {
            List.copyOf(host.replicas.values()).forEach(replica -> showFlaw(replica, "hangs"));
        }
        scene.settle();
        assertThat(scene.starts()).hasSize(2);
        assertThat(scene.running()).isEqualTo(10);
        scene.settleAndProgress();
        assertThat(scene.running()).isEqualTo(10);
        assertThat(scene.view().detail()).isEmpty();
    }

    @Test
    void keepsAReplicaThatRecoversBeforeAnotherServes() {
        runWith("v1", 1);
        ObservedReplica hung = scene.on("a").get(0);
        showFlaw(hung, "hangs");
        scene.settle();
        assertThat(scene.starts()).hasSize(1);

        showFlaw(hung, "");
        scene.settleAndProgress();

        assertThat(scene.routable()).containsExactly(hung.replica());
        assertThat(scene.view().detail()).isEmpty();
    }

    // The hung replica is drained to make room for its replacement. With the lower target, no replacement is needed.
    @Test
    void aFullHostReplacesAHungReplicaThoughTheTargetWasLoweredDuringAnEarlierReplacement() {
        DeploymentId other = new DeploymentId("other");
        Scene full = Scene.with("a");
        full.deploy("v1", 4);
        full.settleAndProgress();
        showFlaw(full, full.on("a").get(0), "hangs");
        full.settle();
        assertThat(full.drains()).hasSize(1);
        full.fleet.setTarget(ID, 3);
        full.settleAndProgress();
        full.fleet.deploy(other, Scene.version("v1"));
        full.fleet.setTarget(other, 1);
        full.settleAndProgress();
        assertThat(full.on("a")).hasSize(4);

        ObservedReplica hung = full.on("a").stream()
                .filter(replica -> replica.replica().deployment().equals(ID))
                .findFirst()
                .orElseThrow();
        showFlaw(full, hung, "hangs");
        full.settleAndProgress();

        assertThat(full.routable()).hasSize(3).doesNotContain(hung.replica());
    }

    @Test
    void aFullHostReplacesAHungReplicaThoughAnotherDeploymentTookTheRoomOfAnEarlierOne() {
        DeploymentId other = new DeploymentId("other");
        Scene full = Scene.with("a");
        full.deploy("v1", 4);
        full.settleAndProgress();
        full.fleet.deploy(other, Scene.version("v1"));
        full.fleet.setTarget(other, 1);
        showFlaw(full, full.on("a").get(0), "hangs");
        full.settleAndProgress();
        assertThat(full.fleet.running(other)).isEqualTo(1);
        assertThat(full.routable()).hasSize(3);

        ObservedReplica hung = full.on("a").get(0);
        showFlaw(full, hung, "hangs");
        full.settleAndProgress();

        assertThat(full.routable()).hasSize(3).doesNotContain(hung.replica());
    }

    /** Reports a replica as hung, after a run that is long enough not to count as a failed start. */
    private void showFlaw(ObservedReplica replica, String why) {
        showFlaw(scene, replica, why);
    }

    private static void showFlaw(Scene scene, ObservedReplica replica, String why) {
        scene.seconds(17);
        scene.hosts.values().stream()
                .filter(host -> host.replicas.containsKey(replica.replica()))
                .forEach(host -> {
                    host.show(replica.replica(), ReplicaPhase.RUNNING, why);
                    scene.report(host);
                });
    }

    private Stream<String> versions() {
        return scene.hosts.values().stream()
                .flatMap(host -> host.replicas.values().stream())
                .map(ObservedReplica::version);
    }

    private void crashVersion(String version) {
        for (FakeHost host : scene.hosts.values()) {
            host.replicas.values().stream()
                    .filter(replica -> replica.version().equals(version))
                    .toList()
                    .forEach(replica -> host.show(replica.replica(), ReplicaPhase.CRASHED, "boom"));
            scene.report(host);
        }
    }

    private void runWith(String version, int target) {
        scene.deploy(version, target);
        scene.settleAndProgress();
    }
}
