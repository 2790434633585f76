package io.swell.simulator.swell;

import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.simulator.Outcome;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The result of a {@link ClusterSimulation}.
 *
 * @param seconds length of the load, for which the nodes are counted
 * @param deployments of those that had requests, each under its name
 * @param pools by name, what their nodes have cost
 * @param packedNodeSeconds of the targets, perfectly packed on nodes that come and go at once; empty with several pools
 * @param troubles the first of each pool that had any, such as reaching {@code max-nodes}
 * @param nodes of all pools over time, in equal steps
 * @param launched nodes, without those that ran when the load began
 */
public record ClusterOutcome(
        double seconds,
        List<Outcome> deployments,
        Map<String, Usage> pools,
        OptionalDouble packedNodeSeconds,
        Map<String, String> troubles,
        List<Double> nodes,
        int launched) {}
