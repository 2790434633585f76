package io.swell.handle.routing;

import io.swell.handle.choice.CallHistory.Result;
import io.swell.handle.choice.RetryPolicy;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Attempt.Due;
import io.swell.handle.queue.Attempt.Stage;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallListener;
import io.swell.handle.queue.CallQueue;
import io.swell.handle.queue.OpenAttempts;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to a call when one of its attempts ends: the caller is answered, the call is retried, or it waits for another
 * attempt. Each caller is answered exactly once.
 *
 * <p>A timeout or a cancellation ends the caller's waiting, not the replica's work: an orphaned attempt keeps its slot and counts
 * as running until its replica answers, ends or does not have it. Java cannot force user code to stop, so counting it as
 * ended would overload the replica and hide load from the autoscaler. When a replica ends, its attempts fail only after {@code
 * death-grace}, since that news may overtake its last answers.
 *
 * <p>Its monitor guards the whole handle; {@code nowNanos} is {@link System#nanoTime()}.
 */
public final class OngoingRequests {

    final DeploymentId deployment;
    final OpenAttempts attempts;
    final CallListener listener;
    private final LoadMeter meter;
    private RunningReplicas running = RunningReplicas.NOT_KNOWN_YET;
    private int unanswered;

    /** Null unless it is the handle of routers. */
    private @Nullable MessageBacklog backlog;

    public OngoingRequests(DeploymentId deployment, LoadMeter meter, CallListener listener) {
        this.deployment = deployment;
        this.meter = meter;
        this.attempts = new OpenAttempts(meter, (attempt, nanos) -> {
            running.history().slotUsed(attempt, nanos);
            listener.slotUsed(nanos, attempt.call().size());
        });
        this.listener = listener;
    }

    public RunningReplicas replicas() {
        return running;
    }

    void use(RunningReplicas newer) {
        running = newer;
        attempts.queue().unpark();
    }

    void routesMessages(MessageBacklog waiting) {
        backlog = waiting;
    }

    @Nullable
    MessageBacklog backlog() {
        return backlog;
    }

    /** Why requests should not wait for a replica; empty if they should. No sender of a message could try again, so it outwaits failing starts. */
    public Optional<String> whyNotRunning() {
        return backlog != null
                        && running.isOfDeployment()
                        && running.limits().localPools().isEmpty()
                ? Optional.empty()
                : running.whyNotRunning();
    }

    /** Calls whose callers still wait. */
    public int unanswered() {
        return unanswered;
    }

    public boolean hasWaiting() {
        return waiting() > 0;
    }

    /** Of the first call or message that waits for a replica; 0 for none. */
    public long longestWaitNanos(long nowNanos) {
        Attempt first = attempts.queue().first();
        return first == null ? 0 : first.call().ageNanos(nowNanos);
    }

    /** Calls and messages without a replica. A run that was refused counts once. */
    public int waiting() {
        return attempts.queue().size() + (backlog == null ? 0 : backlog.size());
    }

    /** Whether any call or message has no replica, also if it waits for its key. */
    public boolean hasUnsent() {
        return hasWaiting() || (backlog != null && backlog.behindKeys() > 0);
    }

    /** Calls and messages that count as load. */
    int counted() {
        return meter.ongoing();
    }

    /** Those that have left the backlog, and have not ended. */
    Stream<RoutedMessage> messagesWithAttempts() {
        return Stream.concat(
                        attempts.withSlots().stream(), Objects.requireNonNull(backlog).order.waitingAgain().stream())
                .flatMap(attempt -> attempt.call().run().messages().stream());
    }

    /** Whether streams of responses still count as load. */
    public boolean hasStreams() {
        return attempts.hasStreams();
    }

    /** About how many calls and streams have been open for at least so long. Those whose callers have given up do not count. */
    public int openFor(long nanos, boolean withStreams, long nowNanos) {
        Attempt waiting = attempts.queue().first();
        int open = waiting != null && waiting.call().ageNanos(nowNanos) >= nanos ? waiting() : 0;
        for (Attempt attempt : attempts.withSlots()) {
            boolean counts = attempt.stage() == Stage.SENT || (withStreams && attempt.stage() == Stage.STREAMING);
            open += counts && attempt.call().ageNanos(nowNanos) >= nanos
                    ? attempt.call().size()
                    : 0;
        }
        return open;
    }

    /** Refuses a new call. */
    public void reject(Call call, Failure why, long nowNanos) {
        meter.rejected(nowNanos);
        answer(call, why, nowNanos);
    }

    /** Counts requests that have found no memory before they came here. */
    public void countRefused(int requests, long nowNanos) {
        Failure why = WaitingMemory.refusal(deployment);
        for (int i = 0; i < requests; i++) {
            listener.happened(CallEvent.REFUSED_MEMORY);
            reject(new Call(why, CallContext.random(), CallChain.NONE, false, _ -> {}, nowNanos, 0), why, nowNanos);
        }
    }

    /** Accepts a new call. Its attempt must be queued or assigned next. */
    Attempt accept(Call call, long nowNanos) {
        unanswered++;
        return attempts.begin(call, nowNanos);
    }

    /** Accepts messages, which wait in the backlog. */
    void acceptMessages(int count) {
        unanswered += count;
    }

    /** So many of those are load from now on. */
    void countArrivals(int messages, long nowNanos) {
        meter.queued(nowNanos, messages);
    }

    /** So many more messages count as queued, or fewer, without having arrived or ended now. */
    void countQueued(int more, long nowNanos) {
        meter.repeated(nowNanos, more);
    }

    /** A local actor has taken a quick message out of the backlog. */
    void takenQuickly(long nowNanos) {
        meter.assigned(nowNanos, false);
    }

    void endedQuickly(boolean wasLate, long nowNanos) {
        if (wasLate) {
            meter.late(nowNanos);
        }
        meter.completed(nowNanos);
        unanswered--;
    }

    /** Gives a quick message that has not ended an attempt, which takes over its reservation. */
    Attempt bookQuick(Call message, ReplicaLoad replica, long takenNanos, long nowNanos) {
        Attempt attempt = attempts.begin(message, nowNanos);
        meter.returned(nowNanos, 1);
        assign(attempt, replica, takenNanos);
        return attempt;
    }

    /** Ends messages that have no attempt: they have waited in the backlog, or have left a run at its replica. */
    void failMessages(Call messages, Failure why, boolean wereSent, long nowNanos) {
        attempts.count(why, wereSent, messages.size(), nowNanos);
        unanswered -= messages.size();
        answer(messages, why, nowNanos);
    }

    /** Ends messages of the backlog without counting an outcome, since they are served elsewhere. */
    void withdrawMessages(int count, long nowNanos) {
        meter.superseded(nowNanos, false, count);
        unanswered -= count;
    }

    /** Accepts a new call that has to wait. */
    void enqueue(Call call, long nowNanos) {
        attempts.queue().add(accept(call, nowNanos));
        askForReplicas();
    }

    /** Counts a request as queued, or no longer, that cannot become a call yet. It is load, and its call will be the arrival. */
    public void waitsOutside(boolean begins, long nowNanos) {
        if (begins) {
            meter.repeated(nowNanos);
            askForReplicas();
        } else {
            meter.superseded(nowNanos, false);
        }
    }

    void askForReplicas() {
        if (running.isEmpty() || meter.isPastEdge()) {
            listener.needsReplicas();
        }
    }

    /** Gives a waiting attempt a slot that has been reserved. */
    void assign(Attempt attempt, ReplicaLoad replica, long nowNanos) {
        Call call = attempt.call();
        boolean late = false;
        if (!call.isRepeated()) {
            late = call.leavesQueue(nowNanos, running.isOverSlo(call.tookNanos(nowNanos)));
            if (!attempt.wasSent()) {
                running.history().budget().deposit(nowNanos);
            }
        }
        attempts.send(attempt, replica, late, nowNanos);
        running.history().reviewIfDue(running, nowNanos, listener::happened);
        long hedgeAfter = RetryPolicy.hedgeAfterNanos(call, running);
        if (hedgeAfter > 0 && hedgeAfter < call.remainingNanos(nowNanos)) {
            attempts.schedule(attempt, Due.HEDGE, nowNanos + hedgeAfter);
        }
    }

    /** Queues another attempt beside one that was sent; null if policy or budget forbid it. */
    @Nullable
    Attempt repeat(Attempt sent, CallEvent reason, long nowNanos) {
        return repeat(sent, reason, false, nowNanos);
    }

    private @Nullable Attempt repeat(Attempt sent, CallEvent reason, boolean isFree, long nowNanos) {
        if (!RetryPolicy.allows(sent, reason, running, nowNanos)) {
            return null;
        }
        if (!isFree
                && !running.history()
                        .budget()
                        .withdraw(running.limits().routing().retryBudget(), nowNanos)) {
            listener.happened(CallEvent.REFUSED_BUDGET);
            return null;
        }
        listener.happened(reason);
        Attempt repeat = attempts.begin(sent.call(), nowNanos);
        attempts.queue().add(repeat);
        return repeat;
    }

    /**
     * Moves the attempts at unreachable replicas. One whose message has not left this JVM waits for another replica. The others are retried
     * if they may be, and stay there too, since the node may only have paused.
     */
    public void retryUnreachable(long nowNanos) {
        for (Attempt attempt : attempts.withSlots()) {
            if (attempt.stage() == Stage.SENT && !attempt.replica().isReachable()) {
                if (attempt.takeBack()) {
                    refused(attempt, nowNanos);
                } else if (backlog != null) {
                    backlog.lost.repeatUnreachable(attempt, nowNanos);
                } else {
                    repeat(attempt, CallEvent.RETRY_UNREACHABLE, nowNanos);
                }
            }
        }
    }

    /** A call is late if its waits for a slot and at its replica together exceed the SLO. To be called before its answer is applied. */
    void waitedAtReplica(Attempt attempt, long micros, long nowNanos) {
        if (micros > 0 && attempt.stage() == Stage.SENT) {
            Call call = attempt.call();
            long nanos = Math.min(TimeUnit.MICROSECONDS.toNanos(micros), nowNanos - attempt.sentNanos());
            if (call.waitedAtReplica(nanos, running.isOverSlo(call.waitedNanos(nowNanos) + nanos))) {
                meter.late(nowNanos, call.size());
            }
        }
    }

    /** The replica has answered, or has ended. The outcome is only decoded if the caller still waits. */
    void answered(Attempt attempt, Supplier<? extends RequestOutcome> decoded, long nowNanos) {
        if (attempt.stage() != Stage.SENT) {
            streamFailed(attempt, CallEvent.STREAM_LOST);
            attempts.end(attempt, nowNanos);
            return;
        }
        RequestOutcome outcome = decoded.get();
        if (attempt.call().isDeclinedBy(outcome)) {
            declined(attempt, outcome, nowNanos);
            return;
        }
        running.history().record(attempt, outcome instanceof Failure ? Result.FAILED : Result.ANSWERED, nowNanos);
        if (!(outcome instanceof Failure failure)) {
            finish(attempt, outcome, nowNanos);
        } else if (backlog == null || !backlog.lost.repeat(attempt, failure, nowNanos)) {
            retryOrFail(attempt, failure, nowNanos);
        }
    }

    /** Another replica is tried. It counts against no replica, since the caller may have misspelt a name. */
    private void declined(Attempt attempt, RequestOutcome answer, long nowNanos) {
        attempt.declinedWith(answer);
        repeat(attempt, CallEvent.RETRY_TRY_AGAIN, RetryPolicy.isFreeAfterDecline(attempt.call()), nowNanos);
        if (attempt.call().openBeside(attempt).isEmpty()) {
            finish(attempt, answer, nowNanos);
        } else {
            attempt.failed(new HandlerFailed(deployment, HandlerFailed.TRY_AGAIN, "it has declined the call"));
            attempts.end(attempt, nowNanos);
        }
    }

    /** Answers a declined call whose retry waits, if the replicas that it has not tried are gone. Returns whether it did. */
    boolean endIfAllDeclined(Attempt waiting, long nowNanos) {
        Call call = waiting.call();
        RequestOutcome decline =
                waiting.earlier() == null ? null : waiting.earlier().decline();
        if (decline == null
                || !call.openBeside(waiting).isEmpty()
                || !running.replicas().stream().allMatch(call::hasTried)) {
            return false;
        }
        finish(waiting, decline, nowNanos);
        return true;
    }

    /** The replica answered with streams: the attempt keeps its slot until the replica no longer has it. */
    void answeredWithStreams(Attempt attempt, Supplier<RequestOutcome> decoded, long reminderNanos, long nowNanos) {
        if (attempt.stage() == Stage.SENT) {
            RequestOutcome outcome = decoded.get();
            boolean failed = outcome instanceof Failure;
            running.history().record(attempt, failed ? Result.FAILED : Result.ANSWERED, nowNanos);
            attempts.keepSlot(attempt, failed ? Stage.ORPHANED : Stage.STREAMING, reminderNanos);
            decide(attempt, outcome, nowNanos);
        }
    }

    /** Counts the failure of an attempt that was counted as answered when its stream began. No effect if it has no stream. */
    void streamFailed(Attempt attempt, CallEvent why) {
        if (attempt.stage() == Stage.STREAMING) {
            running.history().streamFailed(attempt);
            listener.happened(why);
        }
    }

    /** The replica did not begin the attempt: it waits again, or ends if no caller waits for it. */
    void refused(Attempt attempt, long nowNanos) {
        attempt.refused();
        if (attempt.stage() != Stage.SENT) {
            attempts.end(attempt, nowNanos);
            return;
        }
        if (!attempt.call().isRepeated()) {
            attempt.call().returnsToQueue();
        }
        attempts.giveBack(attempt, nowNanos);
    }

    /** The replica has ended, and its attempts are retried or fail. Returns their number. */
    public int replicaEnded(ReplicaId replica, long nowNanos) {
        int lost = 0;
        for (Attempt attempt : attempts.withSlots()) {
            if (attempt.replica().replica().equals(replica)) {
                answered(attempt, () -> new RequestOutcome.ReplicaDied(replica), nowNanos);
                lost++;
            }
        }
        return lost;
    }

    /** The deadline of an open attempt has passed. */
    void timedOut(Attempt attempt, long nowNanos) {
        Call call = attempt.call();
        if (attempt.stage() == Stage.WAITING) {
            String why = running.isEmpty() ? running.detail() : "";
            if (attempt.isDeferred()) {
                running.history().overload().goesOn(nowNanos);
                listener.happened(CallEvent.REFUSED_DEADLINE);
                why = why.isEmpty() ? "the deployment is overloaded, and calls with more time left went first" : why;
            }
            finish(attempt, new Expired(deployment, call.timeout(), false, why), nowNanos);
        } else if (attempt.takeBack()) {
            finish(attempt, new Expired(deployment, call.timeout(), false), nowNanos);
        } else {
            running.history().record(attempt, Result.TIMED_OUT, nowNanos);
            attempts.keepSlot(attempt, Stage.ORPHANED, nowNanos);
            decide(attempt, new Expired(deployment, call.timeout(), true), nowNanos);
        }
    }

    /** The caller gives up. No effect if it has been answered. */
    void cancel(Call call, long nowNanos) {
        call.attempts().filter(Attempt::isOpen).findFirst().ifPresent(attempt -> {
            if (attempt.stage() == Stage.WAITING || attempt.takeBack()) {
                finish(attempt, new Cancelled(deployment, false), nowNanos);
            } else {
                attempts.keepSlot(attempt, Stage.ORPHANED, nowNanos);
                decide(attempt, new Cancelled(deployment, true), nowNanos);
            }
        });
    }

    /** Ends an attempt that no replica has received. Its call fails unless it has another one. */
    void fail(Attempt attempt, Failure why, long nowNanos) {
        attempt.refused();
        if (attempt.call().openBeside(attempt).isEmpty()) {
            finish(attempt, why, nowNanos);
        } else {
            attempts.end(attempt, nowNanos);
        }
    }

    /** Ends a waiting attempt without an outcome, since its call is served elsewhere. */
    void withdraw(Attempt waiting, long nowNanos) {
        attempts.end(waiting, nowNanos);
        unanswered -= waiting.call().size();
    }

    public void failWaiting(Failure why, long nowNanos) {
        CallQueue queue = attempts.queue();
        for (Attempt attempt = queue.first(); attempt != null; attempt = queue.first()) {
            fail(attempt, why, nowNanos);
        }
        if (backlog != null) {
            backlog.failAll(why, nowNanos);
        }
    }

    /**
     * Ends all attempts.
     *
     * @param why for attempts at a replica (true) and for waiting ones
     */
    void failAll(Function<Boolean, Failure> why, long nowNanos) {
        failWaiting(why.apply(false), nowNanos);
        for (Attempt attempt : attempts.withSlots()) {
            if (attempt.stage() == Stage.SENT) {
                // A message at a node that is lost would vanish unseen, since this handle will not hear of the
                // replica's end.
                boolean isUndelivered = attempt.call().isMessage()
                        && (attempt.takeBack() || !attempt.replica().isReachable());
                fail(attempt, why.apply(!isUndelivered), nowNanos);
            } else {
                attempts.end(attempt, nowNanos);
            }
        }
    }

    private void retryOrFail(Attempt attempt, Failure failure, long nowNanos) {
        Call call = attempt.call();
        CallEvent reason = RetryPolicy.reasonFor(failure);
        if (reason == CallEvent.RETRY_TRY_AGAIN) {
            attempt.declinedWith(failure);
        }
        if (reason != null) {
            repeat(attempt, reason, nowNanos);
        }
        if (RetryPolicy.awaitsOthers(attempt, failure)) {
            attempt.failed(failure);
            attempts.end(attempt, nowNanos);
        } else if (call.remainingNanos(nowNanos) <= 0 && !call.isMessage()) {
            // The handler's own calls time out together with this one, and their failure may arrive before the timer.
            finish(attempt, new Expired(deployment, call.timeout(), failure.begun()), nowNanos);
        } else {
            finish(attempt, failure, nowNanos);
        }
    }

    /** Ends the attempt, and its call with it. The slot is free before the caller can make its next call. */
    private void finish(Attempt attempt, RequestOutcome outcome, long nowNanos) {
        attempt.decides(outcome);
        attempts.end(attempt, nowNanos);
        decide(attempt, outcome, nowNanos);
    }

    /** Answers the caller with the outcome of this attempt, and gives up the others. */
    private void decide(Attempt winner, RequestOutcome outcome, long nowNanos) {
        winner.decides(outcome);
        RequestOutcome overall = winner.call().overall(outcome);
        for (Attempt loser : winner.call().openBeside(winner)) {
            if (loser.stage() == Stage.WAITING) {
                attempts.end(loser, nowNanos);
                continue;
            }
            if (loser.id() < winner.id() && !(outcome instanceof Cancelled)) {
                running.history().record(loser, Result.OVERTAKEN, nowNanos);
            }
            attempts.keepSlot(loser, Stage.ORPHANED, nowNanos);
        }
        unanswered -= winner.call().size();
        answer(winner.call(), overall, nowNanos);
    }

    private void answer(Call call, RequestOutcome outcome, long nowNanos) {
        listener.answered(
                call, outcome, call.waitedNanos(nowNanos), call.waitedAtReplicaNanos(), call.tookNanos(nowNanos));
        call.answer(outcome, nowNanos);
    }
}
