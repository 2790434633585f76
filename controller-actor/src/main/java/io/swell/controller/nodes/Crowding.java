package io.swell.controller.nodes;

import io.swell.controller.load.slots.UsualTime;

/**
 * Notices that a deployment's replicas delay each other when more of them share a JVM than their declared CPU allows, as they do behind
 * one connection pool. They then reserve in full again, so that further replicas come with further nodes and their pools.
 *
 * <p>Behind a full pool, calls get ever slower as more of them arrive. A dependency that has slowed down makes one step instead. One that
 * degrades gradually is taken for a pool; that mistake costs nodes for a day, while the other one would delay all calls.
 */
final class Crowding {
    /** Times the usual time of a call. A pool of ten adds that much when it is used to about 88 %. */
    private static final double SLOW = 1.5;

    private static final double ENOUGH_CALLS = 50;
    private static final double SHORTEST_WINDOW_SECONDS = 10;

    private static final int POOL_WAITS_IN_A_ROW = 2;

    /** Of the calls' time while they stay slow, each by at least the factor below. A single step spreads over two. */
    private static final int RISES = 3;

    private static final double RISE = 1.2;

    /** Sharing is tried again after this time. */
    private static final double MEMORY_SECONDS = 86_400;

    private final UsualTime usual;

    /** From when the replicas last had their declared room. In a crowd, even a trial of slots may take the waits for usual. */
    private double usualSeconds = Double.POSITIVE_INFINITY;

    private double windowSeconds;
    private double workedSeconds;
    private double ended;
    private double risenSeconds;
    private int rises;
    private int poolWaits;
    private double harmsForSeconds;

    Crowding(UsualTime usual) {
        this.usual = usual;
    }

    /**
     * Takes in some seconds.
     *
     * @param worked seconds that all calls together spent at replicas
     * @param waitsForPool whether hosts have seen calls wait for a connection
     */
    void observe(double seconds, double worked, double endedCalls, boolean isCrowded, boolean waitsForPool) {
        harmsForSeconds -= seconds;
        poolWaits = isCrowded && waitsForPool ? poolWaits + 1 : 0;
        windowSeconds += seconds;
        workedSeconds += worked;
        ended += endedCalls;
        if (!isCrowded || Double.isInfinite(usualSeconds)) {
            usualSeconds = usual.expectedSeconds();
        }
        // Calls that have just begun look slow until they end, so a window lasts several of them.
        if (ended >= ENOUGH_CALLS
                && windowSeconds >= Math.max(SHORTEST_WINDOW_SECONDS, UsualTime.OVERDUE * usualSeconds)) {
            judge(workedSeconds / ended, isCrowded && workedSeconds / ended > SLOW * usualSeconds);
            beginWindow();
        }
        if (rises >= RISES || poolWaits >= POOL_WAITS_IN_A_ROW) {
            harmsForSeconds = MEMORY_SECONDS;
            rises = 0;
        }
    }

    /** Calls are slow for a known reason, such as a warm-up. */
    void interrupt() {
        rises = 0;
        beginWindow();
    }

    private void beginWindow() {
        windowSeconds = 0;
        workedSeconds = 0;
        ended = 0;
    }

    private void judge(double callSeconds, boolean isSlowInCrowd) {
        if (!isSlowInCrowd) {
            rises = 0;
        } else if (rises == 0 || callSeconds > RISE * risenSeconds) {
            rises++;
            risenSeconds = callSeconds;
        }
    }

    boolean harms() {
        return harmsForSeconds > 0;
    }
}
