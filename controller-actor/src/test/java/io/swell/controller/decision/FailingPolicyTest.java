package io.swell.controller.decision;

import static io.swell.controller.decision.DecisionReason.OUT_OF_BOUNDS;
import static io.swell.controller.decision.DecisionReason.POLICY_ANSWER_INVALID;
import static io.swell.controller.decision.DecisionReason.POLICY_FAILED;
import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.WatchingPolicy;
import io.swell.controller.status.DecisionText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailingPolicyTest {

    private static final AutoscalingPolicy THROWS = context -> {
        throw new IllegalStateException("no crystal ball");
    };

    @Test
    void keepsTheTargetAndGivesTheReason() {
        Timeline.of(deployment().delays(0, 0).config(), THROWS)
                .adopts(4)
                .at(0)
                .demand(100)
                .holds(4, POLICY_FAILED)
                .says("holds 4: policy ongoing-requests failed: java.lang.IllegalStateException: no crystal ball")
                .due(1);
    }

    /** Java code often throws an AssertionError in branches that should be unreachable. */
    @Test
    void anAssertionErrorIsAFailureLikeAnyOther() {
        Timeline.of(deployment().delays(0, 0).config(), context -> {
                    throw new AssertionError("unreachable");
                })
                .adopts(4)
                .at(0)
                .demand(100)
                .holds(4, POLICY_FAILED);
    }

    @Test
    void aLongMessageIsCut() {
        Decision decision = Timeline.of(deployment().delays(0, 0).config(), context -> {
                    throw new IllegalStateException("<html>".repeat(100_000));
                })
                .at(0)
                .demand(100)
                .holds(1, POLICY_FAILED)
                .decide();
        assertThat(DecisionText.of(decision)).hasSizeLessThan(1_000);
    }

    @Test
    void aPolicyMayFailToExplainItself() {
        Timeline.of(deployment().delays(0, 0).config(), new Unexplained())
                .at(0)
                .demand(100)
                .scalesTo(3);
    }

    private static final class Unexplained implements WatchingPolicy {

        @Override
        public void watch(AutoscalingContext context) {}

        @Override
        public double desiredReplicas(AutoscalingContext context) {
            return 3;
        }

        @Override
        public long dueMicros() {
            return Long.MAX_VALUE;
        }

        @Override
        @SuppressWarnings("NullAway") // a policy written without NullAway may return null
        public String followed() {
            return null;
        }
    }

    @ParameterizedTest(name = "{0} replicas")
    @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, -1, -1e-9})
    void ignoresAnAnswerThatIsNotANumberOfReplicas(double answer) {
        Decision decision = Timeline.of(deployment().delays(0, 0).config(), context -> answer)
                .adopts(4)
                .at(0)
                .demand(100)
                .holds(4, POLICY_ANSWER_INVALID)
                .says("holds 4: policy ongoing-requests answered " + answer + ", which is not a number of replicas")
                .decide();
        assertThat(decision.desired()).isEqualTo(4);
    }

    @Test
    void limitsAHugeAnswerToTheMaximum() {
        Timeline.of(deployment().delays(0, 0).config(), context -> Double.MAX_VALUE)
                .at(0)
                .demand(1)
                .scalesTo(100);
    }

    @Test
    void boundsApplyEvenIfThePolicyFails() {
        Timeline.of(deployment().bounds(1, 3).config(), THROWS)
                .adopts(4)
                .at(0)
                .demand(100)
                .scalesTo(3, OUT_OF_BOUNDS);
    }

    @Test
    void aFailureForAnAssumedLoadCountsAsAFailure() {
        AutoscalingPolicy failsOnSmallNumbers = context -> {
            if (context.ongoing() < 50) {
                throw new IllegalStateException("too small");
            }
            return 90;
        };
        Timeline.of(deployment().delays(0, 0).config(), failsOnSmallNumbers)
                .at(0)
                .demand(100)
                .heard(new Coverage(10, 9, 0, 80, true, 0, false))
                .holds(1, POLICY_FAILED);
    }

    @Test
    void scalesAgainOnceThePolicyWorks() {
        boolean[] fails = {true};
        AutoscalingPolicy sometimes = context -> {
            if (fails[0]) {
                throw new StackOverflowError();
            }
            return 3;
        };
        Timeline timeline = Timeline.of(deployment().delays(0, 0).config(), sometimes)
                .at(0)
                .demand(1)
                .holds(1, POLICY_FAILED);
        fails[0] = false;
        timeline.at(1).demand(1).scalesTo(3);
    }
}
