package io.swell.shared.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PausesTest {

    private static final long MILLI = 1_000_000;

    private final Pauses pauses = new Pauses();
    private long now;

    /** One tick of 10 ms. Returns how many of its requests have waited over 250 ms. */
    private long lateOf(int arrivals) {
        long late = IntStream.range(0, arrivals)
                .filter(i -> pauses.likelyWaitOfArrival(now) > 250 * MILLI)
                .count();
        now += 10 * MILLI;
        pauses.tick(0.01);
        return late;
    }

    private long lateInTicks(int ticks, int arrivalsEach) {
        return LongStream.range(0, ticks).map(tick -> lateOf(arrivalsEach)).sum();
    }

    private void pause(long millis) {
        pauses.add(now, now + millis * MILLI);
        now += millis * MILLI;
    }

    @Test
    void requestsThatWereSentDuringAPauseHaveWaitedForTheRestOfIt() {
        assertThat(lateInTicks(1_000, 1)).isZero();
        pause(1_000);

        assertThat(lateInTicks(10, 10) + lateInTicks(500, 1)).isBetween(72L, 82L);
    }

    @Test
    void callersThatWaitForEachAnswerSendNoBurst() {
        lateInTicks(1_000, 10);
        pause(1_000);

        assertThat(lateInTicks(500, 10)).as("750 if they had kept their rate").isLessThan(40);
    }

    @Test
    void aShortPauseDoesNotHideTheLongOneBeforeIt() {
        pause(1_000);
        pause(60);

        assertThat(pauses.longestWaitOfArrival(now)).isEqualTo(1_060 * MILLI);
    }

    @Test
    void aPauseHoldsUpOnlyRequestsThatEndSoonAfterIt() {
        pause(400);
        now += 100 * MILLI;
        pause(400);

        assertThat(pauses.waitBetween(-5 * MILLI, now + 5 * MILLI)).isEqualTo(800 * MILLI);
        assertThat(pauses.waitBetween(450 * MILLI, now + 5 * MILLI)).isEqualTo(400 * MILLI);
        assertThat(pauses.waitBetween(-5 * MILLI, 25_000 * MILLI))
                .as("a long poll")
                .isZero();
    }
}
