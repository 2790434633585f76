package io.swell.replica.gate;

/**
 * The share of their allocations that the running jobs of one {@link JobKind} hold. The JVM counts only what a thread allocates, so all of
 * that counts as held until collections show that less survives. Pure; sizes are bytes.
 */
final class Survival {

    /** For which the highest share counts. */
    private static final long PEAK_NANOS = 10_000_000_000L;

    private double share = 1;
    private double peak;
    private long peakNanos;

    /** What jobs hold that have allocated so much. */
    long held(long allocated) {
        return (long) (share * (double) allocated);
    }

    /** Whether several collections have shown that. One may have been misled by old garbage. */
    boolean makesGarbage() {
        return share <= 0.25;
    }

    /** The share does not fall below a recent peak, since a collection may meet jobs that are just ending. */
    void isAtLeast(double least, long nowNanos) {
        if (least >= peak(nowNanos)) {
            peak = least;
            peakNanos = nowNanos;
            share = Math.max(share, least);
        }
    }

    /** It falls by halves, so that the jobs at most double at a time. */
    void isAtMost(double most, long nowNanos) {
        share = Math.min(share, Math.max(peak(nowNanos), Math.max(most, share / 2)));
    }

    private double peak(long nowNanos) {
        return nowNanos - peakNanos > PEAK_NANOS ? 0 : peak;
    }
}
