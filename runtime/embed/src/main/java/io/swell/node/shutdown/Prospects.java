package io.swell.node.shutdown;

/**
 * What a leaving node can count on at one instant, and so which waits are of use.
 *
 * @param hasPort whether the node has Swell's HTTP port for callers
 * @param othersRunReplicas whether another node with the role {@code replica} is up
 */
record Prospects(Host host, boolean hasPort, boolean othersRunReplicas) {

    /** The node's replica host. */
    enum Host {
        NONE,
        OUTSIDE_POOLS,
        /** Its pool may launch a successor. */
        IN_POOL
    }

    /** Whether another node can take the replicas over, now or after its launch. */
    boolean expectsSuccessor() {
        return host == Host.IN_POOL || othersRunReplicas;
    }

    /** If not, the port answers its calls before the replicas leave, since no other replica could answer them. */
    boolean handsOverBeforePortCloses() {
        return host == Host.IN_POOL || (hasPort && othersRunReplicas);
    }

    /** Whether streams that pass through this node get time to finish. */
    boolean awaitsStreams() {
        return host == Host.IN_POOL || hasPort;
    }

    /** Once the node's own replicas have gone, only those of other nodes feed a stream. */
    boolean awaitsStreamsAfterDrain() {
        return awaitsStreams() && othersRunReplicas;
    }

    /** Whether a message that waits in a router may still get a slot. */
    boolean hasReplicaHosts() {
        return host != Host.NONE || othersRunReplicas;
    }
}
