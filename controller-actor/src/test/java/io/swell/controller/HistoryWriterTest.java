package io.swell.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.eventstream.EventStream;
import io.swell.controller.status.history.ClusterSample;
import io.swell.controller.status.history.DeploymentSample;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.MetricsReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryWriterTest {

    private final ControllerFixture cluster = new ControllerFixture("swell.controller.report-expiry = 1h");
    private final TestProbe<ClusterSample> history = cluster.kit.createTestProbe();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void publishesAChangeOfOnlyTheLoadAndOneOfOnlyTheReplicas() {
        cluster.kit.system().eventStream().tell(new EventStream.Subscribe<>(ClusterSample.class, history.getRef()));
        ActorRef<ControllerCommand> controller = cluster.start();
        cluster.introduced(controller);
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 1));
        StartReplica start = cluster.expectStart();
        assertThat(next(controller).get(0).now().starting()).isOne();
        assertThat(next(controller)).isEmpty();

        cluster.push(controller, cluster.queued(2, 1, 2));
        DeploymentSample loaded = next(controller).get(0);
        assertThat(loaded.now().queued()).isEqualTo(2);
        assertThat(loaded.now().starting()).isOne();
        assertThat(loaded.requests().arrivals()).isOne();

        cluster.report(controller, List.of(cluster.hosted(start, ReplicaPhase.RUNNING)));
        assertThat(next(controller).get(0).now().running()).isOne();
    }

    private List<DeploymentSample> next(ActorRef<ControllerCommand> controller) {
        cluster.status(controller); // it has read all earlier messages
        cluster.clock.advance(Duration.ofSeconds(2));
        return history.receiveMessage(Duration.ofSeconds(20)).changed();
    }
}
