package io.swell.bench.batches;

import java.util.List;

/**
 * What a fleet has made of a batch.
 *
 * @param ends of each job that was sent; not a number for a lost one
 * @param nodes of the pool
 */
record BatchResult(List<Double> ends, List<Node> nodes) {

    /**
     * A node is paid from its order until its process has ended.
     *
     * @param stays whether it still ran when the watch was over, which is then {@code ended}
     */
    record Node(double ordered, double ended, boolean stays) {

        /** Of a fleet that is watched until the horizon. */
        static Node watched(double ordered, double ended) {
            return new Node(ordered, Math.min(ended, BenchBatch.HORIZON_SECONDS), ended > BenchBatch.HORIZON_SECONDS);
        }
    }

    long lost() {
        return ends.stream().filter(end -> end.isNaN()).count();
    }

    double nodeSeconds() {
        return nodes.stream().mapToDouble(node -> node.ended - node.ordered).sum();
    }

    boolean keepsNodes() {
        return nodes.stream().anyMatch(Node::stays);
    }
}
