package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.RequestFailure;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.RequestOutcome;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutcomeCountsTest {

    private static final DeploymentId ID = new DeploymentId("a");
    private static final OutcomeCounts ANSWER = OutcomeCounts.ended(null);

    @Test
    void everyRequestIsCountedInExactlyOneWay() {
        OutcomeCounts counts = Stream.of(
                        new RequestFailure(new RequestOutcome.Rejected(ID, 10)),
                        new CompletionException(
                                new RequestFailure(new RequestOutcome.Expired(ID, Duration.ofSeconds(1), true))),
                        new RequestFailure(new RequestOutcome.ReplicaDied(new ReplicaId(ID, "1"))),
                        new RequestFailure(new RequestOutcome.NotRunning(ID, "none")),
                        new RequestFailure(new RequestOutcome.HandlerFailed(ID, "E", "boom")),
                        new IllegalStateException())
                .map(failure -> OutcomeCounts.sent(1).plus(OutcomeCounts.ended(failure)))
                .reduce(OutcomeCounts.sent(1).plus(ANSWER), OutcomeCounts::plus);

        assertThat(counts).isEqualTo(new OutcomeCounts(7, 1, 1, 1, 4));
        assertThat(counts.addsUp()).isTrue();
    }

    @Test
    void aRequestWithoutAnOutcomeCountsAsOpen() {
        assertThat(OutcomeCounts.sent(1).open()).isEqualTo(1);
        assertThat(OutcomeCounts.sent(1).addsUp()).isFalse();
    }

    @Test
    void theCountsDoNotAddUpAfterASecondAnswerToARequest() {
        assertThat(OutcomeCounts.sent(1).plus(ANSWER).plus(ANSWER).addsUp()).isFalse();
    }
}
