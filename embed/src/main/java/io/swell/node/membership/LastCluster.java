package io.swell.node.membership;

import java.util.Set;

/**
 * What a node saves about its cluster for its next start, so that it forms no second cluster.
 *
 * @param voters the members that can run the controller, itself included; empty if not known
 * @param lost nodes that an operator has declared lost for good
 * @param wasRemoved whether this node ended because it was on the losing side, so that the cluster may have lived on
 * @param <N> an address
 */
record LastCluster<N>(Set<N> voters, Set<N> lost, boolean wasRemoved) {

    LastCluster {
        voters = Set.copyOf(voters);
        lost = Set.copyOf(lost);
    }

    /** Of a node that was stopped or killed. */
    static <N> LastCluster<N> of(Set<N> voters) {
        return new LastCluster<>(voters, Set.of(), false);
    }
}
