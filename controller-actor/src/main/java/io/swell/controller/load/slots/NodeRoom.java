package io.swell.controller.load.slots;

/**
 * The processors that one deployment has and can get.
 *
 * @param present on the nodes that take its replicas, less what other deployments use there
 * @param further on the nodes that the pools are starting or may add; infinite without a pool, since another autoscaler may add them
 * @param ofNode of one such node; 0 without a pool
 * @param realShare of its declared CPU that a replica has, if nodes offer more than their limit
 */
public record NodeRoom(double present, double further, double ofNode, double realShare) {

    public static final NodeRoom UNLIMITED = new NodeRoom(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, 0);

    /** Of nodes that have what they offer. */
    public NodeRoom(double present, double further, double ofNode) {
        this(present, further, ofNode, 1);
    }

    /** The same if further nodes have only this share of what they offer. */
    public NodeRoom withRealShare(double share) {
        return new NodeRoom(present, share * further, share * ofNode, share);
    }
}
