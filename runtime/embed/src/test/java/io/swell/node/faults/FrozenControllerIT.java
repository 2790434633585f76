package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The controller's JVM is stopped with SIGSTOP until another node runs the controller, and then continued. */
class FrozenControllerIT {

    /** Members answer a removed node until they quarantine it. From then on, only their notice tells it that it was removed. */
    private static final String SETTINGS = """
            akka.cluster.quarantine-removed-node-after = 1ms
            # The load needs exactly 6 replicas. A seventh would be stopped again, which looks like an order of the old controller.
            swell.deployments.work.autoscaling.max-replicas = 6
            """;

    @Test
    void aReplacedControllerThatContinuesStartsAndStopsNoReplica() {
        try (FaultCluster cluster = new FaultCluster("frozen-controller", SETTINGS).withShippedTimeouts()) {
            NodeProcess controller = cluster.start("controller", "controller, handle");
            NodeProcess one = cluster.start("one", "controller, handle, replica");
            NodeProcess other = cluster.start("other", "controller, handle, replica");
            cluster.awaitReporting(controller, one, other);
            one.load(4);
            other.load(3);
            cluster.awaitReplicas(4, controller, one);

            // The controller is stopped during an upscale delay, which is long over when it continues.
            // One member answers its last heartbeats only then, so it reads these answers when it continues.
            int beforeSleep = controller.now();
            other.jvm().freeze();
            one.load(5);
            controller.awaitStatus(beforeSleep, "status with more load", LONG, status -> status.ongoing() > 8);
            int from = one.now();
            long frozenAt = System.currentTimeMillis();
            controller.jvm().freeze();
            other.jvm().thaw();
            Line.Pulse again = one.awaitStatus(from, "status of term 2", LONG, status -> status.term() > 1);
            cluster.awaitReplicas(6, one, other);

            int woken = one.now();
            int wokenOther = other.now();
            controller.jvm().thaw();
            int exit = controller.jvm().awaitExit(LONG);
            // Artery usually cuts off a removed member before it can send orders, so the test sends an
            // order of the old term.
            String replica = other.replicas().iterator().next();
            one.jvm().send("stop-as 1 " + replica);
            for (NodeProcess host : List.of(one, other)) {
                host.jvm().awaitLine("Refused a command of a controller that was replaced", LONG);
            }
            // Orders of the old controller would have arrived before these statuses.
            one.awaitStatus(one.now(), "status", LONG, status -> status.running() == 6);
            other.awaitStatus(other.now(), "status", LONG, status -> status.running() == 6);

            List<Line.History> histories = List.of(one.stopLoad(LONG), other.stopLoad(LONG));
            FaultCluster.print(
                    "SIGSTOP of the controller",
                    "next one answers after %d ms; the old one exits with %d; %s"
                            .formatted(again.at() - frozenAt, exit, histories));
            assertThat(histories).allSatisfy(Histories::hasNoFailure);
            assertThat(one.said(Line.ReplicaStopped.class, woken)).isEmpty();
            assertThat(other.said(Line.ReplicaStopped.class, wokenOther)).isEmpty();
            assertThat(one.said(Line.ReplicaStarted.class, woken)).isEmpty();
            assertThat(other.said(Line.ReplicaStarted.class, wokenOther)).isEmpty();
            assertThat(one.statuses(woken))
                    .allSatisfy(status -> assertThat(status.term())
                            .isEqualTo(again.told().orElseThrow().term()));
        }
    }
}
