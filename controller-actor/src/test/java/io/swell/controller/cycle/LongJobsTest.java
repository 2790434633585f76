package io.swell.controller.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.GateState;
import org.junit.jupiter.api.Test;

/** What the controller makes of the jobs that a host holds back. */
final class LongJobsTest {

    /** The actors declare so much CPU that the forecast asks for only one. */
    private static PlayedActors onOneCore() {
        PlayedActors played = new PlayedActors(PlayedActors.README + ", resources.cpu = 10");
        played.processors = 1;
        return played;
    }

    @Test
    void eachLongJobLeavesRoomForAnotherActorUpToFourOnACore() {
        PlayedActors played = onOneCore();
        played.use = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.5, true);
        played.rate = 1;
        played.cpu = 0.5;
        played.play(5);
        played.rate = 20;
        played.computes = true;
        assertThat(played.play(5).running()).hasSizeLessThan(3);

        played.gate = new GateState(2, 0, 0, 0);
        assertThat(played.play(5).running()).hasSize(3);

        played.gate = new GateState(4, 0, 0, 0);
        assertThat(played.play(5).running()).hasSize(4);
    }

    @Test
    void aFullHeapStopsTheGrowthOfActors() {
        PlayedActors played = onOneCore();
        played.use = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 1, true);
        played.rate = 0.5;
        played.mostRate = 2;
        played.gate = new GateState(0, 0, 2, 2);
        played.play(5);
        played.rate = 20;

        assertThat(played.play(10).running()).hasSize(3);
        assertThat(played.account().calls().use().heapLimit()).isEqualTo(2);

        played.gate = GateState.OPEN;
        assertThat(played.play(5).running()).hasSize(10);
    }

    @Test
    void theOnlyHostIsToldToShareItsCores() {
        PlayedActors played = onOneCore().play(3);
        assertThat(played.jobsPerCore).isEmpty();

        played.gate = new GateState(1, 1, 0, 0);

        assertThat(played.play(1).jobsPerCore).containsOnly(0);
    }

    @Test
    void jobsWaitForAFreeCoreOfAnotherHostAndThenShareEvenly() {
        PlayedActors played = onOneCore();
        played.gate = new GateState(1, 0, 0, 0);
        played.otherHost = new GateState(0, 1, 0, 0);
        assertThat(played.play(3).jobsPerCore).containsOnly(1);

        played.otherHost = new GateState(1, 1, 0, 0);

        assertThat(played.play(3).jobsPerCore).endsWith(2);
    }

    @Test
    void jobsWaitForANodeThatCanBeOrdered() {
        PlayedActors played = onOneCore().withPoolThatMayGrow();
        played.gate = new GateState(1, 0, 0, 0);

        assertThat(played.play(3).jobsPerCore).containsOnly(1);
    }
}
