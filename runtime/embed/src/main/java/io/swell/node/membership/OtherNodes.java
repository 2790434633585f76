package io.swell.node.membership;

/**
 * What a stopping node knows of the other members that run Swell.
 *
 * @param allStop whether the whole cluster stops; also true for its only node
 * @param runReplicas whether one of them has replicas, or can start some
 * @param awaitCalls whether one of them may still wait for its open calls
 * @param areUp whether one of them has not begun to leave, so that its shards and shutdown tasks may still run
 */
public record OtherNodes(boolean allStop, boolean runReplicas, boolean awaitCalls, boolean areUp) {}
