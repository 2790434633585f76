package io.swell.handle.queue;

import io.swell.handle.statistics.CallEvent;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.protocol.RequestOutcome;

/** Receives the end of each call, once, and the events on its way. */
@FunctionalInterface
public interface CallListener {

    /**
     * A caller has been answered.
     *
     * @param queuedNanos until its first replica was chosen, or all of its time if it had none
     * @param atReplicaNanos that it waited there, for a thread, a CPU and connections
     * @param tookNanos since its arrival
     */
    void answered(Call call, RequestOutcome outcome, long queuedNanos, long atReplicaNanos, long tookNanos);

    /** An attempt has left its replica. With streams, or if the caller gave up, that is later than the answer. */
    default void slotUsed(long forNanos, int requests) {}

    default void happened(CallEvent event) {}

    /** A new call waits, and its deployment has no replica or its load has grown much. */
    default void needsReplicas() {}

    /** A router's messages wait for so long that further actors should start. */
    default void needsActors() {}

    /** See {@link io.swell.shared.load.HoldUp}. At most once a second. */
    default void heldUp(boolean byLink, long longestWaitNanos) {}

    default void needs(RouterNeeds needs) {}
}
