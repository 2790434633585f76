package io.swell.bench.batches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.bench.BenchMain.Call;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrawingTest {

    @Test
    void aBatchDependsOnlyOnItsSeedAndNumber() {
        assertThat(chosen(Map.of("--only", "7"), 3))
                .containsExactly(chosen(Map.of("--first", "5"), 3).get(2))
                .isNotEqualTo(chosen(Map.of("--only", "7"), 4));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void sixBatchesHaveEachKindTimeAndWay(int seed) {
        List<BenchBatch> batches = chosen(Map.of("--count", "6"), seed);

        assertThat(batches).extracting(BenchBatch::way).contains(JobWay.values());
        assertThat(batches.stream().map(BenchBatch::words).toList().toString())
                .contains("computing", "long", "mixed", "waiting", "MiB")
                .contains("first second", "later", "repeated", "on steady load");
    }

    @Test
    void theWholeSimulationHasTheNamedRowsToo() {
        assertThat(chosen(Map.of(), 1)).hasSize(10);
        assertThat(chosen(Map.of("--simulated", ""), 1))
                .extracting(BenchBatch::name)
                .hasSize(22)
                .startsWith("step", "patient", "1")
                .endsWith("20");
    }

    @Test
    void refusesAnUnknownRow() {
        assertThatThrownBy(() -> chosen(Map.of("--only", "3,steps"), 1)).hasMessageContaining("was: steps");
    }

    private static List<BenchBatch> chosen(Map<String, String> options, int seed) {
        return Batches.chosen(new Call("batches", false, options), seed);
    }
}
