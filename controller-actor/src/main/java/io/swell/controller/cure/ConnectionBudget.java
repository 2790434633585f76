package io.swell.controller.cure;

import static io.swell.controller.throughput.MeasuredText.nodes;

import java.util.OptionalInt;

/**
 * The nodes that {@code max-connections} allows. A node connects before it joins, so each counts with the full size of its pools.
 *
 * @param ofNode connections; 0 if no node has reported a database pool
 */
public record ConnectionBudget(int ofNode, OptionalInt limit) {

    /** Kubernetes' default {@code maxSurge} adds a quarter, rounded up. */
    private static final double WITH_ROLLOUT = 1.25;

    public boolean limitsNodes() {
        return ofNode > 0 && limit.isPresent();
    }

    /** Including the extra ones of a rollout. One node is always allowed. */
    public int mostInRollout() {
        return limitsNodes() ? Math.max(1, limit.getAsInt() / ofNode) : Integer.MAX_VALUE;
    }

    public int mostNodes() {
        return limitsNodes() ? Math.max(1, (int) (mostInRollout() / WITH_ROLLOUT)) : Integer.MAX_VALUE;
    }

    public long inRollout(int nodes) {
        return (long) Math.ceil(WITH_ROLLOUT * nodes) * ofNode;
    }
}
