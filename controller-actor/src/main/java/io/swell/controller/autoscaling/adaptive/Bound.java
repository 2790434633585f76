package io.swell.controller.autoscaling.adaptive;

/**
 * What a rule says about a number of replicas, and why.
 *
 * @param <R> the type of its reason
 */
public record Bound<R>(int least, int most, boolean isHold, R reason) {

    public static <R> Bound<R> floor(int least, R reason) {
        return new Bound<>(least, Integer.MAX_VALUE, false, reason);
    }

    public static <R> Bound<R> ceiling(int most, R reason) {
        return new Bound<>(0, most, false, reason);
    }

    /** Sets the number, and gives its reason even if the number was that already. */
    public static <R> Bound<R> hold(int replicas, R reason) {
        return new Bound<>(replicas, replicas, true, reason);
    }

    public int apply(int replicas) {
        return Math.max(least, Math.min(most, replicas));
    }
}
