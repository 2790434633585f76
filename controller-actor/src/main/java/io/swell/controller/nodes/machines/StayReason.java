package io.swell.controller.nodes.machines;

/**
 * Why a node is not removed, or not yet.
 *
 * @param subject the deployment, limit or rollout that the status names; no decision reads it
 */
public record StayReason(Cause cause, Object subject) {

    public enum Cause {
        // What the node is.
        MAY_RUN_CONTROLLER,
        UNLISTED,
        SHARED_ID,
        MAY_BE_STRANGER,
        // Its pool may not shrink.
        MIN_NODES,
        PROVIDERS_MINIMUM,
        READS_BACKLOG,
        LAST_WAY_IN,
        REDUNDANCY,
        // The plan needs its capacity.
        FOR_REPLICAS,
        FOR_ATTEMPTS,
        FOR_SPARE,
        FOR_MINIMUM,
        FOR_RELOCATION,
        FOR_EXCHANGE,
        REOPENED,
        // Its replicas cannot move.
        MOVES_ARE_OFF,
        UNSETTLED_REPLICAS,
        PINNED_ACTORS,
        NO_RESOURCES,
        NO_ROOM,
        NO_ROOM_IN_ZONE,
        ONLY_BESIDE_OWN,
        ONLY_SCARCE_ROOM,
        NO_CPU,
        // It is to be retired, and waits.
        AWAITS_PERMIT,
        AWAITS_ROLLOUT,
        AWAITS_REPLACEMENT,
        NO_NEW_NODE,
        AT_MAXIMUM,
        AT_MAXIMUM_FOR_NOW
    }

    public StayReason(Cause cause) {
        this(cause, "");
    }
}
