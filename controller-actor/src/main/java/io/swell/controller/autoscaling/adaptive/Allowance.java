package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.throughput.MeasuredText;
import java.nio.ByteBuffer;
import java.util.Locale;

/** Compares the share of requests that were late in about the last day with the share that {@code slo.violations} allows. */
final class Allowance {

    private static final double DAY_SECONDS = 86_400;

    /** At this age, what was measured counts half. */
    private static final double TRUST_SECONDS = 3_600;

    /** The share of the allowed late requests that calls for no reserve. */
    private static final double FREELY_SPENT = 0.25;

    /** So few late requests may be chance. A deployment with few requests can therefore neither prove nor break much. */
    private static final double BY_CHANCE = 10;

    private static final double MOST_SPARE_REPLICAS = 4;

    private double arrivals;
    private double late;

    /** Of the late requests, those of stalls and of full callees. They are reported, but no reserve would have saved them. */
    private double incurable;

    void observe(Interval interval, boolean isIncurable) {
        double kept = Math.max(0, 1 - interval.seconds() / DAY_SECONDS);
        arrivals = arrivals * kept + interval.arrivals();
        late = late * kept + interval.late();
        incurable = incurable * kept + (isIncurable ? interval.late() : 0);
    }

    private double curable() {
        return Math.max(0, late - incurable);
    }

    /** The share of the full reserve that is needed, from 0 to 1. It begins at 1. */
    double caution(double allowed, double ageSeconds) {
        double trust = ageSeconds / (ageSeconds + TRUST_SECONDS);
        double spent = 1 - trust + trust * (curable() + BY_CHANCE) / Math.max(1, arrivals) / allowed;
        return Math.clamp((spent - FREELY_SPENT) / (1 - FREELY_SPENT), 0, 1);
    }

    /** None with half of the allowed late requests, two with all of them, and at most four. None in the first hour. */
    double spareReplicas(double allowed, double ageSeconds) {
        double spent = (curable() - Math.sqrt(curable())) / Math.max(1, allowedRequests(allowed));
        return ageSeconds < TRUST_SECONDS ? 0 : MOST_SPARE_REPLICAS * Math.clamp(spent - 0.5, 0, 1);
    }

    double allowedRequests(double allowed) {
        return allowed * arrivals;
    }

    /** Never in the first hour, which a single cold start can dominate. */
    boolean isBroken(double allowed, double ageSeconds) {
        return ageSeconds >= TRUST_SECONDS && late > allowed * arrivals + BY_CHANCE;
    }

    String words(double allowed, double ageSeconds) {
        if (arrivals + late == 0) {
            return "no arrival was counted yet";
        }
        return String.format(
                Locale.ROOT,
                "%.2f %% waited longer than slo.wait %s (goal %s)",
                100
                        * late
                        / Math.max(
                                1, Math.max(late, arrivals)), // late requests may have arrived before the count began
                ageSeconds < DAY_SECONDS ? "since the start" : "in about the last day",
                MeasuredText.percent(allowed));
    }

    void save(ByteBuffer out) {
        out.putFloat((float) arrivals).putFloat((float) late);
    }

    float savedIncurable() {
        return (float) incurable;
    }

    void restoreIncurable(float requests) {
        incurable = requests;
    }

    void restore(ByteBuffer in) {
        arrivals = in.getFloat();
        late = in.getFloat();
    }
}
