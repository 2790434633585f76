package io.swell.controller.load.slots;

import io.swell.shared.measure.ServerGauge;

/**
 * Limits downscales of nodes whose size is unknown. Their idle CPU may belong to others, so the nodes that stay must not get more work than
 * one has been seen to do. It never asks for a further node: that a node has done no more does not show that it could not.
 */
final class ProvenCpu {

    /** Processors that any node is trusted to have, or an idle server would keep all its nodes. */
    private static final double LEAST = 0.1;

    /** A peak of the use fades with this time constant, so that the number of nodes does not flap. */
    private static final double FADING_MICROS = 120e6;

    private double proven = LEAST;
    private double used;
    private long seenMicros;
    private int leastNodes;

    /** Takes in the processors that the busiest of these nodes has lately used, and that all have together. */
    void observe(int nodes, double byBusiest, double byAll, long nowMicros) {
        proven = Math.max(proven, byBusiest);
        used = Math.max(byAll, used * Math.exp(-Math.max(0, nowMicros - seenMicros) / FADING_MICROS));
        seenMicros = nowMicros;
        leastNodes = (int) Math.min(nodes, Math.ceil(used / (ServerGauge.FULL * proven)));
    }

    int leastNodes() {
        return leastNodes;
    }
}
