package io.swell.controller.load;

/**
 * Rounds to whole replicas without being misled by floating point: 63 requests at 0.7 each are 90.00000000000001
 * replicas, and 90 serve them.
 */
public final class WholeReplicas {

    /** Far above what rounding errors add up to, and far below any load that is worth a replica. */
    private static final double TOLERANCE = 1e-6;

    private WholeReplicas() {}

    /** Rounds up; at most {@link Integer#MAX_VALUE}. */
    public static int up(double replicas) {
        return (int) Math.ceil(replicas - TOLERANCE);
    }

    /** Rounds down. */
    public static int down(double replicas) {
        return (int) Math.floor(replicas + TOLERANCE);
    }
}
