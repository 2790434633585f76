package io.swell.controller.autoscaling.adaptive;

import java.nio.ByteBuffer;
import java.util.Locale;

/**
 * Compares the share of requests that really were late with the share that {@code slo.violations} allows. The promise is judged over
 * about a day. The last three hours are counted too, so that a calm day does not hide that the load has changed.
 */
final class Allowance {

    static final int SAVED_BYTES = 4 * Float.BYTES;

    private static final double DAY_SECONDS = 86_400;
    private static final double RECENT_SECONDS = 10_800;

    /** So few late requests may be chance. A deployment with few requests can therefore neither prove nor break much. */
    static final double BY_CHANCE = 10;

    private final double promisedShare;
    private double arrivals;
    private double late;
    private double recentArrivals;
    private double recentLate;

    Allowance(double promisedShare) {
        this.promisedShare = promisedShare;
    }

    void observe(Interval interval) {
        double kept = Math.exp(-interval.seconds() / DAY_SECONDS);
        arrivals = arrivals * kept + interval.arrivals();
        late = late * kept + interval.late();
        kept = Math.exp(-interval.seconds() / RECENT_SECONDS);
        recentArrivals = recentArrivals * kept + interval.arrivals();
        recentLate = recentLate * kept + interval.late();
    }

    /** The share of the day's allowance that is used up. Infinite without requests. */
    double spentOfDay() {
        return (late + BY_CHANCE) / arrivals / promisedShare;
    }

    /** The same of the last hours, and 0 without requests. */
    double spentRecently() {
        return recentArrivals > 0 ? recentLate / recentArrivals / promisedShare : 0;
    }

    /** How the promise is broken, in words; empty while it is kept. */
    String breach() {
        return late <= promisedShare * arrivals + BY_CHANCE
                ? ""
                : String.format(
                        Locale.ROOT,
                        "misses its goal: %.2f %% waited longer than slo.wait in about the last day, %.2f %% may",
                        100 * late / Math.max(late, arrivals),
                        100 * promisedShare);
    }

    void save(ByteBuffer out) {
        out.putFloat((float) arrivals).putFloat((float) late);
        out.putFloat((float) recentArrivals).putFloat((float) recentLate);
    }

    void restore(ByteBuffer in) {
        arrivals = in.getFloat();
        late = in.getFloat();
        recentArrivals = in.getFloat();
        recentLate = in.getFloat();
    }
}
