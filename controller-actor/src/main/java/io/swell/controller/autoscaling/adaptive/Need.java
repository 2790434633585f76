package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.WholeReplicas;
import java.util.Locale;

/**
 * The sum behind a decision, in replicas; {@link AdaptiveSizing} defines its terms.
 *
 * @param rate requests per second; 0 if they do not account for the load
 */
record Need(double rate, double load, double rise, double catchUp, double reserve) {

    static final Need NONE = new Need(0, 0, 0, 0, 0);

    double sum() {
        return load + rise + catchUp + reserve;
    }

    int replicas() {
        return Math.max(1, WholeReplicas.up(sum()));
    }

    /** The reserve takes the rounding errors, so that the printed terms add up to the printed result. */
    String words(String unit) {
        long ofLoad = Math.round(10 * load);
        long withRise = Math.round(10 * (load + rise));
        long withQueue = Math.round(10 * (load + rise + catchUp));
        long all = Math.max(Math.round(10 * sum()), replicas() > 1 ? 10L * replicas() - 9 : 0);
        return (rate < 0.05 ? "" : perSecond(unit) + " need ")
                + (ofLoad == 0 ? "under 0.1" : tenths(ofLoad)) + " busy"
                + (withRise > ofLoad ? " + " + tenths(withRise - ofLoad) + " trend" : "")
                + (withQueue > withRise ? " + " + tenths(withQueue - withRise) + " queue" : "")
                + (all > withQueue ? " + " + tenths(all - withQueue) + " reserve" : "");
    }

    String perSecond(String unit) {
        return String.format(Locale.ROOT, rate < 10 ? "%.1f" : "%,.0f", rate) + " " + unit + "s/s";
    }

    private static String tenths(long tenths) {
        return tenths / 10 + "." + tenths % 10;
    }
}
