package io.swell.handle.choice;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Attempt.Stage;
import io.swell.handle.queue.Call;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.CallEvent;
import io.swell.handle.statistics.RetryBudget;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides whether a call may have another attempt, apart from the {@link RetryBudget}. */
public final class RetryPolicy {

    public static final int MOST_RUNS = 3;

    /** Limits what a misspelt name of a method costs in a large deployment. */
    private static final int MOST_FREE_DECLINES = 16;

    private RetryPolicy() {}

    /** Whether the next attempt needs no budget: a declined one has run no code, and during an update most are declined. */
    public static boolean isFreeAfterDecline(Call call) {
        return call.attempts().count() <= MOST_FREE_DECLINES;
    }

    /** Why another replica may succeed where this failure occurred; null if it would fail alike. */
    public static @Nullable CallEvent reasonFor(RequestOutcome.Failure failure) {
        if (failure instanceof HandlerFailed failed) {
            return switch (failed.errorType()) {
                case HandlerFailed.TRY_AGAIN -> CallEvent.RETRY_TRY_AGAIN;
                case HandlerFailed.REPLICA_STOPPED -> CallEvent.RETRY_REPLICA_LOST;
                default -> null;
            };
        }
        return failure instanceof ReplicaDied ? CallEvent.RETRY_REPLICA_LOST : null;
    }

    /** Whether an attempt that is at a replica may be followed by another one. */
    public static boolean allows(Attempt attempt, CallEvent reason, RunningReplicas running, long nowNanos) {
        Call call = attempt.call();
        if (call.remainingNanos(nowNanos) <= 0
                || call.isMessage()
                || call.chain().repeated()
                || running.limits().routing().retryBudget() == 0
                || call.openBeside(attempt).stream().anyMatch(other -> other.stage() == Stage.WAITING || runs(other))) {
            return false;
        }
        if (reason == CallEvent.RETRY_TRY_AGAIN) {
            return running.replicas().stream().anyMatch(replica -> replica.isUsable() && !call.hasTried(replica));
        }
        if (!isIdempotent(call, running) || call.runs() >= MOST_RUNS) {
            return false;
        }
        if (mayEndNodes(call)) {
            // It does not wait for a second node: that would be the replacement on which the lost neighbours have just
            // started.
            return running.workingFor(call, nowNanos)
                            .map(ReplicaLoad::node)
                            .distinct()
                            .count()
                    > 1;
        }
        boolean wouldBeSuspect = call.sawCrash() || call.runs() + 1 == MOST_RUNS;
        return !wouldBeSuspect || running.workingFor(call, nowNanos).findAny().isPresent();
    }

    /**
     * Whether the call may be what ends its replicas: one failed while it had the call, or two were lost. It then leaves one
     * working replica alone. The loss of one node is no such sign, so its calls may go to the last replica.
     */
    static boolean isSuspect(Call call) {
        return call.isRepeated() && (call.sawCrash() || call.runs() >= MOST_RUNS);
    }

    /** Whether the call has run on two nodes, and no JVM has lived to report a crash. It then leaves a whole node alone. */
    static boolean mayEndNodes(Call call) {
        return !call.sawCrash()
                && call.attempts()
                                .map(Attempt::ranOn)
                                .filter(Objects::nonNull)
                                .distinct()
                                .count()
                        > 1;
    }

    /** Whether a hedge would leave a free slot at a replica that has no attempt of the call. */
    public static boolean hasRoomForHedge(Call call, RunningReplicas running, long nowNanos) {
        return running.workingFor(call, nowNanos)
                .filter(replica -> replica.hasRoom(running.limits().maxOngoingRequests(), nowNanos))
                .skip(1)
                .findAny()
                .isPresent();
    }

    /**
     * Whether the caller of a failed attempt waits for another one. An error of the handler is an answer, unless an attempt
     * that runs may be about to bring a better one.
     */
    public static boolean awaitsOthers(Attempt failed, RequestOutcome.Failure failure) {
        boolean isAnswer = reasonFor(failure) == null && failure.begun();
        return failed.call().openBeside(failed).stream().anyMatch(other -> !isAnswer || runs(other));
    }

    /** After which time at its replica the call's attempt is hedged; 0 for never. */
    public static long hedgeAfterNanos(Call call, RunningReplicas running) {
        return isIdempotent(call, running) && !call.isRepeated()
                ? running.history().times().hedgeNanos()
                : 0;
    }

    private static boolean runs(Attempt attempt) {
        return attempt.stage() == Stage.SENT && attempt.replica().isReachable();
    }

    private static boolean isIdempotent(Call call, RunningReplicas running) {
        return !call.isMessage()
                && (call.isIdempotent() || running.limits().routing().idempotent());
    }
}
