package io.swell.handle.routing;

import java.util.Arrays;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/**
 * How long replicas have recently taken to answer, without the wait for a slot: a histogram with four buckets per doubling.
 * Percentiles are as of the last {@link #review}, and 0 until enough is known. Thread-safe.
 */
final class ResponseTimes {

    /** Fewer answers have no 95th percentile. */
    private static final int FEWEST = 20;

    /** Above this many answers each review halves the counts, so that older answers fade. */
    private static final int REMEMBERED = 400;

    /** The buckets reach from 2^16 ns (66 µs) to 2^42 ns (73 min). */
    private static final int FIRST_EXPONENT = 16;

    private static final int BUCKETS = 4 * 26;

    private final AtomicIntegerArray counts = new AtomicIntegerArray(BUCKETS);
    private volatile long fastNanos;
    private volatile long medianNanos;
    private volatile long hedgeNanos;

    void add(long nanos) {
        long time = Math.max(nanos, 1L << FIRST_EXPONENT);
        int exponent = 63 - Long.numberOfLeadingZeros(time);
        int quarter = (int) (time >> (exponent - 2)) & 3;
        counts.incrementAndGet(Math.min(BUCKETS - 1, 4 * (exponent - FIRST_EXPONENT) + quarter));
    }

    /** Nine of ten answers take at least this long. */
    long fastNanos() {
        return fastNanos;
    }

    long medianNanos() {
        return medianNanos;
    }

    /** Rounded up, so that no more requests exceed it than the percentile allows; 0 for no hedging. */
    long hedgeNanos() {
        return hedgeNanos;
    }

    /** Computes the percentiles. One thread at a time. */
    void review(OptionalInt hedgePercentile) {
        int[] seen = IntStream.range(0, BUCKETS).map(counts::get).toArray();
        long total = Arrays.stream(seen).sum();
        if (total < FEWEST) {
            return;
        }
        fastNanos = startOf(bucketOf(seen, total * 0.1));
        medianNanos = startOf(bucketOf(seen, total * 0.5) + 1);
        hedgeNanos =
                hedgePercentile.isEmpty() ? 0 : startOf(bucketOf(seen, total * hedgePercentile.getAsInt() / 100.0) + 1);
        if (total > REMEMBERED) {
            for (int bucket = 0; bucket < BUCKETS; bucket++) {
                counts.addAndGet(bucket, -(seen[bucket] + 1) / 2);
            }
        }
    }

    private static int bucketOf(int[] seen, double position) {
        int bucket = 0;
        long upToHere = seen[0];
        while (upToHere < position) {
            upToHere += seen[++bucket];
        }
        return bucket;
    }

    private static long startOf(int bucket) {
        return (4L + bucket % 4) << (FIRST_EXPONENT - 2 + bucket / 4);
    }
}
