package io.swell.controller.decision;

import io.swell.controller.load.WholeReplicas;
import io.swell.shared.config.AutoscalingConfig;

/**
 * Turns what a policy wants into whole replicas, and goes only a part of the way there where a factor says so.
 *
 * <pre>
 * running = 0:  n = ceil(desired)
 * otherwise:    n = ceil(running + factor × (desired - running))
 *               n - 1 if a whole replica less is desired but n would still be running
 * </pre>
 *
 * @param up {@code upscaling-factor}
 * @param down {@code downscaling-factor}
 */
record ScalingFactors(double up, double down) {

    static ScalingFactors of(AutoscalingConfig config) {
        return new ScalingFactors(config.upscalingFactor(), config.downscalingFactor());
    }

    /**
     * The next number of replicas. While replicas start or drain, the way from the running ones could lead away from what
     * is desired, as seen from the target: it ends at the nearest number between the two.
     */
    int next(double desired, int running, int target) {
        int next = next(desired, running);
        if (running == target) {
            return next;
        }
        int whole = WholeReplicas.up(desired);
        if (whole > target) {
            int atLeast = Math.max(next, target);
            return running > whole ? Math.min(atLeast, whole) : atLeast;
        }
        int atMost = Math.min(next, target);
        return running < whole || whole == target ? Math.max(atMost, whole) : atMost;
    }

    int next(double desired, int running) {
        int whole = WholeReplicas.up(desired);
        if (running == 0) {
            return whole;
        }
        double missing = desired - running;
        int next = WholeReplicas.up(running + (missing > 0 ? up : down) * missing);
        return Math.max(0, next == running && whole < running ? next - 1 : next);
    }

    /** Replicas for the first request of a deployment that has none. */
    int first() {
        return WholeReplicas.up(up);
    }
}
