package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.status.DecisionText;
import io.swell.shared.config.AggregationFunction;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import org.junit.jupiter.api.Test;

class DecisionTextTest {

    private static Timeline tenGranted() {
        return Timeline.of(deployment().delays(0, 0).config()).adopts(10);
    }

    @Test
    void showsADelayAndItsEnd() {
        Timeline.of(deployment().bounds(2, 9).config())
                .at(0)
                .demand(9.84)
                .holds(2)
                .says("holds 2: 9.8 requests on average over 30 s need 5 replicas at 2 each"
                        + " (target-ongoing-requests); waits 30 s before adding, 0 s so far (upscale-delay)")
                .at(30)
                .demand(9.84)
                .scalesTo(5)
                .says("scaled 2 → 5: 9.8 requests on average over 30 s need 5 replicas at 2 each"
                        + " (target-ongoing-requests); added after 30 s (upscale-delay)")
                .at(31)
                .demand(9.84)
                .holds(5)
                .says("holds 5: 9.8 requests on average over 30 s need 5 replicas at 2 each"
                        + " (target-ongoing-requests)");
    }

    @Test
    void writesMinutesAndASingleReplica() {
        Timeline.of(deployment().config())
                .adopts(2)
                .at(0)
                .demand(0.25)
                .holds(2)
                .says("holds 2: 0.25 requests on average over 30 s need 1 replica at 2 each"
                        + " (target-ongoing-requests); waits 10 min before removing, 0 s so far (downscale-delay)");
    }

    @Test
    void namesTheAggregationFunctionAndALoadWithoutAverage() {
        Timeline.of(deployment().delays(0, 0).config())
                .at(0)
                .load(8)
                .scalesTo(4)
                .says("scaled 1 → 4: 8 requests now need 4 replicas at 2 each (target-ongoing-requests)");
        Timeline.of(deployment().aggregate(AggregationFunction.MAX).config())
                .at(0)
                .demand(2)
                .holds(1)
                .says("holds 1: 2 requests at the highest over 30 s need 1 replica at 2 each"
                        + " (target-ongoing-requests)");
        Timeline.of(deployment().aggregate(AggregationFunction.MIN).config())
                .at(0)
                .demand(2)
                .holds(1)
                .says("holds 1: 2 requests at the lowest over 30 s need 1 replica at 2 each"
                        + " (target-ongoing-requests)");
    }

    @Test
    void aVerySmallLoadIsNotShownAsZero() {
        Timeline.of(deployment().config())
                .at(0)
                .demand(0.001)
                .holds(1)
                .says("holds 1: under 0.01 requests on average over 30 s need 1 replica at 2 each"
                        + " (target-ongoing-requests)");
    }

    @Test
    void namesACustomPolicy() {
        Timeline.of(deployment().delays(0, 0).policy("tea-leaves").config(), context -> 2.5)
                .at(0)
                .demand(4)
                .scalesTo(3)
                .says("scaled 1 → 3: 4 requests on average over 30 s need 3 replicas by policy tea-leaves");
    }

    @Test
    void countsProcessesThatDoNotReport() {
        tenGranted()
                .at(0)
                .heard(new Coverage(10, 8, 0, 6, true, 0, false))
                .demand(30)
                .scalesTo(12)
                .says("scaled 10 → 12: 24 requests on average over 30 s need 12 replicas at 2 each"
                        + " (target-ongoing-requests) (8 of 10 processes report, the others are assumed to have no"
                        + " requests)");
        tenGranted()
                .at(0)
                .heard(new Coverage(10, 8, 0, 0, true, 0, false))
                .demand(8)
                .scalesTo(6)
                .says("scaled 10 → 6: 12 requests on average over 30 s need 6 replicas at 2 each"
                        + " (target-ongoing-requests) (8 of 10 processes report, the others are assumed to run at"
                        + " target-ongoing-requests)");
        tenGranted()
                .at(0)
                .heard(new Coverage(10, 8, 0, 0, true, 0, false))
                .demand(17)
                .holds(10)
                .says("holds 10: 17 requests on average over 30 s need 9 replicas at 2 each"
                        + " (target-ongoing-requests), but 2 of 10 processes do not report and could change that");
    }

    @Test
    void givesTheReasonIfReplicasCannotBeRemoved() {
        String fewer = "holds 10: 2 requests on average over 30 s need 1 replica at 2 each"
                + " (target-ongoing-requests), but ";
        Timeline timeline = tenGranted().at(0);
        timeline.demand(2)
                .heard(new Coverage(10, 4, 0, 0, true, 0, false))
                .holds(10)
                .says(fewer + "only 4 of 10 processes report; no replica is removed until reports come");
        timeline.heard(new Coverage(10, 10, 0, 0, false, 0, false))
                .holds(10)
                .says(fewer + "not every process has reported for a whole look-back-period yet");
        timeline.heard(new Coverage(10, 10, 0, 0, true, 25_000_000, true))
                .holds(10)
                .says(
                        fewer
                                + "the controller is behind with load reports; the oldest is 25 s old (a longer metrics-pusher.interval helps)");
        timeline.heard(new Coverage(10, 9, 1, 12, true, 0, false))
                .holds(10)
                .says(fewer + "1 unreachable process may still have 12 requests");
    }

    @Test
    void missingReportsAreNotShownAsNoLoad() {
        Timeline timeline = tenGranted().at(0);
        timeline.heard(new Coverage(0, 0, 0, 0, true, 0, false))
                .demand(0)
                .holds(10)
                .says("holds 10: no load reports yet; no replica is removed until reports come");
        timeline.heard(new Coverage(3, 0, 0, 0, true, 0, false))
                .holds(10)
                .says("holds 10: no load reports from 3 processes; no replica is removed until reports come");
    }

    @Test
    void explainsDecisionsWithoutRunningReplicas() {
        Timeline.of(deployment().bounds(0, 5).config())
                .at(0)
                .demand(0)
                .holds(0)
                .says("holds 0: no requests, and min-replicas is 0");
        Timeline.of(deployment().bounds(0, 5).config(), context -> 3)
                .at(0)
                .demand(0)
                .scalesTo(3)
                .says("scaled 0 → 3: no replica runs, and no requests over 30 s need 3 replicas at 2 each"
                        + " (target-ongoing-requests)");
    }

    @Test
    void aFixedNumberDoesNotMentionLoad() {
        Timeline.of(deployment().bounds(3, 3).config())
                .at(0)
                .demand(20)
                .holds(3)
                .says("holds 3: a fixed number (replicas = 3)");
    }

    @Test
    void theSummaryNamesNoSettingsInBrackets() {
        Decision decision =
                Timeline.of(Declared.deployment().config()).at(0).demand(8).decide();

        assertThat(DecisionText.present(decision, "slow"))
                .isEqualTo(
                        new Explanation(
                                "waits_for_upscale_delay",
                                "holds 1",
                                "8 requests on average over 30 s need 4 replicas at 2 each (target-ongoing-requests); waits 30 s before adding, 0 s so far (upscale-delay); slow",
                                "8 requests on average over 30 s need 4 replicas at 2 each; waits 30 s before adding, 0 s so far; slow"));
    }

    @Test
    void theSummaryOfThePolicyAdaptiveLeavesOutWhatEachDecisionRepeats() {
        Timeline timeline = Timeline.of(
                deployment().bounds(1, 3).slo(1, 0.01).policy("adaptive").config());
        for (int second = 0; second < 30; second++) {
            timeline.at(second).load(40).decide();
        }

        Explanation why = DecisionText.present(timeline.state().explain(), "");

        assertThat(why.cause())
                .startsWith(why.summary() + "; sum: ")
                .contains("; a replica ", "; no arrival was counted yet");
        assertThat(why.summary()).matches("the load needs \\d+ replicas, but max-replicas allows 3");
    }

    @Test
    void theSummaryOfAManualOrderEndsWithWhatWouldHappenOtherwise() {
        ScalingOrder order = new ScalingOrder(ScalingOrder.Kind.SCALE, 7, ScalingOrder.UNLIMITED);
        Decision decision = Timeline.of(Declared.deployment().config())
                .ordered(order)
                .demand(2)
                .decide();

        assertThat(DecisionText.present(decision, ""))
                .returns("scaled_by_hand", Explanation::code)
                .returns("scaled 1 → 7", Explanation::headline)
                .returns("scaled manually; otherwise it would hold 1", Explanation::summary);
    }
}
