package io.swell.handle.routing;

import io.swell.handle.choice.RetryPolicy;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.protocol.RequestOutcome.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns the messages of an {@code idempotent} deployment to the backlog when their replica is lost. Each keeps its key and its place by
 * arrival. They need no retry budget, since a loss takes no more than the windows hold.
 *
 * <p>A message may be what ends its node, and its neighbours are lost with it each time. So the last attempts run one at a time, and only
 * while a further node remains.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class LostMessages {

    private static final int MOST_LOSSES = RetryPolicy.MOST_RUNS - 1;

    private final OngoingRequests ongoing;
    private final MessageBacklog backlog;

    /** The latest message that was let go for its last attempt. */
    private @Nullable RoutedMessage onTrial;

    LostMessages(OngoingRequests ongoing, MessageBacklog backlog) {
        this.ongoing = ongoing;
        this.backlog = backlog;
    }

    /** Whether a message that has failed in this attempt may have another one. */
    boolean mayRepeat(RoutedMessage message, Attempt attempt, Failure why) {
        return RetryPolicy.reasonFor(why) == CallEvent.RETRY_REPLICA_LOST && mayRepeat(message, attempt);
    }

    private boolean mayRepeat(RoutedMessage message, Attempt attempt) {
        RunningReplicas running = ongoing.replicas();
        return running.limits().routing().idempotent()
                && running.limits().routing().retryBudget() > 0
                && attempt.call().addressee() == null
                && backlog.takesMessagesBack()
                && (message.losses() + 1 < MOST_LOSSES || (message.losses() < MOST_LOSSES && workingNodes() > 1));
    }

    private long workingNodes() {
        return ongoing.replicas().replicas().stream()
                .filter(ReplicaLoad::isUsable)
                .map(ReplicaLoad::node)
                .distinct()
                .count();
    }

    /** For an attempt that has failed as a whole. Returns whether it has ended, and its messages wait again. They have been lost equally often. */
    boolean repeat(Attempt attempt, Failure why, long now) {
        boolean repeats = mayRepeat(attempt.call().run().first(), attempt, why);
        if (repeats) {
            repeatAll(attempt, CallEvent.RETRY_REPLICA_LOST, now);
        }
        return repeats;
    }

    /** The node may only have paused. A message with a key could then run behind its successors, so that waits until the node is dead or removed. */
    void repeatUnreachable(Attempt attempt, long now) {
        RoutedMessage first = attempt.call().run().first();
        if ((!first.hasOrderKey() || attempt.replica().isDead()) && workingNodes() > 0 && mayRepeat(first, attempt)) {
            repeatAll(attempt, CallEvent.RETRY_UNREACHABLE, now);
        }
    }

    private void repeatAll(Attempt attempt, CallEvent reason, long now) {
        Call call = attempt.call();
        ongoing.attempts.endAsReturned(attempt, now);
        waitAgain(call.run().messages(), reason, now);
    }

    /** They have left their attempt, and count as queued. */
    void waitAgain(List<RoutedMessage> messages, CallEvent reason, long now) {
        for (RoutedMessage message : messages) {
            onTrial = onTrial == message ? null : onTrial;
            message.lost();
            ongoing.listener.happened(reason);
            backlog.insert(message, now);
        }
    }

    /** To be asked for the head: whether it must wait for the last attempt of another message. */
    boolean holdsBack(RoutedMessage head) {
        if (onTrial != null && onTrial.hasEnded()) {
            onTrial = null;
        }
        if (head.losses() == MOST_LOSSES && (onTrial == null || !onTrial.wasSent())) {
            onTrial = head;
        }
        return head.losses() == MOST_LOSSES && onTrial != head;
    }
}
