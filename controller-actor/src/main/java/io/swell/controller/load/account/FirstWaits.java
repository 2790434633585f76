package io.swell.controller.load.account;

import io.swell.controller.load.throughput.Totals;

/** Finds the late requests that came before a deployment's first replica was ready. No scaling could have served them sooner. */
public final class FirstWaits {

    /** Arrivals are reported up to this much later. */
    private static final long REPORT_MICROS = 1_500_000;

    private static final long NEVER = Long.MAX_VALUE;

    private long firstMicros = NEVER;
    private long readyMicros = NEVER;
    private long early;
    private long ended;
    private long late;

    /** Takes in the totals. The deployment {@code isReady} if a replica runs, or none is meant to. */
    public void watch(Totals now, long allRejected, long allLate, boolean isReady) {
        long nowMicros = now.atMicros();
        long allEnded = now.answers() + now.failures() + allRejected;
        firstMicros = Math.min(firstMicros, nowMicros);
        readyMicros = Math.min(readyMicros, isReady ? nowMicros : NEVER);
        if (readyMicros > firstMicros && nowMicros - REPORT_MICROS <= readyMicros) {
            // What has waited since before the controller began is no arrival for it.
            early = Math.max(now.arrivals(), allEnded + now.queued() + now.working());
        }
        if (ended < early) {
            late = Math.min(early, allLate);
            ended = allEnded;
        }
    }

    /** So many of all late requests are not judged. */
    public long late() {
        return late;
    }
}
