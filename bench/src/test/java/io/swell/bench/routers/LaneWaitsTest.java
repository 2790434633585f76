package io.swell.bench.routers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.bench.jvm.BenchFailure;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneWaitsTest {

    @Test
    void summarizesWaitsInAnyOrder() {
        List<Double> millis =
                IntStream.range(0, 1_000).mapToObj(i -> 1_000.0 - i).toList();

        assertThat(LaneWaits.of(millis)).isEqualTo(new LaneWaits(500.5, 990, 50));
    }

    @Test
    void aLaneWithoutAsksHasNoFigures() {
        assertThatThrownBy(() -> LaneWaits.of(List.of())).isInstanceOf(BenchFailure.class);
    }
}
