package io.swell.cli.demo;

import io.swell.cli.text.TextTable;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The nodes that the demo's pool adds to its three JVMs, as text. Without a pool there are no lines. */
final class NodeLines {

    private NodeLines() {}

    static Optional<PoolStatus> poolOf(ClusterStatus status) {
        return status.nodes().flatMap(nodes -> nodes.pools().stream().findFirst());
    }

    /** Always the same number of lines, so that what follows does not jump. */
    static List<String> table(ClusterStatus status) {
        return poolOf(status).map(NodeLines::table).orElse(List.of());
    }

    private static List<String> table(PoolStatus pool) {
        TextTable table = new TextTable("added node", "where", "state", ">actors", "why");
        for (NodeStatus node : pool.nodes()) {
            table.row(node.id(), node.address().replaceFirst(".*:", ":"), node.state(), node.replicas(), node.why());
        }
        List<String> lines = new ArrayList<>(pool.nodes().isEmpty() ? List.of("No added nodes") : table.lines());
        while (lines.size() < pool.maxNodes() + 2) {
            lines.add("");
        }
        return lines;
    }

    static String cost(Usage usage) {
        return usage.peakNodes() == 0
                ? "none added"
                : String.format(
                        Locale.ROOT,
                        "Swell added %d, for %.0f node-seconds",
                        usage.peakNodes(),
                        usage.paid().nodeSeconds());
    }
}
