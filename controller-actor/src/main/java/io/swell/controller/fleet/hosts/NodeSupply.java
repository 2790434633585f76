package io.swell.controller.fleet.hosts;

import io.swell.controller.load.slots.NodeRoom;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostNode;
import java.util.OptionalLong;

/**
 * Tells replica placement what the node pools are doing, such as whether a new node is coming. The defaults describe a cluster without
 * one.
 */
public interface NodeSupply {

    NodeSupply NONE = new NodeSupply() {};

    default boolean isPool(String name) {
        return false;
    }

    /** Whether the node is to be retired, so that it should get no replica that has room elsewhere. */
    default boolean isRetiring(ProcessId process, HostNode node) {
        return false;
    }

    /** Whether the pool is at its minimum, so that its nodes are paid for even if they are empty. */
    default boolean keepsAllOf(String pool) {
        return false;
    }

    /** Whether an empty node of some pool has room for such a replica. */
    default boolean fits(ResourceAmounts need) {
        return false;
    }

    /** Whether such a replica gets a node if it finds no room, so that it is worth waiting for. */
    default boolean mayGrowFor(ResourceAmounts need, Code code) {
        return false;
    }

    /** The processors that such replicas can get beside the present ones. */
    default NodeRoom roomFor(ResourceAmounts need, double present) {
        return new NodeRoom(present, Double.POSITIVE_INFINITY, 0);
    }

    /** The time until the next node for such a replica should join; empty if none is on its way, or its pool has trouble. */
    default OptionalLong arrivalMicros(ResourceAmounts need) {
        return OptionalLong.empty();
    }
}
