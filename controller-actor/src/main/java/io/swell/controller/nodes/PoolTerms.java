package io.swell.controller.nodes;

/**
 * How the pool would behave in which Swell would run a server.
 *
 * @param fewest nodes, by the pool and the deployment
 * @param spare nodes beyond those that the policy wants
 * @param startSeconds from the request for a node until it serves
 * @param keepEmptySeconds for which a node stays that is no longer wanted
 */
public record PoolTerms(int fewest, int most, int spare, double startSeconds, double keepEmptySeconds) {

    /** The size of the pool for so many replicas. */
    public int nodesFor(int replicas) {
        return Math.min(most, Math.max(fewest, replicas + spare));
    }
}
