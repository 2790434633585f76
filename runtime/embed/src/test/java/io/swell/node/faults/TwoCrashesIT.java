package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The JVM with the controller is killed after it reported another node as unreachable, but before that node is removed.
 */
class TwoCrashesIT {

    /** What the resolver logs when it downs a node. */
    private static final String DOWNED = "Removing a node from the cluster";

    @Test
    void allHealthyNodesKeepRunningAndOneOfThemRunsTheController() {
        try (FaultCluster cluster = new FaultCluster("two-crashes", "").withShippedTimeouts()) {
            NodeProcess controller = cluster.start("controller", "controller, handle, replica");
            NodeProcess first = cluster.start("first", "controller, handle, replica");
            NodeProcess one = cluster.start("one", "controller, handle, replica");
            NodeProcess other = cluster.start("other", "controller, handle, replica");
            NodeProcess caller = cluster.start("caller", "handle");
            cluster.awaitReporting(caller, controller, first, one, other);
            caller.load(6);
            cluster.awaitReplicas(3, caller);

            int from = caller.now();
            first.jvm().kill();
            caller.awaitStatus(
                    from,
                    "status in which the first is unreachable",
                    LONG,
                    status -> "unreachable".equals(status.processes().get(first.address())));
            long killedAt = System.currentTimeMillis();
            controller.jvm().kill();
            controller.jvm().awaitExit(LONG);
            assertThat(List.of(controller, one, other, caller))
                    .as("the scenario: no node was downed before the second crash")
                    .allSatisfy(node -> assertThat(node.jvm().output().all()).noneMatch(line -> line.contains(DOWNED)));
            Line.Pulse again = caller.awaitStatus(
                    from, "status of the next term", LONG, status -> status.term() > 1 && status.running() > 0);
            int more = caller.now();
            caller.load(4);
            caller.awaitStatus(more, "status with 5 replicas", LONG, status -> status.running() == 5);

            Line.History history = caller.stopLoad(LONG);
            FaultCluster.print(
                    "kill -9 of a node, then of the controller",
                    "next one answers after %d ms; %s".formatted(again.at() - killedAt, history));
            Histories.isAnsweredOnceEach(history);
            assertThat(List.of(one, other))
                    .as("the scenario: a survivor downed the first node")
                    .anySatisfy(node -> assertThat(node.jvm().output().all())
                            .anyMatch(line -> line.contains(DOWNED) && line.contains(first.address())));
            assertThat(List.of(one, other, caller))
                    .allSatisfy(node ->
                            assertThat(node.jvm().isAlive()).as(node.name()).isTrue());
        }
    }
}
