package io.swell.controller;

import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import io.swell.controller.cycle.cluster.ShortageLog;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ShortageLogTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final long SECOND = 1_000_000;
    private static final DeploymentId ECHO = new DeploymentId("echo");

    private final ReplicaFleet fleet = BareController.state(KIT).fleet();
    private final ShortageLog log = new ShortageLog(fleet, LoggerFactory.getLogger(ShortageLogTest.class), 0);

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    /** The host has room for one replica. */
    private void scaleTo(int replicas) {
        ProcessId host = new ProcessId("host:2551", 1);
        ResourceAmounts cpu = new ResourceAmounts(Map.of("cpu", 1.0));
        fleet.skipFirstStarts();
        fleet.hostsExpected(Set.of(host));
        fleet.hostReported(
                new HostChanges(
                        host,
                        HostChanges.EVERYTHING,
                        1,
                        cpu,
                        false,
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty()),
                SECOND);
        fleet.deploy(ECHO, template("1", cpu, Duration.ofSeconds(20)));
        fleet.setTarget(ECHO, replicas);
        fleet.plan(SECOND);
    }

    private void checkUntil(int seconds) {
        for (int second = 1; second <= seconds; second++) {
            log.write(second * SECOND);
        }
    }

    @Test
    void logsOnceThatReplicasHaveFoundNoRoomForSomeSeconds() {
        scaleTo(3);

        LoggingTestKit.warn(
                        "No node has capacity for all replicas of a deployment: add nodes, raise a pool's max-nodes, or lower the resources that it lacks. deployment=echo why=2 replicas fit on no node: ")
                .withOccurrences(1)
                .expect(KIT.system(), () -> {
                    checkUntil(60);
                    return null;
                });
    }

    @Test
    void namesTenDeploymentsAndCountsTheOthers() {
        scaleTo(1);
        for (int i = 0; i < 25; i++) {
            DeploymentId other = new DeploymentId("other-" + i);
            fleet.deploy(other, template("1", new ResourceAmounts(Map.of("cpu", 1.0)), Duration.ZERO));
            fleet.setTarget(other, 1);
        }
        fleet.plan(SECOND);

        LoggingTestKit.warn("further deployments; swell status names them. deployments=15")
                .expect(
                        KIT.system(),
                        () -> LoggingTestKit.warn("of a deployment: add nodes")
                                .withOccurrences(10)
                                .expect(KIT.system(), () -> {
                                    checkUntil(60);
                                    return null;
                                }));
    }

    @Test
    void logsNothingIfAllReplicasHaveRoom() {
        scaleTo(1);

        LoggingTestKit.warn("No node has capacity").withOccurrences(0).expect(KIT.system(), () -> {
            checkUntil(60);
            return null;
        });
        assertThat(fleet.unplaced()).isEmpty();
    }
}
