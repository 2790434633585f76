package io.swell.controller.load.slots;

import io.swell.shared.config.ReplicaHostSettings;

/**
 * Estimates how many calls fit into the heap. What a call holds is the change of the heap for a clear change of the concurrency. A change
 * at a level concurrency is someone else's, such as a cache or a neighbour: it leaves less for the calls, but cannot limit calls that hold
 * nothing.
 */
final class CallHeap {

    /**
     * A host at one time.
     *
     * @param fill share of its heap that was in use after the latest collection
     * @param calls of the deployment that ran there
     * @param replicas of the deployment there
     */
    record Reading(double fill, double calls, int replicas) {
        static final Reading NONE = new Reading(0, 0, 0);
    }

    /** Calls may always have this share of the heap. Taking it away would stop the service and hardly relieve the heap. */
    private static final double LEAST_SHARE = 0.1;

    /** Concurrency is level within the first factor, and has clearly changed beyond the second. */
    private static final double LEVEL = 1.15;

    private static final double CHANGED = 1.5;

    /** Garbage makes the heap vary by about this share, so a smaller change counts as none. */
    private static final double GARBAGE = 0.04;

    /** Of the earlier changes, with each new one. */
    private static final double KEPT = 0.7;

    private double level;

    /** The latest one at that level. */
    private Reading anchor = Reading.NONE;

    private Reading latest = Reading.NONE;

    /** The sums of a least-squares line through the changes, in which large ones weigh most. */
    private double products;

    private double squares;

    /** Calls hold no more than all of the heap that was in use of late. So an import that also slows them down is not taken for theirs. */
    private double mostPerCall = 1;

    /** @param seconds since the last reading */
    void observe(Reading now, double seconds) {
        mostPerCall = Math.min(
                mostPerCall * Math.pow(2, seconds / 60), now.fill() > 0 ? now.fill() / Math.max(1, now.calls()) : 1);
        double factor = (Math.max(now.calls(), level) + 2) / (Math.min(now.calls(), level) + 2);
        boolean isComparable = anchor.fill() > 0 && now.fill() > 0;
        if (isComparable && factor >= CHANGED) {
            double calls = now.calls() - anchor.calls();
            double fill = now.fill() - anchor.fill();
            products = KEPT * products + (Math.abs(fill) > GARBAGE ? calls * fill : 0);
            squares = KEPT * squares + calls * calls;
        }
        level = isComparable && factor < CHANGED ? level : now.calls();
        anchor = isComparable && factor < CHANGED && factor >= LEVEL ? anchor : now;
        latest = now;
    }

    /** For each replica, up to the limit of the heap that placement uses. */
    int slots() {
        if (products <= 0) {
            return Integer.MAX_VALUE;
        }
        double perCall = Math.min(products / squares, mostPerCall);
        double ofOthers = latest.fill() - perCall * latest.calls();
        double calls = Math.max(LEAST_SHARE, ReplicaHostSettings.FULL_HEAP - ofOthers) / perCall;
        return (int) Math.max(MeasuredSlots.FIRST, calls / Math.max(1, latest.replicas()));
    }
}
