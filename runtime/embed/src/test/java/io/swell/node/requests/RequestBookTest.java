package io.swell.node.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.statistics.CallEvent;
import io.swell.node.management.view.RequestsView;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.NotableRequests.Notable;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.ManualClock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestBookTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final RequestOutcome TIMEOUT = new Expired(ECHO, Duration.ofSeconds(2), true);

    private final ManualClock clock = new ManualClock();
    private final long start = clock.millis();
    private final RequestBook book = new RequestBook(clock);

    @Test
    void countsRetriesForFiveMinutesAndTheViewAddsThoseOfAllNodes() {
        for (int minute = 0; minute < 7; minute++) {
            book.turnMinute();
            book.happened(ECHO, CallEvent.RETRY_TRY_AGAIN);
        }

        Optional<NotableRequests> ofNode = Optional.of(book.of(ECHO));
        assertThat(RequestsView.of("echo", Map.of("one", ofNode, "other", ofNode))
                        .counts())
                .containsExactly(new NotableRequests.Count("retries", "try_again", 10));
    }

    @Test
    void keepsTheSlowestRequestsOfTheLastFiveMinutes() {
        for (int took = 1; took <= 1_000; took++) {
            answer((took * 7) % 1_000, new Completed("x"));
        }
        assertThat(slowest()).containsExactly(999L, 998L, 997L, 996L, 995L, 994L, 993L, 992L, 991L, 990L);

        pass(1);
        answer(995, new Completed("x"));
        answer(5, new Completed("x"));
        assertThat(slowest()).containsExactly(999L, 998L, 997L, 996L, 995L, 995L, 994L, 993L, 992L, 991L);

        pass(4);
        assertThat(slowest()).containsExactly(995L, 5L);
        pass(1);
        assertThat(slowest()).isEmpty();
    }

    @Test
    void manyFailuresOfOneKindDoNotHideOthers() {
        answer(3, new HandlerFailed(ECHO, "IOException", "disk full: " + "x".repeat(5_000)));
        clock.advance(Duration.ofMillis(1));
        IntStream.range(0, 10_000).forEach(i -> answer(2_000, TIMEOUT));

        List<Notable> failed = book.of(ECHO).failed();
        assertThat(failed)
                .extracting(Notable::failure)
                .containsExactly("TIMEOUT", "TIMEOUT", "TIMEOUT", "TIMEOUT", "TIMEOUT", "HANDLER_FAILED");
        assertThat(failed.get(0).error()).startsWith("no answer of deployment echo within 2000 ms");
        assertThat(failed.get(5).error()).contains("disk full").hasSizeLessThan(310);
        assertThat(slowest()).isEmpty();

        pass(6);
        assertThat(book.of(ECHO).failed()).isEmpty();
    }

    @Test
    void countsTheWaitsOfAnHourInStepsThatGrowLongerWithAge() {
        book.answered(waited(0));
        book.answered(waited(0));
        book.answered(new AnsweredRequest(
                ECHO, true, CallContext.NONE, TIMEOUT, 0, 0, false, /* isUnexplained= */ false)); // refused at once
        pass(Duration.ofSeconds(20));
        assertThat(waits()).containsExactly("0 s for 20 s: [2]");

        book.answered(waited(1));
        pass(Duration.ofSeconds(20));
        pass(Duration.ofSeconds(20));
        book.answered(waited(1));
        assertThat(waits()).containsExactly("0 s for 20 s: [2]", "20 s for 20 s: [0, 1]", "60 s for 20 s: [0, 1]");
        book.answered(waited(0));
        assertThat(waits()).last().isEqualTo("60 s for 20 s: [1, 1]");

        pass(Duration.ofMinutes(6));
        assertThat(waits()).containsExactly("0 s for 60 s: [2, 1]", "60 s for 60 s: [1, 1]");
        pass(Duration.ofMinutes(54));
        assertThat(waits()).containsExactly("60 s for 60 s: [1, 1]");
        pass(Duration.ofMinutes(1));
        assertThat(waits()).isEmpty();
    }

    @Test
    void keepsAnHourOfWaitsAtMostAfterTheClockWasSetBack() {
        book.answered(waited(0));
        clock.setWallTime(clock.instant().minus(Duration.ofDays(1)));
        for (int i = 0; i < 1_000; i++) {
            book.answered(waited(0));
            pass(Duration.ofSeconds(20));
        }

        assertThat(book.of(ECHO).waits()).hasSizeBetween(60, 80);
    }

    private AnsweredRequest waited(long millis) {
        return new AnsweredRequest(
                ECHO,
                true,
                CallContext.NONE,
                new Completed("x"),
                millis * 1_000_000,
                millis * 1_000_000 + 1,
                false,
                /* isUnexplained= */ false);
    }

    private void pass(Duration time) {
        clock.advance(time);
        book.turnStep();
    }

    private List<String> waits() {
        return book.of(ECHO).waits().stream()
                .map(step -> (step.startMillis() - start) / 1_000 + " s for " + step.stepMillis() / 1_000 + " s: "
                        + Arrays.toString(step.counts()))
                .toList();
    }

    @Test
    void requestsToUnknownDeploymentsAreNotRecorded() {
        book.answered(
                new AnsweredRequest(ECHO, false, CallContext.NONE, TIMEOUT, 0, 1, false, /* isUnexplained= */ false));

        assertThat(book.of(ECHO).failed()).isEmpty();
    }

    private List<Long> slowest() {
        return book.of(ECHO).slowest().stream()
                .map(request -> request.tookMicros() / 1_000)
                .toList();
    }

    private void pass(int minutes) {
        for (int i = 0; i < minutes; i++) {
            clock.advance(Duration.ofMinutes(1));
            book.turnMinute();
        }
    }

    private void answer(long tookMillis, RequestOutcome outcome) {
        book.answered(new AnsweredRequest(
                ECHO, true, CallContext.NONE, outcome, 0, tookMillis * 1_000_000, false, /* isUnexplained= */ false));
    }
}
