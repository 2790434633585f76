package io.swell.handle.actor;

import static io.swell.handle.actor.HandleBench.ECHO;
import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.LATE_WAITS;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.handle.directory.SubscribeHandle;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandleActorTest {

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> handle = bench.handle();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void subscribesToItsDeployment() {
        assertThat(bench.directory.receiveMessage()).isEqualTo(new SubscribeHandle(ECHO, handle));
    }

    @Test
    void passesTheResponseOfAReplicaToTheCaller() {
        bench.route(handle, "r1");
        bench.call(handle, "hello");
        Execute execute = bench.executed("r1", "hello");
        assertThat(execute.remaining()).isEqualTo(HandleBench.TIMEOUT);
        assertThat(bench.load(handle).running()).isEqualTo(1);

        HandleBench.complete(execute, "world");

        bench.caller.expectMessage(new Completed("world"));
        LoadSnapshot load = bench.load(handle);
        assertThat(load.ongoing()).isZero();
        assertThat(load.get(COMPLETIONS)).isEqualTo(1);
        assertThat(bench.loadOf("r1").reserved()).isZero();
    }

    @Test
    void passesOnEachResponseOfAFrame() {
        bench.route(handle, 2, -1, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);

        handle.tell(new PackedCalls.Arrived(List.of(
                new RequestCompleted(bench.executed("r1", 1).requestId(), Payload.of("one"), false, false),
                new RequestCompleted(bench.executed("r1", 2).requestId(), Payload.of("two"), false, false))));

        bench.caller.expectMessage(new Completed("one"));
        bench.caller.expectMessage(new Completed("two"));
    }

    @Test
    void tellsTheCallerThatUserCodeFailed() {
        bench.route(handle, "r1");
        bench.call(handle, "hello");
        Execute execute = bench.executed("r1", "hello");
        handle.tell(new RequestFailed(execute.requestId(), "java.io.IOException", "disk full", false));
        bench.caller.expectMessage(new HandlerFailed(ECHO, "java.io.IOException", "disk full"));
        assertThat(bench.load(handle).get(FAILURES)).isEqualTo(1);
    }

    @Test
    void sendsWaitingRequestsInOrderAsSlotsBecomeFree() {
        bench.route(handle, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        bench.call(handle, 3);
        Execute first = bench.executed("r1", 1);
        assertThat(bench.load(handle).queued()).isEqualTo(2);
        HandleBench.complete(first, "one");
        Execute second = bench.executed("r1", 2);
        HandleBench.complete(second, "two");
        bench.executed("r1", 3);
        bench.caller.expectMessage(new Completed("one"));
        bench.caller.expectMessage(new Completed("two"));
    }

    @Test
    void requestsWaitUntilTheHandleHasARoutingTable() {
        bench.call(handle, "early");
        assertThat(bench.load(handle).queued()).isEqualTo(1);
        bench.route(handle, "r1");
        bench.executed("r1", "early");
    }

    @Test
    void asksForAnUrgentReportForEachRequestThatWaitsWithoutAReplica() {
        bench.call(handle, 1);
        bench.route(handle);
        bench.call(handle, 2);
        bench.settle(handle);
        assertThat(bench.urgent).hasValue(2);
        bench.route(handle, "r1");
        bench.call(handle, 3);
        bench.settle(handle);
        assertThat(bench.urgent).as("a replica runs now").hasValue(2);
    }

    @Test
    void rejectsRequestsBeyondTheQueueLimit() {
        bench.route(handle, 1, 1, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        bench.call(handle, 3);
        bench.caller.expectMessage(new Rejected(ECHO, 1));
        bench.executed("r1", 1);
        LoadSnapshot load = bench.load(handle);
        assertThat(load.ongoing()).isEqualTo(2);
        assertThat(load.get(REJECTIONS)).isEqualTo(1);
        assertThat(load.get(ARRIVALS)).isEqualTo(3);
    }

    @Test
    void rejectsRequestsBeyondWhatFitsInMemory() {
        ActorRef<HandleCommand> small = bench.handle(2_000);
        bench.route(small, 1, -1, "r1");
        bench.call(small, 1);
        bench.call(small, 2);
        bench.call(small, 3);
        Rejected rejected = bench.caller.expectMessageClass(Rejected.class);
        assertThat(rejected.message()).contains("the limit for its memory");
        assertThat(rejected.begun()).isFalse();
        HandleBench.complete(bench.executed("r1", 1), "one");
        bench.executed("r1", 2);
    }

    @Test
    void requestsWaitWhileTheConnectionToTheReplicaHasNoRoom() {
        AtomicBoolean hasRoom = new AtomicBoolean();
        bench.loadOf("r1").sendWhile(hasRoom::get);
        bench.route(handle, 2, -1, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        assertThat(bench.load(handle).queued()).isEqualTo(2);
        hasRoom.set(true);
        bench.advance(Duration.ofMillis(10), handle);
        bench.executed("r1", 1);
        bench.executed("r1", 2);
    }

    @Test
    void neverRejectsARequestThatAReplicaCanTakeAtOnce() {
        bench.route(handle, 2, 0, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        bench.executed("r1", 1);
        bench.executed("r1", 2);
        bench.call(handle, 3);
        bench.caller.expectMessage(new Rejected(ECHO, 0));
    }

    @Test
    void aRefusedRequestGoesToAnotherReplica() {
        bench.route(handle, "r1", "r2");
        bench.loadOf("r2").tryReserve(1);
        bench.call(handle, "hello");
        Execute refused = bench.executed("r1", "hello");
        bench.loadOf("r2").release();

        handle.tell(new RequestRefused(refused.requestId(), HandleBench.id("r1"), false, false));

        HandleBench.complete(bench.executed("r2", "hello"), "done");
        bench.caller.expectMessage(new Completed("done"));
        assertThat(bench.loadOf("r1").reserved()).isZero();
    }

    @Test
    void aReplicaThatRefusedGetsNoRequestDuringItsBackOff() {
        bench.route(handle, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        Execute refused = bench.executed("r1", 1);
        handle.tell(new RequestRefused(refused.requestId(), HandleBench.id("r1"), false, false));
        bench.settle(handle);
        bench.advance(HandleBench.BACKOFF.minusMillis(1), handle);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
        assertThat(bench.load(handle).queued()).isEqualTo(2);

        bench.advance(Duration.ofMillis(1), handle);

        assertThat(bench.executed("r1", 1).requestId()).isNotEqualTo(refused.requestId());
    }

    @Test
    void aDrainingReplicaGetsNoMoreRequests() {
        bench.route(handle, "r1");
        bench.call(handle, 1);
        handle.tell(new RequestRefused(bench.executed("r1", 1).requestId(), HandleBench.id("r1"), true, false));
        bench.settle(handle);
        bench.advance(HandleBench.BACKOFF.multipliedBy(10), handle);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
        bench.route(handle, "r2");
        bench.executed("r2", 1);
    }

    @Test
    void aReplicaRemovedFromTheTableGetsNoRequestsButItsLastResponseArrives() {
        bench.route(handle, 5, -1, "r1");
        bench.call(handle, 1);
        Execute last = bench.executed("r1", 1);
        bench.route(handle, 5, -1, "r2");
        bench.call(handle, 2);
        bench.executed("r2", 2);
        HandleBench.complete(last, "drained");
        bench.caller.expectMessage(new Completed("drained"));
    }

    @Test
    void callersOfAReplicaThatEndedGetOneFailure() {
        bench.route(handle, "r1");
        bench.call(handle, 1);
        Execute execute = bench.executed("r1", 1);
        bench.end(handle, "r1");
        bench.caller.expectMessage(new ReplicaDied(HandleBench.id("r1")));
        HandleBench.complete(execute, "too late");
        bench.end(handle, "r1");
        assertThat(bench.load(handle).get(FAILURES)).isEqualTo(1);
        bench.caller.expectNoMessage(Duration.ZERO);
        assertThat(bench.loadOf("r1").reserved()).isZero();
    }

    @Test
    void waitingAndNewCallsToAnUnknownDeploymentFailAtOnce() {
        bench.call(handle, 1);
        bench.route(handle, Availability.UNKNOWN, "", 1, -1);
        bench.caller.expectMessage(new NotRunning(ECHO, "there is no such deployment"));
        bench.call(handle, 2);
        bench.caller.expectMessage(new NotRunning(ECHO, "there is no such deployment"));
        LoadSnapshot load = bench.load(handle);
        assertThat(load.ongoing()).isZero();
        assertThat(load.get(FAILURES)).isEqualTo(1);
        assertThat(load.get(REJECTIONS)).isEqualTo(1);
        assertThat(bench.answered).extracting(AnsweredRequest::isDeployed).containsOnly(false);
    }

    @Test
    void reportsHowLongEachRequestWaitedAndWhetherThatWasOverTheSlo() {
        bench.setSloWait(Duration.ofMillis(100));
        bench.route(handle, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        Execute first = bench.executed("r1", 1);
        bench.settle(handle); // the second call waits by now
        bench.advanceClockOnly(Duration.ofMillis(101));
        HandleBench.complete(first, "one");
        Execute second = bench.executed("r1", 2);
        bench.advanceClockOnly(Duration.ofMillis(20));
        HandleBench.complete(second, "two");
        bench.settle(handle);

        assertThat(bench.answered)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("context")
                .containsExactly(
                        new AnsweredRequest(
                                ECHO,
                                true,
                                CallContext.NONE,
                                new Completed("one"),
                                0,
                                101_000_000,
                                false,
                                /* isUnexplained= */ false),
                        new AnsweredRequest(
                                ECHO,
                                true,
                                CallContext.NONE,
                                new Completed("two"),
                                101_000_000,
                                121_000_000,
                                true,
                                /* isUnexplained= */ false));
    }

    @Test
    void aWaitAtThePortCountsAgainstTheSlo() {
        bench.setSloWait(Duration.ofMillis(100));
        bench.waitsAtPort.put("paused", Duration.ofMillis(300));
        bench.route(handle, "r1");

        bench.call(handle, "paused");
        HandleBench.complete(bench.executed("r1", "paused"), "done");
        bench.settle(handle);

        assertThat(bench.answered)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("context")
                .containsExactly(new AnsweredRequest(
                        ECHO,
                        true,
                        CallContext.NONE,
                        new Completed("done"),
                        300_000_000,
                        300_000_000,
                        true,
                        /* isUnexplained= */ false));
    }

    @Test
    void anUnhealthyDeploymentStillServesWithTheReplicasItHas() {
        bench.route(handle, Availability.UNHEALTHY, "no class Foo", 1, -1, "r1");
        bench.call(handle, 1);
        bench.call(handle, 2);
        bench.executed("r1", 1);
        bench.route(handle, Availability.UNHEALTHY, "no class Foo", 1, -1);
        bench.caller.expectMessage(new NotRunning(ECHO, "no class Foo"));
        assertThat(bench.load(handle).running()).isEqualTo(1);
    }

    @Test
    void countsWaitsOverTheSlo() {
        bench.setSloWait(Duration.ofMillis(100));
        bench.call(handle, 1);
        bench.settle(handle);
        bench.advance(Duration.ofMillis(101), handle);
        bench.call(handle, 2);
        bench.route(handle, 5, -1, "r1");
        bench.executed("r1", 1);
        bench.executed("r1", 2);
        assertThat(bench.load(handle).get(LATE_WAITS)).isEqualTo(1);
    }
}
