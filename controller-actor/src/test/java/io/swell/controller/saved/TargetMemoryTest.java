package io.swell.controller.saved;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorRef;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.controller.ControllerFixture;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TargetMemoryTest {

    private static final DeploymentId OTHER = new DeploymentId("other");

    private final ControllerFixture cluster = new ControllerFixture();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theNextControllerStartsReplicasThatNoLongerRun() {
        ActorRef<ControllerCommand> first = cluster.start();
        cluster.introduced(first);
        cluster.push(first, cluster.queued(1, MetricsReport.SNAPSHOT, 1));
        StartReplica lost = cluster.expectStart();
        cluster.kit.stop(first);

        ActorRef<ControllerCommand> successor = cluster.start();
        Term term = cluster.expectIntroduction(successor);
        assertThat(target(successor)).as("before any host has reported").isEqualTo(1);
        cluster.report(successor, List.of());

        StartReplica again = cluster.expectStart();
        assertThat(again.term()).isEqualTo(term);
        assertThat(again.replica()).isNotEqualTo(lost.replica());
        assertThat(target(successor)).isEqualTo(1);
    }

    @Test
    void theNextControllerStartsOnlyMissingReplicas() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(3);
        cluster.report(successor, running(1));

        ReplicaId one = cluster.expectStart().replica();
        ReplicaId other = cluster.expectStart().replica();
        assertThat(one).isNotEqualTo(other);
        assertThat(target(successor)).isEqualTo(3);
    }

    @Test
    void theNextControllerAdoptsRunningReplicasBeyondTheSavedTarget() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(1);
        cluster.report(successor, running(3));

        cluster.directory.expectNoMessage(Duration.ofMillis(100)); // no process has reported, so no routes are sent
        assertThat(target(successor)).isEqualTo(3);
    }

    @Test
    void theNextControllerAdoptsNoMoreThanMaxReplicas() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(4);
        LoggingTestKit.info("max-replicas").withOccurrences(0).expect(cluster.kit.system(), () -> {
            cluster.report(successor, running(5)); // one was being moved
            cluster.push(successor, cluster.queued(1, MetricsReport.SNAPSHOT, 0));
            return cluster.directory.receiveMessage(Duration.ofSeconds(20));
        });

        assertThat(target(successor)).isEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "RUNNING"})
    void aReplicaAndItsReplacementCountOnce(ReplicaPhase ofReplacement) {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(1);
        SwellSettings settings =
                SwellSettings.fromConfig(cluster.kit.system().settings().config());
        String version = DeployedSpecs.spec(settings.deployments().get(0)).version();

        cluster.report(
                successor,
                List.of(running(1).get(0), cluster.hosted(new ReplicaId(ECHO, "1-1-2"), version, ofReplacement)));
        cluster.push(successor, cluster.queued(1, MetricsReport.SNAPSHOT, 0));
        cluster.directory.receiveMessage(Duration.ofSeconds(20)); // routes are sent once the target is adopted

        assertThat(target(successor)).isOne();
    }

    @Test
    void theNextControllerWaitsForHostsWhileItReadsSnapshots() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(1);
        cluster.push(successor, cluster.queued(2, 1, 0));
        cluster.status(successor);

        cluster.clock.advance(Duration.ofSeconds(2));
        cluster.push(successor, cluster.queued(3, MetricsReport.SNAPSHOT, 0));
        cluster.status(successor);
        cluster.clock.advance(Duration.ofSeconds(2));
        cluster.push(successor, cluster.queued(4, 3, 0));

        cluster.status(successor); // the cycle is over before the next question

        assertThat(cluster.status(successor).deployments().get(0).health()).isEqualTo(Availability.UNKNOWN);
    }

    /** The first controller died during an update: old and new replicas run together. */
    @Test
    void aDeploymentThatOnlyRecommendsKeepsItsSavedTarget() {
        ActorRef<ControllerCommand> successor =
                successorWithSavedTarget(2, "swell.deployments.echo.autoscaling.recommend-only = true");
        cluster.report(successor, running(3));
        cluster.push(successor, cluster.queued(1, MetricsReport.SNAPSHOT, 0));
        cluster.directory.receiveMessage(Duration.ofSeconds(20)); // routes are sent once the target is adopted

        assertThat(target(successor)).isEqualTo(2);
    }

    @Test
    void aDeploymentWithTargetZeroStaysAtZero() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(0);
        cluster.report(successor, List.of());
        cluster.push(successor, cluster.queued(1, MetricsReport.SNAPSHOT, 0));
        cluster.directory.receiveMessage(Duration.ofSeconds(20)); // routes are sent once the target is adopted

        assertThat(target(successor)).isZero();
        assertThat(cluster.status(successor).deployments().get(0).starting()).isZero();
    }

    /** All nodes were restarted, and their files now have another deployment. */
    @ParameterizedTest(name = "recommend-only = {0}")
    @ValueSource(booleans = {false, true})
    void aDeploymentThatIsNewInTheFileBeginsWithItsInitialReplicas(boolean recommendOnly) {
        ActorRef<ControllerCommand> first = cluster.start();
        cluster.introduced(first);
        cluster.kit.stop(first);

        ActorRef<ControllerCommand> successor = cluster.start("""
                swell.deployments.other {
                  handler = "com.acme.Other"
                  autoscaling { min-replicas = 1, initial-replicas = 2, recommend-only = %s }
                }
                """.formatted(recommendOnly));
        cluster.expectHost(IntroduceController.class);
        cluster.report(successor, List.of());

        assertThat(cluster.expectStart().replica().deployment()).isEqualTo(OTHER);
        assertThat(cluster.expectStart().replica().deployment()).isEqualTo(OTHER);
        assertThat(cluster.status(successor).deployments())
                .extracting(DeploymentStatus::target)
                .as("echo and other")
                .containsExactly(0, 2);
    }

    @Test
    void theNextControllerReducesASavedTargetToTheMaximum() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(9);
        cluster.report(successor, List.of());

        cluster.expectStart();
        assertThat(target(successor)).isEqualTo(4);
    }

    /** The former controller woke up for a moment. */
    @Test
    void lateWritesOfTheFormerControllerAreReplaced() {
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(2);
        cluster.report(successor, List.of());
        cluster.expectStart();

        grant(new Term(1, cluster.process.uid()), ECHO, 0);

        cluster.kit.createTestProbe().awaitAssert(Duration.ofSeconds(20), () -> {
            assertThat(recalled()).containsEntry(ECHO, 2);
            return null;
        });
        assertThat(target(successor)).isEqualTo(2);
    }

    /** Otherwise no target of the same shard could be saved. */
    @Test
    void replacesAnUnreadableEntry() {
        ControllerData data = ControllerData.get(cluster.kit.system());
        data.replicator()
                .tell(new Replicator.Update<>(
                        LWWMapKey.<String, String>create(Kind.TARGET.key(ECHO.name())),
                        LWWMap.empty(),
                        Replicator.writeLocal(),
                        cluster.kit.system().ignoreRef(),
                        map -> map.put(data.self(), ECHO.name(), "of a later version")));
        assertThat(recalled()).isEmpty();

        grant(new Term(5, 1), ECHO, 3);

        assertThat(recalled()).isEqualTo(Map.of(ECHO, 3));
    }

    @Test
    void replacesOnlyTargetsThatItHasReadOrWritten() {
        grant(new Term(5, 1), ECHO, 3);
        grant(new Term(4, 9), ECHO, 1);
        grant(new Term(6, 0), ECHO, 1);
        assertThat(recalled()).isEqualTo(Map.of(ECHO, 3));

        grant(new Term(5, 1), ECHO, 2);
        assertThat(recalled()).isEqualTo(Map.of(ECHO, 2));

        SavedTexts reader = memory(new Term(6, 0), Map.of(ECHO, new GrantedTarget(new Term(5, 1), 2, null)));
        reader.noteTarget(ECHO, 0, null);
        reader.writeTargets();
        assertThat(recalled()).isEqualTo(Map.of(ECHO, 0));
    }

    /** Otherwise a node that only starts again and again would outrank what others decided meanwhile. */
    @Test
    void savesNothingIfTheTargetIsAsTheLastControllerSavedIt() {
        grant(new Term(5, 1), ECHO, 3);

        SavedTexts successor = memory(new Term(7, 1), Map.of(ECHO, new GrantedTarget(new Term(5, 1), 3, null)));
        successor.noteTarget(ECHO, 3, null);
        successor.writeTargets();

        grant(new Term(5, 1), ECHO, 2);
        assertThat(recalled()).as("the entry is still that of term 5").isEqualTo(Map.of(ECHO, 2));
    }

    @Test
    void recallsDeploymentsOfEveryShard() {
        SavedTexts memory = memory(new Term(1, 1), Map.of());
        Map<DeploymentId, Integer> granted = new HashMap<>();
        for (int i = 0; i < 5_000; i++) {
            granted.put(new DeploymentId("work-" + i), i % 7);
        }
        granted.forEach((id, target) -> memory.noteTarget(id, target, null));
        memory.writeTargets();

        assertThat(recalled()).isEqualTo(granted);
        assertThat(granted.keySet().stream().map(id -> Kind.TARGET.shard(id.name())))
                .as("shards in use")
                .contains(0, Kind.TARGET.keys().size() - 1)
                .allSatisfy(shard ->
                        assertThat(shard).isBetween(0, Kind.TARGET.keys().size() - 1));
    }

    @Test
    void writesTheTargetsOfACycleOnce() {
        SavedTexts memory = memory(new Term(1, 1), Map.of());
        memory.noteTarget(ECHO, 2, null);
        memory.noteTarget(ECHO, 3, null);
        assertThat(recalled()).isEmpty();
        memory.writeTargets();
        grant(new Term(1, 1), ECHO, 1);
        memory.writeTargets();

        assertThat(recalled()).isEqualTo(Map.of(ECHO, 1));
    }

    @Test
    void theNextControllerForgetsRemovedDeployments() {
        grant(new Term(1, cluster.process.uid()), OTHER, 4);
        ActorRef<ControllerCommand> successor = successorWithSavedTarget(1);
        assertThat(recalled()).containsKey(OTHER);
        cluster.report(successor, List.of());
        cluster.expectStart();

        assertThat(recalled()).isEqualTo(Map.of(ECHO, 1));
    }

    @Test
    void forgetsNoTargetThatItHasNotRead() {
        grant(new Term(5, 1), OTHER, 4);

        SavedTexts memory = memory(new Term(6, 1), Map.of(OTHER, new GrantedTarget(new Term(3, 1), 4, null)));
        memory.keepTargetsOf(Set.of(ECHO));
        memory.writeTargets();

        assertThat(recalled()).isEqualTo(Map.of(OTHER, 4));
    }

    /** A controller of the second term, after a first one that saved this target. The host has not answered it yet. */
    private ActorRef<ControllerCommand> successorWithSavedTarget(int target) {
        return successorWithSavedTarget(target, "");
    }

    /** @param changed configuration of the second controller that differs */
    private ActorRef<ControllerCommand> successorWithSavedTarget(int target, String changed) {
        ActorRef<ControllerCommand> first = cluster.start();
        Term term = cluster.expectIntroduction(first);
        cluster.kit.stop(first);
        grant(term, ECHO, target);
        ActorRef<ControllerCommand> successor = cluster.start(changed);
        cluster.expectIntroduction(successor);
        return successor;
    }

    private void grant(Term term, DeploymentId deployment, int target) {
        SavedTexts memory = memory(term, Map.of());
        memory.noteTarget(deployment, target, null);
        memory.writeTargets();
    }

    private SavedTexts memory(Term term, Map<DeploymentId, GrantedTarget> remembered) {
        SavedTexts saved = new SavedTexts(cluster.kit.system(), term);
        remembered.forEach((id, target) -> saved.readNew(Kind.TARGET, Map.of(id.name(), target.text())));
        return saved;
    }

    private Map<DeploymentId, Integer> recalled() {
        return TargetRecallTest.recalled(cluster, new Term(9, 9));
    }

    private int target(ActorRef<ControllerCommand> controller) {
        return cluster.status(controller).deployments().get(0).target();
    }

    private List<ControllerCommand.HostedReplica> running(int count) {
        return java.util.stream.IntStream.rangeClosed(1, count)
                .mapToObj(i -> cluster.hosted(new ReplicaId(ECHO, "1-1-" + i), "of old", ReplicaPhase.RUNNING))
                .toList();
    }
}
