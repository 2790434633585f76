package io.swell.handle.choice;

import io.swell.handle.queue.Attempt;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.CallEvent;
import io.swell.handle.statistics.Outliers;
import io.swell.handle.statistics.ReplicaScore;
import io.swell.handle.statistics.ResponseTimes;
import io.swell.handle.statistics.RetryBudget;
import io.swell.handle.statistics.SlowStart;
import io.swell.shared.protocol.RequestOutcome;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Statistics of one process's recent calls to a deployment, for retries, hedging and avoiding bad replicas. Shared by its handles, on
 * several threads.
 */
public final class CallHistory {

    /** How an attempt ended at its replica. */
    public enum Result {
        ANSWERED,
        FAILED,
        TIMED_OUT,
        /** A later attempt was answered first. */
        OVERTAKEN
    }

    private final FillingBatch batch = new FillingBatch();
    private final RetryBudget budget = new RetryBudget();
    private final ResponseTimes times = new ResponseTimes();
    private final Overload overload = new Overload(times);
    private final SuspectShares suspects = new SuspectShares();
    private final EvenShares shares = new EvenShares();
    private final Outliers outliers = new Outliers();
    private List<ReplicaLoad> described = List.of();
    private volatile long reviewedSecond = Long.MIN_VALUE;
    private volatile boolean hasOutliers;
    private volatile boolean isOfActors;
    private volatile int mostSlots;

    /** For the directory's thread. */
    void noteSlots(int ofReplica) {
        int before = mostSlots;
        mostSlots = Math.max(before, ofReplica);
    }

    /** That a replica has ever had. So many calls may still run there after its measured slots were cut. */
    int mostSlots() {
        return mostSlots;
    }

    void noteActors() {
        isOfActors = true;
    }

    /** Whether a replica has told its pace. */
    boolean isOfActors() {
        return isOfActors;
    }

    FillingBatch batch() {
        return batch;
    }

    public SuspectShares suspects() {
        return suspects;
    }

    public EvenShares shares() {
        return shares;
    }

    public RetryBudget budget() {
        return budget;
    }

    public ResponseTimes times() {
        return times;
    }

    public Overload overload() {
        return overload;
    }

    /** Whether a replica was avoided at the last review. */
    boolean hasOutliers() {
        return hasOutliers;
    }

    /** Counts how an attempt ended at its replica: for a canary, the response times, overload and outliers. */
    public void record(Attempt attempt, Result result, long nowNanos) {
        record(attempt, result, attempt.call().size(), nowNanos);
    }

    /** The same for so many of its messages. */
    public void record(Attempt attempt, Result result, int messages, long nowNanos) {
        long took = nowNanos - attempt.sentNanos();
        ReplicaScore score = attempt.replica().score();
        if (result == Result.ANSWERED
                || result == Result.FAILED
                || !attempt.replica().isWarming()) {
            attempt.replica().ended(result != Result.ANSWERED, messages);
        }
        if (result != Result.ANSWERED) {
            attempt.replica().destination().failed();
        }
        switch (result) {
            case ANSWERED -> {
                // Only some actors have messages waiting in a window, which says nothing against them.
                long own = attempt.call().isMessage() ? attempt.serviceNanos(nowNanos) : took;
                score.answered(Outliers.isSlow(own, times.medianNanos()), messages);
                times.answered(own, nowNanos);
                suspects.outage.answered();
            }
            case FAILED -> {
                score.failed(times.answers(), messages);
                suspects.outage.failed(took);
            }
            case TIMED_OUT -> {
                score.unanswered();
                overload.timedOut(attempt, nowNanos);
            }
            case OVERTAKEN -> {
                score.unanswered();
                times.overtaken(took);
            }
        }
    }

    /** So many quick messages have ended at a local actor, without attempts. */
    public void recordQuick(ReplicaLoad replica, int messages, long eachNanos, long nowNanos) {
        replica.ended(false, messages);
        replica.score().answered(false, messages);
        times.answered(eachNanos, nowNanos);
        times.slotUsed(eachNanos);
        suspects.outage.answered();
    }

    /** An attempt has released its slot. Only warm replicas set the usual time. */
    public void slotUsed(Attempt attempt, long forNanos) {
        ReplicaLoad replica = attempt.replica();
        SlowStart start = replica.score().slowStart();
        if (start == null) {
            times.slotUsed(forNanos);
        } else {
            start.ended(
                    forNanos,
                    times.meanSlotNanos(),
                    replica.reserved() + 1,
                    attempt.outcome() instanceof RequestOutcome.Completed);
        }
    }

    /** The stream of an answered attempt has failed. */
    public void streamFailed(Attempt attempt) {
        attempt.replica().streamFailed();
        attempt.replica().destination().failed();
        attempt.replica().score().failed(times.answers());
    }

    /** Updates percentiles and outliers, at most once a second. Calls trigger it, so that an idle deployment needs no timer. */
    public void reviewIfDue(RunningReplicas running, long nowNanos, Consumer<CallEvent> events) {
        long second = Math.floorDiv(nowNanos, 1_000_000_000L);
        if (second > reviewedSecond) {
            review(running, second, nowNanos, events);
        }
    }

    private synchronized void review(RunningReplicas running, long second, long nowNanos, Consumer<CallEvent> events) {
        if (second <= reviewedSecond) {
            return;
        }
        reviewedSecond = second;
        List<ReplicaLoad> replicas = running.replicas();
        if (!described.isEmpty() && Collections.disjoint(new HashSet<>(described), replicas)) {
            times.forget();
            overload.forget();
        }
        described = replicas;
        times.review(running.limits().routing().hedgePercentile(), nowNanos);
        boolean compares = replicas.size() > 1 && running.limits().routing().avoidOutliers();
        if (compares) {
            outliers.review(replicas.stream().map(ReplicaLoad::score).toList(), nowNanos, events);
        } else {
            replicas.forEach(replica -> replica.score().beginSample());
        }
        hasOutliers = compares
                && replicas.stream().anyMatch(replica -> replica.score().isAvoided(nowNanos));
    }
}
