package io.swell.handle.routing;

import static io.swell.handle.routing.DrivenHandle.SECOND;
import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.LATE_WAITS;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Call;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.statistics.CallCounts;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OngoingRequestsTest {

    private static final long TIMEOUT = 10 * SECOND;
    private static final long SLO = SECOND;
    private static final NotRunning STOPPED = new NotRunning(Loads.ECHO, "stopped");

    private final List<String> heard = new ArrayList<>();
    private final DrivenHandle handle = new DrivenHandle() {
        @Override
        public void answered(Call call, RequestOutcome outcome, long queuedNanos, long atReplicaNanos, long tookNanos) {
            long waitedNanos = queuedNanos + atReplicaNanos;
            heard.add(outcome.getClass().getSimpleName() + " " + waitedNanos / SECOND + " " + tookNanos / SECOND);
        }
    };
    private final ReplicaLoad replica = Loads.replica(0);
    private final List<RequestOutcome> answers = new ArrayList<>();

    /** One slot, and room for two waiting calls. */
    @BeforeEach
    void route() {
        RoutingLimits limits = new RoutingLimits(1, 2, Optional.of(Duration.ofNanos(SLO)));
        handle.route(
                new RunningReplicas(
                        1,
                        Availability.DEPLOYED,
                        "",
                        limits,
                        List.of(replica),
                        new WaitingLine(),
                        new CallHistory(),
                        /* tried= */ null),
                0);
    }

    @Test
    void answersTheCallerOnceAndFreesTheSlot() {
        call(0);
        assertThat(handle.complete(1, "yes", false, 5)).isTrue();
        assertThat(handle.complete(1, "again", false, 6)).isFalse();
        assertThat(handle.replies.unknown(new RequestUnknown(1), 6)).isFalse();
        assertThat(handle.refuse(1, 6)).isFalse();

        assertThat(answers).containsExactly(new Completed("yes"));
        assertThat(replica.reserved()).isZero();
        assertThat(load()).isEqualTo(counts(0, 0, 1, 1, 0, 0, 0));
        assertThat(handle.dispatcher.nextDue()).isEmpty();
    }

    @Test
    void aCallThatNeverLeftForAnUnreachableNodeWaitsForAnotherReplica() {
        call(0);
        handle.sent.get(0).travels(() -> true);
        replica.setNodeState(NodeState.UNREACHABLE);
        handle.ongoing.retryUnreachable(1);
        handle.ongoing.replicaEnded(replica.replica(), 2);

        assertThat(answers).isEmpty();
        assertThat(replica.reserved()).isZero();
        assertThat(handle.ongoing.hasWaiting()).isTrue();
    }

    @Test
    void aSilentNodeGetsNoNewCallAndKeepsThoseThatItHas() {
        call(0);
        replica.setNodeState(NodeState.SILENT);
        handle.ongoing.retryUnreachable(1);
        handle.complete(1, "late", false, 2);
        call(3);
        assertThat(answers).containsExactly(new Completed("late"));
        assertThat(handle.sent).hasSize(1);

        replica.setNodeState(NodeState.REACHABLE);
        handle.dispatcher.dispatch(4);
        assertThat(handle.sent).hasSize(2);
    }

    @Test
    void aFailedAnswerCountsAsAFailure() {
        call(0);
        handle.fail(1, "IOException", 5);
        assertThat(load()).isEqualTo(counts(0, 0, 1, 0, 1, 0, 0));
    }

    @Test
    void aRejectedCallCountsAsArrivedAndRejected() {
        call(0, 0, 0, 0);
        assertThat(answers).containsExactly(new Rejected(Loads.ECHO, 2));
        assertThat(load()).isEqualTo(counts(2, 1, 4, 0, 0, 1, 0));
    }

    @Test
    void aRefusedAttemptWaitsBeforeAllOthersUnderANewId() {
        call(0, 1, 2);
        handle.refuse(1, 3);
        assertThat(replica.reserved()).isZero();
        assertThat(load()).isEqualTo(counts(3, 0, 3, 0, 0, 0, 0));

        handle.dispatcher.dispatch(SECOND);
        assertThat(handle.sent.get(1)).isSameAs(handle.sent.get(0));
        assertThat(handle.complete(1, "late", false, SECOND)).isFalse();
    }

    @Test
    void aWaitingCallIsDroppedAtItsDeadline() {
        Loads.fill(replica, 1);
        call(0);
        handle.dispatcher.dispatch(TIMEOUT - 1);
        assertThat(answers).isEmpty();
        handle.dispatcher.dispatch(TIMEOUT);
        assertThat(answers).containsExactly(new Expired(Loads.ECHO, Duration.ofNanos(TIMEOUT), false));
        assertThat(load()).isEqualTo(counts(0, 0, 1, 0, 1, 0, 0));
    }

    @Test
    void anAttemptKeepsItsSlotAfterItsDeadlineUntilTheReplicaAnswers() {
        call(0);
        handle.dispatcher.dispatch(TIMEOUT);
        assertThat(answers).containsExactly(new Expired(Loads.ECHO, Duration.ofNanos(TIMEOUT), true));
        assertThat(load()).isEqualTo(counts(0, 1, 1, 0, 0, 0, 0));
        assertThat(handle.ongoing.unanswered()).isZero();

        handle.complete(1, "too late", false, TIMEOUT + 5);
        assertThat(answers).hasSize(1);
        assertThat(replica.reserved()).isZero();
        assertThat(load()).isEqualTo(counts(0, 0, 1, 0, 1, 0, 0));
    }

    @Test
    void theReplicaIsRemindedOfAnOrphanUntilItNoLongerKnowsIt() {
        call(0);
        assertThat(handle.replies.unknown(new RequestUnknown(1), 1))
                .as("its caller waits")
                .isFalse();
        handle.dispatcher.dispatch(TIMEOUT);
        handle.dispatcher.dispatch(TIMEOUT + SECOND - 1);
        assertThat(handle.abandoned).containsExactly(1L);
        handle.dispatcher.dispatch(TIMEOUT + SECOND);
        assertThat(handle.abandoned).containsExactly(1L, 1L);

        assertThat(handle.replies.unknown(new RequestUnknown(1), TIMEOUT + SECOND))
                .isTrue();
        assertThat(replica.reserved()).isZero();
        assertThat(handle.dispatcher.nextDue()).isEmpty();
    }

    @Test
    void anAttemptThatIsSetAsideFreesItsSlotAndCanStillBeAnswered() {
        call(0);
        call(0);
        handle.replies.unknown(new RequestUnknown(1, false, true), 1);
        handle.replies.unknown(new RequestUnknown(1, false, true), 1);
        assertThat(handle.sent).hasSize(2);
        assertThat(load()).isEqualTo(counts(0, 1, 2, 0, 0, 0, 0));

        handle.complete(1, "late", false, 2);
        assertThat(answers).containsExactly(new Completed("late"));
        assertThat(replica.reserved()).isOne();
        assertThat(load()).isEqualTo(counts(0, 1, 2, 1, 0, 0, 0));
    }

    @Test
    void anAttemptThatIsSetAsideEndsAtItsTimeout() {
        call(0);
        handle.replies.unknown(new RequestUnknown(1, false, true), 1);
        handle.dispatcher.dispatch(TIMEOUT);

        assertThat(handle.abandoned).containsExactly(1L);
        assertThat(replica.reserved()).isZero();
        assertThat(load()).isEqualTo(counts(0, 0, 1, 0, 1, 0, 0));
        assertThat(handle.dispatcher.nextDue()).isEmpty();
    }

    @Test
    void aRefusedAttemptEndsIfItsDeadlineHasPassed() {
        call(0);
        handle.dispatcher.dispatch(TIMEOUT);
        handle.refuse(1, TIMEOUT + 1);
        assertThat(load()).isEqualTo(counts(0, 0, 1, 0, 1, 0, 0));
    }

    @Test
    void theEndOfAReplicaFailsItsOwnAttemptsOnly() {
        call(0, 0);
        handle.route(Loads.table(1, List.of(replica, Loads.replica(1))), 0);

        assertThat(handle.ongoing.replicaEnded(replica.replica(), 1)).isOne();
        assertThat(answers).containsExactly(new ReplicaDied(replica.replica()));
        assertThat(load()).isEqualTo(counts(0, 1, 2, 0, 1, 0, 0));
    }

    @Test
    void everyCallerIsAnsweredWhenTheHandleStops() {
        call(0, 0);
        handle.dispatcher.stop(begun -> STOPPED, 1);
        assertThat(answers).containsExactly(STOPPED, STOPPED);
        assertThat(replica.reserved()).isZero();
        assertThat(load()).isEqualTo(counts(0, 0, 2, 0, 2, 0, 0));
    }

    @Test
    void aWaitOverTheSloCountsAsLateOnce() {
        call(0, 0, 0);
        handle.complete(1, "yes", false, SLO);
        assertThat(load().get(LATE_WAITS)).isZero();
        handle.complete(2, "yes", false, SLO + 1);
        handle.refuse(3, SLO + 2);
        handle.dispatcher.dispatch(2 * SLO);

        assertThat(handle.sent).hasSize(4);
        assertThat(load().get(LATE_WAITS)).isOne();
    }

    @Test
    void waitsForASlotAndForACpuMakeACallLateTogetherAndOnce() {
        call(0, 0, 0);
        completeAfterWaiting(1, 6 * SLO / 10, 7 * SLO / 10);
        assertThat(load().get(LATE_WAITS)).isZero();

        completeAfterWaiting(2, 4 * SLO / 10, 2 * SLO);
        assertThat(load().get(LATE_WAITS))
                .as("the second by both waits, the third for its slot")
                .isEqualTo(2);

        completeAfterWaiting(3, 2 * SLO, 5 * SLO);
        assertThat(load().get(LATE_WAITS)).isEqualTo(2);
        assertThat(heard).containsExactly("Completed 0 0", "Completed 1 2", "Completed 4 5");
    }

    @Test
    void aCallThatFailsAfterALongWaitForACpuIsLateToo() {
        call(0);
        handle.replies.failed(
                new RequestFailed(1, "IOException", "", false, false, Optional.empty(), 2 * SLO / 1_000), 3 * SLO);

        assertThat(load().get(LATE_WAITS)).isOne();
    }

    private void completeAfterWaiting(long id, long waitedNanos, long now) {
        handle.replies.completed(
                new RequestCompleted(id, Payload.of("yes"), false, false, waitedNanos / 1_000, 0, Optional.empty()),
                () -> new Completed("yes"),
                now);
    }

    @Test
    void theListenerGetsWaitAndDurationOfEachCallOnce() {
        call(0, 0, 0, 0);
        handle.refuse(1, SECOND);
        handle.dispatcher.dispatch(2 * SECOND);
        handle.dispatcher.dispatch(TIMEOUT);
        handle.complete(2, "too late", false, TIMEOUT + 1);

        assertThat(heard).containsExactlyInAnyOrder("Rejected 0 0", "Expired 2 10", "Expired 10 10", "Expired 10 10");
    }

    @Test
    void aRequestThatCannotBeSentFailsAndDoesNotCountAgainstTheReplica() {
        CallCounts canary = new CallCounts();
        replica.countIn(canary);
        handle.dispatcher.call(new Call(STOPPED, CallContext.NONE, CallChain.NONE, false, answers::add, 0, TIMEOUT), 0);

        assertThat(answers).containsExactly(STOPPED);
        assertThat(replica.reserved()).isZero();
        assertThat(canary.ended()).isZero();
    }

    @Test
    void aCanaryCountsTheStreamsThatFailOrLoseTheirReplica() {
        CallCounts canary = new CallCounts();
        replica.countIn(canary);
        for (int id = 1; id <= 2; id++) {
            call(0);
            handle.complete(id, "a stream", true, 0);
            handle.replies.unknown(new RequestUnknown(id, id == 2), 0);
            assertThat(canary.failed()).isEqualTo(id - 1);
        }
        call(0);
        handle.complete(3, "a stream", true, 0);
        handle.fail(3, RequestOutcome.HandlerFailed.REPLICA_STOPPED, 0);

        assertThat(canary.ended()).isEqualTo(3);
        assertThat(canary.failed()).isEqualTo(2);
    }

    @Test
    void aRequestWaitsWhileItsConnectionHasNoRoom() {
        Rejected noRoom = new Rejected(Loads.ECHO, 0, "no room");
        handle.dispatcher.call(new Call(noRoom, CallContext.NONE, CallChain.NONE, false, answers::add, 0, TIMEOUT), 0);
        assertThat(load()).isEqualTo(counts(1, 0, 1, 0, 0, 0, 0));
        assertThat(handle.sent).hasSize(1);

        handle.dispatcher.dispatch(handle.dispatcher.nextDue().orElseThrow());
        assertThat(handle.sent).hasSize(2);
        assertThat(answers).isEmpty();
    }

    private void call(long... times) {
        for (long now : times) {
            handle.dispatcher.call(
                    new Call("request", CallContext.NONE, CallChain.NONE, false, answers::add, now, TIMEOUT), now);
        }
    }

    /** The load without its integrals, which are not tested here. */
    private LoadSnapshot load() {
        LoadSnapshot s = handle.meter.read(0);
        return counts(
                s.queued(),
                s.running(),
                s.get(ARRIVALS),
                s.get(COMPLETIONS),
                s.get(FAILURES),
                s.get(REJECTIONS),
                s.get(LATE_WAITS));
    }

    private static LoadSnapshot counts(
            int queued, int running, long arrivals, long completions, long failures, long rejections, long late) {
        return new LoadSnapshot(queued, running, 0, 0, arrivals, completions, failures, rejections, late);
    }
}
