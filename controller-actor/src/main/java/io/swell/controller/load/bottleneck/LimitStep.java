package io.swell.controller.load.bottleneck;

import io.swell.controller.load.throughput.Window;

/**
 * Measures a deployment under one limit on its concurrency. It is the step of every experiment, whether that limits replicas or slots.
 * Windows count once the limit is in effect, and the requests of the time before have ended.
 */
final class LimitStep {

    private final double concurrency;
    private double settledSeconds;
    private Window measured = Window.EMPTY;

    /** @param concurrency that the limit allows, over all replicas */
    LimitStep(double concurrency) {
        this.concurrency = concurrency;
    }

    /**
     * Takes in a window, and returns whether it counts.
     *
     * @param awaitsReplicas whether replicas of this step have not started yet
     * @param callSeconds how long a request takes
     */
    boolean add(Window window, boolean awaitsReplicas, double callSeconds) {
        if (window.hasQueue() && (awaitsReplicas || window.atOnce() > 1.1 * concurrency)) {
            settledSeconds = 0;
            return false;
        }
        boolean counts = settledSeconds >= Math.max(1, callSeconds);
        settledSeconds += window.seconds();
        measured = counts ? measured.plus(window) : measured;
        return counts;
    }

    Window measured() {
        return measured;
    }
}
