package io.swell.node.membership;

import java.util.List;

/**
 * The answer to an operator who has declared nodes lost for good. Nodes are named as {@code host:port}.
 *
 * @param lost all that are declared lost
 * @param voters the nodes that still count
 * @param hasMajority whether most of those are in the cluster of the node that was asked
 */
public record LostNodes(List<String> lost, List<String> voters, boolean hasMajority) {

    public LostNodes {
        lost = List.copyOf(lost);
        voters = List.copyOf(voters);
    }
}
