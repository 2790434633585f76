package io.swell.controller.saved;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.controller.ControllerFixture;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.MetricsReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolMemoryTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    @Test
    void theNextControllerContinuesToCountNodeSeconds() {
        try (ControllerFixture cluster = new ControllerFixture(
                "swell.node-pools.general { provider = external, resources.cpu = 1, max-nodes = 1 }")) {
            ActorRef<ControllerCommand> first = begin(cluster);
            awaitCounted(cluster, first, 0);
            cluster.clock.advance(Duration.ofSeconds(7));
            cluster.push(first, cluster.queued(2, 1, 0));
            awaitCounted(cluster, first, 7);
            cluster.kit.stop(first, LONG);

            awaitCounted(cluster, begin(cluster), 7);
        }
    }

    private static ActorRef<ControllerCommand> begin(ControllerFixture cluster) {
        ActorRef<ControllerCommand> controller = cluster.start();
        cluster.expectHost(HostCommand.IntroduceController.class);
        // The load comes first: a plan without it is put off by a second, and the clock stands still.
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 0));
        cluster.report(controller, List.of());
        return controller;
    }

    private static void awaitCounted(
            ControllerFixture cluster, ActorRef<ControllerCommand> controller, double seconds) {
        cluster.host.awaitAssert(
                LONG,
                () -> assertThat(cluster.status(controller)
                                .nodes()
                                .orElseThrow()
                                .pools()
                                .get(0)
                                .usage()
                                .seconds())
                        .isEqualTo(seconds));
    }
}
