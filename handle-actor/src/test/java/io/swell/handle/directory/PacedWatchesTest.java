package io.swell.handle.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PacedWatchesTest {
    @Test
    void aFewBeginAtOnceAndTheRestInLaterRounds() {
        AtomicInteger timers = new AtomicInteger();
        AtomicInteger begun = new AtomicInteger();
        PacedWatches watches = new PacedWatches(timers::incrementAndGet);

        for (int i = 0; i <= PacedWatches.PER_ROUND; i++) {
            watches.add(begun::incrementAndGet);
        }
        assertThat(begun).hasValue(PacedWatches.PER_ROUND);

        watches.endRound();
        assertThat(begun).hasValue(PacedWatches.PER_ROUND + 1);

        watches.endRound();
        assertThat(timers).as("none for a round without watches").hasValue(2);
    }
}
