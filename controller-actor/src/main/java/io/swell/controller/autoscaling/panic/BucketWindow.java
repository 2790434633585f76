package io.swell.controller.autoscaling.panic;

import java.util.Arrays;

/**
 * Measured values of the last {@code n} buckets of equal width, aligned to absolute time; values in one bucket add up.
 * The mean divides by the buckets with data, not by the length of the window, so a new window does not start too low.
 * Buckets without data at the end count neither in the sum nor in the divisor.
 *
 * <p>A value may come late by less than the window; the window may be read for a time before its last value.
 */
public final class BucketWindow {

    private static final long NEVER = Long.MIN_VALUE;

    private final long bucketMicros;
    private final double[] sums;
    private double total;
    private long first = NEVER;
    private long last = NEVER;

    /** A window of {@code windowMicros}, rounded up to whole buckets. */
    public BucketWindow(long windowMicros, long bucketMicros) {
        this.bucketMicros = bucketMicros;
        this.sums = new double[bucketsOf(windowMicros)];
    }

    public void record(long atMicros, double value) {
        long bucket = bucketAt(atMicros);
        if (last == NEVER || bucket - last >= sums.length) {
            clear(bucket);
        } else if (bucket > last) {
            for (long skipped = last + 1; skipped <= bucket; skipped++) {
                total -= sums[slot(skipped)];
                sums[slot(skipped)] = 0;
            }
            last = bucket;
        } else if (last - bucket >= sums.length) {
            return;
        }
        first = Math.min(first, bucket);
        sums[slot(bucket)] += value;
        total += value;
    }

    /** Mean per bucket, rounded to six decimals; 0 once everything has left the window. */
    public double mean(long nowMicros) {
        long silent = silentBuckets(nowMicros);
        if (silent >= sums.length) {
            return 0;
        }
        return rounded(live(silent) / Math.min(last - first + 1, sums.length - silent));
    }

    /** Whether nothing was recorded for longer than the window. */
    public boolean isEmpty(long nowMicros) {
        return last == NEVER || bucketAt(nowMicros) - last > sums.length;
    }

    private double live(long silent) {
        double live = total;
        for (long gone = last - sums.length + 1; gone <= last - sums.length + silent; gone++) {
            live -= sums[slot(gone)];
        }
        return live;
    }

    private void clear(long bucket) {
        Arrays.fill(sums, 0);
        total = 0;
        first = bucket;
        last = bucket;
    }

    private int bucketsOf(long windowMicros) {
        return (int) Math.max(1, (windowMicros + bucketMicros - 1) / bucketMicros);
    }

    private long bucketAt(long micros) {
        return Math.floorDiv(micros, bucketMicros);
    }

    private long silentBuckets(long nowMicros) {
        return last == NEVER ? Long.MAX_VALUE : Math.max(0, bucketAt(nowMicros) - last);
    }

    private int slot(long bucket) {
        return (int) Math.floorMod(bucket, (long) sums.length);
    }

    /** To six decimals, half away from zero: enough for a load, and without floating-point errors. */
    private static double rounded(double value) {
        return Math.copySign(Math.floor(Math.abs(value) * 1e6 + 0.5) / 1e6, value);
    }
}
