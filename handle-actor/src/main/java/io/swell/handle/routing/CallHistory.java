package io.swell.handle.routing;

import java.util.function.Consumer;

/** What one process has learned from its recent calls to a deployment. Shared by its handles, on several threads. */
public final class CallHistory {

    private final RetryBudget budget = new RetryBudget();
    private final ResponseTimes times = new ResponseTimes();
    private volatile long reviewedSecond = Long.MIN_VALUE;
    private volatile boolean hasOutliers;

    RetryBudget budget() {
        return budget;
    }

    ResponseTimes times() {
        return times;
    }

    /** Whether a replica was avoided at the last review. */
    boolean hasOutliers() {
        return hasOutliers;
    }

    /** Updates percentiles and outliers, at most once a second. Calls trigger it, so that an idle deployment needs no timer. */
    void reviewIfDue(RunningReplicas running, long nowNanos, Consumer<CallEvent> events) {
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
        times.review(running.limits().routing().hedgePercentile());
        if (running.avoidsOutliers()) {
            Outliers.review(running.replicas(), nowNanos, events);
        }
        hasOutliers = running.avoidsOutliers()
                && running.replicas().stream()
                        .anyMatch(replica -> replica.score().isAvoided(nowNanos));
    }
}
