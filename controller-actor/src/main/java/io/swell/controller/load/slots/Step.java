package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;

/**
 * About a second of a deployment's load.
 *
 * @param window between the two totals; saturated if the slots were full and calls waited
 */
public record Step(Totals from, Totals to, ThroughputWindow window) {

    /** For replicas with so many slots. */
    public static Step between(Totals from, Totals to, int slots) {
        boolean isFull = from.queued() > 0 && to.queued() > 0 && to.working() >= 0.8 * slots * to.replicas();
        return new Step(from, to, ThroughputWindow.between(from, to, isFull));
    }

    /**
     * Handles report only when a call begins or ends, so the time of long calls arrives in lumps, which would look like more calls than
     * slots. While most calls outlast a step, their number at its two ends is the better measure.
     */
    public ThroughputWindow evenedOut() {
        if (2 * (window.answers() + window.failures()) >= from.working()) {
            return window;
        }
        return new ThroughputWindow(
                window.seconds(),
                window.arrivals(),
                window.answers(),
                window.failures(),
                window.seconds() * (from.queued() + to.queued()) / 2,
                window.seconds() * (from.working() + to.working()) / 2,
                window.isSaturated());
    }

    /** As if calls had taken only this share of their time at the replicas. */
    public Step withWork(double share) {
        return share == 1
                ? this
                : new Step(
                        from,
                        to,
                        new ThroughputWindow(
                                window.seconds(),
                                window.arrivals(),
                                window.answers(),
                                window.failures(),
                                window.waitedSeconds(),
                                share * window.workedSeconds(),
                                window.isSaturated()));
    }

    /** Until the queue is gone at its present pace; infinite if it does not shrink. */
    double drainSeconds() {
        return window.seconds() * to.queued() / Math.max(0, from.queued() - to.queued());
    }
}
