package io.swell.shared.load;

/**
 * How many requests waited how long. The buckets are the same in every process and version, so that histograms are merged by
 * adding their counts. {@link #quantile} is at most 11 % off between 1 ms and 17 minutes.
 */
public final class WaitHistogram {

    /** One bucket for waits below 1 ms, then four for each doubling. The last one also counts all longer waits. */
    public static final int BUCKETS = 1 + 4 * 20;

    /** The exponent of a float and the first two bits of its mantissa number the quarters of each doubling. */
    private static final int OTHER_BITS = 21;

    private static final int FIRST_QUARTER = Float.floatToRawIntBits(1) >>> OTHER_BITS;

    private final long[] counts = new long[BUCKETS];
    private long requests;

    /** Index of the bucket that counts a wait. */
    public static int bucket(long waitedNanos) {
        int quarter = (Float.floatToRawIntBits(waitedNanos / 1e6f) >>> OTHER_BITS) - FIRST_QUARTER;
        return Math.clamp(1 + quarter, 0, BUCKETS - 1);
    }

    /** Adds the counts of another histogram, from the first bucket on; the last ones may be missing. */
    public void add(int[] others) {
        for (int i = 0; i < others.length; i++) {
            counts[Math.min(i, BUCKETS - 1)] += others[i];
            requests += others[i];
        }
    }

    public long requests() {
        return requests;
    }

    /**
     * The wait in seconds that a share of the requests did not exceed; 0 if it was below 1 ms, or without requests.
     *
     * @param share such as 0.99
     */
    public double quantile(double share) {
        long rest = (long) Math.ceil(share * requests);
        int bucket = 0;
        while (bucket < BUCKETS - 1 && rest > counts[bucket]) {
            rest -= counts[bucket];
            bucket++;
        }
        if (bucket == 0) {
            return 0;
        }
        double start = startMillis(bucket);
        double end = startMillis(bucket + 1);
        return 2 * start * end / (start + end) / 1_000; // equally far from both, in percent
    }

    /** The shortest time that a bucket counts. */
    public static double startMillis(int bucket) {
        return bucket == 0 ? 0 : Float.intBitsToFloat((bucket - 1 + FIRST_QUARTER) << OTHER_BITS);
    }
}
