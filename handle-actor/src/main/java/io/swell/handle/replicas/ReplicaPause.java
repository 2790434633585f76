package io.swell.handle.replicas;

import org.jspecify.annotations.Nullable;

/**
 * Keeps a process from sending requests to a replica that would refuse them, because other processes fill its slots.
 *
 * <pre>
 *          refused                 queued
 * OPEN ───────────► BACKING_OFF ◄─────────► IN_LINE
 *   ▲                    │        refused      │
 *   └────────────────────┴─────────────────────┘
 *     an answer or an offer after which the process is not queued
 * </pre>
 *
 * <p>A replica can also queue a process that is {@code OPEN}. Both pauses have an end time, since an offer may be lost. After it,
 * requests are sent again, but the state stays until the replica has replied.
 *
 * <p>Thread-safe. Times are {@link System#nanoTime()}.
 */
public final class ReplicaPause {

    /** Until room that no message announces is checked for again: 10 ms, which is as exact as Akka's timer. */
    public static final long SHORTEST_NANOS = 10_000_000;

    private enum Stage {
        /** Requests are sent immediately. */
        OPEN,
        /** The replica refused a request without queueing the process. Each further refusal doubles the pause. */
        BACKING_OFF,
        /** The replica has queued the process, and will offer it a slot. */
        IN_LINE
    }

    /**
     * Replaced as a whole, so that readers need no lock.
     *
     * @param backoffNanos length of the last pause after a refusal; 0 for none
     * @param offers slots that the replica has reserved for this process; they can be used during the pause
     */
    private record State(Stage stage, long endNanos, long backoffNanos, int offers) {

        static final State OPEN = new State(Stage.OPEN, 0, 0, 0);

        boolean holds(long nowNanos) {
            return stage != Stage.OPEN && offers == 0 && nowNanos - endNanos < 0;
        }

        State withOffers(int count) {
            return new State(stage, endNanos, backoffNanos, count);
        }
    }

    private volatile State state = State.OPEN;

    /** The rank with which the process waits at the replica. */
    private volatile int knownRank;

    /** Until when the replica is not asked for a spare slot; null if it has never refused one. */
    private volatile @Nullable Long spareEndNanos;

    /** Whether ordinary requests have to wait. */
    public boolean holds(long nowNanos) {
        return state.holds(nowNanos);
    }

    /** Whether a request of this rank has to wait. One that is higher than the replica knows of is sent, to get a better place. */
    public boolean holds(int rank, long nowNanos) {
        return holds(nowNanos) && rank <= knownRank;
    }

    /** Whether a request that may use spare slots has to wait. It never waits for an offer, since all slots may wait for it. */
    boolean holdsSpare(long nowNanos) {
        Long end = spareEndNanos;
        return end != null && nowNanos - end < 0;
    }

    /** When to check again whether a request may be sent. */
    public long nextTryNanos(long nowNanos) {
        State seen = state;
        return seen.holds(nowNanos) ? seen.endNanos : nowNanos + SHORTEST_NANOS;
    }

    /** Sets the rank with which the process waits at the replica. Too low a rank only costs another refusal. */
    public void waitsWith(int rank) {
        knownRank = rank;
    }

    /** The replica had no free slot. Ignored during a pause, since that request was sent before it. */
    public synchronized void refused(long nowNanos, long minNanos, long maxNanos) {
        if (holds(nowNanos)) {
            return;
        }
        long backoff = state.backoffNanos == 0 ? minNanos : Math.min(maxNanos, 2 * state.backoffNanos);
        state = new State(Stage.BACKING_OFF, nowNanos + backoff, backoff, state.offers);
    }

    /** The replica refused a request that may use spare slots. */
    public void refusedSpare(long nowNanos) {
        spareEndNanos = nowNanos + SHORTEST_NANOS;
    }

    /** The replica has queued the process, which tries again after its patience. */
    public synchronized void queued(long nowNanos, long patienceNanos) {
        state = new State(Stage.IN_LINE, nowNanos + patienceNanos, state.backoffNanos, state.offers);
    }

    /** The replica has reserved a slot for the process, which stays queued. */
    synchronized void offered() {
        if (state.stage != Stage.OPEN) {
            state = state.withOffers(state.offers + 1);
        }
    }

    /** A request is sent, and uses an offer if there is one. */
    void sending() {
        if (state.offers > 0) {
            synchronized (this) {
                state = state.withOffers(Math.max(0, state.offers - 1));
            }
        }
    }

    /** The process is not queued at the replica. Returns false if there was no pause to end. */
    boolean end() {
        if (state.stage == Stage.OPEN) {
            return false;
        }
        synchronized (this) {
            state = State.OPEN;
        }
        return true;
    }
}
