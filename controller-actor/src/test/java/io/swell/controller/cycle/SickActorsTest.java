package io.swell.controller.cycle;

import static io.swell.controller.cycle.PlayedActors.GOING;
import static io.swell.controller.cycle.PlayedActors.README;
import static io.swell.shared.protocol.hosts.ServingState.SERVING;
import static io.swell.shared.protocol.hosts.ServingState.STUCK;
import static io.swell.shared.protocol.hosts.ServingState.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.cycle.PlayedActors.Actor;
import io.swell.controller.load.account.ChainLoad;
import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ServingState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stuck and suspect replicas get substitutes, go first, and are named. */
final class SickActorsTest {

    private static final String HANGS = "it hangs";

    @ParameterizedTest
    @ValueSource(strings = {GOING, "", "autoscaling.policy = target-tracking"})
    void aHangStartsTwoReplicasInAllAndItsMessageMayFinish(String settings) {
        PlayedActors tax = quiet(settings);
        Actor hung = tax.oneBecomes(STUCK);

        assertThat(tax.play(1).target()).isEqualTo(2);
        assertThat(tax.status().reason()).contains("substitutes");
        tax.play(60);
        hung.flaw = HANGS;

        assertThat(tax.play(7_200).target()).isOne();
        assertThat(tax.starts).isEqualTo(3);
        assertThat(tax.running()).hasSize(1).doesNotContain(hung);
        assertThat(tax.actors).contains(hung);
        assertThat(tax.status().degraded()).isFalse();
        assertThat(tax.status().reason()).contains("draining replica " + hung.order.replica());
        hung.state = SERVING;
        assertThat(tax.play(5).status().reason()).doesNotContain("draining");
    }

    @Test
    void anActorWithoutHeapIsReplacedWhereThereIsRoom() {
        PlayedActors tax = quiet(README + ", autoscaling.max-replicas = 1");

        Actor lacking = tax.oneBecomes(ServingState.WITHOUT_HEAP);

        assertThat(tax.play(10).running()).hasSize(1).doesNotContain(lacking);
    }

    @Test
    void aSlowMessageNowAndThenKeepsASpareWithoutAnAlarm() {
        PlayedActors tax = quiet(README);

        for (int i = 0; i < 20; i++) {
            Actor slow = tax.oneBecomes(STUCK);
            assertThat(tax.play(8).status().degraded()).isFalse();
            assertThat(tax.status().detail()).isEmpty();
            slow.state = SERVING;
            tax.play(60);
        }

        assertThat(tax.starts).isEqualTo(2);
    }

    @Test
    void hangsInARowAreReplacedWithoutAPause() {
        PlayedActors tax = quiet(README);

        for (int i = 0; i < 5; i++) {
            tax.oneBecomes(STUCK).flaw = HANGS;
            tax.play(2).oneBecomes(STUCK);
            assertThat(tax.play(2).running()).anyMatch(it -> it.state == SERVING);
        }
    }

    @Test
    void aStuckDrainTakesNothingFromTheLoadOfOthers() {
        PlayedActors tax = quiet(README);
        tax.oneBecomes(STUCK).flaw = HANGS;
        tax.rate = 1;
        tax.use = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 2, true);

        assertThat(tax.play(300).account().fullness(2).busyReplicas()).isEqualTo(2);
    }

    @Test
    void substitutesStayWithinTheMaximum() {
        PlayedActors tax = quiet(README + ", autoscaling.max-replicas = 2");
        tax.oneBecomes(STUCK);
        tax.play(5).oneBecomes(STUCK);

        assertThat(tax.play(30).starts).isEqualTo(2);
        assertThat(tax.account().isStalled()).isFalse();
    }

    @Test
    void substitutesStopAtSixteenWhileNothingIsAnswered() {
        PlayedActors tax = quiet(README + ", autoscaling.max-replicas = 100");

        for (int i = 0; i < 60; i++) {
            tax.running().forEach(it -> it.state = STUCK);
            tax.rate = 0;
            tax.play(i == 0 ? 10 : 2);
        }

        assertThat(tax.target()).isEqualTo(17);
    }

    @Test
    void aSubstituteGoesForGoodOnceACalleeTurnsOutToBeTheCause() {
        PlayedActors tax = quiet(GOING);
        Actor waiting = tax.oneBecomes(STUCK);
        assertThat(tax.play(1).target()).isEqualTo(2);

        for (double share : new double[] {0.9, 0.4, 0.9, 0}) {
            tax.account().chain().set(ChainLoad.Held.NONE, new ChainLoad.Blocked(share, 0.1, true, Callee.HAS_ROOM));
            assertThat(tax.play(2).target()).isOne();
        }
        waiting.state = SERVING;

        assertThat(tax.play(30).target()).isOne();
    }

    @Test
    void aFullCalleeBringsNoSubstitute() {
        PlayedActors tax = quiet(README);
        tax.account().chain().set(ChainLoad.Held.NONE, new ChainLoad.Blocked(0.9, 0.1, true, Callee.HAS_ROOM));
        tax.oneBecomes(STUCK);

        assertThat(tax.play(30).starts).isOne();
    }

    @ParameterizedTest
    @CsvSource({"false, 7", "true, 5"})
    void suspectsGetASubstituteEachOnlyWhileOthersSucceed(boolean isOutage, int replicas) {
        PlayedActors tax = quiet(README + ", autoscaling.min-replicas = 4");
        tax.failing = isOutage ? 1 : 0;
        for (int i = 0; i < 3; i++) {
            tax.play(2).oneBecomes(SUSPECT);
        }

        assertThat(tax.play(60).target()).isEqualTo(replicas);
    }

    @ParameterizedTest
    @EnumSource(names = {"STUCK", "SUSPECT"})
    void aSickReplicaIsNamedAndGoesFirst(ServingState state) {
        PlayedActors tax = quiet(README + ", autoscaling { initial-replicas = 3, keep-after-peak = 2m }");
        Actor sick = tax.oneBecomes(state);

        assertThat(tax.play(12).status().degraded()).isTrue();
        assertThat(tax.status().detail()).contains(sick.order.replica() + " on a:2551", "it is played");
        assertThat(tax.cause().name()).isEqualTo(state.name());
        assertThat(tax.play(200).running()).isNotEmpty().doesNotContain(sick);
    }

    @Test
    void aStuckDrainHoldsUpNoUpdateOnAFullNode() {
        PlayedActors tax = quiet("autoscaling { max-replicas = 1, share-when-quiet = false }");
        tax.offeredCpu = 1;
        Actor hung = tax.oneBecomes(STUCK);
        hung.flaw = HANGS;
        tax.play(30).deploy("2");

        assertThat(tax.play(30).running())
                .extracting(it -> it.order.template().version())
                .containsExactly("2");
        assertThat(tax.actors).contains(hung);
    }

    @Test
    void aStuckDrainKeepsANeededResourceUntilItsMessageHasEnded() {
        PlayedActors tax = quiet("resources.gpu = 1, autoscaling.max-replicas = 1");
        Actor hung = tax.oneBecomes(STUCK);
        hung.flaw = HANGS;

        assertThat(tax.play(7_200).actors).containsExactly(hung);
        hung.state = SERVING;
        assertThat(tax.play(200).actors).hasSize(1).doesNotContain(hung);
    }

    private static PlayedActors quiet(String settings) {
        PlayedActors tax = new PlayedActors(settings);
        tax.rate = 0;
        tax.play(5).rate = 5;
        return tax.play(60);
    }
}
