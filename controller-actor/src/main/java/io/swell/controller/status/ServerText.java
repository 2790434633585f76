package io.swell.controller.status;

import io.swell.controller.slots.ServerNodes;
import io.swell.shared.protocol.ClusterStatus.ReplicaSizing;

/** Tells operators what fills the nodes of a server, and why more nodes would not help. */
final class ServerText {

    private ServerText() {}

    static ReplicaSizing of(ServerNodes.Summary nodes, int slots) {
        String reason = "the load is " + Math.round(100 * nodes.busy()) + " % of one node, which is full at about "
                + BottleneckText.number(nodes.capacity()) + " running requests, limited by "
                + nodes.fullest().words();
        return new ReplicaSizing(
                slots, nodes.cpu(), nodes.capacity() == 0 || nodes.stalledCalls() > 0 ? "" : reason, advice(nodes));
    }

    private static String advice(ServerNodes.Summary nodes) {
        if (nodes.overloaded().isPresent()) {
            return "requests queue at " + nodes.overloaded().get().address() + " while " + nodes.idle()
                    + (nodes.idle() == 1 ? " node is" : " nodes are")
                    + " mostly idle, so more nodes do not help: set the load balancer to least connections or least requests,"
                    + " and check that it has all nodes and no sticky sessions";
        }
        return nodes.lacksConnections()
                ? "requests wait because a connection pool cannot open connections, so more nodes do not help: check the"
                        + " database and its limit of connections"
                : "";
    }
}
