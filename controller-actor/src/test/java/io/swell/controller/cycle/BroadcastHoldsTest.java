package io.swell.controller.cycle;

import static io.swell.controller.cycle.PlayedHosts.A;
import static io.swell.controller.cycle.PlayedHosts.B;
import static io.swell.controller.cycle.PlayedHosts.C;
import static io.swell.controller.cycle.PlayedHosts.OTHER;
import static io.swell.controller.cycle.PlayedHosts.TAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.cycle.PlayedHosts.Actor;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which actors get a deployment's first broadcast, and what becomes of them. */
class BroadcastHoldsTest {

    private static final String SIX = "autoscaling.max-replicas = 6";
    private static final String UNWRITTEN = "autoscaling {}";

    @ParameterizedTest
    @CsvSource({
        SIX + ", 0, 6",
        "'autoscaling { max-replicas = 6, slo.wait = 500ms }', 0, 6",
        "'autoscaling { max-replicas = 6, min-replicas = 0 }', 0, 6",
        "'resources.gpu = 1, " + SIX + "', 0, 4",
        UNWRITTEN + ", 0, 2",
        UNWRITTEN + ", 4, 8"
    })
    void aBroadcastAtTheStartReachesAllActorsThatWillEverRun(String settings, int poolSize, int actors) {
        PlayedHosts cluster = new PlayedHosts(settings + ", autoscaling.keep-after-peak = 30s", A, B);
        cluster.routee = new RouteeTraits(poolSize);
        cluster.broadcast().join(C);

        cluster.queued = 500;
        cluster.play(120);
        cluster.queued = 0;
        cluster.play(3_600);

        assertThat(cluster.actors()).hasSize(actors).allMatch(it -> it.hadBroadcast);
        assertThat(cluster.stops).isEmpty();
        assertThat(cluster.why()).contains("holds " + actors, "would miss a broadcast", "stateless-broadcasts = true");
    }

    @Test
    void statelessBroadcastsLetTheDeploymentScale() {
        PlayedHosts cluster = new PlayedHosts("stateless-broadcasts = true, " + SIX, A).play(5);

        assertThat(cluster.announceBroadcast().deliverBroadcast().play(5).actors())
                .hasSize(1);
        cluster.queued = 500;
        assertThat(cluster.play(120).actors()).hasSize(6);
    }

    @Test
    void applyingThatKeyEndsAHold() {
        PlayedHosts cluster = new PlayedHosts(SIX, A).broadcast().play(5);

        assertThat(cluster.apply("stateless-broadcasts = true, " + SIX)
                        .play(3_600)
                        .actors())
                .hasSize(1);
    }

    @Test
    void aStartThatHangsIsGivenUp() {
        PlayedHosts cluster = new PlayedHosts(SIX, A).play(5);
        cluster.hangs = it -> cluster.replicas.indexOf(it) == 5;

        assertThat(cluster.broadcast().actors()).hasSize(5).allMatch(it -> it.hadBroadcast);
    }

    @Test
    void noNodeIsWantedForActorsThatDoNotFit() {
        PlayedHosts cluster = new PlayedHosts("resources.gpu = 1, " + SIX, A).play(20);
        cluster.hangs = any -> true;

        assertThat(cluster.announceBroadcast().play(3).hold()).isEqualTo(BroadcastHold.STARTING);
        assertThat(cluster.nodesWanted()).isEqualTo(1);
    }

    @Test
    void actorsThatHaveHadAnUnannouncedBroadcastAreHeldAsTheyAre() {
        PlayedHosts cluster = new PlayedHosts(SIX, A, B).play(5).deliverBroadcast();
        cluster.queued = 500;

        assertThat(cluster.play(120).actors()).hasSize(2).allMatch(it -> it.hadBroadcast);
    }

    @Test
    void theNextControllerGoesOnHoldingAndReplacesOnlyTheLostActors() {
        PlayedHosts cluster = new PlayedHosts(UNWRITTEN, A, B, C);
        cluster.scale(TAX, 6).play(5).broadcast().resume().play(5);
        cluster.queued = 500;

        cluster.lose(A).replaceController().play(120);

        assertThat(cluster.actors())
                .hasSize(6)
                .filteredOn(it -> it.hadBroadcast)
                .hasSize(4);
        assertThat(cluster.hold()).isEqualTo(BroadcastHold.HELD);
    }

    @Test
    void aStuckActorGetsNoSubstitute() {
        PlayedHosts cluster = new PlayedHosts("autoscaling.slo.wait = 500ms", A).broadcast();
        cluster.actors().getFirst().isStuck = true;

        assertThat(cluster.play(30).actors()).hasSize(1);
    }

    @Test
    void heldActorsNeitherGiveWayNorLetTheirNodesGo() {
        PlayedHosts cluster = new PlayedHosts("resources.gpu = 1, autoscaling.slo.wait = 500ms", A, B).play(60);
        assertThat(cluster.nodesWanted()).isEqualTo(1);

        assertThat(cluster.broadcast().play(60).nodesWanted()).isEqualTo(2);
        assertThat(cluster.scale(OTHER, 1).play(60).stops).isEmpty();
    }

    @Test
    void anOperatorsNumberAppliesAndIsHeldFromThenOn() {
        PlayedHosts cluster = new PlayedHosts(SIX, A).broadcast();

        assertThat(cluster.scale(TAX, 4).play(5).actors()).hasSize(4);
        assertThat(cluster.resume().play(3_600).actors()).hasSize(4);
        assertThat(cluster.apply("autoscaling.max-replicas = 3").play(5).actors())
                .hasSize(3);
        assertThat(cluster.apply(SIX + ", autoscaling.min-replicas = 5").play(5).actors())
                .hasSize(5);
    }

    @Test
    void anUpdateReplacesTheActorsAndSoEndsTheHold() {
        PlayedHosts cluster = new PlayedHosts(SIX, A).broadcast();
        List<Actor> before = cluster.actors();

        cluster.apply(SIX + ", handler-config.rate = 2").play(3_600);

        assertThat(cluster.actors()).hasSize(1).doesNotContainAnyElementsOf(before);
        assertThat(cluster.hold()).isEqualTo(BroadcastHold.NONE);
    }

    @Test
    void aBroadcastThatNeverComesHoldsNothing() {
        PlayedHosts cluster = new PlayedHosts(SIX, A).announceBroadcast().play(3_600);

        assertThat(cluster.actors()).hasSize(1);
        assertThat(cluster.hold()).isEqualTo(BroadcastHold.NONE);
    }
}
