package io.swell.replica.host;

import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINED;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.replica.PromisedHandler;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.routees.RouteeHandler;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that take longer than the default {@code graceful-shutdown-timeout}, on a node outside pools. */
final class ReplicaHostLongCallsTest {

    private static final ReplicaId A = TestSystems.replica("a");
    private static final Duration LONG = Duration.ofDays(1);

    private final HostFixture fixture = new HostFixture(TestSystems.SETTINGS).introduced();
    private final TestProbe<HandleCommand> handle = fixture.kit.createTestProbe(HandleCommand.class);

    private final CountDownLatch connection = new CountDownLatch(1);

    @AfterEach
    void close() {
        connection.countDown();
        fixture.close();
    }

    @Test
    void aCallRunsUntilItsOwnTimeout() {
        PromisedHandler.Begun call = drainWithACall(LONG, true);

        for (int i = 0; i < 5; i++) {
            fixture.time.timePasses(TestSystems.GRACE);
            fixture.letHostCatchUp();
        }
        call.promise().complete("done");

        handle.expectMessageClass(HandleCommand.RequestCompleted.class);
        fixture.awaitPhase(A, DRAINED);
    }

    @Test
    void aCallPastItsTimeoutDoesNotKeepTheReplica() {
        drainWithACall(Duration.ofMillis(300), true);

        awaitFailure();
        fixture.awaitPhase(A, DRAINED);
    }

    @Test
    void aWrittenTimeoutStaysExact() {
        drainWithACall(LONG, false);

        awaitFailure();
    }

    @Test
    void aNodeThatHasToEndStopsWaiting() {
        drainWithACall(LONG, true);

        fixture.host.tell(new ReplicaHostActor.Leave(
                LONG, fixture.kit.createTestProbe(Done.class).getRef()));

        awaitFailure();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStuckActorOutlastsTheDefaultTimeoutButNotItsNode(boolean nodeStops) {
        TestProbe<Object> begun = fixture.kit.createTestProbe();
        Behavior<Object> hanging = Behaviors.receiveMessage(message -> {
            begun.getRef().tell(message);
            connection.await();
            return Behaviors.same();
        });
        fixture.handlers.add(new RouteeHandler<>(Object.class, Routee.of(hanging), fixture.kit.system()));
        Optional<ReplicaCommand.Routed> routed =
                Optional.of(new ReplicaCommand.Routed(0, false, Optional.empty(), 1, false));
        fixture.running(A)
                .ref()
                .tell(new ReplicaCommand.Execute(
                        1, Payload.of("text"), LONG, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE, routed));
        begun.receiveMessage();
        Sickness stuck = new Sickness(ServingState.STUCK, "it hangs");
        fixture.host.tell(new ReplicaNews.Condition(A, Optional.of(stuck)));

        fixture.host.tell(new HostCommand.DrainReplica(HostFixture.TERM, A, false, true, /* reason= */ ""));
        fixture.host.tell(new ReplicaNews.NeedsReplacing(A, "it hangs"));

        assertThat(fixture.awaitPhase(A, DRAINING).sickness()).contains(stuck);
        for (int i = 0; i < 5; i++) {
            fixture.time.timePasses(TestSystems.GRACE);
            fixture.letHostCatchUp();
        }
        if (nodeStops) {
            fixture.host.tell(new ReplicaHostActor.Leave(
                    LONG, fixture.kit.createTestProbe(Done.class).getRef()));
            awaitFailure();
        } else {
            connection.countDown();
            assertThat(nextAnswer()).isInstanceOf(HandleCommand.RequestCompleted.class);
        }
    }

    /** The next message to the handle, apart from news of the pace. */
    private HandleCommand nextAnswer() {
        HandleCommand next = handle.receiveMessage();
        return next instanceof HandleCommand.PaceChanged ? nextAnswer() : next;
    }

    private PromisedHandler.Begun drainWithACall(Duration timeout, boolean awaitsCalls) {
        PromisedHandler handler = PromisedHandler.started();
        fixture.handlers.add(handler);
        fixture.running(A)
                .ref()
                .tell(new ReplicaCommand.Execute(
                        1, Payload.of("text"), timeout, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
        PromisedHandler.Begun call = handler.nextBegun();
        fixture.host.tell(new HostCommand.DrainReplica(HostFixture.TERM, A, false, awaitsCalls, /* reason= */ ""));
        HostReport report = fixture.awaitPhases(Map.of(A, DRAINING));
        fixture.acknowledge(report);
        assertThat(report.node().orElseThrow().drainsWithoutDeadline())
                .as("the controller is asked to wait")
                .isEqualTo(awaitsCalls);
        return call;
    }

    private void awaitFailure() {
        handle.awaitAssert(Duration.ofSeconds(20), () -> {
            fixture.time.timePasses(TestSystems.GRACE);
            return handle.expectMessageClass(HandleCommand.RequestFailed.class, Duration.ofMillis(100));
        });
    }
}
