package io.swell.controller.decision;

import static io.swell.controller.decision.DecisionReason.AS_WANTED;
import static io.swell.controller.decision.DecisionReason.ENOUGH;
import static io.swell.controller.decision.DecisionReason.OUT_OF_BOUNDS;
import static io.swell.controller.decision.DecisionReason.WAITS_FOR_UPSCALE_DELAY;
import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeploymentScalerTest {

    @Test
    void beginsWithInitialReplicasOrTheMinimum() {
        assertThat(Timeline.of(deployment().bounds(2, 9).initial(4).config())
                        .state()
                        .target())
                .isEqualTo(4);
        assertThat(Timeline.of(deployment().bounds(2, 9).config()).state().target())
                .isEqualTo(2);
    }

    @Test
    void doesNotFlapIfAConstantLoadFillsItsReplicasExactly() {
        // 12 requests at 2 each are 6 replicas, although reports arrive some milliseconds early or late.
        DeploymentScaler state =
                Timeline.of(deployment().bounds(1, 20).delays(0, 0).config()).state();
        state.adopt(6);
        Random random = new Random(1);
        for (long second = 1; second < 200; second++) {
            long now = second * 1_000_000;
            long integral = 12 * (now + random.nextInt(-5_000, 5_000));
            state.decide(Observations.uncounted(now, 0, 12, integral, 6, Coverage.complete(3)));
            assertThat(state.target()).as("after %d s", second).isEqualTo(6);
        }
    }

    @Test
    void isDueBeforeItsFirstDecision() {
        assertThat(Timeline.of(deployment().config()).state().dueMicros()).isNegative();
    }

    @Test
    void theHistoryHasOnlyChangesOfTargetOrReason() {
        DeploymentScaler state = Timeline.of(deployment().delays(3, 60).config())
                .at(0)
                .demand(2)
                .holds(1)
                .at(1)
                .demand(1.5)
                .holds(1)
                .at(2)
                .demand(12)
                .holds(1)
                .at(4)
                .demand(14)
                .holds(1)
                .at(5)
                .demand(12)
                .scalesTo(6)
                .at(6)
                .demand(12)
                .holds(6)
                .at(7)
                .demand(12)
                .holds(6)
                .state();
        assertThat(state.history())
                .extracting(Decision::reason)
                .containsExactly(ENOUGH, WAITS_FOR_UPSCALE_DELAY, AS_WANTED, ENOUGH);
        assertThat(state.history())
                .extracting(Decision::atMicros)
                .containsExactly(0L, 2_000_000L, 5_000_000L, 6_000_000L);
    }

    @Test
    void forgetsTheOldestOfTooManyRecords() {
        DeploymentScaler state = rememberingThree(0);
        for (int i = 1; i <= 10; i++) {
            state.decide(Observations.uncounted(i, 0, 0, 0, 1, Coverage.complete(1)), 2 * i);
        }
        assertThat(state.history()).extracting(Decision::target).containsExactly(8, 9, 10);
    }

    /** @param downscaleDelay in seconds */
    private static DeploymentScaler rememberingThree(int downscaleDelay) {
        return Timeline.scaler(
                deployment().delays(0, downscaleDelay).config(),
                Declared.SLOTS,
                AutoscalingPolicy.named("ongoing-requests"),
                1_000_000,
                3);
    }

    @Test
    void remembersAChangeLongerThanDecisionsThatChangedNothing() {
        DeploymentScaler state = rememberingThree(600);
        for (int i = 1; i <= 10; i++) {
            state.decide(Observations.uncounted(i, 0, 0, 0, 1, Coverage.complete(1)), i % 2 == 0 ? 2 : 8);
        }
        assertThat(state.history()).extracting(Decision::changesTarget).containsExactly(true, false, false);
        assertThat(state.history()).extracting(Decision::atMicros).containsExactly(1L, 9L, 10L);
    }

    @Test
    void aChangedConfigurationKeepsTargetAndLoadAndRestartsDelays() {
        Timeline.of(deployment().bounds(1, 20).delays(10, 60).config())
                .at(0)
                .load(12)
                .holds(1)
                .at(9)
                .declares(deployment().bounds(1, 30).delays(10, 60))
                .due(9)
                .holds(1)
                .at(11)
                .holds(1)
                .at(19)
                .scalesTo(6)
                // initial-replicas is for the first deployment only
                .declares(deployment().bounds(1, 30).initial(2).delays(10, 60))
                .at(20)
                .holds(6, ENOUGH);
    }

    @Test
    void theNextDecisionAppliesNarrowerBounds() {
        Timeline.of(deployment().config())
                .adopts(12)
                .at(0)
                .demand(24)
                .holds(12)
                .declares(deployment().bounds(1, 8))
                .at(1)
                .demand(24)
                .scalesTo(8, OUT_OF_BOUNDS);
    }

    @Test
    void theSameConfigurationAgainChangesNothing() {
        Timeline.of(deployment().delays(10, 60).config())
                .at(0)
                .demand(12)
                .holds(1)
                .at(9)
                .declares(deployment().delays(10, 60))
                .at(10)
                .demand(12)
                .scalesTo(6);
    }

    @Test
    void aNewLookBackPeriodKeepsTheMeasuredLoad() {
        Timeline timeline = Timeline.of(deployment().bounds(9, 9).config())
                .at(0)
                .load(0)
                .holds(9)
                .at(20)
                .load(10)
                .holds(9)
                .declares(deployment().bounds(9, 9).lookBack(10))
                .at(25)
                .holds(9);
        assertThat(timeline.state().explain().basis().load().ongoing()).isEqualTo(5);
    }

    @Test
    void anUnknownPolicyIsRefusedAndChangesNothing() {
        Timeline timeline = Timeline.of(deployment().config()).at(0).demand(4);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> timeline.declares(deployment().bounds(7, 7).policy("crystal-ball")));
        timeline.holds(1);
        assertThat(timeline.state().config()).isEqualTo(deployment().config());
    }
}
