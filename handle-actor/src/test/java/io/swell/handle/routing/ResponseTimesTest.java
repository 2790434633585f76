package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResponseTimesTest {

    private static final long MILLI = 1_000_000;

    private final ResponseTimes times = new ResponseTimes();

    private void answer(LongStream millis) {
        millis.forEach(time -> times.add(time * MILLI));
        times.review(OptionalInt.of(95));
    }

    @Test
    void hasNoPercentilesOfAFewAnswers() {
        answer(LongStream.of(0, 5, 1_000_000_000));

        assertThat(times.hedgeNanos()).isZero();
    }

    @Test
    void roundsFastAnswersDownAndSlowOnesUp() {
        answer(LongStream.rangeClosed(1, 1_000));

        assertThat(times.fastNanos()).isBetween(80 * MILLI, 100 * MILLI);
        assertThat(times.hedgeNanos()).isBetween(950 * MILLI, 1_188 * MILLI);
    }

    @Test
    void oldAnswersFade() {
        answer(LongStream.range(1_000, 2_000));
        for (int i = 0; i < 5; i++) {
            answer(LongStream.generate(() -> 8).limit(1_000));
        }

        assertThat(times.hedgeNanos()).isBetween(8 * MILLI, 10 * MILLI);
    }
}
