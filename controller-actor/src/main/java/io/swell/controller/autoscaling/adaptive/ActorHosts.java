package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.slots.NodeRoom;

/** What the nodes offer to one deployment's actors. Each answer is worked out when it is asked for. */
public interface ActorHosts {

    /** Outside of a cluster, each actor has processors of its own. */
    ActorHosts UNLIMITED = new ActorHosts() {};

    /** Of all nodes that take its actors. */
    default double processors() {
        return Double.POSITIVE_INFINITY;
    }

    /** The number of those nodes. */
    default int count() {
        return 1;
    }

    default NodeRoom room() {
        return NodeRoom.UNLIMITED;
    }

    /** Whether an actor takes next to nothing of a node but the CPU that it uses. */
    default boolean areActorsLight() {
        return true;
    }

    /** Whether some of its replicas have found no node. */
    default boolean lackRoom() {
        return false;
    }

    /** Whether replicas of another deployment lack room that its actors hold. */
    default boolean keepNeighbourOut() {
        return false;
    }
}
