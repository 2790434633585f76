package io.swell.controller.decision;

import static io.swell.controller.decision.DecisionReason.POLICY_FAILED;
import static io.swell.controller.decision.DecisionReason.POLICY_OVERRAN;
import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.autoscaling.PolicyLimit;
import io.swell.controller.autoscaling.WatchingPolicy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Custom policies that take long to answer. The time limit is 100 ms. */
class SlowPolicyTest {

    private static final long MILLI = 1_000_000;

    private long nanos;
    private final PolicyLimit limit = PolicyLimit.of(Duration.ofMillis(100), () -> nanos);
    private final Slow policy = new Slow();
    private final Timeline timeline = Timeline.of(
            deployment().bounds(0, 50).delays(0, 0).policy("com.acme.Slow").config(), policy, limit);

    /** Answers 9 after {@code takesMillis}. */
    private final class Slow implements AutoscalingPolicy {
        long takesMillis;
        int asked;

        @Override
        public double desiredReplicas(AutoscalingContext context) {
            asked++;
            nanos += takesMillis * MILLI;
            return 9;
        }
    }

    /** Watches the load for {@code takesMillis}, and answers after another {@code laterMillis}. */
    private final class SlowWatcher implements WatchingPolicy {
        long takesMillis;
        long laterMillis;
        boolean failsToSayWhen;
        int asked;

        @Override
        public void watch(AutoscalingContext context) {
            nanos += takesMillis * MILLI;
        }

        @Override
        public double desiredReplicas(AutoscalingContext context) {
            asked++;
            nanos += laterMillis * MILLI;
            return 9;
        }

        @Override
        public long dueMicros() {
            if (failsToSayWhen) {
                throw new IllegalStateException("no watch");
            }
            return 50_000_000;
        }

        @Override
        public String followed() {
            throw new IllegalStateException("speechless");
        }
    }

    @Test
    void anAnswerWithinTheTimeLimitIsUsed() {
        policy.takesMillis = 100;
        timeline.at(0).load(1).running(1).adopts(4).scalesTo(9);
    }

    @Test
    void anAnswerAfterTheTimeLimitIsNotUsed() {
        policy.takesMillis = 101;
        timeline.adopts(4)
                .at(0)
                .load(1)
                .running(4)
                .holds(4, POLICY_OVERRAN)
                .says("holds 4: policy com.acme.Slow took 101 ms of 100 ms (policy-time-limit)")
                .due(1);
        policy.takesMillis = 1;
        timeline.at(1).scalesTo(9);
    }

    @Test
    void boundsApplyEvenIfThePolicyIsTooSlow() {
        policy.takesMillis = 101;
        timeline.adopts(60).at(0).load(1).running(60).scalesTo(50, DecisionReason.OUT_OF_BOUNDS);
    }

    @Test
    void afterThreeOverrunsInARowThePolicyIsAskedOnceAMinuteUntilItIsInTime() {
        policy.takesMillis = 250;
        timeline.adopts(4);
        for (int second = 0; second < 3; second++) {
            timeline.at(second).load(1).running(4).holds(4, POLICY_OVERRAN);
        }
        for (double second = 2.5; second < 62; second += 0.5) {
            timeline.at(second).holds(4, POLICY_OVERRAN);
        }
        assertThat(policy.asked).isEqualTo(3);
        timeline.says(
                "holds 4: policy com.acme.Slow took 250 ms of 100 ms (policy-time-limit); it did so 3 times in a row and is"
                        + " asked once a minute");

        timeline.at(62).holds(4, POLICY_OVERRAN);
        timeline.at(63).holds(4, POLICY_OVERRAN);
        assertThat(policy.asked).as("once more after a minute").isEqualTo(4);

        policy.takesMillis = 1;
        timeline.at(122).scalesTo(9);
        timeline.at(123).holds(9);
        assertThat(policy.asked).as("asked at every decision again").isEqualTo(6);
        policy.takesMillis = 250;
        timeline.at(124).holds(9, POLICY_OVERRAN);
        timeline.at(125).holds(9, POLICY_OVERRAN);
        assertThat(policy.asked)
                .as("asked at every decision after two overruns")
                .isEqualTo(8);
    }

    @Test
    void overrunsThatAreNotInARowHaveNoLastingEffect() {
        timeline.adopts(9);
        for (int second = 0; second < 20; second++) {
            policy.takesMillis = second % 3 == 2 ? 1 : 250;
            timeline.at(second).load(1).running(9).holds(9);
        }
        assertThat(policy.asked).isEqualTo(20);
    }

    @Test
    void allCallsOfADecisionCountTogether() {
        SlowWatcher watcher = new SlowWatcher();
        Timeline watchedTimeline = watched(watcher);
        watcher.takesMillis = 60;
        watcher.laterMillis = 60;
        watchedTimeline
                .adopts(4)
                .at(0)
                .load(1)
                .running(4)
                .holds(4, POLICY_OVERRAN)
                .says("holds 4: policy com.acme.Slow took 120 ms of 100 ms (policy-time-limit)");
        watcher.laterMillis = 40;
        watchedTimeline.at(1).scalesTo(9);
    }

    @Test
    void afterASlowWatchThePolicyIsNotAskedForReplicas() {
        SlowWatcher watcher = new SlowWatcher();
        Timeline watchedTimeline = watched(watcher);
        watcher.takesMillis = 500;
        watchedTimeline
                .adopts(4)
                .at(0)
                .load(1)
                .running(4)
                .holds(4, POLICY_OVERRAN)
                .due(1);
        assertThat(watcher.asked).isZero();
        watchedTimeline.at(1).holds(4, POLICY_OVERRAN);
        watchedTimeline.at(2).holds(4, POLICY_OVERRAN).due(3);
    }

    @Test
    void aFailingDueTimeFailsThePolicy() {
        SlowWatcher watcher = new SlowWatcher();
        Timeline watchedTimeline = watched(watcher);
        watcher.failsToSayWhen = true;
        watchedTimeline
                .adopts(4)
                .at(0)
                .load(1)
                .running(4)
                .holds(4, POLICY_FAILED)
                .due(1);
        watcher.failsToSayWhen = false;
        watchedTimeline.at(1).scalesTo(9).at(2).running(9).holds(9);
        assertThat(watchedTimeline.state().explain().basis().followed())
                .isEqualTo("it failed to say what it followed: java.lang.IllegalStateException: speechless");
    }

    @Test
    void builtInPoliciesHaveNoTimeLimit() {
        PolicyLimit broken = new PolicyLimit(0, () -> {
            throw new AssertionError("looked at the clock");
        });
        for (String name : AutoscalingPolicy.names()) {
            AutoscalingPolicy own = AutoscalingPolicy.named(name);
            assertThat(new PolicyInUse(own, broken).isCustom()).isFalse();
        }
        assertThat(new PolicyInUse(policy, limit).isCustom()).isTrue();
    }

    private Timeline watched(WatchingPolicy watcher) {
        return Timeline.of(deployment().bounds(0, 50).policy("com.acme.Slow").config(), watcher, limit);
    }
}
