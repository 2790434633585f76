package io.swell.replica.host;

import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.CRASHED;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINED;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINING;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.RUNNING;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.STARTING;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.START_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.swell.replica.TestSystems;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.testsupport.Messages;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HostedEntryTest {

    private final TestInbox<ReplicaCommand> ref = TestInbox.create();
    private final HostedEntry entry = new HostedEntry(
            TestSystems.replica("a"),
            TestSystems.spec(1),
            ref.getRef(),
            TestSystems.gauge(),
            new WarmUp(Duration.ZERO, Duration.ZERO));

    private ReplicaPhase phase() {
        return entry.toReport().phase();
    }

    @Test
    void passesFromStartingThroughRunningAndDrainingToDrained() {
        assertThat(phase()).isEqualTo(STARTING);
        assertThat(entry.started()).isTrue();
        assertThat(phase()).isEqualTo(RUNNING);
        assertThat(entry.drain()).isTrue();
        assertThat(phase()).isEqualTo(DRAINING);
        assertThat(entry.drained()).isTrue();
        assertThat(phase()).isEqualTo(DRAINED);
        assertThat(entry.isDrained()).isTrue();
    }

    @Test
    void repeatedChangesHaveNoEffect() {
        entry.started();
        assertThat(entry.started()).isFalse();
        entry.drain();
        assertThat(entry.drain()).isFalse();
        entry.drained();
        assertThat(entry.drained()).isFalse();
        entry.stop();
        assertThat(entry.stop()).isFalse();
    }

    @Test
    void aCauseNamesTheKeysOfTheConfiguredTextsThatItQuotes() {
        HostedEntry configured = new HostedEntry(
                TestSystems.replica("b"),
                Messages.replicaSpec(
                        "1", "", "db { url = \"jdbc:x?password=first\", driver = no }", 1, Duration.ZERO, 0),
                ref.getRef(),
                TestSystems.gauge(),
                new WarmUp(Duration.ZERO, Duration.ZERO));
        configured.started();
        configured.reconfigures("keys = [second-word]");

        configured.needsReplacing("second-word has expired");
        assertThat(configured.toReport().detail()).isEqualTo("<handler-config.keys> has expired");

        configured.failed("SQLException: no driver for jdbc:x?password=first");
        assertThat(configured.toReport().detail()).isEqualTo("SQLException: no driver for <handler-config.db.url>");
    }

    @Test
    void distinguishesAFailedStartFromACrash() {
        HostedEntry other = new HostedEntry(
                TestSystems.replica("b"),
                TestSystems.spec(1),
                ref.getRef(),
                TestSystems.gauge(),
                new WarmUp(Duration.ZERO, Duration.ZERO));
        other.started();

        assertThat(entry.failed("no model")).isTrue();
        assertThat(other.failed("child died")).isTrue();

        assertThat(phase()).isEqualTo(START_FAILED);
        assertThat(entry.toReport().detail()).isEqualTo("no model");
        assertThat(other.toReport().phase()).isEqualTo(CRASHED);
    }

    @Test
    void keepsTheFirstCauseOfAFailure() {
        entry.failed("the cause");

        assertThat(entry.failed("the replica ended by itself")).isFalse();
        assertThat(entry.toReport().detail()).isEqualTo("the cause");
    }

    @Test
    void shortensALongCauseOfAFailure() {
        entry.failed("x".repeat(10_000));

        assertThat(entry.toReport().detail())
                .hasSize(HostedEntry.LONGEST_DETAIL + 1)
                .endsWith("…");
    }

    @Test
    void shortensTheReasonForAReplacementAndReportsItOnce() {
        entry.started();

        assertThat(entry.needsReplacing("x".repeat(10_000))).isTrue();
        assertThat(entry.needsReplacing("x".repeat(10_000))).isFalse();
        assertThat(entry.toReport().detail()).hasSize(HostedEntry.LONGEST_DETAIL + 1);
    }

    @Test
    void isShownAsDrainingWhileItStops() {
        entry.started();

        assertThat(entry.stop()).isTrue();

        assertThat(phase()).isEqualTo(DRAINING);
        assertThat(entry.failed("whatever")).as("it ends as ordered").isFalse();
    }

    @Test
    void remembersABoundedNumberOfStoppedReplicas() {
        ReplicaInventory inventory = new ReplicaInventory();
        for (int i = 0; i <= ReplicaInventory.REMEMBERED; i++) {
            inventory.rememberStopped(TestSystems.replica("r" + i));
        }

        assertThat(inventory.wasStopped(TestSystems.replica("r0"))).isFalse();
        assertThat(inventory.wasStopped(TestSystems.replica("r1"))).isTrue();
        assertThat(inventory.wasStopped(TestSystems.replica("r" + ReplicaInventory.REMEMBERED)))
                .isTrue();
    }
}
