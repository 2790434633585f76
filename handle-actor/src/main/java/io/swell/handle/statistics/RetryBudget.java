package io.swell.handle.statistics;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * Limits the retries and hedges of one process to a share of its calls in the last ten seconds, plus ten a second, so that they
 * cannot multiply an overload. Thread-safe.
 */
public final class RetryBudget {

    private static final int SECONDS = 10;

    /** Lets a process with few calls retry at all. */
    private static final int FREE_PER_SECOND = 10;

    private final LongAdder newCalls = new LongAdder();

    /** By second, as rings: the present second and the ten before it. */
    private final int[] calls = new int[SECONDS + 1];

    private final int[] retries = new int[SECONDS + 1];
    private volatile long second = Long.MIN_VALUE;

    /** Counts a call. Takes a lock only once a second. */
    public void deposit(long nowNanos) {
        if (secondOf(nowNanos) > second) {
            advance(nowNanos);
        }
        newCalls.increment();
    }

    /** Counts a retry if the budget has room for it. A share of 0 allows none. */
    public synchronized boolean withdraw(double share, long nowNanos) {
        advance(nowNanos);
        double allowed = share * Arrays.stream(calls).sum() + FREE_PER_SECOND * SECONDS;
        if (share == 0 || Arrays.stream(retries).sum() + 1 > allowed) {
            return false;
        }
        retries[index(second)]++;
        return true;
    }

    private synchronized void advance(long nowNanos) {
        calls[index(second)] += (int) newCalls.sumThenReset();
        long now = secondOf(nowNanos);
        for (long begun = Math.max(second + 1, now - SECONDS); begun <= now; begun++) {
            calls[index(begun)] = 0;
            retries[index(begun)] = 0;
        }
        second = Math.max(second, now);
    }

    private static int index(long second) {
        return Math.floorMod(second, SECONDS + 1);
    }

    private static long secondOf(long nanos) {
        return Math.floorDiv(nanos, 1_000_000_000L);
    }
}
