package io.swell.worker.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class OutageTest {

    private static final long SECOND = 1_000_000_000;

    private final Outage outage = new Outage();

    @Test
    void namesTheLatestCauseAfterFiveSecondsOfFailures() {
        assertThat(outage.failed(new IOException("reset"), 0)).isTrue();
        assertThat(outage.failed(new IOException("reset"), 4 * SECOND)).isFalse();
        assertThat(outage.cause()).isEmpty();

        outage.failed(new IOException("refused"), 5 * SECOND);

        assertThat(outage.cause()).contains("IOException: refused");
    }

    @Test
    void failuresBetweenSuccessesAreNoOutage() {
        for (long second = 0; second < 100; second += 5) {
            outage.failed(new IOException("deadlock"), second * SECOND);
            outage.failed(new IOException("deadlock"), (second + 4) * SECOND);
            assertThat(outage.cause()).isEmpty();
            outage.ended();
        }
    }
}
