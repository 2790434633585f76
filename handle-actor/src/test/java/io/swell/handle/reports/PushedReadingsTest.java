package io.swell.handle.reports;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.eventstream.EventStream;
import io.swell.handle.directory.CanaryWatched;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand.Calls;
import io.swell.shared.protocol.ControllerCommand.CanaryCounts;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.protocol.MetricsReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the pusher sends beside the load. */
class PushedReadingsTest {
    private static final BacklogOffer OFFER = new BacklogOffer(
            PusherFixture.ECHO, false, false, Optional.empty(), WorkerHealth.NONE, Optional.empty(), Optional.empty());

    private final PusherFixture fixture = new PusherFixture();
    private final TestProbe<BacklogCommand> reader = fixture.kit.createTestProbe();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void afterALostReportOffersWaitUntilAControllerAnswersAgain() {
        offer();
        fixture.acknowledge(next(List.of()));
        fixture.pass(100);
        next(List.of(OFFER));
        fixture.pass(1_500);
        fixture.acknowledge(next(List.of()));
        fixture.pass(1_000);
        fixture.acknowledge(next(List.of(OFFER)));
        offer();
        fixture.pass(1_000);
        next(List.of());
    }

    @Test
    void aProcessWithWorkersReportsEveryTwoSecondsAtLeast() {
        offer();
        fixture.acknowledge(next(List.of()));
        fixture.pass(100);
        fixture.acknowledge(next(List.of(OFFER)), Duration.ofMinutes(1));
        fixture.pass(2_000);
        next(List.of());
    }

    @Test
    void aCanaryGoesOnOnlyOnceItsCountsAreAcknowledged() {
        fixture.registered();
        CanaryReading reading = countCanary(0);
        fixture.pass(100);
        assertThat(fixture.controller
                        .expectMessageClass(PushMetrics.class)
                        .readings()
                        .canaries())
                .containsExactly(reading);
        fixture.pass(1_500); // that report is lost
        fixture.acknowledge(fixture.nextReport());
        fixture.toDirectory.expectNoMessage(Duration.ZERO);

        fixture.pass(1_000);
        fixture.acknowledge(fixture.nextReport());
        fixture.toDirectory.expectMessage(new CanaryWatched(PusherFixture.ECHO));

        countCanary(0);
        fixture.pass(100);
        fixture.nothingSent();
        countCanary(1);
        assertThat(fixture.nextReport().urgent()).isTrue();
    }

    private CanaryReading countCanary(int failed) {
        var reading = new CanaryReading(
                new CanaryCounts(fixture.directory, PusherFixture.ECHO, 2, new Calls(5, failed), Calls.NONE), 7);
        TestProbe<String> after = fixture.kit.createTestProbe();
        var events = fixture.kit.system().eventStream();
        events.tell(new EventStream.Subscribe<>(String.class, after.getRef()));
        events.tell(new EventStream.Publish<>(reading));
        events.tell(new EventStream.Publish<>("published"));
        after.expectMessage("published");
        fixture.letPusherCatchUp();
        return reading;
    }

    private void offer() {
        fixture.pusher.tell(new ReadingsRelay.NoteOffer(OFFER, reader.getRef()));
    }

    private MetricsReport next(List<BacklogOffer> expected) {
        PushMetrics push = fixture.controller.expectMessageClass(PushMetrics.class);
        assertThat(push.readings().offers()).isEqualTo(expected);
        return push.report();
    }
}
