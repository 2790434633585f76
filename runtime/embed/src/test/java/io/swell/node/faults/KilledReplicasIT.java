package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A JVM with replicas and callers, but without the controller, is killed. Missing heartbeats show it. */
class KilledReplicasIT {

    private static final String SETTINGS = """
            swell.replica-host.resources.cpu = 4
            swell.deployments.work.autoscaling { min-replicas = 6, max-replicas = 6, share-when-quiet = false }
            """;

    @Test
    void killedReplicasAreReplacedAndOnlyTheirRequestsFail() {
        try (FaultCluster cluster = new FaultCluster("killed-replicas", SETTINGS).withShippedTimeouts()) {
            NodeProcess first = cluster.start("first", "controller, handle");
            NodeProcess second = cluster.start("second", "controller, handle, replica");
            NodeProcess victim = cluster.start("victim", "handle, replica");
            cluster.awaitReporting(first, second, victim);
            cluster.awaitReplicas(6, first);
            Set<String> doomed = victim.replicas();
            assertThat(doomed).isNotEmpty();
            first.rate(20);
            second.rate(20);
            victim.load(4);
            awaitCompleted(first, 20);
            awaitCompleted(victim, 20);

            int from = first.now();
            int fromSecond = second.now();
            long killedAt = System.currentTimeMillis();
            victim.jvm().kill();
            NodeProcess spare = cluster.start("spare", "handle, replica");
            Line.Pulse healed = first.awaitStatus(
                    from,
                    "status of the healed cluster",
                    LONG,
                    status -> !status.processes().containsKey(victim.address()) && status.running() == 6);
            cluster.awaitReplicas(6, first);
            long served = first.completed(from, healed.at()) + second.completed(fromSecond, healed.at());
            long millis = healed.at() - killedAt;
            List<Line.History> histories = List.of(first.stopLoad(LONG), second.stopLoad(LONG));
            // Load that the killed process had reported must not remain.
            first.awaitStatus(first.now(), "status without load", LONG, status -> status.ongoing() == 0);

            List<Line.Failed> failures = List.of(first, second).stream()
                    .flatMap(node -> node.said(Line.Failed.class, 0).stream())
                    .toList();
            FaultCluster.print(
                    "kill -9 of replicas",
                    "replaced after %d ms; completed meanwhile %d; requests lost %d; %s"
                            .formatted(millis, served, failures.size(), histories));
            Histories.failedOnlyWith(doomed, failures);
            assertThat(histories).allSatisfy(Histories::isAnsweredOnceEach);
            assertThat(served).as("completed before the replicas were replaced").isPositive();
            // Each of the two callers can lose no more than a killed replica's maximum of ongoing requests.
            assertThat(failures).hasSizeLessThanOrEqualTo(doomed.size() * 2 * 3);
            assertThat(spare.replicas()).isNotEmpty();
        }
    }

    @Test
    void noIdempotentCallFails() {
        String settings = SETTINGS + "swell.deployments.work { idempotent = true, handler-config.time = 500ms }";
        try (FaultCluster cluster = new FaultCluster("killed-idempotent", settings)) {
            NodeProcess caller = cluster.start("caller", "controller, handle, replica");
            NodeProcess victim = cluster.start("victim", "handle, replica");
            cluster.awaitReporting(caller, victim);
            cluster.awaitReplicas(6, caller);
            assertThat(victim.replicas()).isNotEmpty();
            caller.load(20); // more than the slots of all replicas, so that the victim's are in use
            awaitCompleted(caller, 40);

            victim.jvm().kill();
            caller.awaitStatus(
                    caller.now(),
                    "status without the killed node",
                    LONG,
                    status -> !status.processes().containsKey(victim.address()));

            Histories.hasNoFailure(caller.stopLoad(LONG));
        }
    }

    private static void awaitCompleted(NodeProcess node, int requests) {
        node.awaitPulse(0, requests + " completed", LONG, pulse -> pulse.completed() >= requests);
    }
}
