package io.swell.node.membership;

import io.swell.shared.protocol.SeedCommand.Profile;
import java.util.Map;
import java.util.Set;

/**
 * What a node saves about its cluster for its next start, so that it forms no second cluster.
 *
 * @param members the other members, by address
 * @param lost nodes that an operator has declared lost for good
 */
record LastCluster(Map<String, Profile> members, Set<String> lost) {

    static final LastCluster UNKNOWN = new LastCluster(Map.of(), Set.of());

    LastCluster {
        members = Map.copyOf(members);
        lost = Set.copyOf(lost);
    }
}
