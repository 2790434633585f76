package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The only controller node goes and returns with an empty disk, with the shipped timeouts. {@code -Dabsence=600} keeps it away for so many seconds. */
class AbsentControllersIT {

    private static final String WARNING = "No controller answers";
    private static final Duration ABSENCE = Duration.ofSeconds(Integer.getInteger("absence", 0));
    private static final String SETTINGS = """
            swell.management { enabled = true, port = 0, controller-timeout = 2s }
            swell.deployments.work.autoscaling { min-replicas = 2, max-replicas = 2 }
            """;

    @Test
    void noCallFailsAndNoNodeExitsAndTheControllerJoinsTheSurvivors() {
        try (FaultCluster cluster =
                new FaultCluster("absent-controller", SETTINGS).withSeedNodes(1).withShippedTimeouts()) {
            NodeProcess controller = cluster.start("controller", "controller");
            NodeProcess machine = cluster.start("machine", "handle, replica");
            NodeProcess caller = cluster.start("caller", "handle");
            cluster.awaitReporting(caller, machine);
            cluster.awaitReplicas(2, caller);
            caller.load(2);
            caller.awaitServedBy(machine);

            controller.jvm().kill();
            caller.jvm().awaitLine(WARNING, LONG);
            long returnsAt = System.currentTimeMillis() + ABSENCE.toMillis();
            caller.awaitPulse(
                    caller.now(), "the end of the absence", LONG.plus(ABSENCE), pulse -> pulse.at() >= returnsAt);
            awaitMoreAnswers(caller);
            assertThat(machine.ask("GET", "/deployments", "").path("error").asText())
                    .contains("no controller since", "calls and jobs go on");
            assertThat(caller.jvm().output().all())
                    .filteredOn(line -> line.contains(WARNING))
                    .hasSize(1);

            NodeProcess afterKill = returns(cluster, controller, caller);
            afterKill.jvm().terminate();
            afterKill.jvm().awaitExit(LONG);
            awaitMoreAnswers(caller);
            returns(cluster, afterKill, caller);

            Histories.hasNoFailure(caller.stopLoad(LONG));
            assertThat(machine.said(Line.ReplicaStopped.class, 0)).isEmpty();
            assertThat(List.of(machine, caller)).allMatch(node -> node.jvm().isAlive());
        }
    }

    /** On a starved machine the survivors' question may come too late. The controller then gives up its own cluster, and is restarted. */
    private static NodeProcess returns(FaultCluster cluster, NodeProcess ended, NodeProcess caller) {
        NodeProcess controller = cluster.startAgain(ended, "controller");
        String way = controller
                .jvm()
                .awaitLine(
                        "its way into a cluster",
                        LONG,
                        line -> line.contains("joining it") || line.contains("forms one"));
        if (way.contains("forms one")) {
            controller.jvm().awaitExit(LONG);
            return returns(cluster, controller, caller);
        }
        controller.jvm().awaitLine("This controller decides from now on", LONG);
        cluster.awaitReplicas(2, controller, caller);
        return controller;
    }

    private static void awaitMoreAnswers(NodeProcess caller) {
        long before =
                caller.awaitPulse(caller.now(), "pulse", LONG, pulse -> true).completed();
        caller.awaitPulse(caller.now(), "further answers", LONG, pulse -> pulse.completed() > before + 10);
    }
}
