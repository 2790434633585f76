package io.swell.controller.autoscaling.adaptive;

/**
 * Estimates the slots that arriving requests will need one cold start from now, without any reserve: arrivals per second times service
 * time. Unlike {@link Demand} it ignores the queue, which comes and goes all the time when the reserve is small.
 *
 * <pre>
 * level    max(m + rise × (60 s + C), f - 2 √f)
 *          m: mean over 60 s; rise: its growth per second over five minutes, if it grows; C: cold start;
 *          f: mean over 10 s, which counts where chance does not explain it
 * </pre>
 *
 * A trend over a shorter time would multiply the noise of m by the start of a node.
 */
final class OfferedLoad {

    private static final double FAST_SECONDS = 10;
    private static final double MEAN_SECONDS = 60;
    private static final double TREND_SECONDS = 300;
    private static final double CHANCE_DEVIATIONS = 2;

    /** Short, so that requests that get heavier count within minutes. */
    private static final double SERVICE_MEMORY_SECONDS = 600;

    private static final double ENOUGH_ENDED = 20;

    private double age;
    private double busySeconds;
    private double ended;
    private double fast;
    private double mean;
    private double meanOfMean;

    /**
     * Returns the level.
     *
     * @param usualServiceSeconds counts while few requests have ended
     */
    double observe(Interval interval, double usualServiceSeconds, double coldStart) {
        double seconds = interval.seconds();
        age += seconds;
        double kept = 1 - weight(seconds, SERVICE_MEMORY_SECONDS);
        busySeconds = busySeconds * kept + interval.running() / interval.weight() * seconds;
        ended = ended * kept + interval.ended();
        double offered = interval.weight()
                * interval.arrivals()
                / seconds
                * (ended > ENOUGH_ENDED ? busySeconds / ended : usualServiceSeconds);
        fast += (offered - fast) * weight(seconds, FAST_SECONDS);
        mean += (offered - mean) * weight(seconds, MEAN_SECONDS);
        meanOfMean += (mean - meanOfMean) * weight(seconds, TREND_SECONDS);
        double rise = Math.max(0, mean - meanOfMean) / TREND_SECONDS;
        return Math.max(
                Math.max(0, mean + rise * (MEAN_SECONDS + coldStart)),
                fast - CHANCE_DEVIATIONS * Math.sqrt(Math.max(0, fast)));
    }

    private double weight(double seconds, double memory) {
        return Math.min(1, seconds / Math.min(age, memory));
    }
}
