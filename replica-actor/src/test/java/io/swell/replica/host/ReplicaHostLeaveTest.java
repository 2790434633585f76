package io.swell.replica.host;

import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINED;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINING;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.replica.PromisedHandler;
import io.swell.replica.TestSystems;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReplicaHostLeaveTest {

    private static final ReplicaId A = TestSystems.replica("a");
    private static final ReplicaId B = TestSystems.replica("b");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final HostFixture fixture = new HostFixture().introduced();
    private final TestProbe<Done> left = fixture.kit.createTestProbe(Done.class);
    private final TestProbe<HandleCommand> handle = fixture.kit.createTestProbe(HandleCommand.class);

    @AfterEach
    void close() {
        fixture.close();
    }

    private void leave() {
        fixture.host.tell(new ReplicaHostActor.Leave(LIMIT, left.getRef()));
        fixture.letHostCatchUp();
    }

    private PromisedHandler.Begun busy(ReplicaId replica) {
        PromisedHandler handler = PromisedHandler.started();
        fixture.handlers.add(handler);
        HostedReplica hosted = fixture.running(replica);
        hosted.ref()
                .tell(new ReplicaCommand.Execute(
                        1, Payload.of("text"), LIMIT, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
        return handler.nextBegun();
    }

    @Test
    void leavesAtOnceWithoutReplicas() {
        leave();

        left.expectMessage(Done.getInstance());
        assertThat(fixture.nextReport().leaving()).isTrue();
    }

    @Test
    void waitsUntilTheControllerHasStoppedItsReplicas() {
        PromisedHandler.Begun begun = busy(A);

        leave();
        assertThat(fixture.awaitPhases(Map.of(A, RUNNING)).leaving()).isTrue();
        fixture.drain(A);
        fixture.awaitPhase(A, DRAINING);
        left.expectNoMessage(Duration.ZERO);
        begun.promise().complete("done");
        fixture.awaitPhase(A, DRAINED);
        left.expectNoMessage(Duration.ZERO);
        fixture.stop(A);

        left.expectMessage(Done.getInstance());
        handle.expectMessageClass(HandleCommand.RequestCompleted.class);
    }

    @Test
    void takesNoNewReplicaWhileLeaving() {
        fixture.running(A);
        leave();
        fixture.awaitPhases(Map.of(A, RUNNING));

        fixture.start(B);

        HostReport report = fixture.awaitPhases(Map.of(A, RUNNING));
        assertThat(report.leaving()).isTrue();
        assertThat(fixture.created).hasValue(1);
    }

    // Of 60 s, replicas may take 20 s to drain.
    @Test
    void drainsAndStopsReplicasThatWereNotReplacedInTime() {
        PromisedHandler.Begun begun = busy(A);
        fixture.start(B);
        fixture.awaitPhases(Map.of(A, RUNNING, B, RUNNING));
        leave();
        fixture.acknowledge(fixture.awaitPhases(Map.of(A, RUNNING, B, RUNNING)));
        fixture.letHostCatchUp();

        fixture.time.timePasses(LIMIT.minus(TestSystems.GRACE).minusMillis(1));
        fixture.letHostCatchUp();
        fixture.controller.expectNoMessage(Duration.ZERO);
        fixture.time.timePasses(Duration.ofMillis(1));
        fixture.letHostCatchUp();
        begun.promise().complete("done");

        handle.expectMessageClass(HandleCommand.RequestCompleted.class);
        left.expectMessage(Done.getInstance());
        fixture.awaitPhases(Map.of());
    }

    @Test
    void doesNotWaitForAControllerThatDoesNotAnswer() {
        fixture.running(A);
        leave();

        fixture.time.timePasses(TestSystems.SETTINGS.reportInterval().multipliedBy(5));

        left.expectMessage(Done.getInstance());
    }

    // One of its replicas has just been drained, and the report of this is not yet acknowledged.
    @Test
    void waitsForAControllerThatHasNotYetAcknowledgedTheLatestReport() {
        fixture.running(A);
        fixture.start(B);
        fixture.awaitPhases(Map.of(A, RUNNING, B, RUNNING));
        leave();
        fixture.acknowledge(fixture.awaitPhases(Map.of(A, RUNNING, B, RUNNING)));
        fixture.drain(A);
        fixture.awaitPhases(Map.of(A, DRAINED, B, RUNNING));

        fixture.time.timePasses(TestSystems.SETTINGS.reportInterval().multipliedBy(5));
        fixture.letHostCatchUp();
        fixture.stop(A);

        fixture.awaitPhases(Map.of(B, RUNNING));
    }

    @Test
    void leavesAfterTheTimeLimitEvenIfReplicasRun() {
        fixture.handlers.add(new PromisedHandler()); // neither starts nor stops
        ReplicaSpec patient = Messages.replicaSpec("v1", "", "", 1, LIMIT.multipliedBy(10), 0);
        fixture.host.tell(Messages.startReplica(HostFixture.TERM, A, patient));
        leave();
        fixture.time.timePasses(LIMIT.minusMillis(1));
        fixture.letHostCatchUp();
        left.expectNoMessage(Duration.ZERO);

        fixture.time.timePasses(Duration.ofMillis(1));

        left.expectMessage(Done.getInstance());
    }

    @Test
    void answersEveryRequestToLeave() {
        fixture.running(A);
        TestProbe<Done> second = fixture.kit.createTestProbe(Done.class);
        leave();
        fixture.host.tell(new ReplicaHostActor.Leave(LIMIT, second.getRef()));

        fixture.stop(A);

        left.expectMessage(Done.getInstance());
        second.expectMessage(Done.getInstance());
    }
}
