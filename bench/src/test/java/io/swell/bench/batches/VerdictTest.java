package io.swell.bench.batches;

import static io.swell.bench.batches.Rounds.PLATFORM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {

    /** The ideal takes 50 s and 49 node-seconds, and {@code keep-empty} is 18 s. */
    private static final BenchBatch TWO_LONG_JOBS = Rounds.computing(2, 40);

    @ParameterizedTest
    @CsvSource({
        "64.9, 76.7, false, met",
        "65.1, 76.7, false, SLOW",
        "64.9, 76.9, false, COSTLY",
        "64.9, 60, true, COSTLY",
        "NaN, 60, false, LOST"
    })
    void judgesByTheIdeal(double end, double nodeSeconds, boolean stays, String words) {
        BatchResult run = new BatchResult(List.of(40.0, end), List.of(new BatchResult.Node(1, 1 + nodeSeconds, stays)));

        assertThat(new Verdict(TWO_LONG_JOBS, PLATFORM, run).words()).isEqualTo(words);
    }

    @Test
    void aNodeThatStaysForTheNextRoundMayBeEmptyTwice() {
        BenchBatch batch = Rounds.of(2, BenchBatch.computing(40, false), 0.0, 60.0);
        BatchResult run =
                new BatchResult(List.of(40.0, 50.0, 100.0, 100.0), List.of(new BatchResult.Node(1, 118, false)));

        assertThat(new Verdict(batch, PLATFORM, run).allowedNodeSeconds()).isCloseTo(1.2 * 98 + 36, within(1e-6));
    }

    @Test
    void thePatientBatchMayNotOrderEvenBriefly() {
        BenchBatch batch = BenchBatch.patient();
        BatchResult run = new BatchResult(
                Collections.nCopies(batch.jobs().size(), 100.0), List.of(new BatchResult.Node(13, 14, false)));

        assertThat(new Verdict(batch, PLATFORM, run).words()).isEqualTo("COSTLY");
    }

    @Test
    void onlyALostJobFailsTheBench() {
        BenchReport slow = reportOf(1_000);
        BenchReport lossy = reportOf(Double.NaN);

        slow.requirePromisesKept();
        assertThatThrownBy(lossy::requirePromisesKept)
                .isInstanceOf(BenchFailure.class)
                .hasMessageContaining("jobs lost");
    }

    private static BenchReport reportOf(double end) {
        BenchReport report = new BenchReport("batches");
        BatchTables.besideIdeal(
                List.of(new Verdict(TWO_LONG_JOBS, PLATFORM, new BatchResult(List.of(40.0, end), List.of()))), report);
        return report;
    }
}
