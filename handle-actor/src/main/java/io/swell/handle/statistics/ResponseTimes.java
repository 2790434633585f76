package io.swell.handle.statistics;

import io.swell.shared.load.WaitHistogram;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * How long the replicas have recently taken, without the wait for a slot. The time to the answer and the time in a slot differ
 * for streams and for callers that gave up. Figures are as of the last {@link #review}, and 0 while too little is known.
 * Percentiles are rounded up to the buckets of {@link WaitHistogram}. Thread-safe.
 */
public final class ResponseTimes {

    /** Fewer answers have no 95th percentile. */
    private static final int FEWEST = 20;

    /** Counts are halved above this many, and after each {@link #HALF_LIFE_NANOS}. */
    private static final int REMEMBERED = 400;

    private static final long HALF_LIFE_NANOS = Duration.ofMinutes(2).toNanos();

    /** The end of the last bucket: decades, yet small enough to be multiplied. */
    private static final long UNBOUNDED_NANOS = Long.MAX_VALUE / 8;

    private final int[] recent = new int[WaitHistogram.BUCKETS];

    /** The answers since {@link #slowNanos} last had enough of them. */
    private final int[] latest = new int[WaitHistogram.BUCKETS];

    private double slotsUsed;
    private double slotNanos;
    private long answers;
    private long answeredNanos;
    private long halvedNanos;

    private volatile long medianNanos;
    private volatile long slowNanos;
    private volatile long hedgeNanos;
    private volatile long meanSlotNanos;

    public synchronized void answered(long tookNanos, long nowNanos) {
        int bucket = WaitHistogram.bucket(tookNanos);
        recent[bucket]++;
        latest[bucket]++;
        answers++;
        answeredNanos = nowNanos;
    }

    /** A hedge was answered first. Without these attempts, the percentile would fall with each hedge. */
    public synchronized void overtaken(long afterNanos) {
        recent[WaitHistogram.bucket(afterNanos)]++;
    }

    public synchronized void slotUsed(long forNanos) {
        slotsUsed++;
        slotNanos += (double) forNanos;
    }

    /** All answers so far. */
    public synchronized long answers() {
        return answers;
    }

    public long medianNanos() {
        return medianNanos;
    }

    /** The 95th percentile of the latest answers only, so that it follows a change within seconds. */
    public long slowNanos() {
        return slowNanos;
    }

    /** 0 for no hedging. */
    public long hedgeNanos() {
        return hedgeNanos;
    }

    public long meanSlotNanos() {
        return meanSlotNanos;
    }

    /** Forgets {@link #slowNanos} if nothing has been answered since that time: it no longer describes the replicas. */
    public synchronized void doubtUnlessAnsweredSince(long sinceNanos) {
        if (answeredNanos - sinceNanos < 0) {
            Arrays.fill(latest, 0);
            slowNanos = 0;
        }
    }

    /** Forgets all, since the replicas are others now. */
    public synchronized void forget() {
        Arrays.fill(recent, 0);
        Arrays.fill(latest, 0);
        slotsUsed = 0;
        slotNanos = 0;
        slowNanos = 0;
    }

    public synchronized void review(OptionalInt hedgePercentile, long nowNanos) {
        long halfLives = meanSlotNanos == 0 ? 0 : (nowNanos - halvedNanos) / HALF_LIFE_NANOS;
        if (halfLives > 0 || meanSlotNanos == 0) {
            halve((int) Math.min(halfLives, Integer.SIZE - 1), nowNanos);
        }
        long count = sum(recent);
        medianNanos = count < FEWEST ? 0 : percentile(recent, 50);
        hedgeNanos = count < FEWEST || hedgePercentile.isEmpty() ? 0 : percentile(recent, hedgePercentile.getAsInt());
        meanSlotNanos = slotsUsed < 1 ? 0 : Math.max(1, Math.round(slotNanos / slotsUsed));
        if (count > REMEMBERED || slotsUsed > REMEMBERED) {
            halve(1, nowNanos);
        }
        if (sum(latest) >= FEWEST) {
            slowNanos = percentile(latest, 95);
            Arrays.fill(latest, 0);
        } else if (sum(latest) > 0) {
            slowNanos = Math.max(slowNanos, percentile(latest, 95));
        }
    }

    private void halve(int times, long nowNanos) {
        Arrays.setAll(recent, bucket -> recent[bucket] >> times);
        slotsUsed = Math.scalb(slotsUsed, -times);
        slotNanos = Math.scalb(slotNanos, -times);
        halvedNanos = nowNanos;
    }

    private static long percentile(int[] counts, int percent) {
        long rest = sum(counts) * percent / 100;
        int bucket = 0;
        while (rest >= counts[bucket]) {
            rest -= counts[bucket++];
        }
        return bucket == counts.length - 1 ? UNBOUNDED_NANOS : (long) (WaitHistogram.startMillis(bucket + 1) * 1e6);
    }

    private static long sum(int[] counts) {
        return Arrays.stream(counts).asLongStream().sum();
    }
}
