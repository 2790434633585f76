package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes are restarted under load, one by one, as for a new release of the user's code. */
class RollingUpdateIT {

    private static final String ALL_ROLES = "controller, handle, replica";
    private static final int REPLICAS = 5;
    private static final String DECIDES = "This controller decides from now on";

    /** No node crashes here, so none needs to be noticed soon. */
    private static final String SLOW_MACHINE = FaultCluster.HEARTBEATS + """
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 20s
            akka.cluster.split-brain-resolver.stable-after = 10s
            swell.management { enabled = true, port = 0, controller-timeout = 30s }
            """;

    @TempDir
    private Path folder;

    @Test
    void replacingEachNodeFailsNoCallAndKeepsTargetsAndConfigurations() {
        String settings = SLOW_MACHINE + "swell.cluster.state-folder = \"" + folder + "\"";
        try (FaultCluster cluster = new FaultCluster("rolling-update", settings).withSeedNodes(3)) {
            NodeProcess first = cluster.start("first", ALL_ROLES);
            first.jvm().awaitLine(DECIDES, LONG);
            NodeProcess second = cluster.start("second", ALL_ROLES);
            NodeProcess third = cluster.start("third", ALL_ROLES);
            cluster.awaitReporting(first, second, third);
            NodeProcess caller = cluster.start("caller", "handle");
            cluster.awaitReporting(first, caller);
            apply(caller);
            caller.scale(REPLICAS);
            cluster.awaitReplicas(REPLICAS, caller);
            int from = caller.now();
            caller.load(4);

            NodeProcess newSecond = replace(cluster, second, caller);
            NodeProcess newThird = replace(cluster, third, caller);
            assertThat(caller.statuses(from)).as("the first controller decides").allMatch(status -> status.term() == 1);
            replace(cluster, first, caller);
            newSecond.jvm().awaitLine(DECIDES, LONG);
            caller.awaitServedBy(newSecond, newThird);

            assertThat(caller.statuses(from))
                    .allSatisfy(status -> assertThat(status.target())
                            .as("target: " + status.decisions())
                            .isEqualTo(REPLICAS));
            Histories.hasNoFailure(caller.stopLoad(LONG));
        }
    }

    /** The caller must first have used the node's replicas; a slow one could otherwise miss a node, and the test its scenario. */
    private static NodeProcess replace(FaultCluster cluster, NodeProcess node, NodeProcess caller) {
        if (node.hasRunningReplicas()) {
            caller.awaitServedBy(node);
        }
        node.jvm().terminate();
        node.jvm().awaitExit(LONG);
        NodeProcess next = cluster.startAgain(node);
        cluster.awaitReporting(next);
        cluster.awaitReplicas(REPLICAS, caller);
        JsonNode deployment = caller.ask("GET", "/deployments/" + FaultNode.DEPLOYMENT, "");
        assertThat(deployment.at("/applied/version").asInt())
                .as(deployment.toString())
                .isEqualTo(1);
        return next;
    }

    private static void apply(NodeProcess node) {
        JsonNode answer =
                node.ask("PUT", "/deployments/" + FaultNode.DEPLOYMENT, """
                {"handler": "%s", "handler-config": {"time": "50ms"}, "resources": {"cpu": 0.5},
                 "autoscaling": {"min-replicas": 2, "max-replicas": 12}}
                """.formatted(TimedHandler.class.getName()));
        assertThat(answer.path("outcome").asText()).as(answer.toString()).isEqualTo("changed");
    }
}
