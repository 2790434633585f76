package io.swell.handle.actor;

import static io.swell.handle.actor.HandleBench.ECHO;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandleStopTest {

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> handle = bench.handle();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void everyCallerIsAnsweredWhenTheHandleStops() {
        bench.route(handle, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        bench.executed("r1", 1);
        bench.settle(handle);
        LoadMeter meter = bench.meterOf(handle);

        bench.kit.stop(handle);

        bench.caller.expectMessage(new NotRunning(ECHO, "the handle has stopped", false));
        bench.caller.expectMessage(new NotRunning(ECHO, "the handle has stopped", true));
        LoadSnapshot load = meter.read(bench.nanoTime());
        assertThat(load.ongoing()).isZero();
        assertThat(load.get(FAILURES)).isEqualTo(2);
        assertThat(bench.loadOf("r1").reserved()).isZero();
    }

    /** A routing table without an address for its replica makes the handle fail; callers still need an answer. */
    @Test
    void everyCallerIsAnsweredWhenTheHandleFails() {
        bench.call(handle, 1);
        bench.call(handle, 2);
        bench.routeWithoutAddress(handle, "r1");
        bench.caller.expectMessage(new NotRunning(ECHO, "the handle has stopped", false));
        bench.caller.expectMessage(new NotRunning(ECHO, "the handle has stopped", true));
        assertThat(bench.loadOf("r1").reserved()).isZero();
    }

    @Test
    void aLeavingHandleRefusesNewCallsAndReportsWhenTheOthersAreAnswered() {
        TestProbe<Done> left = bench.kit.createTestProbe();
        bench.route(handle, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        Execute first = bench.executed("r1", 1);

        handle.tell(new HandleActor.StopAccepting(true, left.getRef()));
        bench.call(handle, 3);

        bench.caller.expectMessage(new NotRunning(ECHO, "this process is leaving"));
        HandleBench.complete(first, "one");
        bench.caller.expectMessage(new Completed("one"));
        Execute second = bench.executed("r1", 2);
        left.expectNoMessage(Duration.ZERO);
        HandleBench.complete(second, "two");
        bench.caller.expectMessage(new Completed("two"));
        left.expectMessage(Done.getInstance());
        bench.settle(handle);
        left.expectNoMessage(Duration.ZERO);
    }

    @Test
    void withoutReplicasOnOtherNodesOnlyRunningRequestsGoOnWhenAHandleLeaves() {
        TestProbe<Done> left = bench.kit.createTestProbe();
        bench.route(handle, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        Execute first = bench.executed("r1", 1);

        handle.tell(new HandleActor.StopAccepting(false, left.getRef()));

        bench.caller.expectMessage(new NotRunning(ECHO, "this process is leaving"));
        left.expectNoMessage(Duration.ZERO);
        HandleBench.complete(first, "one");
        bench.caller.expectMessage(new Completed("one"));
        left.expectMessage(Done.getInstance());
    }

    @Test
    void aHandleOfAReplicaGoesOnWhenTheProcessLeavesUnlessNoOtherNodeRunsReplicas() {
        TestProbe<Done> left = bench.kit.createTestProbe();
        TestProbe<Void> replica = bench.kit.createTestProbe();
        handle.tell(new HandleActor.EndWith(replica.getRef(), () -> {}));
        bench.route(handle, "r1");

        handle.tell(new HandleActor.StopAccepting(true, left.getRef()));
        left.expectMessage(Done.getInstance());
        bench.call(handle, 1);
        HandleBench.complete(bench.executed("r1", 1), "one");
        bench.caller.expectMessage(new Completed("one"));

        handle.tell(new HandleActor.StopAccepting(false, left.getRef()));
        left.expectMessage(Done.getInstance());
        bench.call(handle, 2);
        bench.caller.expectMessage(new NotRunning(ECHO, "this process is leaving"));
    }

    @Test
    void aLeavingHandleDoesNotWaitForExpiredRequests() {
        TestProbe<Done> left = bench.kit.createTestProbe();
        bench.route(handle, "r1");
        bench.call(handle, 1, Duration.ofSeconds(1));
        bench.executed("r1", 1);
        handle.tell(new HandleActor.StopAccepting(true, left.getRef()));
        bench.settle(handle);
        bench.advance(Duration.ofSeconds(1), handle);
        left.expectMessage(Done.getInstance());
    }

    @Test
    void anIdleHandleLeavesAtOnceAndStaysClosed() {
        TestProbe<Done> left = bench.kit.createTestProbe();
        handle.tell(new HandleActor.StopAccepting(true, left.getRef()));
        left.expectMessage(Done.getInstance());
        bench.call(handle, 1);
        bench.caller.expectMessage(new NotRunning(ECHO, "this process is leaving"));
    }

    @Test
    void aClosedHandleAnswersItsOpenCallsAndStops() {
        bench.route(handle, "r1");
        bench.call(handle, 1);
        Execute last = bench.executed("r1", 1);
        handle.tell(HandleActor.Close.INSTANCE);
        bench.call(handle, 2); // sent before the caller knew of the close
        bench.settle(handle);
        bench.advance(Duration.ofSeconds(1), handle);

        HandleBench.complete(last, "one");
        HandleBench.complete(bench.executed("r1", 2), "two");

        bench.caller.expectMessage(new Completed("one"));
        bench.caller.expectMessage(new Completed("two"));
        bench.caller.expectTerminated(handle);
    }
}
