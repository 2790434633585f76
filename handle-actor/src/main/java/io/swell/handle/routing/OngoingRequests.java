package io.swell.handle.routing;

import io.swell.handle.routing.PendingRequest.Stage;
import io.swell.handle.routing.ReplicaScore.Result;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All requests of a handle, waiting or at a replica, until they have ended. Each caller is answered exactly once, each
 * slot is released exactly once, and the meter always has: {@code arrivals = completions + failures + rejections +
 * queued + running}, apart from further attempts.
 *
 * <p>A retry or a hedge is a further attempt of the same call. The first attempt with an outcome for the caller supersedes the
 * others.
 *
 * <p>A timeout or a cancellation ends the caller's waiting, not the replica's work: an abandoned request keeps its slot
 * and counts as running until its replica answers, ends or does not have it (docs/adr/0042-expired-requests-keep-their-slot.md).
 *
 * <p>One thread only; {@code nowNanos} is {@link System#nanoTime()}.
 */
public final class OngoingRequests {

    /** Receives the end of each call, once, and the events on its way. */
    @FunctionalInterface
    public interface Listener {

        /**
         * A caller has been answered.
         *
         * @param context went along with the request
         * @param waitedNanos until its first replica was chosen, or all of its time if it had none
         * @param tookNanos since its arrival
         */
        void answered(CallContext context, RequestOutcome outcome, long waitedNanos, long tookNanos);

        default void happened(CallEvent event) {}
    }

    /** An idle handle releases memory if it had more requests at a time. */
    private static final int TRIMMED_ABOVE = 64;

    private final DeploymentId deployment;
    private final LoadMeter meter;
    private final long abandonNanos;
    private final Listener listener;
    private final RequestQueue waiting = new RequestQueue();
    private final RequestQueue postponed = new RequestQueue();
    private final DueTimes dueTimes = new DueTimes();
    private Map<Long, PendingRequest> assigned = new HashMap<>();
    private long lastId;
    private RunningReplicas running = RunningReplicas.NOT_KNOWN_YET;
    private long postponedUntilNanos;
    private int unanswered;
    private int streaming;
    private int peak;

    /**
     * Starts without requests.
     *
     * @param abandonNanos how often a replica is asked about a request whose caller has given up
     */
    public OngoingRequests(DeploymentId deployment, LoadMeter meter, long abandonNanos, Listener listener) {
        this.deployment = deployment;
        this.meter = meter;
        this.abandonNanos = abandonNanos;
        this.listener = listener;
    }

    /** Sets the replicas, and with them the deployment's configuration. */
    public void use(RunningReplicas newer) {
        running = newer;
    }

    /** Refuses a new request. */
    public void reject(PendingRequest request, RequestOutcome.Failure why, long nowNanos) {
        request.move(Stage.NEW, Stage.ENDED);
        meter.rejected(nowNanos);
        unanswered++;
        answer(request, why, nowNanos);
    }

    /**
     * Adds a new request to the waiting ones. If there are {@code max} already (-1 for no limit), it takes the place of one of
     * a lower rank; false if there is none.
     */
    public boolean queue(PendingRequest request, int max, long nowNanos) {
        if (!waiting.offer(request, max)) {
            PendingRequest displaced = waiting.lastBelow(request.chain().rank());
            if (displaced == null) {
                return false;
            }
            Rejected why = rejection("the queue is full, and a more important request took its place");
            endWaiting(displaced);
            meter.displaced(nowNanos);
            listener.happened(CallEvent.REFUSED_PRIORITY);
            answer(displaced, why, nowNanos);
            waiting.offer(request, RequestQueue.UNLIMITED);
        }
        arrive(request, nowNanos);
        return true;
    }

    /** A rejection that says when the present queue will have been served. */
    public Rejected rejection(String why) {
        return new Rejected(deployment, running.limits().maxQueuedRequests(), why, running.timeFor(waiting.size()));
    }

    /** Assigns a new request to a replica with a reserved slot; none may be waiting. */
    public void assign(PendingRequest request, ReplicaLoad replica, long nowNanos) {
        arrive(request, nowNanos);
        run(request, replica, Long.MAX_VALUE, nowNanos);
    }

    /**
     * The {@linkplain RequestQueue#next next} request to send; null if none waits. Fails those before it that have waited so
     * long that their callers would leave before the answer. A timeout that was too short from the start does not count: the
     * request may be a quick one, or the response times out of date.
     */
    public @Nullable PendingRequest next(long nowNanos) {
        ResponseTimes times = running.history().times();
        long needed = times.fastNanos();
        PendingRequest next = waiting.next(times.medianNanos(), nowNanos);
        while (next != null && next.remainingNanos(nowNanos) < needed && next.timeoutNanos() > needed) {
            String why = "too little time is left for an answer, which takes " + needed / 1_000_000 + " ms or more";
            listener.happened(CallEvent.REFUSED_DEADLINE);
            failAttempt(next, new RequestOutcome.Expired(deployment, next.timeout(), false, why), nowNanos);
            next = waiting.next(times.medianNanos(), nowNanos);
        }
        return next;
    }

    /**
     * Assigns a waiting request to a replica with a reserved slot.
     *
     * @param sloWaitNanos a request that waits longer counts as late, once
     */
    public void assignWaiting(PendingRequest request, ReplicaLoad replica, long sloWaitNanos, long nowNanos) {
        waiting.remove(request);
        run(request, replica, sloWaitNanos, nowNanos);
    }

    /** Sets a retry that found no replica aside for a moment, if those behind it can use one that it must avoid. */
    public boolean postpone(PendingRequest request, long nowNanos) {
        if (request.attempts == null || !running.hasRoom(nowNanos)) {
            return false;
        }
        if (postponed.size() == 0) {
            postponedUntilNanos = nowNanos + ReplicaLoad.SHORTEST_PAUSE_NANOS;
        }
        waiting.remove(request);
        postponed.giveBack(request);
        request.isPostponed = true;
        return true;
    }

    /** Assigns a second attempt of a running request to a replica with a reserved slot; null if it may not have one. */
    public @Nullable PendingRequest hedge(PendingRequest request, ReplicaLoad replica, long nowNanos) {
        PendingRequest hedge = repeat(request, CallEvent.HEDGE, nowNanos);
        if (hedge != null) {
            assignWaiting(hedge, replica, Long.MAX_VALUE, nowNanos);
        }
        return hedge;
    }

    /** Retries the requests at unreachable replicas. They stay there too, since the node may only have paused. */
    public void retryUnreachable(long nowNanos) {
        for (PendingRequest request : assigned.values()) {
            if (request.isRunning() && !request.replica().isReachable()) {
                repeat(request, CallEvent.RETRY_UNREACHABLE, nowNanos);
            }
        }
    }

    /** The replica that has the request of this id; null if none has. */
    public @Nullable ReplicaLoad replicaOf(long id) {
        PendingRequest request = assigned.get(id);
        return request == null ? null : request.replica();
    }

    /** How long the next request has waited; 0 if none waits. */
    public long nextWaitedNanos(long nowNanos) {
        PendingRequest next = waiting.peek();
        return next == null ? 0 : Math.max(1, next.waitedNanos(nowNanos));
    }

    /** The replica answered. The outcome is only decoded if the caller still waits; false if no request has this id. */
    public boolean answered(long id, Supplier<RequestOutcome> outcome, long nowNanos) {
        PendingRequest request = assigned.get(id);
        if (request == null) {
            return false;
        }
        end(request, outcome, nowNanos);
        return true;
    }

    /** The replica answered with streams: the request keeps its slot until the replica no longer has it. */
    public void answeredWithStreams(long id, Supplier<RequestOutcome> outcome, long nowNanos) {
        PendingRequest request = assigned.get(id);
        if (request != null && request.isRunning()) {
            RequestOutcome answer = outcome.get();
            request.isStreaming = answer instanceof RequestOutcome.Completed;
            streaming += request.isStreaming ? 1 : 0;
            running.record(request, request.isStreaming ? Result.ANSWERED : Result.FAILED, nowNanos);
            abandon(request, answer, nowNanos);
        }
    }

    /** The request could not be sent to its replica. */
    public void unsendable(long id, RequestOutcome.Failure why, long nowNanos) {
        PendingRequest request = assigned.get(id);
        if (request != null) {
            if (why instanceof Rejected) {
                listener.happened(CallEvent.REFUSED_MEMORY);
            }
            end(request, () -> why, nowNanos);
        }
    }

    /**
     * The replica refused the request: it waits again, before all others, or ends if its caller has given up.
     *
     * @return the replica; null if no request has this id
     */
    public @Nullable ReplicaLoad refused(long id, long nowNanos) {
        PendingRequest request = assigned.get(id);
        if (request == null) {
            return null;
        }
        ReplicaLoad replica = request.replica();
        if (request.stage == Stage.ABANDONED) {
            endAbandoned(request, nowNanos);
            return replica;
        }
        request.move(Stage.RUNNING, Stage.WAITING);
        if (request.attempts == null) {
            request.waitNanos = PendingRequest.WAITS;
        }
        if (request.chain().spareSlots() > 0) {
            replica.refusedSpare(nowNanos);
        }
        schedule(request, nowNanos + request.remainingNanos(nowNanos));
        leaveReplica(request);
        waiting.giveBack(request);
        meter.returned(nowNanos);
        return replica;
    }

    /** The replica does not have an abandoned request, which ends; false if no abandoned request has this id. */
    public boolean unknown(long id, long nowNanos) {
        PendingRequest request = assigned.get(id);
        if (request == null || request.stage != Stage.ABANDONED) {
            return false;
        }
        endAbandoned(request, nowNanos);
        return true;
    }

    /** The replica has ended, and its requests are retried or fail. Returns their number. */
    public int replicaEnded(ReplicaId replica, long nowNanos) {
        List<PendingRequest> lost = assigned.values().stream()
                .filter(request -> request.replica().replica().equals(replica))
                .toList();
        lost.forEach(request -> end(request, () -> new RequestOutcome.ReplicaDied(replica), nowNanos));
        return lost.size();
    }

    /**
     * Answers every caller whose request has timed out, earliest deadline first.
     *
     * @param whyWaiting why no replica runs; empty if one does or if it is not known
     * @return abandoned requests whose replicas must be told now, for the first time or again; requests that have ended
     *     before they were sent, whose slots are free; and running requests that should be hedged
     */
    public List<PendingRequest> expire(long nowNanos, String whyWaiting) {
        if (nowNanos - postponedUntilNanos >= 0) {
            resumePostponed();
        }
        List<PendingRequest> due = new ArrayList<>(0);
        for (PendingRequest request = dueTimes.pollDue(nowNanos);
                request != null;
                request = dueTimes.pollDue(nowNanos)) {
            if (request.stage == Stage.WAITING) {
                failWaiting(
                        request,
                        new RequestOutcome.Expired(deployment, request.timeout(), false, whyWaiting),
                        nowNanos);
            } else {
                expireAssigned(request, nowNanos);
                due.add(request);
            }
        }
        return due;
    }

    private void expireAssigned(PendingRequest request, long nowNanos) {
        if (request.isRunning() && request.remainingNanos(nowNanos) > 0) {
            schedule(request, nowNanos + request.remainingNanos(nowNanos));
        } else if (request.isTakenBack()) {
            end(request, () -> new RequestOutcome.Expired(deployment, request.timeout(), false), nowNanos);
        } else if (request.isRunning()) {
            running.record(request, Result.UNANSWERED, nowNanos);
            abandon(request, new RequestOutcome.Expired(deployment, request.timeout(), true), nowNanos);
        } else {
            schedule(request, nowNanos + abandonNanos);
        }
    }

    /** The caller gives up. Attempts that wait end; those that replicas have are abandoned, and due at once. */
    public void cancel(PendingRequest first, long nowNanos) {
        PendingRequest request = first.others().stream().findAny().orElse(first);
        if (request.stage == Stage.WAITING) {
            failWaiting(request, new RequestOutcome.Cancelled(deployment, false), nowNanos);
        } else if (request.isRunning() && request.isTakenBack()) {
            finish(request, new RequestOutcome.Cancelled(deployment, false), nowNanos);
        } else if (request.isRunning()) {
            abandon(request, new RequestOutcome.Cancelled(deployment, true), nowNanos);
            schedule(request, nowNanos);
        }
    }

    /** Ends every waiting request. */
    public void failWaiting(RequestOutcome.Failure why, long nowNanos) {
        resumePostponed();
        for (PendingRequest request = waiting.peek(); request != null; request = waiting.peek()) {
            failAttempt(request, why, nowNanos);
        }
    }

    /**
     * Ends everything: waiting, running and abandoned.
     *
     * @param why for requests at a replica (true) and for waiting ones
     */
    public void failAll(Function<Boolean, RequestOutcome.Failure> why, long nowNanos) {
        failWaiting(why.apply(false), nowNanos);
        List.copyOf(assigned.values()).forEach(request -> end(request, () -> why.apply(true), nowNanos));
    }

    /** When {@link #expire} is due next; empty without requests. */
    public OptionalLong nextDue() {
        OptionalLong due = dueTimes.next();
        return postponed.size() > 0 && postponedUntilNanos - due.orElseThrow() < 0
                ? OptionalLong.of(postponedUntilNanos)
                : due;
    }

    /** Whether the number of requests makes a load report urgent. */
    public boolean hasGrownALot() {
        return meter.isPastEdge();
    }

    /** Requests that wait in any handle of this JVM. */
    public static long waitingInJvm() {
        return RequestQueue.allWaiting();
    }

    public boolean hasWaiting() {
        return waiting.size() > 0;
    }

    /** The highest rank of a waiting request; {@link Integer#MIN_VALUE} if none waits. */
    public int highestRank() {
        PendingRequest first = waiting.peek();
        return first == null ? Integer.MIN_VALUE : first.chain().rank();
    }

    /** Calls whose callers still wait. */
    public int unanswered() {
        return unanswered;
    }

    /** Whether streams of responses still count as load. */
    public boolean hasStreams() {
        return streaming > 0;
    }

    private void arrive(PendingRequest request, long nowNanos) {
        request.move(Stage.NEW, Stage.WAITING);
        meter.queued(nowNanos);
        dueTimes.add(request);
        unanswered++;
        peak = Math.max(peak, waiting.size() + assigned.size());
    }

    private void run(PendingRequest request, ReplicaLoad replica, long sloWaitNanos, long nowNanos) {
        request.move(Stage.WAITING, Stage.RUNNING);
        boolean late = false;
        if (request.attempts == null) {
            request.waitNanos = request.waitedNanos(nowNanos);
            late = !request.countedLate && request.waitNanos > sloWaitNanos;
            request.countedLate |= late;
            if (request.id == 0) {
                running.history().budget().deposit(nowNanos);
            }
        }
        request.id = ++lastId;
        request.replica = replica;
        request.sentNanos = nowNanos;
        assigned.put(request.id, request);
        meter.assigned(nowNanos, late);
        running.history().reviewIfDue(running, nowNanos, listener::happened);
        long hedgeAfter = RetryPolicy.hedgeAfterNanos(request, running);
        if (hedgeAfter > 0 && hedgeAfter < request.remainingNanos(nowNanos)) {
            schedule(request, nowNanos + hedgeAfter);
        }
    }

    /** Queues another attempt of a running request; null if policy or budget forbid it. */
    private @Nullable PendingRequest repeat(PendingRequest request, CallEvent reason, long nowNanos) {
        if (!RetryPolicy.allows(request, reason, running, nowNanos)) {
            return null;
        }
        if (!running.history().budget().withdraw(running.limits().routing().retryBudget(), nowNanos)) {
            listener.happened(CallEvent.REFUSED_BUDGET);
            return null;
        }
        listener.happened(reason);
        PendingRequest repeat = request.again();
        repeat.move(Stage.NEW, Stage.WAITING);
        waiting.giveBack(repeat);
        dueTimes.add(repeat);
        meter.repeated(nowNanos);
        return repeat;
    }

    private void resumePostponed() {
        for (PendingRequest request = postponed.peek(); request != null; request = postponed.peek()) {
            postponed.remove(request);
            request.isPostponed = false;
            waiting.giveBack(request);
        }
    }

    /** Ends a waiting attempt. Its call fails unless it has another one. */
    private void failAttempt(PendingRequest request, RequestOutcome.Failure why, long nowNanos) {
        if (request.others().isEmpty()) {
            failWaiting(request, why, nowNanos);
        } else {
            supersede(request, nowNanos);
        }
    }

    private void failWaiting(PendingRequest request, RequestOutcome.Failure why, long nowNanos) {
        endWaiting(request);
        meter.failedInQueue(nowNanos);
        answer(request, why, nowNanos);
        trimIfEmpty();
    }

    private void endWaiting(PendingRequest request) {
        request.move(Stage.WAITING, Stage.ENDED);
        (request.isPostponed ? postponed : waiting).remove(request);
        unschedule(request);
    }

    /** Answers the caller of a request that stays at its replica. It is due again when the replica must be asked about it. */
    private void abandon(PendingRequest request, RequestOutcome outcome, long nowNanos) {
        request.move(Stage.RUNNING, Stage.ABANDONED);
        schedule(request, nowNanos + abandonNanos);
        answer(request, outcome, nowNanos);
    }

    /** Leaves the outcome to another attempt. One that a replica has is abandoned, and due at once. */
    private void supersede(PendingRequest request, long nowNanos) {
        request.isSuperseded = true;
        if (request.isRunning()) {
            request.move(Stage.RUNNING, Stage.ABANDONED);
            schedule(request, nowNanos);
        } else {
            endWaiting(request);
            meter.superseded(nowNanos, false);
        }
    }

    /** The replica no longer has the request. */
    private void end(PendingRequest request, Supplier<? extends RequestOutcome> outcome, long nowNanos) {
        if (request.stage == Stage.ABANDONED) {
            endAbandoned(request, nowNanos);
            return;
        }
        RequestOutcome answer = outcome.get();
        if (answer instanceof RequestOutcome.Failure failure) {
            running.record(request, Result.FAILED, nowNanos);
            retryOrFail(request, failure, nowNanos);
        } else {
            running.record(request, Result.ANSWERED, nowNanos);
            finish(request, answer, nowNanos);
        }
    }

    private void retryOrFail(PendingRequest request, RequestOutcome.Failure failure, long nowNanos) {
        CallEvent reason = RetryPolicy.reasonFor(failure);
        if (reason != null) {
            repeat(request, reason, nowNanos);
        }
        if (request.attempts != null && RetryPolicy.awaitsOthers(request, failure)) {
            request.attempts.failed(request.replica(), failure);
            supersede(request, nowNanos);
            endAbandoned(request, nowNanos);
        } else if (request.remainingNanos(nowNanos) <= 0) {
            // The handler's own calls time out together with this one, and their failure may arrive before the timer.
            finish(request, new RequestOutcome.Expired(deployment, request.timeout(), failure.begun()), nowNanos);
        } else {
            finish(request, failure, nowNanos);
        }
    }

    private void finish(PendingRequest request, RequestOutcome outcome, long nowNanos) {
        request.move(Stage.RUNNING, Stage.ENDED);
        unschedule(request);
        leaveReplica(request);
        if (outcome instanceof RequestOutcome.Completed) {
            meter.completed(nowNanos);
        } else {
            meter.failed(nowNanos);
        }
        answer(request, outcome, nowNanos);
        trimIfEmpty();
    }

    private void answer(PendingRequest request, RequestOutcome last, long nowNanos) {
        RequestOutcome outcome = last;
        if (request.attempts != null) {
            outcome = request.attempts.overall(last);
            for (PendingRequest loser : request.others()) {
                if (loser.isRunning() && loser.id < request.id && !(last instanceof RequestOutcome.Cancelled)) {
                    running.record(loser, Result.UNANSWERED, nowNanos);
                }
                supersede(loser, nowNanos);
            }
        }
        unanswered--;
        long took = request.waitedNanos(nowNanos);
        long waited = request.waitNanos == PendingRequest.WAITS ? took : request.waitNanos;
        listener.answered(request.context(), outcome, waited, took);
        request.answer(outcome);
    }

    private void endAbandoned(PendingRequest request, long nowNanos) {
        request.move(Stage.ABANDONED, Stage.ENDED);
        unschedule(request);
        leaveReplica(request);
        if (request.isSuperseded) {
            meter.superseded(nowNanos, true);
        } else if (request.isStreaming) {
            streaming--;
            meter.completed(nowNanos);
        } else {
            meter.failed(nowNanos);
        }
        trimIfEmpty();
    }

    private void schedule(PendingRequest request, long dueNanos) {
        unschedule(request);
        request.dueNanos = dueNanos;
        dueTimes.add(request);
    }

    /** A request that is being expired has no due time. */
    private void unschedule(PendingRequest request) {
        if (request.duePlace >= 0) {
            dueTimes.remove(request);
        }
    }

    private void leaveReplica(PendingRequest request) {
        assigned.remove(request.id);
        request.replica().release();
        request.replica = null;
    }

    /** Releases memory when the handle is idle. */
    private void trimIfEmpty() {
        if (peak > TRIMMED_ABOVE && waiting.size() + assigned.size() == 0) {
            assigned = new HashMap<>();
            dueTimes.trim();
            peak = 0;
        }
    }
}
