package io.swell.controller.bottleneck;

import io.swell.controller.load.Totals;
import io.swell.controller.load.Window;

/**
 * Double-checks a suspected bottleneck that no {@link Experiment} has confirmed. Requests that get heavier just as replicas are added
 * look like a bottleneck, and go on looking like one while no replica is added. So from time to time nodes are bought for a third more
 * replicas: if throughput follows, the finding was wrong.
 */
final class Doubt {

    /** Tests come after 1, 5, 21 and 85 minutes, so that a real bottleneck buys few nodes before an operator has seen the alert. */
    private static final long FIRST_PAUSE_MICROS = 60_000_000;

    private static final int PAUSE_FACTOR = 4;

    /** A smaller rise of concurrency would let noise refute a real bottleneck. */
    private static final double LEAST_RISE = 1.2;

    private final Window found;
    private long pauseMicros = FIRST_PAUSE_MICROS;
    private long testMicros;
    private int admitted;

    /** @param found the time in which the deployment seemed to be at its limit */
    Doubt(Window found, long nowMicros) {
        this.found = found;
        this.testMicros = nowMicros + pauseMicros;
    }

    void watch(Totals now) {
        if (now.atMicros() >= testMicros) {
            admitted = now.replicas() + (now.replicas() + 2) / 3;
            pauseMicros *= PAUSE_FACTOR;
            testMicros = now.atMicros() + pauseMicros;
        }
    }

    /** Replicas that the latest test allows; 0 before the first. */
    int admitted() {
        return admitted;
    }

    boolean isRefutedBy(Window present) {
        return present.atOnce() >= LEAST_RISE * found.atOnce() && present.gainedOver(found);
    }
}
