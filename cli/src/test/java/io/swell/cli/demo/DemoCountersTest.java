package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.RequestOutcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DemoCountersTest {

    private static final DeploymentId ID = new DeploymentId("a");

    private final DemoCounters counters = new DemoCounters();

    @Test
    void everyRequestIsCountedInExactlyOneWay() {
        List<RequestOutcome> outcomes = List.of(
                new RequestOutcome.Completed("x"),
                new RequestOutcome.Completed("y"),
                new RequestOutcome.Rejected(ID, 10),
                new RequestOutcome.Expired(ID, Duration.ofSeconds(1), true),
                new RequestOutcome.ReplicaDied(new ReplicaId(ID, "1")),
                new RequestOutcome.NotRunning(ID, "none"),
                new RequestOutcome.HandlerFailed(ID, "E", "boom"));
        for (RequestOutcome outcome : outcomes) {
            counters.sent();
            counters.ended(outcome);
        }
        counters.sent();
        counters.broke();

        assertThat(counters.read()).isEqualTo(new OutcomeCounts(8, 2, 1, 1, 4));
        assertThat(counters.read().addsUp()).isTrue();
    }

    @Test
    void aRequestWithoutAnOutcomeCountsAsOpen() {
        counters.sent();
        counters.sent();
        counters.ended(new RequestOutcome.Completed("x"));

        assertThat(counters.read().open()).isEqualTo(1);
        assertThat(counters.read().addsUp()).isFalse();
    }

    @Test
    void theCountsDoNotAddUpAfterASecondAnswerToARequest() {
        counters.sent();
        counters.ended(new RequestOutcome.Completed("x"));
        counters.ended(new RequestOutcome.Completed("x"));

        assertThat(counters.read().addsUp()).isFalse();
    }

    @Test
    void countsOfSeveralDriversAddUp() {
        OutcomeCounts sum = new OutcomeCounts(10, 4, 3, 2, 1).plus(new OutcomeCounts(5, 5, 0, 0, 0));

        assertThat(sum)
                .isEqualTo(new OutcomeCounts(15, 9, 3, 2, 1))
                .extracting(OutcomeCounts::addsUp)
                .isEqualTo(true);
        assertThat(OutcomeCounts.ZERO.plus(sum)).isEqualTo(sum);
    }

    @Test
    void noCountIsLostBetweenThreads() {
        CompletableFuture.allOf(IntStream.range(0, 4)
                        .mapToObj(thread -> CompletableFuture.runAsync(() -> {
                            for (int i = 0; i < 10_000; i++) {
                                counters.sent();
                                counters.ended(new RequestOutcome.Completed("x"));
                            }
                        }))
                        .toArray(CompletableFuture[]::new))
                .join();

        assertThat(counters.read()).isEqualTo(new OutcomeCounts(40_000, 40_000, 0, 0, 0));
    }
}
