package io.swell.simulator.cost;

import io.swell.controller.fleet.hosts.Packing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The share of a node's resources that one replica takes, for each resource that the pool declares. */
public final class NodeShare {

    /** Ten times 0.1 fits into 1. */
    private static final double TOLERANCE = 1e-9;

    private final NodePoolConfig pool;
    private final ResourceAmounts need;
    private final double[] shares;
    private final double largest;

    private NodeShare(ResourceAmounts need, NodePoolConfig pool) {
        this.pool = pool;
        this.need = need;
        this.shares = new TreeMap<>(pool.resources().amounts())
                .entrySet().stream()
                        .mapToDouble(offered -> need.amounts().getOrDefault(offered.getKey(), 0.0) / offered.getValue())
                        .toArray();
        this.largest = Arrays.stream(shares).max().orElse(0);
    }

    /** Like the planner, it leaves scarce resources to the replicas that need them, and then takes the cheapest pool. Empty if none declares a size that fits. */
    public static Optional<NodeShare> of(ResourceAmounts need, List<NodePoolConfig> pools) {
        return pools.stream()
                .filter(pool -> !pool.resources().amounts().isEmpty() && hasAllKinds(pool, need))
                .map(pool -> new NodeShare(need, pool))
                .filter(each -> each.largest <= 1 + TOLERANCE)
                .min(Comparator.<NodeShare>comparingInt(each -> Packing.scarceKinds(each.pool.resources()))
                        .thenComparingDouble(each -> each.pool.pricePerHour() * each.largest));
    }

    /** Each node has processors and memory, even if its pool does not say how much. */
    private static boolean hasAllKinds(NodePoolConfig pool, ResourceAmounts need) {
        Map<String, Double> offered = pool.resources().amounts();
        return need.amounts().keySet().stream()
                .allMatch(name -> offered.containsKey(name) || name.equals("cpu") || name.equals("memory"));
    }

    /** On the same pool, with that share of its CPU. */
    NodeShare withCpu(double share) {
        Map<String, Double> amounts = new TreeMap<>(need.amounts());
        amounts.computeIfPresent(Packing.CPU, (name, declared) -> share * declared);
        return new NodeShare(new ResourceAmounts(amounts), pool);
    }

    public NodePoolConfig pool() {
        return pool;
    }

    /** The largest share of a resource, by which a replica's cost is counted. */
    public double share() {
        return largest;
    }

    /** The shares that are taken of an empty node. */
    static double[] emptyNode(NodePoolConfig pool) {
        return new double[pool.resources().amounts().size()];
    }

    boolean fits(double[] node) {
        for (int i = 0; i < shares.length; i++) {
            if (node[i] + shares[i] > 1 + TOLERANCE) {
                return false;
            }
        }
        return true;
    }

    /** Adds replicas to a node, or removes them if the number is negative. */
    void take(double[] node, int replicas) {
        for (int i = 0; i < shares.length; i++) {
            node[i] += replicas * shares[i];
        }
    }

    /** Adds a replica to the first node with room, and returns whether there was one. */
    boolean takeFirst(List<double[]> nodes) {
        for (double[] node : nodes) {
            if (fits(node)) {
                take(node, 1);
                return true;
            }
        }
        return false;
    }
}
