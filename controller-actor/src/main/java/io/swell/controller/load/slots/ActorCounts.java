package io.swell.controller.load.slots;

import io.swell.shared.protocol.hosts.LocalPoolHold;

/**
 * The actors that a deployment of routers has, the idle ones included.
 *
 * @param ofPools those within the size of the pool that they replace on their node
 * @param nodes that have one
 * @param idleAtHome idle ones that their node keeps for messages that cannot leave it
 * @param localHold why local pools add no actor, if the actors are theirs
 */
public record ActorCounts(int all, int ofPools, int nodes, int idleAtHome, LocalPoolHold localHold) {

    /** Of a deployment without routers. */
    public static final ActorCounts NONE = new ActorCounts(0, 0, 0, 0, LocalPoolHold.NONE);
}
