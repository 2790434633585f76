package io.swell.bench.batches;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    private static final BenchBatch BATCH = Rounds.computing(100, 1);

    private static Round round(int nodes, Double... startCpuSeconds) {
        Platform platform = new Platform(Platform.CPU, 9, nodes);
        Round.Run run = new Round.Run(new Verdict(BATCH, platform, Fleets.ideal(BATCH, platform)), 9);
        return new Round(run, run, run, List.of(startCpuSeconds));
    }

    @Test
    void aRoundIsRefusedIfOneStartTookOverAFifthMoreCpuTimeThanAnother() {
        assertThat(round(2, 3.0, 3.5, 3.2).isFair()).isTrue();
        assertThat(round(2, 3.0, 3.1, 3.7).isFair()).isFalse();
    }

    @Test
    void thePictureIsOfTheMedianRun() {
        Verdict usual = Comparison.usualRun(List.of(round(3), round(1), round(2)));

        assertThat(usual.run().nodes()).hasSize(2);
        // All jobs are open at the left edge; both nodes are there a little later, and none at the right edge.
        assertThat(BatchPicture.of(usual)).contains("points='70,130 70,40 ", " 100,175 ", " 740,265 740,265'");
    }
}
