package io.swell.replica.host;

import static io.swell.replica.host.HostFixture.TERM;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.replica.PromisedHandler;
import io.swell.replica.TestSystems;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.TermRefused;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand.CheckHandlers;
import io.swell.shared.protocol.HostCommand.CountRequests;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.HostCommand.NeededHandler;
import io.swell.shared.protocol.HostCommand.ReportReceived;
import io.swell.shared.protocol.HostCommand.StopReplica;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReplicaHostReportsTest {

    private static final ReplicaId A = TestSystems.replica("a");
    private static final ReplicaId B = TestSystems.replica("b");
    private static final Term HIGHER = new Term(TERM.number() + 1, 0);
    private static final Duration INTERVAL = TestSystems.SETTINGS.reportInterval();

    private final HostFixture fixture = new HostFixture();
    private final TestProbe<ControllerCommand> next = fixture.kit.createTestProbe(ControllerCommand.class);

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void reportsToEachNewControllerEvenWithoutReplicas() {
        fixture.host.tell(new IntroduceController(TERM, fixture.controller.getRef()));

        HostReport report = fixture.nextReport();
        assertThat(report.sequence()).isEqualTo(1);
        assertThat(report.replicas()).isEmpty();
    }

    @Test
    void reportsItsHandlersUntilTheyAreAcknowledgedAndToEachNewController() {
        fixture.introduced();
        List<DeploymentId> all = new ArrayList<>(List.of(TestSystems.SUMMARIZER));
        for (int i = 0; i < 10_000; i++) {
            DeploymentId later = new DeploymentId("later-" + i);
            all.add(later);
            fixture.factories.register(later, replica -> PromisedHandler.started());
        }
        fixture.letHostCatchUp();
        fixture.time.timePasses(Duration.ofMillis(100));
        assertThat(fixture.nextReport().handlers()).contains(RegisteredHandlers.of(all));

        fixture.stop(A);
        HostReport next = fixture.nextReport();
        assertThat(next.handlers()).contains(RegisteredHandlers.of(all));

        fixture.acknowledge(next);
        fixture.stop(B);
        assertThat(fixture.nextReport().handlers()).isEmpty();

        fixture.host.tell(new IntroduceController(HIGHER, fixture.controller.getRef()));
        assertThat(fixture.nextReport().handlers()).contains(RegisteredHandlers.of(all));
    }

    @Test
    void repeatsAReportUntilItIsAcknowledged() {
        fixture.host.tell(new IntroduceController(TERM, fixture.controller.getRef()));
        HostReport report = fixture.nextReport();

        fixture.time.timePasses(INTERVAL);
        assertThat(fixture.nextReport()).isEqualTo(report);
        fixture.time.timePasses(INTERVAL);
        assertThat(fixture.nextReport()).isEqualTo(report);
        fixture.acknowledge(report);
        fixture.letHostCatchUp();

        fixture.time.expectNoMessageFor(INTERVAL.multipliedBy(10), fixture.controller);
    }

    @Test
    void repeatsAReportIfOnlyAnOlderOneIsAcknowledged() {
        fixture.introduced();
        fixture.start(A);
        HostReport running = fixture.awaitPhases(Map.of(A, RUNNING));
        fixture.host.tell(new ReportReceived(TERM, running.sequence() - 1));
        fixture.letHostCatchUp();

        fixture.time.timePasses(INTERVAL);

        HostReport repeated = fixture.nextReport();
        assertThat(repeated.sequence()).isEqualTo(running.sequence());
        assertThat(repeated.base()).isEqualTo(running.sequence() - 1);
        assertThat(repeated.replicas()).isEqualTo(running.replicas());
    }

    @Test
    void reportsOnlyChangesSinceTheLastAcknowledgedReport() {
        fixture.introduced();
        HostReport a = awaitRunning();
        fixture.acknowledge(a);
        fixture.start(B);

        HostReport b = fixture.awaitPhases(Map.of(A, RUNNING, B, RUNNING));

        assertThat(b.base()).isEqualTo(a.sequence());
        assertThat(b.replicas()).extracting(HostedReplica::replica).containsExactly(B);
        assertThat(b.removed()).isEmpty();
    }

    @Test
    void reportsAnEndedReplicaUntilThatReportIsAcknowledged() {
        fixture.introduced();
        HostReport running = awaitRunning();
        fixture.acknowledge(running);
        fixture.stop(A);
        HostReport ended = fixture.awaitPhases(Map.of());
        fixture.running(B);
        fixture.time.timePasses(INTERVAL);

        HostReport repeated = fixture.nextReport();

        assertThat(repeated.sequence()).isGreaterThan(ended.sequence());
        assertThat(repeated.base()).isEqualTo(running.sequence());
        assertThat(repeated.removed()).containsExactly(A);
        assertThat(repeated.replicas()).extracting(HostedReplica::replica).containsExactly(B);
    }

    @Test
    void reportsAllReplicasAtOnceToAControllerThatHasNone() {
        fixture.introduced();
        HostReport running = awaitRunning();
        fixture.acknowledge(running);

        fixture.host.tell(new ReportReceived(TERM, HostReport.EVERYTHING));

        HostReport everything = fixture.nextReport();
        assertThat(everything.base()).isEqualTo(HostReport.EVERYTHING);
        assertThat(everything.replicas()).isEqualTo(running.replicas());
        fixture.acknowledge(everything);
        fixture.letHostCatchUp();
        fixture.time.expectNoMessageFor(INTERVAL.multipliedBy(3), fixture.controller);
    }

    // A controller that repeats an order has not seen its result.
    @Test
    void reportsAReplicaAgainWhenAnOrderForItIsRepeated() {
        fixture.introduced();
        fixture.acknowledge(awaitRunning());

        fixture.start(A);
        assertThat(fixture.nextReport().replicas())
                .extracting(HostedReplica::replica)
                .containsExactly(A);
        fixture.stop(B);
        assertThat(fixture.nextReport().removed()).containsExactly(B);
    }

    // The host counts them, since a replica that blocks its thread could not answer.
    @Test
    void reportsTheRequestsAtRiskOfItsReplicasWhenAsked() {
        fixture.introduced();
        PromisedHandler handler = PromisedHandler.started();
        fixture.handlers.add(handler);
        HostReport running = awaitRunning();
        fixture.acknowledge(running);
        TestProbe<HandleCommand> handle = fixture.kit.createTestProbe(HandleCommand.class);
        running.replicas()
                .get(0)
                .ref()
                .tell(new Execute(
                        1,
                        Payload.of("long job"),
                        Duration.ofMinutes(5),
                        handle.getRef(),
                        0,
                        0,
                        CallContext.NONE,
                        CallChain.NONE));
        handler.nextBegun();
        fixture.controller.expectNoMessage(Duration.ZERO);

        fixture.host.tell(new CountRequests(TERM, A.deployment()));

        assertThat(fixture.nextReport().replicas())
                .extracting(HostedReplica::requestsAtRisk)
                .containsExactly(OptionalInt.of(1));
    }

    @Test
    void reportsAllReplicasToANewController() {
        fixture.introduced();
        fixture.acknowledge(awaitRunning());

        fixture.host.tell(new IntroduceController(HIGHER, next.getRef()));

        HostReport everything = next.expectMessageClass(HostReport.class);
        assertThat(everything.base()).isEqualTo(HostReport.EVERYTHING);
        assertThat(everything.replicas()).hasSize(1);
        fixture.host.tell(new StopReplica(HIGHER, A));
        HostReport changed = next.expectMessageClass(HostReport.class);
        assertThat(changed.host()).isEqualTo(fixture.host);
        fixture.controller.expectNoMessage(Duration.ZERO);
    }

    @Test
    void tellsAControllerOfALowerTermOnlyTheHigherTerm() {
        fixture.host.tell(new IntroduceController(HIGHER, next.getRef()));
        next.expectMessageClass(HostReport.class);

        fixture.host.tell(new IntroduceController(TERM, fixture.controller.getRef()));
        fixture.controller.expectMessage(new TermRefused(HIGHER));
        fixture.host.tell(new ReportReceived(TERM, 1));
        fixture.letHostCatchUp();

        fixture.time.timePasses(INTERVAL);
        next.expectMessageClass(HostReport.class);
        fixture.controller.expectNoMessage(Duration.ZERO);
    }

    @Test
    void reportsWhichHandlersItCanCreate() {
        fixture.introduced();

        fixture.host.tell(new CheckHandlers(
                TERM,
                List.of(
                        new NeededHandler(TestSystems.SUMMARIZER, "registered", "com.acme.Elsewhere"),
                        new NeededHandler(new DeploymentId("other"), "missing", "com.acme.Elsewhere"))));

        HandlersChecked answer = fixture.controller.expectMessageClass(HandlersChecked.class);
        assertThat(answer.process()).isEqualTo(HostFixture.PROCESS);
        assertThat(answer.problems()).containsEntry("registered", "").hasSize(2);
        assertThat(answer.problems().get("missing")).contains("com.acme.Elsewhere");
    }

    @Test
    void sendsNoReportsAfterAnOrderOfAHigherTermUntilThatControllerIsIntroduced() {
        fixture.introduced();

        fixture.host.tell(new StopReplica(HIGHER, A));
        fixture.letHostCatchUp();
        fixture.time.expectNoMessageFor(INTERVAL.multipliedBy(3), fixture.controller);

        fixture.host.tell(new IntroduceController(HIGHER, next.getRef()));
        assertThat(next.expectMessageClass(HostReport.class).sequence()).isEqualTo(2);
    }

    @Test
    void theSequenceGrowsByOneWithEveryReportOfAChange() {
        fixture.introduced();
        PromisedHandler slow = new PromisedHandler();
        fixture.handlers.add(slow);

        fixture.start(A);
        HostReport starting = fixture.nextReport();
        slow.start.complete(null);
        HostReport running = fixture.nextReport();

        assertThat(starting.sequence()).isEqualTo(2);
        assertThat(running.sequence()).isEqualTo(3);
    }

    private HostReport awaitRunning() {
        fixture.start(A);
        return fixture.awaitPhases(Map.of(A, RUNNING));
    }
}
