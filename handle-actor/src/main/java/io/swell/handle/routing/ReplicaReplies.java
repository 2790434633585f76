package io.swell.handle.routing;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.protocol.service.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a replica's reply to its attempt, and to what the process knows about the replica's slots. Each method returns false
 * if the attempt has ended before.
 */
public final class ReplicaReplies {

    private static final RequestOutcome HANDLED = new RequestOutcome.Completed("handled");

    /** A message that is lost so often, although the question about it gets through each time, is itself the cause. */
    static final int MOST_LOSSES = 5;

    private final RequestDispatcher dispatcher;
    private final OngoingRequests ongoing;

    public ReplicaReplies(RequestDispatcher dispatcher) {
        this.dispatcher = dispatcher;
        this.ongoing = dispatcher.ongoing;
    }

    /** The response is only decoded if the caller still waits. */
    public boolean completed(RequestCompleted reply, Supplier<RequestOutcome> decoded, long now) {
        Attempt attempt = attemptOf(reply.requestId());
        if (attempt == null) {
            return false;
        }
        RunReceipt receipt = reply.receipt().orElse(null);
        if (receipt != null) {
            attempt.replica().paced(receipt.pace(), now - attempt.sentNanos() - receipt.heldNanos(), receipt.taken());
            ongoing.replicas().compareTurns(attempt.replica());
            if (receipt.taken() == 0) {
                dispatcher.tryLater(attempt, now);
                dispatcher.slotFreed(now);
                return true;
            }
            cut(attempt, receipt.taken(), now);
        }
        notePlace(attempt, reply.inLine(), now);
        ongoing.waitedAtReplica(attempt, reply.waitedMicros(), now);
        attempt.replica().destination().answered(reply.nodeLoad(), now - attempt.sentNanos(), now);
        ongoing.attempts.restoreSlot(attempt, now);
        if (receipt != null && attempt.call().isMessage()) {
            settle(attempt, receipt, TimeUnit.MICROSECONDS.toNanos(reply.waitedMicros()), now);
        } else if (reply.streaming()) {
            ongoing.answeredWithStreams(attempt, decoded, now + Nanos.of(dispatcher.settings.abandonInterval()), now);
        } else {
            ongoing.answered(attempt, decoded, now);
        }
        dispatcher.slotFreed(now);
        return true;
    }

    /** The replica has given back all but so many messages of a run. It may say so twice. */
    private void cut(Attempt run, int kept, long now) {
        if (kept < run.call().size()) {
            run.replica().hasGivenBack();

            ongoing.attempts.split(run, kept, now);
        }
    }

    /** Each failed message leaves the run and ends alone. If all have failed, the last one ends the attempt. */
    private void settle(Attempt attempt, RunReceipt receipt, long waitedNanos, long now) {
        Call call = attempt.call();
        int lanes = receipt.pace().lanes();
        if (lanes > 0) {
            attempt.servedIn((receipt.heldNanos() - waitedNanos) * Math.min(lanes, call.size()) / call.size());
        }
        RequestOutcome outcome =
                receipt.failures().isEmpty() ? HANDLED : removeFailed(attempt, receipt.failures(), now);
        if (outcome == null) {
            ongoing.attempts.endAsReturned(attempt, now);
        } else {
            ongoing.answered(attempt, () -> outcome, now);
        }
    }

    /** Returns the outcome of what remains; null if that is a message which waits again. */
    private @Nullable RequestOutcome removeFailed(Attempt attempt, List<RunReceipt.FailedMessage> failures, long now) {
        Call call = attempt.call();
        List<RoutedMessage> all = call.run().messages();
        List<RoutedMessage> rest = new ArrayList<>(all);
        MessageBacklog backlog = ongoing.backlog();
        RequestOutcome outcome = HANDLED;
        for (RunReceipt.FailedMessage failed : failures) {
            RoutedMessage message = all.get(failed.index());
            HandlerFailed why = new HandlerFailed(ongoing.deployment, failed.errorType(), failed.error());
            if (rest.equals(List.of(message))) {
                outcome = staysHere(attempt, message, why, now) ? null : why;
            } else if (rest.remove(message)) {
                if (staysHere(attempt, message, why, now)) {
                    ongoing.attempts.countAsReturned(1, now);
                } else if (backlog != null && backlog.lost.mayRepeat(message, attempt, why)) {
                    ongoing.attempts.countAsReturned(1, now);
                    backlog.lost.waitAgain(List.of(message), CallEvent.RETRY_REPLICA_LOST, now);
                } else {
                    ongoing.failMessages(call.part(List.of(message)), why, true, now);
                }
            }
        }
        int removed = all.size() - rest.size();
        if (removed > 0) {
            call.run().carry(rest);
            attempt.replica().resize(-removed);
            ongoing.listener.slotUsed(attempt.serviceNanos(now), removed);
            ongoing.replicas().history().record(attempt, CallHistory.Result.FAILED, removed, now);
        }
        return outcome;
    }

    private boolean staysHere(Attempt attempt, RoutedMessage message, HandlerFailed why, long now) {
        MessageBacklog backlog = ongoing.backlog();
        return backlog != null && backlog.staying.takeUnread(attempt, message, why, now);
    }

    public void paceChanged(ReplicaId id, ReplicaPace pace, long now) {
        ongoing.replicas().find(id).ifPresent(replica -> {
            replica.paced(pace);
            ongoing.replicas().compareTurns(replica);
        });
        dispatcher.slotFreed(now);
    }

    /** Whether a caller waits for the reply with this id. */
    public boolean isAwaited(long requestId) {
        Attempt attempt = ongoing.attempts.find(requestId);
        return attempt != null && attempt.isOpen();
    }

    public boolean failed(RequestFailed reply, long now) {
        Attempt attempt = attemptOf(reply.requestId());
        if (attempt == null) {
            return false;
        }
        notePlace(attempt, reply.inLine(), now);
        ongoing.waitedAtReplica(attempt, reply.waitedMicros(), now);
        if (reply.errorType().equals(HandlerFailed.REPLICA_STOPPED)) {
            attempt.replica().drains(); // before the controller says so
            if (reply.crashed()) {
                attempt.call().replicaCrashed();
            }
        }
        Call call = attempt.call();
        if (call.isMessage()
                && call.size() == 1
                && staysHere(attempt, call.run().first(), failureOf(reply), now)) {
            ongoing.attempts.endAsReturned(attempt, now);
        } else {
            ongoing.answered(attempt, () -> failureOf(reply), now);
        }
        dispatcher.slotFreed(now);
        return true;
    }

    private HandlerFailed failureOf(RequestFailed reply) {
        return new HandlerFailed(
                ongoing.deployment,
                reply.errorType(),
                reply.message(),
                reply.thrown().map(Thrown::standIn));
    }

    public boolean refused(RequestRefused reply, long now) {
        Attempt attempt = attemptOf(reply.requestId());
        if (attempt == null) {
            return false;
        }
        if (reply.kept() > 0) {
            cut(attempt, reply.kept(), now);
            dispatcher.slotFreed(now);
            return true;
        }
        if (reply.draining()) {
            attempt.replica().drains();
            if (attempt.isForced()) {
                attempt.replica().ends();
            }
        } else if (reply.inLine()) {
            attempt.replica().leaveLine(); // may use an offer that was missed
            attempt.replica().pause().queued(now, longestPause());
        } else if (attempt.replica().takesMessages()) { // otherwise a full actor has given it back
            noteLoss(attempt);
        }
        // One that follows another may have been lost only for that one's fault.
        boolean isHopeless = reply.missing() && attempt.afterId() == 0 && attempt.countLoss() >= MOST_LOSSES;
        String node = attempt.replica().node();
        dispatcher.tryLater(attempt, now);
        if (isHopeless && attempt.isOpen()) {
            String why = "it was lost " + MOST_LOSSES + " times on its way, last to " + node
                    + "; that node's log may say why, for example that its maximum-frame-size is too small";
            ongoing.fail(attempt, new HandlerFailed(ongoing.deployment, HandlerFailed.REQUEST_UNSENDABLE, why), now);
        } else if (!attempt.call().isMessage()) {
            ongoing.whyNotRunning()
                    .ifPresent(why -> ongoing.failWaiting(new RequestOutcome.NotRunning(ongoing.deployment, why), now));
        }
        dispatcher.slotFreed(now);
        return true;
    }

    /** The request has no slot at the replica. That ends a router's message, or an attempt for which no caller waits. */
    public boolean unknown(RequestUnknown reply, long now) {
        Attempt attempt = attemptOf(reply.requestId());
        if (attempt != null && attempt.isOpen() && reply.setAside()) {
            ongoing.attempts.setAside(attempt, now);
            dispatcher.slotFreed(now);
            return true;
        }
        if (attempt != null && attempt.call().isMessage()) { // it has ended there, and the answer was lost
            noteLoss(attempt);
            ongoing.answered(attempt, () -> new RequestOutcome.Completed(reply), now);
            dispatcher.slotFreed(now);
            return true;
        }
        if (attempt == null || attempt.isOpen()) {
            return false;
        }
        if (reply.streamFailed()) {
            ongoing.streamFailed(attempt, CallEvent.STREAM_FAILED);
        }
        ongoing.attempts.end(attempt, now);
        dispatcher.slotFreed(now);
        return true;
    }

    private void noteLoss(Attempt attempt) {
        if (attempt.wasAsked() && dispatcher.inquiries != null) {
            dispatcher.inquiries.foundLost(attempt);
        }
    }

    private @Nullable Attempt attemptOf(long requestId) {
        Attempt attempt = ongoing.attempts.find(requestId);
        if (attempt != null) {
            attempt.replica().answered();
        }
        return attempt;
    }

    private void notePlace(Attempt answered, boolean inLine, long now) {
        if (inLine) {
            if (!answered.replica().pause().holds(now)) {
                answered.replica().pause().waitsWith(answered.call().rank());
            }
            answered.replica().pause().queued(now, longestPause());
        } else {
            answered.replica().leaveLine();
        }
    }

    private long longestPause() {
        return Nanos.of(dispatcher.settings.refusalBackoffMax());
    }
}
