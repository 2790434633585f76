package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import java.util.List;

/**
 * What one node has started of Cluster Sharding.
 *
 * @param coordinators those that it runs, or would run as the oldest member of their role
 * @param regions names of its shard regions. One that can hold shards has the name of its type, and a proxy has a longer one
 */
@InternalApi
public record EntityTypes(List<Coordinator> coordinators, List<String> regions) implements WireMessage {

    public static final EntityTypes NONE = new EntityTypes(List.of(), List.of());

    /**
     * The shard coordinator of one type of entities.
     *
     * @param type empty if only the role is known
     * @param role empty for all members
     * @param rebalancesSlowly whether it runs here, with the strategy that {@code rebalance-absolute-limit = 0} selects
     */
    public record Coordinator(String type, String role, boolean rebalancesSlowly) {}
}
