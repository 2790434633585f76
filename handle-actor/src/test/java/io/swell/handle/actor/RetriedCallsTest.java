package io.swell.handle.actor;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.handle.directory.DirectoryNotice;
import io.swell.handle.statistics.CallCounts;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.protocol.service.Declinable;
import io.swell.shared.trace.CallChain;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetriedCallsTest {

    private static final RoutingConfig IDEMPOTENT = new RoutingConfig(
            true,
            0.2,
            OptionalInt.of(95),
            true,
            BatchConfig.DEFAULT,
            /* http= */ false,
            /* statelessBroadcasts= */ false);

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> handle = bench.handle();

    @AfterEach
    void close() {
        bench.close();
    }

    /** Sends a request to r1, then adds r2. */
    private Execute atFirstOfTwo(RoutingConfig routing, CallChain chain) {
        bench.setRouting(routing);
        bench.route(handle, "r1");
        bench.call(handle, "a", chain);
        bench.route(handle, "r1", "r2");
        bench.settle(handle);
        return bench.executed("r1", "a");
    }

    private void decline(Execute execute) {
        handle.tell(new RequestFailed(execute.requestId(), HandlerFailed.TRY_AGAIN, "loading", false));
    }

    private void cutOff(String replica) {
        bench.loadOf(replica).setNodeState(NodeState.UNREACHABLE);
        handle.tell(new DirectoryNotice.ReplicasUnreachable());
    }

    @Test
    void anIdempotentCallSurvivesItsReplicaButACanaryCountsTheFailure() {
        CallCounts canary = new CallCounts();
        bench.loadOf("r1").countIn(canary);
        atFirstOfTwo(IDEMPOTENT, CallChain.NONE);
        bench.end(handle, "r1");

        Execute retry = bench.executed("r2", "a");
        HandleBench.complete(retry, "done");

        bench.caller.expectMessage(new Completed("done"));
        assertThat(retry.repeated()).isTrue();
        assertThat(canary.failed()).isOne();
        assertThat(bench.load(handle).get(ARRIVALS)).isOne();
        assertThat(bench.load(handle).get(FAILURES)).isZero();
    }

    @Test
    void retriesEndWhenTheirBudgetIsUsedUp() {
        int calls = 200;
        bench.setRouting(IDEMPOTENT);
        bench.route(handle, calls, calls, "r1");
        for (int call = 0; call < calls; call++) {
            bench.call(handle, "a");
            bench.executed("r1", "a");
        }
        bench.route(handle, calls, calls, "r1", "r2", "r3");
        bench.end(handle, "r1");
        bench.settle(handle);

        int allowed = calls / 5 + 100;
        assertThat(bench.events)
                .filteredOn(CallEvent.RETRY_REPLICA_LOST::equals)
                .hasSize(allowed);
        assertThat(bench.caller.receiveSeveralMessages(calls - allowed)).hasOnlyElementsOfType(ReplicaDied.class);
    }

    @Test
    void otherCallsAreNotRepeated() {
        atFirstOfTwo(RoutingConfig.DEFAULT, CallChain.NONE);
        cutOff("r1");
        bench.end(handle, "r1");

        bench.caller.expectMessageClass(ReplicaDied.class);
        assertThat(bench.events).isEmpty();
    }

    @Test
    void theCallsOfARepeatedRequestAreNotRepeated() {
        atFirstOfTwo(IDEMPOTENT, CallChain.NONE.again().through("page"));
        bench.end(handle, "r1");

        bench.caller.expectMessageClass(ReplicaDied.class);
    }

    @Test
    void nothingIsRepeatedAfterTheDeadline() {
        atFirstOfTwo(IDEMPOTENT, CallChain.NONE);
        bench.advanceClockOnly(HandleBench.TIMEOUT);
        bench.end(handle, "r1");

        assertThat(bench.caller.expectMessageClass(Expired.class).begun()).isTrue();
        assertThat(bench.events).isEmpty();
    }

    @Test
    void aRequestAtAnUnreachableNodeIsRetriedAndMayStillBeAnsweredThere() {
        Execute first = atFirstOfTwo(IDEMPOTENT, CallChain.NONE);
        cutOff("r1");
        Execute retry = bench.executed("r2", "a");

        HandleBench.complete(first, "after a pause");

        bench.caller.expectMessage(new Completed("after a pause"));
        bench.replica("r2").expectMessage(new Abandon(retry.requestId(), handle, true));
    }

    @Test
    void aDeclinedRequestVisitsEachReplicaOnceAndStaysRetryable() {
        decline(atFirstOfTwo(RoutingConfig.DEFAULT, CallChain.NONE));
        decline(bench.executed("r2", "a"));

        HandlerFailed failure = bench.caller.expectMessageClass(HandlerFailed.class);
        assertThat(failure.begun()).isFalse();
        assertThat(failure.message()).isEqualTo("deployment echo declined the request: loading");
    }

    @Test
    void aDeclinedRequestIsAnsweredWhenItsLastUntriedReplicaGoes() {
        Execute first = atFirstOfTwo(RoutingConfig.DEFAULT, CallChain.NONE);
        bench.loadOf("r2").tryReserve(1);
        decline(first);
        bench.route(handle, "r1");

        assertThat(bench.caller.expectMessageClass(HandlerFailed.class).message())
                .endsWith("loading");
    }

    @Test
    void soIsTheCallOfAnUnknownMethod() {
        Declinable request = "no such method"::equals;
        bench.route(handle, "r1", "r2");
        bench.loadOf("r2").tryReserve(1);
        bench.call(handle, request);
        HandleBench.complete(bench.executed("r1", request), "no such method");
        bench.route(handle, "r1");

        bench.caller.expectMessage(new Completed("no such method"));
        assertThat(bench.load(handle).get(QUEUED)).isZero();
        assertThat(bench.load(handle).get(RUNNING)).isZero();
    }

    @Test
    void aRetryThatWaitsForAnotherReplicaHoldsUpNoOtherCall() {
        Execute first = atFirstOfTwo(RoutingConfig.DEFAULT, CallChain.NONE);
        bench.call(handle, "b");
        bench.call(handle, "c");
        decline(first);

        bench.executed("r1", "c");
        HandleBench.complete(bench.executed("r2", "b"), "done");
        bench.executed("r2", "a");
    }

    @Test
    void aSlowRequestIsHedgedAndTheLoserCancelled() {
        bench.setRouting(IDEMPOTENT);
        bench.learnResponseTime(handle, Duration.ofMillis(100));
        Execute slow = atFirstOfTwo(IDEMPOTENT, CallChain.NONE);
        bench.loadOf("r3").tryReserve(1); // so that r2 is less loaded
        bench.route(handle, 2, -1, "r1", "r2", "r3");
        bench.settle(handle);
        bench.advance(Duration.ofMillis(99), handle);
        assertThat(bench.events).isEmpty();

        bench.advance(Duration.ofMillis(26), handle);
        HandleBench.complete(bench.executed("r2", "a"), "quick");

        bench.caller.expectMessage(new Completed("quick"));
        bench.replica("r1").expectMessage(new Abandon(slow.requestId(), handle, true));
        assertThat(bench.load(handle).running()).as("the loser keeps its slot").isOne();
    }

    @Test
    void aHedgeDoesNotTakeTheLastReplicaWithRoom() {
        bench.setRouting(IDEMPOTENT);
        bench.learnResponseTime(handle, Duration.ofMillis(100));
        atFirstOfTwo(IDEMPOTENT, CallChain.NONE);
        bench.advance(Duration.ofSeconds(1), handle);

        assertThat(bench.events).isEmpty();
    }

    @Test
    void aCallThatSawACrashLeavesTheLastReplicaToOthersAndWaitsForANewOne() {
        crash(atFirstOfTwo(IDEMPOTENT, CallChain.NONE));
        bench.route(handle, 1, 0, "r2"); // not even a full queue keeps others from the free slot
        bench.call(handle, "b");
        HandleBench.complete(bench.executed("r2", "b"), "done");
        bench.caller.expectMessage(new Completed("done"));

        bench.route(handle, "r2", "r3");
        bench.executed("r3", "a");
    }

    @Test
    void callsThatSawACrashLeaveTheSameReplicaAlone() {
        bench.setRouting(IDEMPOTENT);
        bench.route(handle, 2, -1, "r1");
        bench.call(handle, "a");
        bench.call(handle, "b");
        bench.route(handle, 2, -1, "r1", "r2", "r3");
        crash(bench.executed("r1", "a"));
        crash(bench.executed("r1", "b"));

        bench.executed("r3", "a");
        bench.executed("r3", "b");
    }

    @Test
    void aCallThatSawTheOnlyReplicaCrashFailsAtOnce() {
        bench.setRouting(IDEMPOTENT);
        bench.route(handle, "r1");
        bench.call(handle, "a");
        crash(bench.executed("r1", "a"));

        bench.caller.expectMessageClass(HandlerFailed.class);
    }

    @Test
    void aCallThatHasLostTwoReplicasLeavesTheLastOneAlone() {
        atFirstOfTwo(IDEMPOTENT, CallChain.NONE);
        bench.end(handle, "r1");
        bench.executed("r2", "a");
        bench.route(handle, "r2", "r3");
        bench.end(handle, "r2");

        assertThat(bench.load(handle).queued()).isOne();
    }

    @Test
    void aCallThatHasLostTwoNodesFailsRatherThanReachTheLastNode() {
        loseTwoNodes("s1", "t1", "t2");

        bench.caller.expectMessageClass(RequestOutcome.ReplicaDied.class);
    }

    @Test
    void aCallThatHasLostTwoNodesLeavesAllReplicasOfOneNodeAlone() {
        loseTwoNodes("s1", "t1", "t2", "t3", "t4", "t5", "t6", "u1");

        bench.executed("u1", "a");
    }

    private void loseTwoNodes(String... replicasAtTheSecondLoss) {
        bench.setRouting(IDEMPOTENT);
        bench.route(handle, "r1");
        bench.call(handle, "a");
        bench.executed("r1", "a");
        bench.route(handle, "r1", "s1");
        bench.end(handle, "r1");
        bench.executed("s1", "a");
        bench.route(handle, replicasAtTheSecondLoss);
        bench.end(handle, "s1");
    }

    private void crash(Execute execute) {
        handle.tell(new RequestFailed(
                execute.requestId(), HandlerFailed.REPLICA_STOPPED, "failed", false, true, Optional.empty()));
    }
}
