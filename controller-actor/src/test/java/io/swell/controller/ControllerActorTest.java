package io.swell.controller;

import static io.swell.controller.ControllerFixture.ECHO;
import static io.swell.controller.ControllerFixture.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.controller.status.ClusterMetrics;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.ControllerCommand.SayGoodbye;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.HostsAnswer;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PoolAnswer;
import io.swell.shared.protocol.PusherCommand.ReportAcknowledged;
import io.swell.shared.protocol.PusherCommand.SnapshotNeeded;
import io.swell.shared.protocol.RemovedAnswer;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.testsupport.RoutingUpdates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControllerActorTest {

    private final ControllerFixture cluster = new ControllerFixture();
    private final ActorRef<ControllerCommand> controller = cluster.start();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aReportChangesTheTarget() {
        cluster.introduced(controller);
        assertThat(echo().target()).isZero();

        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 2)); // two requests wait

        assertThat(cluster.expectStart().replica().deployment()).isEqualTo(ECHO);
        assertThat(echo().queued()).isEqualTo(2);
        assertThat(echo().target()).isOne();
        assertThat(echo().decisions()).anyMatch(decision -> decision.sentence().startsWith("scaled 0 → 1"));
    }

    @Test
    void aRequestForAnIdleDeploymentStartsAReplicaAndIsRoutedOnceItRuns() {
        Term term = cluster.introduced(controller);

        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 1));
        StartReplica start = cluster.expectStart();
        assertThat(start.term()).isEqualTo(term);
        assertThat(start.replica().deployment()).isEqualTo(ECHO);
        assertThat(start.spec().handler()).isEqualTo("com.acme.Echo");
        assertThat(start.spec().maxOngoingRequests()).isEqualTo(3);
        RoutingUpdate nothingYet = cluster.directory.expectMessageClass(RoutingUpdate.class);
        assertThat(nothingYet.complete()).isTrue();
        assertThat(RoutingUpdates.routes(cluster.kit.system(), nothingYet))
                .singleElement()
                .satisfies(routes -> {
                    assertThat(routes.availability()).isEqualTo(Availability.DEPLOYED);
                    assertThat(routes.added()).isEmpty();
                });

        cluster.report(controller, List.of(cluster.hosted(start, ReplicaPhase.STARTING)));
        cluster.directory.expectNoMessage(Duration.ofMillis(100));
        cluster.report(controller, List.of(cluster.hosted(start, ReplicaPhase.RUNNING)));

        RoutingUpdate update = cluster.directory.expectMessageClass(RoutingUpdate.class);
        assertThat(update.term()).isEqualTo(term);
        assertThat(update.version()).isEqualTo(2);
        assertThat(update.complete()).isFalse();
        assertThat(RoutingUpdates.routes(cluster.kit.system(), update))
                .containsExactly(new DeploymentRoutes(
                        ECHO,
                        Availability.DEPLOYED,
                        "",
                        new RoutingLimits(3, -1, Optional.empty()).withPoolSize(4),
                        false,
                        List.of(new ReplicaAddress(start.replica(), cluster.replicaRef, false)),
                        List.of()));
    }

    @Test
    void acknowledgesReportsWithTheReportInterval() {
        Term term = cluster.introduced(controller);

        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 0));

        cluster.pusher.expectMessage(new ReportAcknowledged(term, 1, INTERVAL, Optional.empty()));
    }

    @Test
    void asksForASnapshotIfTheBaseOfAReportIsMissing() {
        Term term = cluster.introduced(controller);

        cluster.push(controller, cluster.queued(8, 7, 5));

        cluster.pusher.expectMessage(new SnapshotNeeded(term, 8, INTERVAL));
        assertThat(echo().ongoing()).isZero();
    }

    @Test
    void ignoresReportsOfProcessesOutsideTheCluster() {
        Term term = cluster.introduced(controller);
        MetricsReport stranger = new MetricsReport(
                new ProcessId("10.9.9.9:1", 1), 1, 0, 0, 1, 0, term, 0, false, 0, new String[0], PackedLoad.EMPTY);

        cluster.push(controller, stranger);
        cluster.push(controller, cluster.queued(2, MetricsReport.SNAPSHOT, 0));

        cluster.pusher.expectMessage(new ReportAcknowledged(term, 2, INTERVAL, Optional.empty()));
    }

    @Test
    void aGoodbyeRemovesTheLoadOfItsProcess() {
        cluster.introduced(controller);
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 3));
        cluster.pusher.expectMessageClass(ReportAcknowledged.class);
        assertThat(echo().ongoing()).isEqualTo(3);

        controller.tell(new SayGoodbye(cluster.process));

        ClusterStatus status = cluster.status(controller);
        assertThat(status.deployments().get(0).ongoing()).isZero();
        assertThat(status.processes()).isEmpty();
        cluster.push(controller, cluster.queued(3, MetricsReport.SNAPSHOT, 3));
        cluster.pusher.expectNoMessage(Duration.ofMillis(100));
    }

    @Test
    void refusesToChangeOrRollAPoolThatItDoesNotHave() {
        cluster.expectIntroduction(controller);
        TestProbe<PoolAnswer> asker = cluster.kit.createTestProbe();

        controller.tell(new ControllerCommand.ChangePool(
                "gpu", "{}", ControllerCommand.ChangeDeployment.ANY, false, asker.getRef()));
        controller.tell(
                new ControllerCommand.OrderNodes(ControllerCommand.OrderNodes.Action.ROLL, "gpu", asker.getRef()));

        assertThat(asker.receiveSeveralMessages(2)).allSatisfy(answer -> {
            assertThat(answer.result()).isEqualTo(PoolAnswer.Result.NO_POOL);
            assertThat(answer.objection()).contains("has no pool gpu");
        });
    }

    @Test
    void aSuccessorSaysThatItDoesNotKnowUntilTheHostsHaveReported() {
        cluster.introduced(controller);
        cluster.kit.stop(controller);
        ActorRef<ControllerCommand> next = cluster.start();
        cluster.expectIntroduction(next);
        TestProbe<ClusterMetrics> scraper = cluster.kit.createTestProbe();

        next.tell(new ClusterMetrics.GetMetrics(scraper.getRef()));
        assertThat(cluster.status(next).deployments().get(0)).satisfies(echo -> {
            assertThat(echo.health()).isEqualTo(Availability.UNKNOWN);
            assertThat(echo.detail()).contains("does not know yet");
        });
        ClusterMetrics early = scraper.receiveMessage();
        assertThat(early.deployments()).isEmpty();
        assertThat(early.nodes().get().present()).isOne();

        cluster.report(next, List.of());
        scraper.awaitAssert(
                Duration.ofSeconds(20),
                () -> assertThat(cluster.status(next).deployments().get(0).health())
                        .isEqualTo(Availability.DEPLOYED));
        next.tell(new ClusterMetrics.GetMetrics(scraper.getRef()));
        assertThat(scraper.receiveMessage().deployments()).hasSize(1);
    }

    @Test
    void namesTheDeploymentsThatDoNotExist() {
        cluster.expectIntroduction(controller);
        TestProbe<RemovedAnswer> asker = cluster.kit.createTestProbe();
        DeploymentId removed = new DeploymentId("removed");

        controller.tell(new ControllerCommand.FindRemoved(List.of(ECHO, removed), asker.getRef()));

        asker.expectMessage(new RemovedAnswer(List.of(removed)));
    }

    @Test
    void takesATermAndIntroducesItselfToEveryHost() {
        Term term = cluster.expectIntroduction(controller);

        assertThat(term.number()).isEqualTo(1);
        assertThat(term.holder()).isEqualTo(cluster.process.uid());
        assertThat(cluster.status(controller).term()).isEqualTo(term);
    }

    @Test
    void takesANewTermWhenAReportNamesAHigherOne() {
        Term term = cluster.introduced(controller);
        Term higher = new Term(term.number(), term.holder() + 1);

        cluster.push(controller, cluster.emptyReport(1, 1, higher));

        Term next = cluster.expectHost(HostCommand.IntroduceController.class).term();
        assertThat(higher.isBefore(next)).isTrue();
        assertThat(cluster.status(controller).term()).isEqualTo(next);
    }

    @Test
    void takesANewTermWhenAHostKnowsAHigherOne() {
        Term term = cluster.introduced(controller);
        Term higher = new Term(term.number() + 4, 1);

        controller.tell(new ControllerCommand.TermRefused(higher));

        Term next = cluster.expectHost(HostCommand.IntroduceController.class).term();
        assertThat(higher.isBefore(next)).isTrue();
        controller.tell(new ControllerCommand.TermRefused(higher)); // a repeated refusal changes nothing
        assertThat(cluster.status(controller).term()).isEqualTo(next);
    }

    @Test
    void itsProcessCannotReachItWhileItTakesANewTerm() {
        cluster.introduced(controller);
        cluster.kit.stop(controller);
        LocalController local = LocalController.get(cluster.kit.system());
        List<Boolean> isAsked = new CopyOnWriteArrayList<>();
        ActorRef<ControllerCommand> watched = cluster.kit.spawn(ControllerActor.create(
                SwellSettings.fromConfig(cluster.kit.system().settings().config()),
                () -> {
                    isAsked.add(local.running().isPresent()); // also while the controller starts again
                    return cluster.clock.nanoTime();
                },
                new SplittableRandom(1)));
        Term term = cluster.introduced(watched);
        isAsked.clear();

        watched.tell(new ControllerCommand.TermRefused(new Term(term.number() + 4, 1)));

        cluster.expectHost(HostCommand.IntroduceController.class);
        assertThat(isAsked).contains(false);
        assertThat(local.running()).contains(watched);
    }

    @Test
    void theStatusListsReportingProcessesAndDecisions() {
        cluster.introduced(controller);
        assertThat(cluster.status(controller).processes()).singleElement().satisfies(process -> {
            assertThat(process.state()).isEqualTo("expected");
            assertThat(process.reportAgeMillis()).isEqualTo(-1);
        });
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 1));
        StartReplica start = cluster.expectStart();
        cluster.report(controller, List.of(cluster.hosted(start, ReplicaPhase.RUNNING)));
        cluster.expectHost(HostCommand.ReportReceived.class);
        cluster.clock.advance(Duration.ofMillis(250));

        ClusterStatus status = cluster.status(controller);

        assertThat(status.processes())
                .containsExactly(new ClusterStatus.ProcessStatus(cluster.process.address(), "reporting", 250, 1));
        assertThat(status.messages()).isEqualTo(new ClusterStatus.MessageCounts(1, 0, 0, 1, 0, 2));
        assertThat(status.deployments()).singleElement().satisfies(echo -> {
            assertThat(echo.target()).isEqualTo(1);
            assertThat(echo.running()).isEqualTo(1);
            assertThat(echo.hosts()).containsExactly(cluster.process.address());
            assertThat(echo.decisions()).isNotEmpty();
            assertThat(echo.decisions().get(echo.decisions().size() - 1).sentence())
                    .isNotBlank();
        });
    }

    @Test
    void listsTotalAndFreeResourcesOfHosts() {
        cluster.introduced(controller);
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 1));
        cluster.report(controller, List.of(cluster.hosted(cluster.expectStart(), ReplicaPhase.RUNNING)));
        TestProbe<HostsAnswer> asker = cluster.kit.createTestProbe(HostsAnswer.class);

        controller.tell(new ControllerCommand.GetHosts("", asker.getRef()));
        controller.tell(new ControllerCommand.GetHosts(cluster.process.address(), asker.getRef()));

        asker.expectMessage(new HostsAnswer(
                List.of(new HostStatus(
                        cluster.process.address(),
                        1,
                        Map.of("cpu", 8.0),
                        Map.of("cpu", 8 - 1.0 / 256),
                        Optional.empty())),
                true));
        asker.expectMessage(new HostsAnswer(List.of(), true));
    }

    @Test
    void keepsTheLoadOfAnUnreachableProcessButNotOfARemovedOne() {
        cluster.introduced(controller);
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 3));
        cluster.pusher.expectMessageClass(ReportAcknowledged.class);

        controller.tell(new ClusterWatch.ReachabilityChanged(cluster.process, false));
        ClusterStatus held = cluster.status(controller);
        assertThat(held.processes().get(0).state()).isEqualTo("unreachable");
        assertThat(held.deployments().get(0).ongoing()).isEqualTo(3);
        controller.tell(new ClusterWatch.ReachabilityChanged(cluster.process, true));
        assertThat(cluster.status(controller).processes().get(0).state()).isEqualTo("reporting");

        controller.tell(new ClusterWatch.ProcessGone(cluster.process));
        ClusterStatus gone = cluster.status(controller);
        assertThat(gone.processes()).isEmpty();
        assertThat(gone.deployments().get(0).ongoing()).isZero();
    }

    @Test
    void warnsThatItWasPaused() {
        cluster.introduced(controller);

        LoggingTestKit.warn("Controller was paused; downscaling waits until all processes have reported.")
                .expect(cluster.kit.system(), () -> {
                    cluster.clock.advance(Duration.ofSeconds(30));
                    return null;
                });
    }

    /** Each of these commands has a test in this package; a new command needs one too. */
    @Test
    void listsEveryCommand() {
        assertThat(Set.of(ControllerCommand.class.getPermittedSubclasses()))
                .isEqualTo(Set.of(
                        ControllerCommand.PushMetrics.class,
                        ControllerCommand.SayGoodbye.class,
                        ControllerCommand.TermRefused.class,
                        ControllerCommand.HostReport.class,
                        ControllerCommand.HostMetrics.class,
                        ControllerCommand.GetStatus.class,
                        ControllerCommand.GetDeployment.class,
                        ControllerCommand.GetConfiguration.class,
                        ControllerCommand.FindRemoved.class,
                        ControllerCommand.GetHosts.class,
                        ControllerCommand.PauseScaling.class,
                        ControllerCommand.ResumeScaling.class,
                        ControllerCommand.ScaleByHand.class,
                        ControllerCommand.ChangeDeployment.class,
                        ControllerCommand.HandlersChecked.class,
                        ControllerCommand.SetReportInterval.class,
                        ControllerCommand.ChangePool.class,
                        ControllerCommand.OrderNodes.class,
                        ControllerCommand.Local.class));
    }

    private ClusterStatus.DeploymentStatus echo() {
        return cluster.status(controller).deployments().get(0);
    }
}
