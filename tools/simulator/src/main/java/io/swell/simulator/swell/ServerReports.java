package io.swell.simulator.swell;

import io.swell.controller.decision.Autoscaler;
import io.swell.shared.config.DeploymentConfig;
import io.swell.simulator.Cores;
import io.swell.simulator.ServingNode;
import io.swell.simulator.SimulatedPool;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** Measures all nodes of a simulated server, and gives their reports to the controller. Other deployments have no such nodes. */
final class ServerReports {

    /** A real node samples twice as often. */
    static final Duration SAMPLING = Duration.ofMillis(100);

    private final Map<ServingNode, PlayedServer> nodes = new LinkedHashMap<>();

    /** By the number of the node. */
    private final Map<Integer, Double> cpu = new HashMap<>();

    private double sampledAt;

    ServerReports(DeploymentConfig config, SimulatedPool pool, SimulatedPusher pusher) {
        pool.filterWith(node ->
                nodes.computeIfAbsent(node, added -> new PlayedServer(config, added.replica(), pusher, sampledAt)));
    }

    /** @param hasReplica by the number of the node */
    void sample(double now, IntPredicate hasReplica, Autoscaler autoscaler) {
        sampledAt = now;
        for (var each = nodes.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<ServingNode, PlayedServer> next = each.next();
            ServingNode node = next.getKey();
            PlayedServer server = next.getValue();
            server.sample(node.threads(), node.connectionPools(now), now);
            if (server.isReportDue()) {
                Cores.Use use = node.takeUse(now);
                cpu.put(node.replica(), use.cpu());
                autoscaler.observeServer(
                        server.report(use, node.processors(), !node.isDrained() && hasReplica.test(node.replica())),
                        Math.round(now * 1e6));
                if (node.isDrained() && use.calls() == 0) {
                    server.close();
                    cpu.remove(node.replica());
                    each.remove();
                }
            }
        }
    }

    /** The processors that the requests of that node have lately used. */
    double cpu(int number) {
        return cpu.getOrDefault(number, 0.0);
    }
}
