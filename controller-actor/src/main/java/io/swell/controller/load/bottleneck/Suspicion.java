package io.swell.controller.load.bottleneck;

import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Window;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to test for a bottleneck although there is no {@link Evidence} of one. There are two signs:
 *
 * <ul>
 *   <li>The load has stood still for a while, as a queue or as a constant concurrency: a backlog, or callers in a loop. Such load waits for
 *       its answers, and looks the same with and without a bottleneck.
 *   <li>Concurrency has grown, however slowly, and throughput has not followed. This catches an overload while the policy still adds
 *       replicas. With the first sign alone, open overload in {@code bench/run bottlenecks} takes up to four times the replicas.
 * </ul>
 */
final class Suspicion {

    /** After requests got heavier, their number at once settles within about this time. */
    private static final double SETTLING_SECONDS = 60;

    /** Load that has waited for answers for so long is tried once, also without a lighter time to compare with. */
    private static final double PINNED_SECONDS = 35;

    private static final double WARM_UP_SECONDS = 300;

    /** Such a slowdown is suspect with any load, such as callers that pause between their calls. */
    private static final double GROSS_SLOWDOWN = 10;

    /** The latest time at which more requests at once still brought more answers; null before the first. */
    private @Nullable Window healthy;

    private double settlingSeconds;
    private double saturatedSeconds;
    private double quietSeconds;

    /** Noise can refute a true suspicion, so a queue that stays is tried again, ever more seldom. */
    private double retrySeconds = PINNED_SECONDS;

    /** The latest time in which an experiment found no bottleneck; null before the first. */
    private @Nullable Window cleared;

    private int steadyOngoing;
    private long steadySinceMicros;
    private double steadySeconds;

    /** Callers in a loop keep the ongoing requests constant. With random arrivals they vary by their square root. */
    void watch(Totals now) {
        int ongoing = now.queued() + now.working();
        if (Math.abs(ongoing - steadyOngoing) > Math.sqrt(steadyOngoing) / 2) {
            steadyOngoing = ongoing;
            steadySinceMicros = now.atMicros();
        }
        steadySeconds = (now.atMicros() - steadySinceMicros) / 1e6;
    }

    /** Answers that fall although no fewer requests run show that requests got heavier. */
    void watch(Window latest, boolean isGrowing) {
        saturatedSeconds = latest.isSaturated() && !isGrowing ? saturatedSeconds + latest.seconds() : 0;
        quietSeconds = Math.max(0, quietSeconds - latest.seconds());
        boolean gotHeavier = healthy != null && latest.atOnce() >= healthy.atOnce() && latest.fellBelow(0.7, healthy);
        settlingSeconds = gotHeavier ? SETTLING_SECONDS : Math.max(0, settlingSeconds - latest.seconds());
    }

    boolean arises(Window present) {
        boolean waitsForAnswers = present.isSaturated() || steadySeconds >= 0.75 * present.seconds();
        if (healthy == null) {
            healthy = present;
        }
        Finding finding = new Finding(healthy, present);

        if (quietSeconds > 0) {
            healthy = present;
            return false;
        }
        double pinnedSeconds = present.hasQueue() ? saturatedSeconds : steadySeconds;
        if (saturatedSeconds >= Math.max(retrySeconds, 0.75 * present.seconds())
                || (pinnedSeconds >= Math.max(PINNED_SECONDS, 0.75 * present.seconds()) && isUntested(present))) {
            return true;
        }
        if (settlingSeconds == 0 && finding.isCertain(waitsForAnswers ? 1 : GROSS_SLOWDOWN)) {
            return true;
        }
        if (settlingSeconds > 0 || present.work() <= healthy.work() || present.atOnce() < healthy.atOnce()) {
            healthy = present;
        }
        return false;
    }

    private boolean isUntested(Window present) {
        return cleared == null
                || present.atOnce() >= Finding.LEAST_RISE * cleared.atOnce()
                || present.work() >= Finding.LEAST_RISE * cleared.work();
    }

    /**
     * An experiment has shown that this time was healthy.
     *
     * @param addsReplicas whether it had held replicas back; those that start now may have to warm up
     */
    void refute(Window time, boolean addsReplicas) {
        quietSeconds = addsReplicas ? WARM_UP_SECONDS : 0;
        retrySeconds = addsReplicas ? PINNED_SECONDS : 2 * retrySeconds;
        saturatedSeconds = 0;
        healthy = time;
        cleared = time;
    }
}
