package io.swell.controller.load.bottleneck;

import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Window;

/**
 * Double-checks a suspected bottleneck that no {@link Experiment} has confirmed. Heavier requests look the same, so it limits nothing
 * until more replicas have failed to raise the throughput.
 *
 * <p>Even then, requests may have got heavier just as those replicas came. So from time to time nodes are bought for a third more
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
    private int fewestReplicas;
    private long withFewestMicros;
    private boolean isTested;

    /**
     * @param found the time in which the deployment seemed to be at its limit
     * @param isTested whether it was added replicas that showed the limit
     */
    Doubt(Window found, Totals now, boolean isTested) {
        this.found = found;
        this.isTested = isTested;
        this.testMicros = now.atMicros() + pauseMicros;
        this.fewestReplicas = now.replicas();
        this.withFewestMicros = now.atMicros();
    }

    /** @param present has not refuted the finding */
    void watch(Totals now, Window present) {
        if (!isTested) {
            if (now.replicas() <= fewestReplicas) {

                fewestReplicas = now.replicas();
                withFewestMicros = now.atMicros();
            }
            isTested = (now.atMicros() - withFewestMicros) / 1e6 >= present.seconds()
                    && present.answers() > 0
                    && hasRisen(present);
            testMicros = now.atMicros() + pauseMicros;
        } else if (now.atMicros() >= testMicros) {
            admitted = now.replicas() + (now.replicas() + 2) / 3;
            pauseMicros *= PAUSE_FACTOR;
            testMicros = now.atMicros() + pauseMicros;
        }
    }

    /** Replicas that the latest test allows; 0 before the first. */
    int admitted() {
        return admitted;
    }

    /** Whether more replicas have failed to help. */
    boolean isTested() {
        return isTested;
    }

    boolean isRefutedBy(Window present) {
        return hasRisen(present) && present.gainedOver(found);
    }

    private boolean hasRisen(Window present) {
        return present.atOnce() >= LEAST_RISE * found.atOnce();
    }
}
