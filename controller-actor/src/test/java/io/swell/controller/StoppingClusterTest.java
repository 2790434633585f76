package io.swell.controller;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StoppingClusterTest {

    private final ControllerFixture cluster = new ControllerFixture("""
            swell.deployments.echo { resources.cpu = 5, autoscaling { min-replicas = 2, share-when-quiet = false } }
            akka.coordinated-shutdown.phases.before-service-unbind.timeout = 1m
            """);
    private final ActorRef<ControllerCommand> controller = cluster.start();
    private final CompletableFuture<Done> mayStop = new CompletableFuture<>();

    @AfterEach
    void stop() {
        mayStop.complete(Done.done());
        cluster.kit.shutdownTestKit();
    }

    @Test
    void aClusterThatRunsWarnsOfAReplicaWithoutANode() {
        cluster.introduced(controller);

        expectWarningsInHalfAMinute(2);
    }

    @Test
    void aClusterThatStopsDoesNot() {
        cluster.introduced(controller);
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(cluster.kit.system());
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "wait", () -> mayStop);
        var _ = shutdown.runAll(CoordinatedShutdown.unknownReason());

        expectWarningsInHalfAMinute(0);
    }

    private void expectWarningsInHalfAMinute(int warnings) {
        HostedReplica first = cluster.hosted(cluster.expectStart(), ReplicaPhase.RUNNING);
        LoggingTestKit.warn("on no node").withOccurrences(warnings).expect(cluster.kit.system(), () -> {
            for (int second = 0; second < 30; second++) {
                cluster.clock.advance(Duration.ofSeconds(1));
                cluster.report(controller, List.of(first));
                cluster.status(controller);
            }
            return null;
        });
    }
}
