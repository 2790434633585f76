package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.WatchingPolicy;
import io.swell.controller.status.DecisionText;
import org.junit.jupiter.api.Test;

/** Policies that observe the load themselves and choose when they decide: which of Swell's rules apply to them. */
class WatchingPolicyTest {

    private final Stubborn policy = new Stubborn();

    /** Answers the given number, and counts how often it was shown the load. */
    private static final class Stubborn implements WatchingPolicy {

        double answer = 1;
        int looks;
        boolean fails;
        long dueMicros = Long.MAX_VALUE;

        @Override
        public void watch(AutoscalingContext context) {
            looks++;
            if (fails) {
                throw new IllegalStateException("blind");
            }
        }

        @Override
        public double desiredReplicas(AutoscalingContext context) {
            return answer + context.assumedChange() / context.slots();
        }

        @Override
        public long dueMicros() {
            return dueMicros;
        }

        @Override
        public String followed() {
            return "its star";
        }
    }

    private Timeline told(Declared declared) {
        return Timeline.of(declared.policy("stubborn").config(), policy);
    }

    @Test
    void scalingFactorsAndDelaysDoNotApply() {
        Timeline timeline = told(deployment().factors(0.5, 0.5).delays(30, 600));
        policy.answer = 9;
        timeline.at(0).load(8).running(1).scalesTo(9, DecisionReason.AS_WANTED);
        policy.answer = 2;
        timeline.at(1).running(9).scalesTo(2, DecisionReason.AS_WANTED);
    }

    @Test
    void boundsApply() {
        Timeline timeline = told(deployment().bounds(2, 5));
        policy.answer = 9;
        timeline.at(0).load(8).scalesTo(5, DecisionReason.AT_MAXIMUM);
        policy.answer = 0;
        timeline.at(1).scalesTo(2, DecisionReason.AT_MINIMUM);
    }

    @Test
    void theLastReplicaIsRemovedAfterDownscaleToZeroDelay() {
        Timeline timeline = told(deployment().bounds(0, 5).delays(30, 600).delayToZero(60));
        policy.answer = 3;
        timeline.at(0).load(8).running(1).scalesTo(3);
        policy.answer = 0;
        timeline.at(10).load(0).scalesTo(1);
        timeline.at(11).holds(1, DecisionReason.WAITS_FOR_DOWNSCALE_DELAY).due(71);
        timeline.at(71).scalesTo(0);
    }

    @Test
    void ongoingRequestsKeepOneReplica() {
        Timeline timeline = told(deployment().bounds(0, 5).delays(0, 0));
        policy.answer = 0;
        timeline.at(0).load(1).running(1).adopts(1).holds(1, DecisionReason.ENOUGH);
    }

    @Test
    void theFirstReplicaStartsWithoutAskingThePolicy() {
        Timeline timeline = told(deployment().bounds(0, 5));
        policy.answer = 5;
        timeline.at(0).load(40).running(0).scalesTo(1, DecisionReason.COLD_START);
        assertThat(policy.looks).isEqualTo(1);
    }

    @Test
    void itsAnswerChangesWithTheLoadAssumedOfMissingProcesses() {
        Timeline timeline = told(deployment().bounds(1, 20).targetOngoing(5));
        timeline.adopts(10);
        Coverage halfMissing = new Coverage(4, 3, 0, 5, true, 0, false);
        policy.answer = 8;
        // Fewer replicas: the missing process is assumed to keep a quarter of the ten replicas busy at 5 requests each,
        // which is 12.5 instead of the 5 it last reported.
        timeline.at(0).load(40).running(10).heard(halfMissing).holds(10, DecisionReason.MISSING_COULD_CHANGE_IT);
        policy.answer = 12;
        // More replicas: the missing process is assumed to have none of its 5 requests.
        timeline.at(1).scalesTo(11);
    }

    @Test
    void withoutReportsThePolicyIsNotCalled() {
        told(deployment())
                .at(0)
                .load(3)
                .heard(new Coverage(2, 0, 0, 0, true, 0, false))
                .holds(1, DecisionReason.NO_REPORTS);
        assertThat(policy.looks).isZero();
    }

    @Test
    void aFailingWatchKeepsTheTarget() {
        Timeline timeline = told(deployment());
        policy.answer = 7;
        policy.fails = true;
        timeline.at(0).load(3).running(1).holds(1, DecisionReason.POLICY_FAILED);
        assertThat(DecisionText.of(timeline.state().explain()))
                .isEqualTo("holds 1: policy stubborn failed: java.lang.IllegalStateException: blind");
        policy.fails = false;
        timeline.at(1).scalesTo(7);
    }

    @Test
    void explainingDoesNotCallWatch() {
        Timeline timeline = told(deployment());
        timeline.at(0).load(3).running(1).holds(1);
        timeline.state().explain(Observations.uncounted(1_000_000, 0, 3, 3_000_000, 1, Coverage.complete(1)));
        assertThat(policy.looks).isEqualTo(1);
    }

    @Test
    void thePolicyChoosesWhenItIsDue() {
        Timeline timeline = told(deployment());
        policy.dueMicros = 15_000_000;
        timeline.at(0).load(3).running(1).holds(1).due(15);
        policy.dueMicros = Long.MAX_VALUE;
        timeline.at(15).holds(1).settled();
    }

    @Test
    void theReasonContainsTheExplanationOfThePolicy() {
        Timeline timeline = told(deployment());
        policy.answer = 2;
        timeline.at(0).load(3).running(1).scalesTo(2);
        timeline.says("scaled 1 → 2: policy stubborn wants 2 replicas (its star)");
    }
}
