package io.swell.replica.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the requests that may not finish within a drain of 20 s. */
final class RequestGaugeTest {

    private final List<Long> served = new ArrayList<>();
    private long nowNanos;
    private final RequestGauge gauge = new RequestGauge(Duration.ofSeconds(20), () -> nowNanos, served::add);

    @Test
    void reportsTheDurationOfEachRequest() {
        serve(2, 0.25);
        assertThat(served).containsExactly(250_000_000L, 250_000_000L);
    }

    @Test
    void allRequestsAreAtRiskUntilTheirUsualDurationIsKnown() {
        gauge.has(3, nowNanos);
        assertThat(gauge.atRisk()).isEqualTo(3);

        serve(99, 0.1);
        gauge.has(3, nowNanos);
        assertThat(gauge.atRisk()).isEqualTo(3);
    }

    // Otherwise replicas with short requests could end up on one host, depending on which of them are busy.
    @Test
    void noRequestIsAtRiskIfAllWereFarShorterThanADrain() {
        serve(100, 0.1);
        gauge.has(3, nowNanos);

        assertThat(gauge.atRisk()).isZero();
    }

    @Test
    void allRequestsAreAtRiskOnceOneHasTakenLong() {
        serve(100, 0.1);
        gauge.has(1, nowNanos);

        nowNanos += 2_100_000_000L;
        assertThat(gauge.atRisk()).as("one in progress").isEqualTo(1);

        gauge.ended(0);
        gauge.has(1, nowNanos);
        assertThat(gauge.atRisk()).as("one that ended").isEqualTo(1);
        gauge.has(0, 0);
        assertThat(gauge.atRisk()).isZero();
    }

    private void serve(int requests, double seconds) {
        for (int i = 0; i < requests; i++) {
            long begun = nowNanos;
            nowNanos += (long) (seconds * 1e9);
            gauge.ended(begun);
        }
    }
}
