package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.testsupport.ForkedJvmCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes of the released version are replaced under load, one by one, and one of them goes back. */
class UpgradeIT {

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
        String released = ReleasedFaultNode.classPath();
        String present = ForkedJvmCommand.testsClassPath();
        String settings = SLOW_MACHINE + "swell.cluster.state-folder = \"" + folder + "\"";
        try (FaultCluster cluster = new FaultCluster("upgrade", settings).withSeedNodes(3)) {
            cluster.runFrom(released);
            NodeProcess first = cluster.start("first", ALL_ROLES);
            first.jvm().awaitLine(DECIDES, LONG);
            NodeProcess second = cluster.start("second", ALL_ROLES);
            NodeProcess third = cluster.start("third", ALL_ROLES);
            cluster.awaitReporting(first, second, third);
            NodeProcess releasedCaller = cluster.start("released-caller", "handle");
            cluster.runFrom(present);
            NodeProcess presentCaller = cluster.start("present-caller", "handle");
            List<NodeProcess> callers = List.of(releasedCaller, presentCaller);
            cluster.awaitReporting(first, releasedCaller, presentCaller);
            apply(releasedCaller);
            presentCaller.scale(REPLICAS);
            cluster.awaitReplicas(REPLICAS, releasedCaller, presentCaller);
            int from = presentCaller.now();
            callers.forEach(caller -> caller.load(4));

            NodeProcess newSecond = replace(cluster, second, callers);
            NodeProcess newThird = replace(cluster, third, callers);
            assertThat(presentCaller.statuses(from))
                    .as("the released version decides")
                    .allMatch(status -> status.term() == 1);
            NodeProcess newFirst = replace(cluster, first, callers);
            newSecond.jvm().awaitLine(DECIDES, LONG);
            cluster.runFrom(released);
            NodeProcess back = replace(cluster, newSecond, callers);
            newThird.jvm().awaitLine(DECIDES, LONG);
            leave(newThird, callers);
            leave(newFirst, callers);
            back.jvm().awaitLine(DECIDES, LONG);
            cluster.awaitReplicas(REPLICAS, releasedCaller, presentCaller);
            requireApplied(callers);
            callers.forEach(caller -> caller.awaitServedBy(back));

            assertThat(presentCaller.statuses(from))
                    .allSatisfy(status -> assertThat(status.target())
                            .as("target: " + status.decisions())
                            .isEqualTo(REPLICAS));
            for (NodeProcess node : List.of(first, newSecond, newThird, back, releasedCaller, presentCaller)) {
                assertThat(node.jvm().output().all())
                        .filteredOn(line -> line.contains("Failed to deserialize"))
                        .isEmpty();
            }
            for (NodeProcess caller : callers) {
                Line.History history = caller.stopLoad(LONG);
                FaultCluster.print("upgrade", caller.name() + ": " + history);
                Histories.hasNoFailure(history);
                assertThat(history.completedBy().keySet())
                        .contains(second.name(), newSecond.name(), newThird.name(), back.name());
            }
        }
    }

    private static NodeProcess replace(FaultCluster cluster, NodeProcess node, List<NodeProcess> callers) {
        leave(node, callers);
        NodeProcess next = cluster.startAgain(node);
        cluster.awaitReporting(next);
        cluster.awaitReplicas(REPLICAS, callers.get(0), callers.get(1));
        requireApplied(callers);
        return next;
    }

    /** Each caller must first have used the node's replicas; a slow one could otherwise miss a node, and the test its scenario. */
    private static void leave(NodeProcess node, List<NodeProcess> callers) {
        if (node.hasRunningReplicas()) {
            callers.forEach(caller -> caller.awaitServedBy(node));
        }
        node.jvm().terminate();
        node.jvm().awaitExit(LONG);
    }

    private static void apply(NodeProcess node) {
        JsonNode answer =
                node.ask("PUT", "/deployments/" + FaultNode.DEPLOYMENT, """
                {"handler": "%s", "handler-config": {"time": "50ms"}, "resources": {"cpu": 0.5},
                 "autoscaling": {"min-replicas": 2, "max-replicas": 12}}
                """.formatted(TimedHandler.class.getName()));
        assertThat(answer.path("outcome").asText()).as(answer.toString()).isEqualTo("changed");
    }

    private static void requireApplied(List<NodeProcess> callers) {
        for (NodeProcess caller : callers) {
            JsonNode deployment = caller.ask("GET", "/deployments/" + FaultNode.DEPLOYMENT, "");
            assertThat(deployment.path("applied").path("version").asInt())
                    .as(deployment.toString())
                    .isEqualTo(1);
        }
    }
}
