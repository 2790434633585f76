package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;

/**
 * A try of other slots, which shows whether calls wait for each other. Behind a full pool or a lock, the time of a call follows the
 * concurrency. Behind a dependency that is merely slow, it stays.
 *
 * @param before measured with the old slots, which were full
 * @param replicas that ran then
 */
record SlotChange(boolean isRaise, ThroughputWindow before, int replicas, ThroughputWindow after, int replicasAfter) {

    enum Verdict {
        CONTENDED,
        INDEPENDENT,
        /** The concurrency has hardly changed, or chance explains the times. */
        UNCLEAR
    }

    private static final double LEAST_CHANGE = Math.log(1.15);

    /** Calls are contended if this part of a change of concurrency went into their time, on a logarithmic scale. */
    private static final double INTO_TIME = 0.4;

    Verdict verdict() {
        double direction = isRaise ? 1 : -1;
        double change = direction * Math.log(after.atOnce() / replicasAfter / (before.atOnce() / replicas));
        double intoTime = direction * Math.log(after.work() / before.work());
        if (change < (isRaise ? 2 : 1) * LEAST_CHANGE) {
            return Verdict.UNCLEAR;
        }
        if (intoTime < INTO_TIME * change) {
            // A pool may be shared, so that further replicas have made up for the change.
            boolean hasTotalChanged = direction * Math.log(after.atOnce() / before.atOnce()) > change / 2;
            return hasTotalChanged ? Verdict.INDEPENDENT : Verdict.UNCLEAR;
        }
        return intoTime > before.noise(after) ? Verdict.CONTENDED : Verdict.UNCLEAR;
    }

    /** The time of a call at the lower of the two concurrencies. */
    double quickerSeconds() {
        return (isRaise ? before : after).work();
    }

    /** The concurrency of a replica that gives the full throughput (Little's law), if calls are contended. */
    double enough(double usualSeconds) {
        double quicker = quickerSeconds();
        // The usual time rests on more calls, but is too low if the dependency has become slower too.
        double seconds = quicker < 1.5 * usualSeconds ? Math.min(quicker, 1.1 * usualSeconds) : quicker;
        if (!isRaise) {
            return before.rate() / replicas * seconds;
        }
        double gain = after.rate() / replicasAfter / (before.rate() / replicas);
        return gain > 1 + before.noise(after) ? after.rate() / replicasAfter * seconds : before.atOnce() / replicas;
    }
}
