package io.swell.controller.autoscaling.adaptive;

/**
 * The slots that arriving requests need, without any reserve: arrivals per second times service time. Unlike {@link Demand} it ignores
 * the queue, which comes and goes all the time when the reserve is small.
 *
 * <pre>
 * level    highest of two minutes of max(2 m - n, f - 3 √f)
 *          m: mean over a minute; n: mean of m, which removes its lag; f: mean over 10 s, which counts where chance does not explain it
 * </pre>
 */
final class OfferedLoad {

    private static final double FAST_SECONDS = 10;
    private static final double SLOW_SECONDS = 60;
    private static final double HELD_SECONDS = 120;
    private static final double CHANCE_DEVIATIONS = 3;

    /** Short, so that requests that get heavier count within minutes. */
    private static final double SERVICE_MEMORY_SECONDS = 600;

    private static final double ENOUGH_ENDED = 20;

    private final Peak peak = new Peak(HELD_SECONDS);
    private double age;
    private double busySeconds;
    private double ended;
    private double fast;
    private double mean;
    private double meanOfMean;

    /** @param usualServiceSeconds counts while few requests have ended */
    void observe(Interval interval, double usualServiceSeconds) {
        double seconds = interval.seconds();
        age += seconds;
        double kept = 1 - weight(seconds, SERVICE_MEMORY_SECONDS);
        busySeconds = busySeconds * kept + interval.running() * seconds;
        ended = ended * kept + interval.ended();
        double offered =
                interval.arrivals() / seconds * (ended > ENOUGH_ENDED ? busySeconds / ended : usualServiceSeconds);
        fast += (offered - fast) * weight(seconds, FAST_SECONDS);
        mean += (offered - mean) * weight(seconds, SLOW_SECONDS);
        meanOfMean += (mean - meanOfMean) * weight(seconds, SLOW_SECONDS);
        peak.observe(Math.max(2 * mean - meanOfMean, fast - CHANCE_DEVIATIONS * Math.sqrt(Math.max(0, fast))), seconds);
    }

    private double weight(double seconds, double memory) {
        return Math.min(1, seconds / Math.min(age, memory));
    }

    double level() {
        return peak.highest();
    }
}
