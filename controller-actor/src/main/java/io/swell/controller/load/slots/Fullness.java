package io.swell.controller.load.slots;

/**
 * How full a deployment is.
 *
 * @param busyReplicas replicas that the running calls fill, without what a warm-up adds
 * @param callsPerReplica running calls that fill one replica; more than 0
 * @param curableShare of the queued calls, the share that more replicas would help
 */
public record Fullness(double busyReplicas, double callsPerReplica, double curableShare) {}
