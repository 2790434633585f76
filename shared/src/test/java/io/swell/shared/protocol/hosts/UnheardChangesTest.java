package io.swell.shared.protocol.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class UnheardChangesTest {

    private static final ReplicaId A = replica("a");
    private static final ReplicaId B = replica("b");

    private final UnheardChanges unheard = new UnheardChanges();

    @Test
    void beginsWithACompleteReport() {
        assertThat(unheard.isPending()).isTrue();
        assertThat(unheard.base()).isEqualTo(HostReport.EVERYTHING);
        assertThat(unheard.send()).isEqualTo(1);
    }

    @Test
    void holdsBackChangesOnlyBehindALargeReport() {
        unheard.send();
        unheard.sent(UnheardChanges.LARGE);
        assertThat(unheard.awaitsAnswer()).isFalse();

        unheard.changed(A);
        long large = unheard.send();
        unheard.sent(UnheardChanges.LARGE + 1);
        unheard.changed(B);
        unheard.heard(large - 1);
        assertThat(unheard.awaitsAnswer()).isTrue();

        unheard.heard(large);
        assertThat(unheard.awaitsAnswer()).isFalse();
        assertThat(unheard.hasUnsent()).isTrue();
    }

    @Test
    void repeatsALargeReportEverLessOftenUntilAnotherControllerBegins() {
        unheard.send();

        assertThat(IntStream.range(0, 5).map(repeat -> unheard.sent(4_000))).containsExactly(1, 1, 2, 4, 4);

        unheard.awaitNoAnswer();
        assertThat(unheard.sent(4_000)).isOne();
    }

    @Test
    void keepsItsSequenceWhileNothingChangesAndUntilItIsSent() {
        assertThat(unheard.send()).isEqualTo(1);
        assertThat(unheard.send()).isEqualTo(1);
        unheard.changed(A);
        unheard.changed();
        assertThat(unheard.send()).isEqualTo(2);
    }

    @Test
    void reportsChangesSinceTheLatestAcknowledgedReport() {
        heardAll();
        assertThat(unheard.isPending()).isFalse();

        unheard.changed(A);
        long first = unheard.send();
        unheard.changed(B);
        unheard.send();
        assertThat(unheard.base()).isEqualTo(1);
        assertThat(unheard.sinceBase()).containsExactly(A, B);

        unheard.heard(first);
        assertThat(unheard.base()).isEqualTo(first);
        assertThat(unheard.sinceBase()).containsExactly(B);
        assertThat(unheard.isPending()).isTrue();
    }

    @Test
    void reportsAReplicaAgainIfItChangedAfterTheReport() {
        heardAll();
        unheard.changed(A);
        long first = unheard.send();
        unheard.changed(A);

        unheard.heard(first);

        assertThat(unheard.sinceBase()).containsExactly(A);
        assertThat(unheard.isPending()).isTrue();
    }

    @Test
    void ignoresALateAcknowledgementOfAnOlderReport() {
        heardAll();
        unheard.changed(A);
        long newest = unheard.send();
        unheard.heard(newest);

        unheard.heard(1);

        assertThat(unheard.base()).isEqualTo(newest);
        assertThat(unheard.isPending()).isFalse();
    }

    @Test
    void sendsACompleteReportToAControllerThatHasNone() {
        heardAll();
        unheard.changed(A);
        unheard.heard(unheard.send());

        unheard.heard(HostReport.EVERYTHING);

        assertThat(unheard.isPending()).isTrue();
        assertThat(unheard.base()).isEqualTo(HostReport.EVERYTHING);
    }

    // Changes in between are no longer known, so a report on that base would be incomplete.
    @Test
    void usesNoBaseOlderThanTheChangesItStillKnows() {
        heardAll();
        unheard.changed(A);
        unheard.heard(unheard.send());
        unheard.changed(B);
        unheard.send();
        unheard.tellEverything();

        unheard.heard(1);

        assertThat(unheard.base()).isEqualTo(HostReport.EVERYTHING);
        assertThat(unheard.isPending()).isTrue();
    }

    @Test
    void sendsACompleteReportInsteadOfKeepingTooManyChanges() {
        heardAll();
        for (int i = 0; i < UnheardChanges.MOST; i++) {
            unheard.changed(replica("r" + i));
        }
        assertThat(unheard.base()).isEqualTo(1);

        unheard.changed(A);
        assertThat(unheard.base()).isEqualTo(HostReport.EVERYTHING);
        unheard.changed(B);
        long everything = unheard.send();
        unheard.changed(A);
        unheard.heard(everything);

        assertThat(unheard.base()).isEqualTo(everything);
        assertThat(unheard.sinceBase()).containsExactly(A);
    }

    private void heardAll() {
        unheard.heard(unheard.send());
    }

    private static ReplicaId replica(String suffix) {
        return new ReplicaId(new DeploymentId("echo"), suffix);
    }
}
