package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.status.DecisionText;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AdaptivePolicyTest {

    private static final int FOLLOWS_THE_TARGET = -1;

    private static Timeline of(Declared declared) {
        return Timeline.of(declared.slo(1, 0.01).policy("adaptive").config());
    }

    @Test
    void removesNoReplicasDuringTheFirstMinute() {
        Timeline timeline = of(deployment().bounds(1, 50)).adopts(12);
        for (int second = 0; second < 60; second++) {
            timeline.at(second).load(1).decide();
            assertThat(timeline.state().target()).isEqualTo(12);
        }
        for (int second = 60; second < 1_200; second++) {
            timeline.at(second).decide();
        }
        assertThat(timeline.state().target()).isLessThan(4);
    }

    @Test
    void sizesForTheLoadWithSomeSpareReplicas() {
        Timeline timeline = of(deployment().bounds(1, 50));
        for (int second = 0; second < 600; second++) {
            timeline.at(second).load(40).decide();
        }
        assertThat(timeline.state().target()).isBetween(8, 13);
        assertThat(DecisionText.of(timeline.state().explain()))
                .contains("the load needs ")
                .contains("; sum: 8.0 busy + ");
    }

    @Test
    void evaluatesSeveralReportsWithinAShortTimeTogether() {
        Timeline timeline = of(deployment()).adopts(3);
        timeline.at(0).load(4).decide();
        timeline.due(1.5);
        timeline.at(0.1).load(5).decide();
        timeline.due(0.2);
        timeline.at(0.15).load(6).decide();
        timeline.due(0.2);
        timeline.at(0.2).decide();
        timeline.due(1.7);
    }

    /** An evaluation in between would see a time without arrivals, and delay the one after the next report. */
    @Test
    void evaluatesNothingBetweenTwoReports() {
        Timeline timeline = of(deployment()).adopts(3);
        timeline.at(0).load(4).decide();
        timeline.at(0.6).decide();
        timeline.due(1.5);
        timeline.at(1).load(5).decide();
        timeline.due(2.5);
    }

    @Test
    void isNeverDueWithoutRequestsAndSurplusReplicas() {
        Timeline timeline = of(deployment());
        timeline.at(0).load(2).decide();
        timeline.load(0);
        for (int second = 1; second < 8_000 && timeline.state().dueMicros() != Long.MAX_VALUE; second++) {
            timeline.at(second).decide();
        }
        timeline.settled();
        timeline.at(100_000).load(3).decide();
        assertThat(timeline.state().dueMicros()).isLessThan(100_002_000_000L);
    }

    @Test
    void callsThatEndBetweenTwoReportsKeepTheLastReplicaUntilTheyCease() {
        DeploymentScaler state = of(deployment().bounds(0, 5)).adopts(1).state();
        for (long second = 0; second < 2_500; second++) {
            long calls = Math.min(second, 1_800) / 90;
            if ((second <= 1_800 && second % 90 == 0) || state.dueMicros() <= second * 1_000_000) {
                state.decide(Observations.counted(
                        second * 1_000_000,
                        0,
                        0,
                        calls * 3_000,
                        state.target(),
                        Coverage.complete(1),
                        new Counts(calls, calls, 0)));
            }
            if (second <= 1_800) {
                assertThat(state.target()).as("second %d", second).isOne();
            }
        }
        assertThat(state.target()).isZero();
    }

    @Test
    void withoutOngoingRequestsTheReasonSaysThatItsFiguresMayBeOld() {
        DeploymentScaler state = of(deployment()).adopts(1).state();
        for (long second = 0; second < 8_000 && (second <= 60 || state.dueMicros() != Long.MAX_VALUE); second++) {
            long loaded = Math.min(second, 60);
            state.decide(Observations.counted(
                    second * 1_000_000,
                    0,
                    second < 60 ? 1 : 0,
                    loaded * 1_000_000,
                    1,
                    Coverage.complete(1),
                    new Counts(loaded, loaded, 0)));
            if (second == 59) {
                assertThat(DecisionText.of(state.explain()))
                        .contains("requests/s")
                        .doesNotContain("as of the last request");
            }
        }

        assertThat(DecisionText.of(state.explain())).contains("as of the last request");
    }

    @Test
    void theLastReplicaIsRemovedAfterDownscaleToZeroDelay() {
        Timeline timeline = of(deployment().bounds(0, 5).delayToZero(30));
        timeline.at(0).load(2).running(1).adopts(1).decide();
        timeline.load(0);
        for (int second = 1; second < 200; second++) {
            timeline.at(second).decide();
        }
        assertThat(timeline.state().target()).isZero();
    }

    @Test
    void staysAtZeroWhileTheLookBackWindowStillHasLoad() {
        Timeline timeline = of(deployment().bounds(0, 5).delayToZero(3)).adopts(1);
        play(timeline.load(1), 0, 5);
        play(timeline.load(0), 5, 60);

        assertThat(timeline.state().history())
                .filteredOn(Decision::changesTarget)
                .extracting(Decision::target)
                .containsExactly(0);
    }

    @Test
    void unprovenSlotsLetOnlyOneReplicaWaitForANode() {
        DeploymentScaler state = of(deployment().bounds(1, 50)).state();
        state.account().reconfigure(new SlotConfig(200, SlotConfig.Kind.AUTO, 0));
        for (long second = 0; second <= 40; second++) {
            state.observeNodeStart(60, second > 30);
            state.decide(Observations.counted(
                    second * 1_000_000,
                    0,
                    5,
                    second * 5_000_000,
                    1,
                    Coverage.complete(1),
                    new Counts(30 * second, 5 * second, 0)));
            if (second == 30) {
                assertThat(state.target()).isGreaterThan(5);
                assertThat(state.need().replicas()).isOne();
            }
        }

        assertThat(state.target()).isEqualTo(2);
    }

    @Test
    void replicasForUnprovenSlotsGetNoNodesWhileReportsAreMissing() {
        DeploymentScaler state = of(deployment().bounds(1, 50)).state();
        state.account().reconfigure(new SlotConfig(200, SlotConfig.Kind.AUTO, 0));
        for (long second = 0; second <= 30; second++) {
            state.decide(Observations.counted(
                    second * 1_000_000,
                    0,
                    5,
                    second * 5_000_000,
                    1,
                    Coverage.complete(second < 30 ? 1 : 0),
                    new Counts(30 * second, 5 * second, 0)));
        }

        assertThat(state.explain().reason()).isEqualTo(DecisionReason.NO_REPORTS);
        assertThat(state.target()).isGreaterThan(5);
        assertThat(state.need().replicas()).isOne();
    }

    private record Counts(long arrivals, long ends, long lateWaits) implements RequestCounts {}

    /** Earlier requests took a second each. Then 100 arrive within five seconds, and a replica serves 5 at once. */
    @Test
    void fromZeroItStartsAsManyReplicasAsTheNewRequestsNeed() {
        DeploymentScaler state = of(deployment().bounds(0, 50)).adopts(1).state();
        for (long second = 0; second <= 60; second++) {
            state.decide(Observations.counted(
                    second * 1_000_000,
                    0,
                    0,
                    second * 1_000_000,
                    1,
                    Coverage.complete(1),
                    new Counts(second, second, 0)));
        }
        state.adopt(0);

        state.decide(Observations.counted(
                900_000_000, 100, 100, 60_000_000, 0, Coverage.complete(1), new Counts(160, 60, 0)));

        assertThat(state.target()).isBetween(4, 10);
    }

    // load      40          80 .............. 80    90 (needs 18 replicas)
    // running   as wanted   10, no room: 1 h  as wanted
    @Test
    void anHourWithoutRoomIsNotTakenForTheColdStart() {
        Timeline timeline = of(deployment().bounds(1, 1_000));
        play(timeline.load(40), 0, 600);
        play(timeline.load(80).running(10), 600, 4_200);
        play(timeline.running(FOLLOWS_THE_TARGET), 4_200, 4_800);
        int before = timeline.state().target();

        play(timeline.load(90), 4_800, 4_830);

        assertThat(timeline.state().target()).isBetween(before, 30);
    }

    private static void play(Timeline timeline, int fromSecond, int toSecond) {
        for (int second = fromSecond; second < toSecond; second++) {
            timeline.at(second).decide();
        }
    }

    @Test
    void staysBetweenItsBoundsUnderAnyLoad() {
        for (int seed = 1; seed <= 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Timeline timeline = of(deployment().bounds(2, 9));
            double second = 0;
            for (int i = 0; i < 500; i++) {
                second += random.nextInt(50) == 0 ? random.nextInt(100_000) : random.nextDouble() * 3;
                timeline.at(second)
                        .load(random.nextInt(4) == 0 ? random.nextInt(2_000) : random.nextInt(20))
                        .decide();
                assertThat(timeline.state().target()).as("seed %d", seed).isBetween(2, 9);
            }
        }
    }
}
