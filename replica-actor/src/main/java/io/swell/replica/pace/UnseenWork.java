package io.swell.replica.pace;

/**
 * The evidence that an actor's turns do not show its work. A quick turn without a reply may have put its message into a queue, a batch or a
 * future. So may a turn whose reply is one of many open ones. Nothing tells when such an actor is full, so it is treated as in a pool.
 * Guarded by the lock of its {@link ActorPace}.
 */
final class UnseenWork {

    /** A turn within this time may only have handed its message on. */
    static final long QUICK_NANOS = 5_000_000;

    /** One such message counts for so many turns. */
    private static final int WEIGHT = 100;

    private static final int MOST = 10 * WEIGHT;

    private int turnsLeft;

    void add() {
        turnsLeft = Math.min(MOST, turnsLeft + WEIGHT);
    }

    /** A reply that was given up has come after all. */
    void retract() {
        turnsLeft = Math.max(0, turnsLeft - WEIGHT);
    }

    void turnHasEnded() {
        turnsLeft = Math.max(0, turnsLeft - 1);
    }

    boolean isLikely() {
        return turnsLeft > 0;
    }
}
