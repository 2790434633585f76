package io.swell.node.servers;

import io.swell.shared.measure.PoolUse;

/** Measures the queue of a server's executor, in which requests wait before any filter sees them. One thread samples. */
interface ServerQueue {

    /** A shorter delay is the time that a thread takes to wake up. */
    long NOTABLE_NANOS = 5_000_000;

    /** A request has left the queue. Returns about how long it has waited there. */
    long left(long nowNanos);

    /** How long a task that left at this earlier time had waited; 0 if that is unknown. */
    default long waitAt(long nanos) {
        return 0;
    }

    /**
     * Returns the executor's use, with a size of 0 if that is unknown.
     *
     * @param seconds since the previous call
     */
    PoolUse sample(long nowNanos, double seconds);
}
