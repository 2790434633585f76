package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.WholeReplicas;
import io.swell.controller.load.account.ChainLoad.Held;

/**
 * The replicas for the calls that callers hold back. Those may never come, as when a cache answers the callers' requests. So nothing is
 * learned from them, and their replicas stay only while they could fill them. Times are in seconds.
 */
final class ExpectedCalls {

    /** Covers the time from a caller's queue until the calls show in the rate. */
    private final Hold underWay = new Hold(AdaptiveSizing.MOMENT_SECONDS);

    private Held held = Held.NONE;
    private double rate;
    private int wanted;

    void observe(Held latest, double seconds, double window) {
        rate += ((latest.arrivals() - held.arrivals()) / seconds - rate) * Math.min(1, seconds / window);
        rate = latest.calls() > 0 ? rate : 0;
        held = latest;
    }

    /** By how many calls a second the callers' queues grow. */
    double rate() {
        return Math.max(0, rate);
    }

    /** Takes in the need without and with them. Less than a replica starts none, or each short queue would start and stop one. */
    void size(Need without, Need with, double slots, int most, double now) {
        int started = with.sum() >= without.sum() + 1 ? with.replicas() : 0;
        double calls = held.expectedToDrain();
        int filled = calls > 0 ? WholeReplicas.up(without.sum() + calls / slots) : 0;
        wanted = Math.min(most, Math.max(started, Math.min(wanted, filled)));
        underWay.add(wanted, now);
    }

    int replicas() {
        return underWay.highest();
    }
}
