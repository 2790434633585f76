package io.swell.handle.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.routing.Loads;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResponseTimesTest {

    private static final long MILLI = 1_000_000;

    private final ResponseTimes times = new ResponseTimes();

    private void answer(LongStream millis, long now) {
        millis.forEach(time -> {
            times.answered(time * MILLI, now);
            times.slotUsed(time * MILLI);
        });
        times.review(OptionalInt.of(95), now);
    }

    @Test
    void hasNoPercentilesOfAFewAnswers() {
        answer(LongStream.of(0, 5, 1_000_000_000), 0);

        assertThat(times.hedgeNanos()).isZero();
    }

    @Test
    void roundsPercentilesUp() {
        answer(LongStream.rangeClosed(1, 1_000), 0);

        assertThat(times.medianNanos()).isBetween(500 * MILLI, 625 * MILLI);
        assertThat(times.hedgeNanos()).isBetween(950 * MILLI, 1_188 * MILLI);
    }

    @Test
    void oldAnswersFadeWithNewOnes() {
        answer(LongStream.range(1_000, 2_000), 0);
        answer(LongStream.generate(() -> 8).limit(20), 0);
        assertThat(times.slowNanos()).isEqualTo(10 * MILLI);
        for (int i = 0; i < 5; i++) {
            answer(LongStream.generate(() -> 8).limit(1_000), 0);
        }

        assertThat(times.hedgeNanos()).isEqualTo(10 * MILLI);
    }

    @Test
    void oldAnswersFadeWithTime() {
        answer(LongStream.range(1_000, 1_100), 0);
        answer(LongStream.empty(), 3_600_000 * MILLI);

        assertThat(times.hedgeNanos()).isZero();
        assertThat(times.meanSlotNanos()).isZero();
    }

    @Test
    void figuresEndWithTheirReplicas() {
        CallHistory history = new CallHistory();
        history.times().slotUsed(MILLI);
        history.reviewIfDue(Loads.table(1, Loads.replicas(2)), 0, event -> {});
        assertThat(history.times().meanSlotNanos()).isEqualTo(MILLI);

        history.reviewIfDue(Loads.table(1, Loads.replicas(2)), 1_000 * MILLI, event -> {});
        assertThat(history.times().meanSlotNanos()).isZero();
    }
}
