package io.swell.controller.fleet;

import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ReplicaPlace;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * One replica, as its host reports it.
 *
 * @param version of its template
 * @param detail why it failed or, while it runs, why it should be replaced; empty otherwise
 * @param place address of its actor, for handles
 * @param requestsAtRisk requests in progress that a drain might not let finish; empty if its host does not count them
 * @param blockedMillis how long each request blocks its thread while others wait; 0 if it is not limited by that
 * @param cycle deployments whose calls to each other have needed its spare slots; empty for none
 */
public record ObservedReplica(
        ReplicaId replica,
        String version,
        Phase phase,
        String detail,
        @Nullable ReplicaPlace place,
        OptionalInt requestsAtRisk,
        long blockedMillis,
        String cycle) {

    /** Its phase, as its host reports it. */
    public enum Phase {
        STARTING,
        RUNNING,
        DRAINING,
        /** Has finished all requests and waits to be stopped. */
        DRAINED,
        /** Could not start and waits to be removed. */
        START_FAILED,
        /** Ran, ended by itself, and waits to be removed. */
        CRASHED
    }
}
