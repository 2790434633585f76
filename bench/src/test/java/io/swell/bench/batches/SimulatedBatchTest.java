package io.swell.bench.batches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedBatchTest {

    @Test
    void eachJobEndsAfterItsOwnTimeOnTheFirstNode() {
        BenchBatch batch = Rounds.of(1, BenchBatch.computing(0.4, false), 5.0, 30.0);
        Timeline timeline = new Timeline(batch);

        BatchResult run = SimulatedBatch.play(batch, timeline).run();

        double seconds = batch.job().seconds(SimulatedBatch.PLATFORM.usableCpu());
        assertThat(run.ends().get(0)).isCloseTo(5 + seconds, within(1e-6));
        assertThat(run.ends().get(1)).isCloseTo(30 + seconds, within(1e-6));
        assertThat(run.nodes()).isEmpty();
        assertThat(timeline.text()).contains("open 0 [first 0/1 0%]");
    }

    @Test
    void nodesOfThePoolShareALargeBatchAfterTheirStart() {
        List<Job> jobs = new ArrayList<>(BenchBatch.paced(BenchBatch.computing(0.4, true), 0, 12, 4));
        jobs.addAll(Collections.nCopies(200, BenchBatch.computing(0.4, false).sentAt(12)));
        BenchBatch batch = new BenchBatch("1", "", JobWay.ROUTER, BenchBatch.USUAL_WAIT, jobs, List.of(12.0), 0);

        Verdict verdict = SimulatedBatch.play(batch, new Timeline(batch));

        assertThat(verdict.run().nodes()).hasSize(SimulatedBatch.PLATFORM.mostNodes());
        assertThat(verdict.seconds()).isBetween(verdict.idealSeconds() - 1, 2 * verdict.idealSeconds());
    }

    @Test
    void aNodeRunsOneLongJobWhileAnotherNodeCanBeOrdered() {
        BenchBatch batch = Rounds.of(2, BenchBatch.computing(20, false), 5.0);

        BatchResult run = SimulatedBatch.play(batch, new Timeline(batch)).run();

        double alone = batch.job().seconds(SimulatedBatch.PLATFORM.usableCpu());
        assertThat(run.ends().get(0)).isCloseTo(5 + alone, within(1e-6));
    }

    @Test
    void aNodeRunsNoMoreJobsThanItsHeapHolds() {
        BenchBatch batch = Rounds.of(12, new Job(0, 0, 1, 80, false), 5.0);

        BatchResult run = SimulatedBatch.play(batch, new Timeline(batch)).run();

        assertThat(run.ends().get(1)).isLessThan(7);
        assertThat(run.ends().get(11)).isGreaterThanOrEqualTo(5 + 12 / 2.0);
    }
}
