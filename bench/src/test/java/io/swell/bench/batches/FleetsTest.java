package io.swell.bench.batches;

import static io.swell.bench.batches.Rounds.PLATFORM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetsTest {

    @ParameterizedTest(name = "{0} jobs of {1} s")
    @CsvSource({
        "90, 1, 3, 30, 87", // 10 jobs until the nodes work, and 20 each then
        "10, 1, 0, 10, 0", // done when a node could start
        "104, 0.1, 0, 10.4, 0", // three nodes would save 3 %
        "1, 40, 0, 40, 0", // a job is not divided
        "2, 40, 1, 50, 49",
        "5, 40, 3, 80, 147"
    })
    void theIdealHasTheFewestNodesForAboutTheBestTime(
            int count, double each, int nodes, double seconds, double nodeSeconds) {
        assertRun(Rounds.computing(count, each), nodes, seconds, nodeSeconds);
    }

    @Test
    void waitingJobsRunSideBySide() {
        assertRun(Rounds.of(300, new Job(0, 0, 2, 0, false), 0.0), 0, 6, 0);
    }

    @Test
    void theHeapLimitsTheJobsOfANode() {
        assertRun(Rounds.of(4 * 90, new Job(0, 0, 1, 30, false), 0.0), 3, 30, 87);
    }

    @Test
    void eachRoundGetsNewNodes() {
        assertRun(Rounds.of(90, BenchBatch.computing(1, false), 0.0, 100.0), 6, 30, 174);
    }

    @Test
    void aBatchThatMeetsItsGoalAloneGetsNoNode() {
        assertRun(BenchBatch.patient(), 0, 180, 0);
    }

    @Test
    void aStepKeepsItsNodesToItsEnd() {
        BatchResult ideal = Fleets.ideal(BenchBatch.step(), PLATFORM);

        // 15 s of work pile up in 10 s, and fall by 1.5 s each second. Jobs are late until 4 s of it are left.
        assertThat(BenchBatch.step().seconds(ideal.ends(), PLATFORM)).isCloseTo(18.5, within(0.5));
        assertThat(ideal.nodeSeconds()).isCloseTo(3 * 89, within(1.0));
    }

    @Test
    void theFleetForThePeakNeverStartsOrEnds() {
        BenchBatch batch = Rounds.computing(80, 1);
        BatchResult run = Fleets.forPeak(batch, PLATFORM);

        assertThat(batch.seconds(run.ends(), PLATFORM)).isCloseTo(20, within(1e-6));
        assertThat(run.nodeSeconds()).isEqualTo(3 * BenchBatch.HORIZON_SECONDS);
    }

    @Test
    void kedaOrdersAtItsNextSyncAndRemovesAfterItsWindow() {
        BenchBatch batch = Rounds.computing(97, 1);
        BatchResult run = Keda.run(batch, PLATFORM, 1);

        // The last sync with open jobs is at 22.5 s, and the window of 18 s has passed two syncs later.
        assertThat(batch.seconds(run.ends(), PLATFORM)).isCloseTo(37, within(1e-6));
        assertThat(run.nodes()).hasSize(3).containsOnly(new BatchResult.Node(7.5, 52.5, false));
    }

    private static void assertRun(BenchBatch batch, int nodes, double seconds, double nodeSeconds) {
        BatchResult ideal = Fleets.ideal(batch, PLATFORM);

        assertThat(ideal.nodes()).hasSize(nodes);
        assertThat(batch.seconds(ideal.ends(), PLATFORM)).isCloseTo(seconds, within(1e-6));
        assertThat(ideal.nodeSeconds()).isCloseTo(nodeSeconds, within(1e-6));
    }
}
