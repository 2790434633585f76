package io.swell.handle.directory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.InternalActorRef;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.sysmsg.DeathWatchNotification;
import io.swell.handle.directory.DirectoryNotice.ReplicaEnded;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.ReachabilitySource.ReachabilityChanged;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand.Calls;
import io.swell.shared.protocol.ControllerCommand.CanaryCounts;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.DirectoryCommand.TryReplicas;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.Term;
import io.swell.testsupport.RoutingUpdates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaDirectoryActorTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final DeploymentId OTHER = new DeploymentId("other");
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration MILLI = Duration.ofMillis(1);
    private static final Duration KEPT_UNUSED = Duration.ofSeconds(5);

    /** A routing version that the listener was given. */
    private record Noted(Term term, long version) {}

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<Noted> noted = kit.createTestProbe();
    private final TestProbe<HandleCommand> handle = kit.createTestProbe();
    private final TestProbe<ReplicaCommand> r1 = kit.createTestProbe("r1");
    private final TestProbe<ReplicaCommand> r2 = kit.createTestProbe("r2");
    private final ActorRef<DirectoryCommand> directory = kit.spawn(ReplicaDirectoryActor.create(
            new HandleSettings(GRACE, MILLI, MILLI, MILLI, GRACE, true),
            directory -> {},
            (term, version) -> noted.getRef().tell(new Noted(term, version))));

    @AfterEach
    void close() {
        kit.shutdownTestKit();
    }

    @Test
    void aNewHandleGetsAnExistingTableAtOnce() {
        subscribe();
        handle.expectNoMessage(Duration.ZERO);
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        assertThat(routable(table())).containsExactly("r1");
        TestProbe<HandleCommand> second = kit.createTestProbe();
        directory.tell(new SubscribeHandle(ECHO, second.getRef()));
        assertThat(routable(second.expectMessageClass(RoutesChanged.class).routes()))
                .containsExactly("r1");
    }

    @Test
    void aReplicaKeepsItsLoadInLaterTables() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        ReplicaLoad first = table().replicas().replicas().get(0);
        tell(1, 2, false, change(ECHO, List.of(r2), List.of()));
        Routes second = table();
        assertThat(second.replicas().replicas()).contains(first);
        assertThat(second.replicas().version()).isEqualTo(2);
        assertThat(routable(second)).containsExactly("r1", "r2");
    }

    @Test
    void aHandleGetsOnlyTablesOfItsOwnDeployment() {
        subscribe();
        tell(1, 1, true, whole(OTHER, List.of(r1)));
        noted.expectMessage(new Noted(term(1), 1));
        handle.expectNoMessage(Duration.ZERO);
    }

    @Test
    void anUpdateAfterAGapIsIgnoredAndReported() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        table();
        tell(1, 3, false, whole(ECHO, List.of(r2)));
        noted.expectMessage(new Noted(term(1), 1));
        noted.expectMessage(new Noted(term(1), 1));
        handle.expectNoMessage(Duration.ZERO);
        tell(1, 4, true, whole(ECHO, List.of(r2)));
        noted.expectMessage(new Noted(term(1), 4));
        assertThat(routable(table())).containsExactly("r2");
    }

    @Test
    void aChangeToADeploymentWithoutATableCountsAsAGap() {
        tell(1, 1, true, whole(OTHER, List.of(r1)));
        tell(1, 2, false, change(ECHO, List.of(r1), List.of()));
        noted.expectMessage(new Noted(term(1), 1));
        noted.expectMessage(new Noted(term(1), 1));
        subscribe();
        handle.expectNoMessage(Duration.ZERO);
    }

    @Test
    void aReplacedControllerIsRefusedEvenBeforeItsSuccessorSentACompleteUpdate() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        table();
        tell(2, 5, false, whole(ECHO, List.of()));
        tell(1, 2, true, whole(ECHO, List.of()));
        tell(2, 6, true, whole(ECHO, List.of(r2)));
        assertThat(routable(table())).containsExactly("r2");
        noted.expectMessage(new Noted(term(1), 1));
        noted.expectMessage(new Noted(term(2), 0));
        noted.expectMessage(new Noted(term(2), 6));
    }

    @Test
    void aHandleKeepsItsLastTableWhenACompleteUpdateLeavesItsDeploymentOut() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        table();
        tell(2, 1, true, whole(OTHER, List.of(r2)));
        noted.expectMessage(new Noted(term(1), 1));
        noted.expectMessage(new Noted(term(2), 1));
        handle.expectNoMessage(Duration.ZERO);
        subscribe();
        assertThat(routable(table())).containsExactly("r1");
    }

    @Test
    void aDrainingReplicaIsNotRoutedToButStillWatched() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1, r2)));
        table();
        tell(1, 2, false, change(ECHO, List.of(), List.of(r1)));
        Routes routes = table();
        assertThat(routable(routes)).containsExactly("r2");
        assertThat(routes.find(id(ECHO, r1))).as("it may have requests").contains(r1.getRef());

        r1.stop();

        assertThat(table().find(id(ECHO, r1))).isEmpty();
        endsAfterGrace(r1);
    }

    @Test
    void aReplicaThatEndedGetsNoMoreRequestsAndIsDeclaredDeadAfterTheGracePeriod() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1, r2)));
        table();
        r1.stop();
        assertThat(routable(table())).containsExactly("r2");
        endsAfterGrace(r1);
    }

    @Test
    void aReplicaThatEndedStaysOutEvenIfALaterUpdateStillListsIt() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        table();
        r1.stop();
        assertThat(routable(table())).isEmpty();
        tell(1, 2, false, change(ECHO, List.of(r1, r2), List.of()));
        assertThat(routable(table())).containsExactly("r2");
        tell(1, 3, true, whole(ECHO, List.of(r1, r2)));
        assertThat(routable(table())).containsExactly("r2");
    }

    @Test
    void anUnreachableReplicaHasNoRoomUntilItCanBeReachedAgain() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        ReplicaLoad load = table().replicas().replicas().get(0);
        reach(NodeState.UNREACHABLE);
        handle.expectMessage(new DirectoryNotice.ReplicasUnreachable());
        assertThat(load.hasRoom(1, 0)).isFalse();
        tell(1, 2, false, change(ECHO, List.of(r2), List.of()));
        assertThat(table().replicas().replicas())
                .as("new on an unreachable node")
                .noneMatch(r -> r.hasRoom(1, 0));
        reach(NodeState.REACHABLE);
        assertThat(load.hasRoom(1, 0)).isTrue();
    }

    @Test
    void aNewNodeAtTheAddressOfARemovedOneIsReachable() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        ReplicaLoad old = table().replicas().replicas().get(0);
        reach(NodeState.UNREACHABLE);
        handle.expectMessage(new DirectoryNotice.ReplicasUnreachable());
        reach(NodeState.REMOVED);
        tell(1, 2, false, change(ECHO, List.of(r2), List.of()));
        ReplicaLoad fresh = table().replicas().replicas().get(1);
        assertThat(fresh.hasRoom(1, 0)).isTrue();
        assertThat(old.hasRoom(1, 0)).as("replica on the removed node").isFalse();
    }

    @Test
    void aHandleFirstInLineIsWokenWhenANodeCanBeReachedAgain() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        Routes routes = table();
        TestProbe<String> wakes = kit.createTestProbe();
        routes.replicas().line().join(() -> wakes.getRef().tell("wake"), 0, 0);
        reach(NodeState.UNREACHABLE);
        wakes.expectNoMessage(Duration.ZERO);
        reach(NodeState.REACHABLE);
        wakes.expectMessage("wake");
    }

    @Test
    void aHandleThatEndedGetsNoMoreTables() {
        subscribe();
        handle.stop();
        TestProbe<HandleCommand> second = kit.createTestProbe();
        directory.tell(new SubscribeHandle(ECHO, second.getRef()));
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        second.expectMessageClass(RoutesChanged.class);
        // Without handles a complete update that leaves the deployment out ends its table. The directory learns
        // of the handle's end asynchronously, so the update is repeated until it has.
        second.stop();
        AtomicLong version = new AtomicLong(1);
        noted.awaitAssert(() -> {
            tell(1, version.incrementAndGet(), true, whole(OTHER, List.of(r2)));
            expectNoTableForANewHandle();
            return null;
        });
    }

    // Akka does so for a node at the address of a former member that this node does not know yet.
    @Test
    void aReplicaWhoseEndWasReportedByMistakeIsUsedAgain() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        assertThat(routable(table())).containsExactly("r1");

        InternalActorRef slow = (InternalActorRef) Adapter.toClassic(r1.getRef());
        slow.suspend();
        reportTheEndOf(slow);
        assertThat(routable(table())).isEmpty();
        reach(NodeState.REACHABLE);
        time.timePasses(GRACE);
        slow.resume(null);
        assertThat(routable(table())).containsExactly("r1");
        time.timePasses(GRACE);
        handle.expectNoMessage(Duration.ZERO);

        time.timePasses(Duration.ofSeconds(1));
        r1.stop();
        assertThat(routable(table())).isEmpty();
    }

    // A fail-over must not wait for the answer of a node that is lost.
    @Test
    void aReplicaOnAnUnreachableNodeIsDeclaredDeadSoonAndWithoutAQuestion() {
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        table();
        InternalActorRef silent = (InternalActorRef) Adapter.toClassic(r1.getRef());
        silent.suspend();
        reach(NodeState.UNREACHABLE);
        handle.expectMessageClass(DirectoryNotice.ReplicasUnreachable.class);

        reportTheEndOf(silent);
        assertThat(routable(table())).isEmpty();
        reach(NodeState.REMOVED);
        time.timePasses(Duration.ofMillis(250));
        handle.expectMessage(new ReplicaEnded(id(ECHO, r1)));
    }

    // Clients of a gateway may call any number of unknown names.
    @Test
    void anUnknownDeploymentIsForgottenSoonAfterItsLastHandleEnded() {
        tell(1, 1, true, failing(Availability.UNKNOWN), whole(OTHER, List.of(r1)));
        subscribe();
        assertThat(table().replicas().availability()).isEqualTo(Availability.UNKNOWN);
        time.timePasses(KEPT_UNUSED);
        subscribe();
        assertThat(table().replicas().availability()).isEqualTo(Availability.UNKNOWN);
        handle.stop();
        expectItsTableToBeForgotten();
    }

    // To the controller the process still has a handle if no report was sent in between, so it sends no list.
    @Test
    void aHandleOpenedSoonAfterTheLastOneEndedLearnsThatItsDeploymentIsUnknown() {
        subscribe();
        tell(1, 1, true, failing(Availability.UNKNOWN));
        table();
        handle.stop();
        TestProbe<HandleCommand> next = kit.createTestProbe();
        next.expectTerminated(handle.getRef());

        directory.tell(new SubscribeHandle(ECHO, next.getRef()));

        assertThat(next.expectMessageClass(RoutesChanged.class)
                        .routes()
                        .replicas()
                        .availability())
                .isEqualTo(Availability.UNKNOWN);
    }

    // Without a handle the process is not told that the deployment has recovered.
    @Test
    void aNewHandleIsNotToldThatItsDeploymentWasUnhealthyLongAgo() {
        subscribe();
        tell(1, 1, true, failing(Availability.UNHEALTHY), whole(OTHER, List.of(r1)));
        assertThat(table().replicas().availability()).isEqualTo(Availability.UNHEALTHY);
        handle.stop();
        expectItsTableToBeForgotten();
    }

    @Test
    void reportsTheCallsOfACanaryTrialAndEndsItIfTheControllerIsSilent() {
        TestProbe<CanaryReading> pusher = kit.createTestProbe();
        Adapter.toClassic(kit.system())
                .eventStream()
                .subscribe(Adapter.toClassic(pusher.getRef()), CanaryReading.class);
        subscribe();
        tell(1, 1, true, whole(ECHO, List.of(r1)));
        table();
        TryReplicas order =
                new TryReplicas(term(1), ECHO, 3, 0.5, whole(ECHO, List.of(r2)).added());
        directory.tell(order);
        Routes trial = table();
        assertThat(routable(trial)).containsExactly("r1");
        assertThat(requireNonNull(trial.replicas().tried()).replicas()).hasSize(1);

        for (DirectoryCommand renewal : List.of(order, new CanaryWatched(ECHO), new CanaryWatched(ECHO))) {
            directory.tell(renewal);
            reach(NodeState.REACHABLE); // waits until the renewal is processed
            time.timePasses(Duration.ofSeconds(10));
            pusher.expectMessage(new CanaryReading(
                    new CanaryCounts(directory, ECHO, 3, Calls.NONE, Calls.NONE), order.fingerprint()));
        }
        handle.expectNoMessage(Duration.ZERO);

        time.timePasses(Duration.ofSeconds(15));
        assertThat(table().replicas().tried()).isNull();
    }

    private void subscribe() {
        directory.tell(new SubscribeHandle(ECHO, handle.getRef()));
    }

    private Routes table() {
        return handle.expectMessageClass(RoutesChanged.class).routes();
    }

    private void reportTheEndOf(InternalActorRef replica) {
        ((InternalActorRef) Adapter.toClassic(directory))
                .sendSystemMessage(new DeathWatchNotification(replica, false, true));
    }

    private void endsAfterGrace(TestProbe<ReplicaCommand> replica) {
        // An ask of a stopped local actor fails immediately, so it gets the 250 ms of a node that does not answer.
        time.timePasses(Duration.ofMillis(250).minus(MILLI));
        handle.expectNoMessage(Duration.ZERO);
        handle.awaitAssert(() -> {
            time.timePasses(GRACE); // again, since the directory first asks whether the replica runs
            return handle.expectMessage(Duration.ofMillis(100), new ReplicaEnded(id(ECHO, replica)));
        });
    }

    /** Reports the state of the node of all test replicas, and waits until the directory has processed it. */
    private void reach(NodeState state) {
        directory.tell(new ReachabilityChanged(r1.getRef().path().address(), state));
        TestProbe<HandleCommand> later = kit.createTestProbe();
        directory.tell(new SubscribeHandle(ECHO, later.getRef()));
        later.expectMessageClass(RoutesChanged.class);
    }

    /** Repeats it, since the directory learns of the end of a handle asynchronously. */
    private void expectItsTableToBeForgotten() {
        noted.awaitAssert(() -> {
            time.timePasses(KEPT_UNUSED);
            expectNoTableForANewHandle();
            return null;
        });
    }

    /** The directory must have a table of the other deployment. */
    private void expectNoTableForANewHandle() {
        TestProbe<HandleCommand> later = kit.createTestProbe();
        directory.tell(new SubscribeHandle(ECHO, later.getRef()));
        TestProbe<HandleCommand> marker = kit.createTestProbe();
        directory.tell(new SubscribeHandle(OTHER, marker.getRef()));
        marker.expectMessageClass(RoutesChanged.class);
        ReplicaEnded last = new ReplicaEnded(id(ECHO, r1));
        later.getRef().tell(last);
        HandleCommand first = later.receiveMessage();
        later.stop();
        marker.stop();
        assertThat(first).isEqualTo(last);
    }

    private void tell(long term, long version, boolean complete, DeploymentRoutes... routes) {
        directory.tell(RoutingUpdates.of(kit.system(), term(term), version, complete, List.of(routes)));
    }

    private static DeploymentRoutes whole(DeploymentId deployment, List<TestProbe<ReplicaCommand>> replicas) {
        return routes(deployment, true, replicas, List.of());
    }

    private static DeploymentRoutes failing(Availability availability) {
        return new DeploymentRoutes(
                ECHO,
                availability,
                "why it does not run",
                new RoutingLimits(1, -1, Optional.empty()),
                true,
                List.of(),
                List.of());
    }

    private static DeploymentRoutes change(
            DeploymentId deployment, List<TestProbe<ReplicaCommand>> added, List<TestProbe<ReplicaCommand>> removed) {
        return routes(deployment, false, added, removed);
    }

    private static DeploymentRoutes routes(
            DeploymentId deployment,
            boolean complete,
            List<TestProbe<ReplicaCommand>> added,
            List<TestProbe<ReplicaCommand>> removed) {
        return new DeploymentRoutes(
                deployment,
                Availability.DEPLOYED,
                "",
                new RoutingLimits(1, -1, Optional.empty()),
                complete,
                added.stream()
                        .map(probe -> new ReplicaAddress(id(deployment, probe), probe.getRef(), false))
                        .toList(),
                removed.stream().map(probe -> id(deployment, probe)).toList());
    }

    /** Probes are named r1-1, r2-2, …: only the part before the hyphen is used. */
    private static ReplicaId id(DeploymentId deployment, TestProbe<ReplicaCommand> probe) {
        return new ReplicaId(deployment, nameOf(probe.getRef()));
    }

    private static String nameOf(ActorRef<ReplicaCommand> ref) {
        return ref.path().name().split("-", 2)[0];
    }

    private static Stream<String> routable(Routes routes) {
        return routes.replicas().replicas().stream().map(load -> load.replica().suffix());
    }

    private static Term term(long number) {
        return new Term(number, 1);
    }
}
