package io.swell.controller;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.controller.cycle.cluster.ClusterWatch.ProcessGone;
import io.swell.controller.cycle.cluster.ClusterWatch.ProcessJoined;
import io.swell.controller.fleet.hosts.Host;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterWatchTest {

    @Test
    void reportsAProcessThatWasRemovedBeforeTheSubscription() {
        try (ControllerFixture cluster = new ControllerFixture()) {
            ProcessId removed = new ProcessId("127.0.0.1:1", 1);
            List<ProcessJoined> present = List.of(
                    new ProcessJoined(cluster.process, Set.of(), false, Host.NOT_UP),
                    new ProcessJoined(removed, Set.of(), false, Host.NOT_UP));
            TestProbe<ControllerCommand> received = cluster.kit.createTestProbe(ControllerCommand.class);

            cluster.kit.spawn(Behaviors.<ControllerCommand>setup(context -> {
                ClusterWatch.findRemoved(context, present);
                return Behaviors.receiveMessage(message -> {
                    received.getRef().tell(message);
                    return Behaviors.same();
                });
            }));

            received.fishForMessage(
                    Duration.ofSeconds(20),
                    message -> message.equals(new ProcessGone(removed))
                            ? FishingOutcomes.complete()
                            : message instanceof ProcessGone
                                    ? FishingOutcomes.fail("a member is not gone")
                                    : FishingOutcomes.continueAndIgnore());
        }
    }
}
