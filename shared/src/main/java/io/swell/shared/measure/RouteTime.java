package io.swell.shared.measure;

import io.swell.shared.load.RouteUse;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/**
 * How long the requests of one route usually take, without their known waits. Thread-safe.
 *
 * <p>It keeps the mean and the longest time of each period, and takes the median of the periods. So a route may have a wide spread, while
 * neither a cold start nor a bad minute counts as usual.
 */
final class RouteTime {

    /** Of a period. With more, its longest time would be that of a rare accident. */
    private static final int MOST_SAMPLES = 200;

    private static final int FEWEST_SAMPLES = 20;

    /** The first periods are short, so that a new JVM judges soon. In the end all of them cover an hour. */
    private static final int PERIODS = 31;

    private static final int LONGEST_PERIOD_SECONDS = 120;

    /** Most requests must be overdue for this long to become the usual ones. */
    private static final int CHANGE_SECONDS = 3_600;

    private final long[] means = new long[PERIODS];
    private final long[] longests = new long[PERIODS];
    private final LongAdder recent = new LongAdder();
    private final LongAccumulator shortestNanos = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private int periods;
    private int changedSeconds;

    private volatile long usualNanos;
    private volatile long longestUsualNanos;

    private volatile boolean hasEnough;

    private int samples;
    private int overdue;
    private int seconds;
    private long sumNanos;
    private long longestNanos;

    /** By how much a request has exceeded the usual time; 0 unless it is overdue. */
    long excessOf(long nanos) {
        return RouteUse.isOverdue((double) nanos, (double) longestUsualNanos) ? nanos - usualNanos : 0;
    }

    /** Counts a request for {@link #take}. */
    void count(long nanos) {
        shortestNanos.accumulate(nanos);
        recent.increment();
    }

    /** The requests since the previous call; empty without any. */
    Optional<RouteUse> take(String name) {
        long requests = recent.sumThenReset();
        long shortest = shortestNanos.getThenReset();
        return requests == 0 || shortest == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(new RouteUse(name, requests, shortest / 1e9, usualNanos / 1e9, longestUsualNanos / 1e9));
    }

    long usualNanos() {
        return usualNanos;
    }

    /** Also known before the first period has ended; 0 before the first request. */
    synchronized long longestUsualNanos() {
        return periods == 0 ? longestNanos : longestUsualNanos;
    }

    void add(long nanos, boolean isOverdue) {
        if (!hasEnough) { // so a busy route seldom takes the lock
            synchronized (this) {
                samples++;
                hasEnough = samples >= MOST_SAMPLES;
                overdue += isOverdue ? 1 : 0;
                sumNanos += nanos;
                longestNanos = Math.max(longestNanos, nanos);
            }
        }
    }

    synchronized void skip(int idleSeconds) {
        seconds += idleSeconds;
    }

    synchronized void everySecond() {
        seconds++;
        if (samples < FEWEST_SAMPLES || seconds < Math.min(LONGEST_PERIOD_SECONDS, 2 * periods)) {
            return;
        }
        // The pause before the first requests of a day does not show that they have changed.
        changedSeconds = 2 * overdue > samples ? changedSeconds + Math.min(seconds, CHANGE_SECONDS / 4) : 0;
        if (changedSeconds >= CHANGE_SECONDS) {
            periods = 0;
            changedSeconds = 0;
        }
        if (changedSeconds == 0) {
            means[periods % PERIODS] = sumNanos / samples;
            longests[periods % PERIODS] = longestNanos;
            periods++;
            usualNanos = medianOf(means);
            longestUsualNanos = medianOf(longests);
        }
        samples = 0;
        hasEnough = false;
        overdue = 0;
        seconds = 0;
        sumNanos = 0;
        longestNanos = 0;
    }

    private long medianOf(long[] ofPeriods) {
        long[] sorted = Arrays.copyOf(ofPeriods, Math.min(PERIODS, periods));
        Arrays.sort(sorted);
        return sorted[(sorted.length - 1) / 2];
    }
}
