package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.HistoryAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RecentHistoryTest {

    private long nowNanos;
    private int questions;
    private boolean isAway;
    private final RecentHistory hour = new RecentHistory(Duration.ofHours(1), this::ask, () -> nowNanos);

    private CompletionStage<HistoryAnswer> ask() {
        questions++;
        return isAway
                ? CompletableFuture.failedFuture(new IllegalStateException("nobody answers"))
                : CompletableFuture.completedFuture(new HistoryAnswer(questions, 0, 0, List.of(), true, List.of()));
    }

    private long known() {
        return hour.get().toCompletableFuture().join().knownMillis();
    }

    @Test
    void reusesAnAnswerForTenSeconds() {
        assertThat(known()).isEqualTo(1);
        nowNanos += Duration.ofSeconds(10).toNanos();
        assertThat(known()).isEqualTo(1);
        nowNanos++;
        assertThat(known()).isEqualTo(2);
    }

    @Test
    void asksAgainAtOnceAfterAFailedQuestion() {
        isAway = true;
        assertThat(known()).isZero();
        isAway = false;
        assertThat(known()).isEqualTo(2);
    }
}
