package io.swell.shared.pauses;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorNamesTest {

    @ParameterizedTest
    @CsvSource({
        "G1 Young Generation, true",
        "ZGC Major Pauses, true",
        "ZGC Major Cycles, false",
        "GPGC Old, false",
        "GPGC New Cycles, false",
        "GPGC New Pauses, true"
    })
    void concurrentWorkIsNoPause(String collector, boolean counts) {
        assertThat(PauseWatch.countsPauses(collector)).isEqualTo(counts);
    }
}
