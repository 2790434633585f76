package io.swell.controller.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.cycle.PlayedActors.Actor;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Actors whose drains wait, as for an hourly timer. */
final class UnfinishedActorsTest {

    @Test
    void anUpdateOnAFullNodeGoesOnWhileTheOldActorsWait() {
        PlayedActors tax =
                new PlayedActors("autoscaling { min-replicas = 5, max-replicas = 5, share-when-quiet = false }");
        tax.offeredCpu = 5;
        tax.use = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.5, true);
        tax.cpu = 1;
        List<Actor> old = List.copyOf(tax.play(60).running());
        old.forEach(it -> it.waitsFor = "its timer FLUSH has not fired");

        tax.deploy("2");

        assertThat(tax.play(120).running())
                .extracting(it -> it.order.template().version())
                .hasSize(5)
                .containsOnly("2");
        assertThat(tax.play(7_200).actors).containsAll(old).hasSize(10);
        assertThat(tax.status().degraded()).isFalse();
        old.forEach(it -> it.waitsFor = "");
        assertThat(tax.play(5).actors).hasSize(5);
    }

    @Test
    void theRemovalOfItsDeploymentGivesAWaitingActorADeadline() {
        PlayedActors tax = new PlayedActors("autoscaling.max-replicas = 1");
        Actor old = tax.play(60).running().getFirst();
        old.waitsFor = "it has stashed messages";
        tax.deploy("2");
        tax.play(60).remove();

        tax.play(60);

        assertThat(old.drains)
                .extracting(ReplicaOperation.Drain::reason)
                .containsExactly("replaced by version 2", "its deployment was removed");
    }
}
