package io.swell.cli.operate;

import io.swell.cli.text.CostText;
import io.swell.cli.text.Figures;
import io.swell.cli.text.TextTable;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolSettings;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import io.swell.shared.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats node pools: their size, cost and troubles, and why each node stays. */
final class PoolText {

    private PoolText() {}

    /** A line for each pool and each trouble. */
    static List<String> summary(NodesStatus nodes) {
        List<String> lines = new ArrayList<>();
        for (PoolStatus pool : nodes.pools()) {
            lines.add(size(pool) + "; " + CostText.sentence(pool.usage()));
            lines.addAll(rollAndTroubles(pool));
        }
        nodes.troubles().forEach(trouble -> lines.add(printable(trouble)));
        return lines;
    }

    static List<String> explained(DeploymentsView view) {
        List<String> lines = new ArrayList<>();
        view.deployments().forEach(each -> lines.addAll(ofServer(each, view.nodes())));
        lines.addAll(explained(
                view.nodes(),
                view.deployments().isEmpty() || view.deployments().stream().anyMatch(each -> each.server() == null)));
        return lines;
    }

    /** A server's policy sets its number of nodes, so the pool alone cannot say why they stay. */
    private static List<String> ofServer(DeploymentView deployment, @Nullable NodesStatus nodes) {
        var server = deployment.server();
        if (server == null) {
            return List.of();
        }
        long outside = nodes == null
                ? 0
                : nodes.outside().stream()
                        .filter(node -> deployment.hosts().contains(node.address()))
                        .count();
        String count = server.advises()
                ? ": " + deployment.advice()
                : " runs on " + CostText.nodes(server.nodes())
                        + (outside == 0 ? "" : ", " + outside + " outside the pools");
        return List.of(deployment.name() + count, "why: " + printable(deployment.reason()), "");
    }

    /**
     * @param nodes null without pools
     * @param withReplicas false if all deployments are servers, whose replicas are the nodes
     */
    static List<String> explained(@Nullable NodesStatus nodes, boolean withReplicas) {
        if (nodes == null || nodes.pools().isEmpty()) {
            return List.of("no node pool is configured (swell.node-pools), or the controller has just begun");
        }
        List<String> lines = new ArrayList<>();
        for (PoolStatus pool : nodes.pools()) {
            lines.add(size(pool));
            if (!pool.reason().isEmpty()) {
                lines.add(printable(pool.reason()));
            }
            lines.add(String.format(
                    Locale.ROOT,
                    "provider %s, %d to %d nodes; a node starts in %s; spare capacity of %.1f nodes",
                    pool.provider(),
                    pool.minNodes(),
                    pool.maxNodes(),
                    Figures.seconds(pool.startMillis() / 1e3),
                    pool.spare()));
            PoolSettings settings = pool.settings().orElse(null);
            if (settings != null) {
                lines.add(
                        "settings: " + (settings.revision() == 0 ? "file" : "applied, revision " + settings.revision())
                                + (settings.version().isEmpty() ? "" : "; version " + printable(settings.version())));
            }
            lines.addAll(rollAndTroubles(pool));
            lines.addAll(table(pool.nodes(), withReplicas));
            lines.add("");
            lines.add(CostText.sentence(pool.usage()));
            lines.addAll(CostText.table(pool.usage()));
            lines.add("");
        }
        if (!nodes.outside().isEmpty()) {
            lines.add("outside the pools");
            lines.addAll(table(nodes.outside(), withReplicas));
        }
        nodes.troubles().forEach(trouble -> lines.add(printable(trouble)));
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    private static String size(PoolStatus pool) {
        return "pool " + pool.name() + " has " + CostText.nodes(pool.count())
                + (pool.wanted() == pool.count() ? "" : " and needs " + pool.wanted())
                + (pool.managedBy().isEmpty() ? "" : " (sized by " + printable(pool.managedBy()) + ")");
    }

    /** A roll that has stopped is among the pool's troubles. */
    private static List<String> rollAndTroubles(PoolStatus pool) {
        List<String> lines = new ArrayList<>();
        RollStatus roll = pool.roll().orElse(null);
        if (roll != null && !roll.stopped()) {
            lines.add(roll(pool.name(), roll));
        }
        pool.troubles().forEach(trouble -> lines.add("pool " + pool.name() + " is in trouble: " + printable(trouble)));
        return lines;
    }

    static String roll(String pool, RollStatus roll) {
        return "pool " + pool + (roll.stopped() ? ": the roll has stopped with " : " rolls: ")
                + (roll.nodes() - roll.left()) + " of " + CostText.nodes(roll.nodes()) + " replaced"
                + (roll.why().isEmpty() ? "" : "; " + printable(roll.why()));
    }

    private static List<String> table(List<NodeStatus> nodes, boolean withReplicas) {
        TextTable table = new TextTable("node", "address", "state", ">replicas", ">used", "why it stays");
        for (NodeStatus node : nodes) {
            table.row(
                    node.id().isEmpty() ? "-" : printable(node.id()),
                    node.address().isEmpty() ? "-" : node.address(),
                    node.state(),
                    withReplicas ? node.replicas() : 0,
                    Math.round(100 * node.used()) + " %",
                    printable(node.why()));
        }
        return nodes.isEmpty()
                ? List.of()
                : (withReplicas ? table.withoutEmptyColumns("node") : table.withoutEmptyColumns("node", "replicas"))
                        .lines();
    }

    /** Providers quote other programs, whose control characters a terminal would obey. */
    private static String printable(String text) {
        return LogText.oneLine(text);
    }
}
