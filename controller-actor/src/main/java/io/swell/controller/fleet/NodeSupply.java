package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;

/** What the fleet must know of the node pools. The defaults describe a cluster without one. */
public interface NodeSupply {

    NodeSupply NONE = new NodeSupply() {};

    default boolean isPool(String name) {
        return false;
    }

    /** Whether an empty node of some pool has room for such a replica. */
    default boolean fits(ResourceAmounts need) {
        return false;
    }

    /** Whether such a replica gets a node if it finds no room, so that it is worth waiting for. */
    default boolean mayGrowFor(ResourceAmounts need, String version) {
        return false;
    }
}
