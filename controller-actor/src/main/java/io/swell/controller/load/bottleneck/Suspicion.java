package io.swell.controller.load.bottleneck;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Trial;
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

    /** Noise can refute a true suspicion, so a queue that stays is tried again after a pause. */
    private final Trial retries = new Trial(PINNED_SECONDS, Double.POSITIVE_INFINITY);

    /** The latest time at which more requests at once still brought more answers; null before the first. */
    private @Nullable ThroughputWindow healthy;

    /** The latest time in which an experiment found no bottleneck; null before the first. */
    private @Nullable ThroughputWindow cleared;

    private double quietSeconds;
    private int steadyOngoing;
    private long pinnedSinceMicros;
    private double pinnedSeconds;

    /** Callers in a loop keep the ongoing requests constant. With random arrivals they vary by their square root. */
    void watch(Totals now, boolean isGrowing) {
        int ongoing = now.queued() + now.working();
        boolean isSteady = Math.abs(ongoing - steadyOngoing) <= Math.sqrt(steadyOngoing) / 2;
        steadyOngoing = isSteady ? steadyOngoing : ongoing;
        pinnedSinceMicros = (now.isSaturated() ? isGrowing : !isSteady) ? now.atMicros() : pinnedSinceMicros;
        pinnedSeconds = (now.atMicros() - pinnedSinceMicros) / 1e6;
    }

    /** @param latest the part of the present that is new */
    boolean arises(ThroughputWindow present, ThroughputWindow latest) {
        retries.add(latest, false);
        healthy = healthy == null ? present : healthy;
        boolean gotHeavier = latest.atOnce() >= healthy.atOnce() && latest.fellBelow(0.7, healthy);
        quietSeconds = Math.max(gotHeavier ? SETTLING_SECONDS : 0, quietSeconds - latest.seconds());
        boolean isPinned = pinnedSeconds >= 0.75 * present.seconds();
        boolean standsStill = isPinned
                && pinnedSeconds >= PINNED_SECONDS
                && (isUntested(present) || (present.isSaturated() && retries.isDue()));
        boolean isSlower =
                new Finding(healthy, present).isCertain(isPinned || present.isSaturated() ? 1 : GROSS_SLOWDOWN);
        if (quietSeconds > 0 || present.work() <= healthy.work() || present.atOnce() < healthy.atOnce()) {
            healthy = present;
        }
        return quietSeconds == 0 && (standsStill || isSlower);
    }

    private boolean isUntested(ThroughputWindow present) {
        return cleared == null
                || present.atOnce() >= Finding.LEAST_RISE * cleared.atOnce()
                || present.work() >= Finding.LEAST_RISE * cleared.work();
    }

    /**
     * An experiment has shown that this time was healthy.
     *
     * @param addsReplicas whether it had held replicas back; those that start now may have to warm up
     */
    void refute(ThroughputWindow time, boolean addsReplicas) {
        quietSeconds = addsReplicas ? WARM_UP_SECONDS : 0;
        retries.hold(Trial.NONE);
        healthy = time;
        cleared = time;
    }
}
