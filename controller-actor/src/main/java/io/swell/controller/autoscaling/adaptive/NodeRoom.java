package io.swell.controller.autoscaling.adaptive;

/**
 * The processors that one deployment has and can get.
 *
 * @param present on the nodes that take its replicas, less what other deployments use there
 * @param further on the nodes that the pools are starting or may add; infinite without a pool, since another autoscaler may add them
 * @param ofNode of one such node; 0 without a pool
 */
public record NodeRoom(double present, double further, double ofNode) {

    static final NodeRoom UNLIMITED = new NodeRoom(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, 0);
}
