package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.status.DecisionText;
import io.swell.shared.config.ScalingSpeedConfig;
import io.swell.shared.config.ScalingSpeedConfig.Step;
import io.swell.shared.config.TargetTrackingConfig;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class TargetTrackingPolicyTest {

    private static Timeline of(Declared declared) {
        return Timeline.of(declared.policy("target-tracking").config());
    }

    @Test
    void decidesOnceInEachSyncPeriod() {
        Timeline timeline = of(deployment().targetOngoing(2));
        timeline.at(0).load(8).holds(1).due(15);
        timeline.at(7).holds(1).due(15);
        timeline.at(15).scalesTo(4);
    }

    @Test
    void growsByFourReplicasOrTwofoldInAPeriod() {
        Timeline timeline = of(deployment().targetOngoing(1));
        timeline.at(0).load(40).holds(1);
        timeline.at(15).scalesTo(5);
        timeline.at(30).scalesTo(10);
        timeline.at(45).scalesTo(20);
        timeline.at(60).scalesTo(40);
    }

    @Test
    void aTenthOfTheTargetIsTolerated() {
        Timeline timeline = of(deployment().bounds(10, 100).targetOngoing(1));
        timeline.at(0).load(10.9).holds(10);
        timeline.at(15).holds(10);
        timeline.load(11.2).at(30).scalesTo(12);
    }

    @Test
    void removesReplicasWhenAllProposalsOfFiveMinutesAgree() {
        Timeline timeline = of(deployment().targetOngoing(1));
        timeline.at(0).load(5).holds(1);
        timeline.at(15).scalesTo(5);
        timeline.load(2);
        for (int second = 30; second < 315; second += 15) {
            timeline.at(second).holds(5);
        }
        timeline.at(330).scalesTo(2);
    }

    @Test
    void replicasThatWereNotAddedDoNotCountTowardsTheLimit() {
        ScalingSpeedConfig fourAMinute = new ScalingSpeedConfig(
                0.1,
                Duration.ZERO,
                ScalingSpeedConfig.Select.MAX,
                List.of(new Step(OptionalInt.of(4), OptionalInt.empty(), Duration.ofMinutes(1))));
        Timeline timeline = of(deployment()
                .targetOngoing(1)
                .tracking(new TargetTrackingConfig(
                        Duration.ofSeconds(15), fourAMinute, ScalingSpeedConfig.DEFAULT_DOWN)));
        timeline.at(0).load(40).holds(1);
        timeline.at(15).scalesTo(5);
        timeline.adopts(3);
        timeline.at(30).scalesTo(5);
        timeline.at(45).holds(5);
        timeline.at(75).scalesTo(7);
        timeline.at(90).scalesTo(9);
    }

    @Test
    void afterALongTimeWithoutLoadItMeasuresBeforeItDecides() {
        Timeline timeline = of(deployment().targetOngoing(1));
        timeline.at(0).load(0).holds(1);
        timeline.at(15).holds(1).settled();
        timeline.at(80_000).load(9).holds(1).due(80_015);
        timeline.at(80_015).scalesTo(5);
    }

    @Test
    void theReasonHasTheProposal() {
        Timeline timeline = of(deployment().targetOngoing(1));
        timeline.at(0).load(40).holds(1);
        timeline.at(15).scalesTo(5);
        assertThat(DecisionText.of(timeline.state().explain()))
                .isEqualTo(
                        "scaled 1 → 5: policy target-tracking wants 5 replicas (40.0 requests over 15 s need 40; limited"
                                + " to 5 by scale-up.policies)");
    }
}
