package io.swell.simulator.replay;

import io.swell.shared.config.DeploymentConfig;
import io.swell.simulator.Conditions;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Rates how reliable the results of a replay are. The measure is how near the present settings, replayed, come to what really
 * happened: the answer about other settings is about as far off.
 *
 * @param level {@link #GOOD}, {@link #ROUGH} or {@link #NONE}
 * @param sentence for people
 */
public record Trust(String level, String sentence) {

    public static final String GOOD = "good";
    public static final String ROUGH = "rough";

    /** No figures about other settings should be shown. */
    public static final String NONE = "none";

    private static final int FEWEST_SECONDS = 90;
    private static final int FEWEST_REQUESTS = 100;

    /** About twice the difference between two real runs of the same requests. */
    private static final double GOOD_LATE = 0.015;

    private static final double GOOD_COST = 0.05;

    /** If the real share of late requests is this far from every draw, the model misses a cause. */
    private static final double USELESS_LATE = 0.05;

    /** The same for the cost. */
    private static final double USELESS_COST = 0.25;

    private static final String FAR_OFF = "Far off";

    /**
     * Judges the replay of the present settings.
     *
     * @param ranLate null if it was not measured
     * @param isUnchanged whether the deployment is known to have had these settings all the time
     */
    static Trust of(
            PastLoad load, Estimate replayed, @Nullable Double ranCost, @Nullable Double ranLate, boolean isUnchanged) {
        if (ranCost == null) {
            return say(
                    ROUGH, "Unchecked: this load does not say how many replicas ran and how many requests were late.");
        }
        if (load.seconds() < FEWEST_SECONDS || load.requests() < FEWEST_REQUESTS) {
            return say(
                    NONE,
                    "Too little load to tell: %,d requests in %,.0f s, and a replay needs %d requests and %d s.",
                    load.requests(),
                    load.seconds(),
                    FEWEST_REQUESTS,
                    FEWEST_SECONDS);
        }
        double costError = Math.abs(replayed.replicaSeconds() - ranCost) / Math.max(1, ranCost);
        String start =
                load.coldStart().isPresent() ? "" : "; no replica was seen starting, so starts take no time here";
        if (ranLate == null) {
            return say(
                    ROUGH,
                    "%s: the replay is %.0f %% off the real cost; real late requests are counted only with slo.wait%s.",
                    costError > USELESS_COST ? FAR_OFF : "Partly checked",
                    100 * costError,
                    start);
        }
        Estimate.Range range = replayed.lateRange();
        boolean missesLate = Math.max(ranLate - range.high(), range.low() - ranLate) > USELESS_LATE;
        if (isUnchanged && missesLate) {
            return say(
                    NONE,
                    "This load cannot tell: %.1f %% of the requests were late, but %.1f %% in the replay, which leaves out overloaded machines, full nodes, connection pools and overrides.",
                    100 * ranLate,
                    100 * replayed.late());
        }
        double lateError = Math.abs(replayed.late() - ranLate);
        boolean isGood = lateError <= GOOD_LATE && costError <= GOOD_COST && start.isEmpty();
        return say(
                isGood ? GOOD : ROUGH,
                "%s: the replay is %.1f points off the real late requests and %.0f %% off the real cost, so expect as much for other settings%s%s.",
                isGood ? "Close" : missesLate || costError > USELESS_COST ? FAR_OFF : "Rough",
                100 * lateError,
                100 * costError,
                isGood || isUnchanged ? "" : ", unless the deployment had other settings then",
                start);
    }

    /** A replay gives each request the time that it really took, however many run beside it. */
    static Trust atBottleneck(String diagnosis) {
        return new Trust(
                NONE,
                "This deployment has a bottleneck: " + diagnosis
                        + ". A replay would promise throughput that more replicas do not bring.");
    }

    /** The load of a server does not say how many connections its nodes have. */
    Trust given(DeploymentConfig config) {
        return config.isServer() && config.measuresSlots()
                ? new Trust(
                        level.equals(GOOD) ? ROUGH : level,
                        sentence + " A node is replayed with " + Conditions.POD_THREADS
                                + " threads and without its connection pool.")
                : this;
    }

    /** Whether figures about other settings mean anything. */
    public boolean allowsFigures() {
        return !level.equals(NONE);
    }

    /** Whether settings may be recommended: the error of a replay that is far off exceeds what they would gain. */
    public boolean allowsAdvice() {
        return allowsFigures() && !sentence.startsWith(FAR_OFF);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a dependency of its own
    private static Trust say(String level, String format, Object... values) {
        return new Trust(level, String.format(Locale.ROOT, format, values));
    }
}
