package io.swell.node.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.measure.OpenRequests.Open;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServerDrainTest {

    private static final long SECOND = 1_000_000_000;
    private static final int NEVER = -1;

    private interface Timeline {
        Open at(long nowNanos);
    }

    /** The second at which a node may go that began to drain at 0. */
    private static int end(boolean isSealed, Timeline timeline) {
        return end(Optional.of(Duration.ofSeconds(60)), isSealed, timeline);
    }

    private static int end(Optional<Duration> longestJob, boolean isSealed, Timeline timeline) {
        ServerDrain drain = new ServerDrain(0, longestJob);
        return IntStream.range(0, 10_000)
                .filter(second -> drain.awaited(timeline.at(second * SECOND), isSealed, second * SECOND)
                        .isEmpty())
                .findFirst()
                .orElse(NEVER);
    }

    @Test
    void aServerThatHadOnlyProbesKeepsNoNode() {
        assertThat(end(true, now -> new Open(0, 0, 0, 0, 0, false))).isZero();
    }

    @Test
    void anIdleServerWaitsForItsBalancer() {
        Timeline idle = now -> new Open(0, 0, 0, 0, -60 * SECOND, true);

        assertThat(end(true, idle)).isEqualTo(15);
        assertThat(end(false, idle)).isEqualTo(5);
    }

    @Test
    void aRequestHasNoDeadline() {
        assertThat(end(true, now -> new Open(1, -SECOND, 0, 0, -SECOND, true))).isEqualTo(NEVER);
    }

    @Test
    void aStreamHasNoDeadlineUnlessLongestJobIsWritten() {
        assertThat(end(Optional.empty(), true, now -> new Open(0, 0, now < 3_600 * SECOND ? 1 : 0, 0, 0, true)))
                .isEqualTo(3_600);
    }

    @Test
    void aStreamHasLongestJobFromTheDrainOrItsOwnBeginning() {
        assertThat(end(true, now -> new Open(0, 0, 1, -900 * SECOND, -900 * SECOND, true)))
                .isEqualTo(60);
        assertThat(end(true, now -> new Open(0, 0, 1, Math.min(now, 8 * SECOND), 0, true)))
                .isEqualTo(68);
    }

    @Test
    void callersThatStillComeKeepTheNodeForTwoMinutesAtMost() {
        assertThat(end(true, now -> new Open(0, 0, 0, 0, Math.min(now, 40 * SECOND), true)))
                .isEqualTo(45);
        assertThat(end(true, now -> new Open(3, now, 0, 0, now, true))).isEqualTo(120);
    }
}
