package io.swell.handle.actor;

import static io.swell.handle.actor.HandleBench.ABANDON_INTERVAL;
import static io.swell.handle.actor.HandleBench.ECHO;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.testsupport.Messages;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandleDeadlineTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> handle = bench.handle();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aWaitingCallerIsAnsweredAtItsDeadline() {
        bench.call(handle, 1, SECOND);
        bench.settle(handle);
        bench.advance(SECOND.minusMillis(1), handle);
        bench.caller.expectNoMessage(Duration.ZERO);
        bench.advance(Duration.ofMillis(1), handle);
        bench.caller.expectMessage(unheardOf(SECOND));
        assertThat(bench.load(handle).ongoing()).isZero();
    }

    @Test
    void aCallWithoutATimeoutUsesTheConfiguredOne() {
        bench.call(handle, 1);
        bench.settle(handle);
        bench.advance(HandleBench.TIMEOUT, handle);
        bench.caller.expectMessage(unheardOf(HandleBench.TIMEOUT));
    }

    @Test
    void aLaterCallWithAnEarlierDeadlineExpiresFirst() {
        bench.call(handle, 1, SECOND.multipliedBy(9));
        bench.call(handle, 2, SECOND);
        bench.settle(handle);
        bench.advance(SECOND, handle);
        bench.caller.expectMessage(unheardOf(SECOND));
        bench.advance(SECOND.multipliedBy(8), handle);
        bench.caller.expectMessage(unheardOf(SECOND.multipliedBy(9)));
    }

    @Test
    void aCallerLearnsWhyNoReplicaRuns() {
        bench.route(handle, Availability.DEPLOYED, "1 replica fits on no node: each needs gpu 1", 1, -1);
        bench.call(handle, 1, SECOND);
        bench.settle(handle);
        bench.advance(SECOND, handle);
        bench.caller.expectMessage(new Expired(ECHO, SECOND, false, "1 replica fits on no node: each needs gpu 1"));
    }

    /** A timeout before the first routes. */
    private static Expired unheardOf(Duration timeout) {
        return new Expired(
                ECHO, timeout, false, "this process has heard nothing of the deployment from a controller yet");
    }

    @Test
    void aCallWithATimeoutOfZeroExpiresAtOnce() {
        bench.route(handle, "r1");
        bench.call(handle, 1, Duration.ZERO);
        bench.caller.expectMessage(new Expired(ECHO, Duration.ZERO, false));
        bench.replica("r1").expectNoMessage(Duration.ZERO);
    }

    @Test
    void anOverdueRequestIsNotSentEvenIfTheTimerIsLate() {
        bench.call(handle, 1, SECOND);
        bench.settle(handle);
        bench.advanceClockOnly(SECOND);
        bench.route(handle, "r1");
        bench.caller.expectMessage(new Expired(ECHO, SECOND, false));
        bench.settle(handle);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
    }

    @Test
    void anExpiredRequestKeepsItsSlotUntilTheReplicaAnswers() {
        Execute execute = expiredAtReplica();
        LoadSnapshot load = bench.load(handle);
        assertThat(load.running()).isEqualTo(1);
        assertThat(bench.loadOf("r1").reserved()).isEqualTo(1);

        HandleBench.complete(execute, "too late");

        assertThat(bench.load(handle).ongoing()).isZero();
        assertThat(bench.loadOf("r1").reserved()).isZero();
        bench.caller.expectNoMessage(Duration.ZERO);
    }

    @Test
    void anExpiredRequestIsAbandonedRepeatedlyUntilTheReplicaNoLongerHasIt() {
        Execute execute = expiredAtReplica();
        for (int i = 0; i < 3; i++) {
            bench.advance(ABANDON_INTERVAL, handle);
            bench.replica("r1").expectMessage(Messages.abandon(execute.requestId(), handle));
        }
        handle.tell(new RequestUnknown(execute.requestId()));
        assertThat(bench.load(handle).get(FAILURES)).isEqualTo(1);
        assertThat(bench.loadOf("r1").reserved()).isZero();
        bench.advance(ABANDON_INTERVAL.multipliedBy(3), handle);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
    }

    @Test
    void theEndOfAReplicaFreesTheSlotsOfExpiredRequests() {
        expiredAtReplica();
        bench.end(handle, "r1");
        assertThat(bench.load(handle).ongoing()).isZero();
        bench.caller.expectNoMessage(Duration.ZERO);
    }

    // The code of the replaced replica may block forever, and then it never answers.
    @Test
    void expiredRequestsOfAReplacedReplicaAreNoLoad() {
        Execute execute = expiredAtReplica();
        bench.loadOf("r1").setListed(false);

        bench.advance(ABANDON_INTERVAL, handle);

        bench.replica("r1").expectMessage(Messages.abandon(execute.requestId(), handle));
        assertThat(bench.load(handle).ongoing()).isZero();
        bench.advance(ABANDON_INTERVAL, handle);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
    }

    @Test
    void theSlotOfAnAbandonedRequestServesTheNextOnceItIsFree() {
        Execute execute = expiredAtReplica();
        bench.call(handle, 2);
        bench.settle(handle);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
        handle.tell(new RequestUnknown(execute.requestId()));
        HandleBench.complete(bench.executed("r1", 2), "two");
        bench.caller.expectMessage(new Completed("two"));
    }

    /** Starts a request at r1 and lets its deadline pass. */
    private Execute expiredAtReplica() {
        bench.route(handle, "r1");
        bench.call(handle, 1, SECOND);
        Execute execute = bench.executed("r1", 1);
        bench.settle(handle);
        bench.advance(SECOND, handle);
        bench.caller.expectMessage(new Expired(ECHO, SECOND, true));
        bench.replica("r1").expectMessage(Messages.abandon(execute.requestId(), handle));
        return execute;
    }
}
