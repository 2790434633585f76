package io.swell.controller.nodes;

import java.util.IntSummaryStatistics;
import java.util.OptionalInt;

/**
 * The nodes that {@code max-connections} allows. A node connects before it joins, so each counts with the full size of its pools.
 *
 * <p>When the first node with a larger pool joins, the number of nodes stops growing. It falls only as far as all pools together exceed the limit.
 *
 * @param open the database pools of the nodes that run
 */
public record ConnectionBudget(Open open, OptionalInt limit, Rollout rollout) {

    /** The way in which a deployment's nodes are replaced in an update. */
    public enum Rollout {
        /** Swell counts the nodes that still stop, and launches the next one only if the limit allows it. */
        BY_SWELL(1.25),

        /** Kubernetes does not count terminating pods for {@code maxSurge}. So all new pods may connect while all old ones still stop. */
        BY_PLATFORM(2);

        private final double factor;

        Rollout(double factor) {
            this.factor = factor;
        }
    }

    /** The connections of the node with the fewest, of that with the most, and of all together. */
    public record Open(int nodes, int least, int most, long sum) {

        /** What is known while no node runs; 0 if none has reported a database pool. */
        public static Open ofEach(int connections) {
            return new Open(0, connections, connections, 0);
        }

        public static Open of(IntSummaryStatistics byNode) {
            return new Open((int) byNode.getCount(), byNode.getMin(), byNode.getMax(), byNode.getSum());
        }
    }

    /** The connections that a further node may open; 0 if no node has reported a database pool. */
    public int ofNode() {
        return open.most();
    }

    public boolean limitsNodes() {
        return ofNode() > 0 && limit.isPresent();
    }

    /** Including the extra ones of a rollout. */
    public int mostInRollout() {
        return limitsNodes() ? Math.max(mostNodes(), limit.getAsInt() / ofNode()) : Integer.MAX_VALUE;
    }

    /**
     * One node is always allowed. The first node with a larger pool ends all growth, but those with the smaller pool go only as far as all
     * together exceed the limit.
     */
    public int mostNodes() {
        if (!limitsNodes()) {
            return Integer.MAX_VALUE;
        }
        long excess = Math.max(0, open.sum() - limit.getAsInt());
        int staying = open.nodes() - (int) Math.ceil((double) excess / open.least());
        return Math.max(nodesWith(ofNode()), Math.min(nodesWith(open.least()), staying));
    }

    private int nodesWith(int connections) {
        return Math.max(1, (int) (Math.floorDiv(limit.getAsInt(), connections) / rollout.factor));
    }

    /** The connections that so many nodes open while they are replaced. */
    public long inRollout(int nodes) {
        return (long) Math.ceil(rollout.factor * nodes) * ofNode();
    }

    /** After each node has got so many more connections. */
    public ConnectionBudget plus(int connections) {
        return new ConnectionBudget(Open.ofEach(ofNode() + connections), limit, rollout);
    }
}
