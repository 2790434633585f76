package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;
import java.util.OptionalInt;

/**
 * Looks for contention whenever replicas go. Calls that wait for a lock from the first one on look like long calls, and a limited number of
 * callers never fills the slots. But then calls take longer in step with the replicas that go, and the throughput falls.
 */
final class ReplicaRemovals {

    private static final double PERIOD_SECONDS = 10;
    private static final int PERIOD_ANSWERS = 100;

    private ThroughputWindow before = ThroughputWindow.EMPTY;
    private ThroughputWindow period = ThroughputWindow.EMPTY;
    private int replicasBefore;
    private int replicas;

    /** That began before the latest removal, and have not ended. */
    private double earlierCalls;

    /** Returns the concurrency of a replica before a removal, once that has turned out to give the full throughput. */
    OptionalInt observe(ThroughputWindow latest, int replicasNow) {
        if (replicasNow < replicas) {
            before = replicas < replicasBefore ? before : before.plus(period);
            period = ThroughputWindow.EMPTY;
            earlierCalls = latest.atOnce();
        }
        replicasBefore = replicasNow > replicas ? replicasNow : replicasBefore;
        replicas = replicasNow;
        period = earlierCalls > 0 ? period : period.plus(latest);
        earlierCalls -= (double) latest.ended();
        if (period.seconds() < PERIOD_SECONDS || !period.hasTurnedOver(PERIOD_ANSWERS)) {
            return OptionalInt.empty();
        }
        OptionalInt enough = isContended()
                ? OptionalInt.of((int) Math.round(before.atOnce() / replicasBefore))
                : OptionalInt.empty();
        before = period;
        replicasBefore = replicas;
        period = ThroughputWindow.EMPTY;
        return enough;
    }

    private boolean isContended() {
        double removed = Math.log((double) replicasBefore / replicas);
        double lost = Math.log(before.rate() / period.rate());
        double slower = Math.log(period.work() / before.work());
        return Math.abs(slower - removed) < removed / 2
                && lost > slower / 3
                && slower > Math.max(Math.log(MeasuredSlots.MARGIN), 2 * before.noise(period));
    }
}
