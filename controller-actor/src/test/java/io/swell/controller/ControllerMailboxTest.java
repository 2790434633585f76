package io.swell.controller;

import static io.swell.controller.load.Reported.A;
import static io.swell.controller.load.Reported.B;
import static io.swell.controller.load.Reported.by;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;
import io.swell.controller.cycle.cluster.CycleTimer;
import io.swell.controller.load.Reported;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.load.HoldUp;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.Readings;
import io.swell.testsupport.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ControllerMailboxTest {

    private static final ControllerFixture CLUSTER = new ControllerFixture();
    private static final ActorSystem<?> SYSTEM = CLUSTER.kit.system();

    private final MessageQueue mailbox = new ControllerMailbox.NewestReports();

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void theSingletonHasItAndKeepsItsDispatcher() {
        ControllerSingleton.init(
                SYSTEM, SwellSettings.fromConfig(SYSTEM.settings().config()));

        ActorRef controller =
                Adapter.toClassic(CLUSTER.expectHost(IntroduceController.class).controller());

        ActorCell cell = (ActorCell) ((ActorRefWithCell) controller).underlying();
        assertThat(cell.mailbox().messageQueue()).isInstanceOf(ControllerMailbox.NewestReports.class);
        assertThat(cell.dispatcher().id()).isEqualTo("swell.controller.controller-dispatcher");
    }

    @Test
    void aLeavingControllerStopsBeforeItReadsWhatWaits() {
        ControllerFixture leaver = new ControllerFixture(
                "akka.coordinated-shutdown.phases { cluster-leave.timeout = 1m, cluster-exiting.timeout = 1m }");
        try {
            ActorSystem<?> system = leaver.kit.system();
            ControllerSingleton.init(
                    system, SwellSettings.fromConfig(system.settings().config()));
            ActorRef controller = Adapter.toClassic(
                    leaver.expectHost(IntroduceController.class).controller());
            ActorCell cell = (ActorCell) ((ActorRefWithCell) controller).underlying();
            cell.suspend();
            for (int i = 0; i < 10_000; i++) { // far more than the wait below takes out
                controller.tell(CycleTimer.Tick.INSTANCE, ActorRef.noSender());
            }

            system.terminate();

            leaver.host.awaitAssert(
                    Duration.ofSeconds(30),
                    () -> assertThat(cell.mailbox().dequeue().message()).isInstanceOf(Signal.class));
            cell.stop();
        } finally {
            leaver.close();
        }
    }

    @Test
    void aNewerReportTakesThePlaceOfAllPartsOfTheOlder() {
        PushMetrics other = push(by(B, 1));
        PushMetrics newer = push(by(A, 2));

        send("before", push(by(A, 1).part(0, 2)), other, push(by(A, 1).part(1, 2)), "after", newer);

        assertThat(readAll()).containsExactly("before", newer, other, "after");
    }

    @Test
    void aReportThatIsBeingReadStaysWhole() {
        PushMetrics rest = push(by(A, 1).part(1, 2));
        PushMetrics newest = push(by(A, 3));
        send(push(by(A, 1).part(0, 2)), rest, "other");
        mailbox.dequeue();

        send(push(by(A, 2)), newest);

        assertThat(readAll()).containsExactly(rest, "other", newest);
    }

    @Test
    void readingsAreNeverDropped() {
        Readings readings = RecordBuilder.of(Readings.class)
                .with("host", List.of(metrics(1)))
                .build();
        PushMetrics first = new PushMetrics(by(A, 1).build(), SYSTEM.ignoreRef(), SYSTEM.ignoreRef(), readings);
        PushMetrics newest = push(by(A, 3));

        send(first, push(by(A, 2)), newest);

        assertThat(readAll()).containsExactly(first, newest);
    }

    @Test
    void holdUpsAloneDoNotPileUp() {
        Readings readings = Readings.of(List.of(new HoldUp(ControllerFixture.ECHO, true, 0)));
        PushMetrics newest = push(by(A, 2));

        send(new PushMetrics(by(A, 1).build(), SYSTEM.ignoreRef(), SYSTEM.ignoreRef(), readings), newest);

        assertThat(readAll()).containsExactly(newest);
    }

    @Test
    void aReportReplacesNeitherItsBaseNorALaterOne() {
        send(host(0, 1), host(1, 3), host(1, 2));

        assertThat(readAll()).containsExactly(host(0, 1), host(1, 3), host(1, 2));
    }

    @Test
    void aHostsRepetitionsAndItsMetricsWaitOnceEach() {
        send(host(0, 1), metrics(5), host(0, 1), metrics(6), host(0, 2), host(0, 2));

        assertThat(readAll()).containsExactly(host(0, 2), metrics(6));
    }

    private static PushMetrics push(Reported report) {
        return new PushMetrics(report.build(), SYSTEM.ignoreRef(), SYSTEM.ignoreRef(), Readings.NONE);
    }

    private static HostReport host(long base, long sequence) {
        return new HostReport(
                A,
                base,
                sequence,
                0,
                1,
                Map.of(),
                false,
                List.of(),
                List.of(),
                SYSTEM.ignoreRef(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    private static HostMetrics metrics(long sequence) {
        return new HostMetrics(A, sequence, 0, 1, List.of(), Optional.empty());
    }

    private void send(Object... messages) {
        for (Object message : messages) {
            mailbox.enqueue(ActorRef.noSender(), Envelope.apply(message, ActorRef.noSender(), SYSTEM.classicSystem()));
        }
    }

    private List<Object> readAll() {
        return Stream.generate(mailbox::dequeue)
                .takeWhile(Objects::nonNull)
                .map(Envelope::message)
                .toList();
    }
}
