package io.swell.controller.load.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.throughput.Totals;
import io.swell.testsupport.RecordBuilder;
import org.junit.jupiter.api.Test;

class FirstWaitsTest {

    @Test
    void excusesWhatWaitedBeforeTheControllerBeganButNothingLater() {
        FirstWaits waits = new FirstWaits();

        waits.watch(at(1, 0, 0, 6), 0, 0, false);
        waits.watch(at(2, 0, 0, 6), 0, 0, true);
        waits.watch(at(5, 4, 10, 0), 0, 6, true);
        waits.watch(at(9, 24, 30, 0), 0, 26, true);

        assertThat(waits.late()).isEqualTo(6);
    }

    private static Totals at(long second, long arrivals, long answers, int queued) {
        return RecordBuilder.of(Totals.class)
                .with("atMicros", second * 1_000_000)
                .with("arrivals", arrivals)
                .with("answers", answers)
                .with("queued", queued)
                .build();
    }
}
