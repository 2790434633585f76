package io.swell.replica.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.AbruptEnd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaJournalTest {

    private static final ProcessId FIRST = new ProcessId("[::1]:2551", -5);
    private static final ReplicaId SHOP = new ReplicaId(new DeploymentId("shop"), "1");
    private static final ReplicaId OCR = new ReplicaId(new DeploymentId("ocr"), "2");

    @TempDir
    Path folder;

    private ReplicaJournal runningShop() {
        ReplicaJournal journal = new ReplicaJournal(Optional.of(folder), FIRST);
        journal.starts(SHOP, "a");
        journal.changed(SHOP, ReplicaPhase.RUNNING, "a");
        return journal;
    }

    private ReplicaJournal restart() {
        return new ReplicaJournal(Optional.of(folder), new ProcessId(FIRST.address(), 6));
    }

    @Test
    void aRestartedNodeNamesTheStartThatWasCutOff() {
        ReplicaJournal journal = runningShop();
        for (int i = 0; i < 700; i++) {
            journal.starts(OCR, "old");
            journal.ended(OCR);
        }
        journal.starts(OCR, "b");

        AbruptEnd end = restart().previous().orElseThrow();

        assertThat(end.process()).isEqualTo(FIRST);
        assertThat(end.evidence()).as("it may have been killed").isEmpty();
        assertThat(end.replicas())
                .map(it -> it.deployment() + " " + it.version() + " " + it.starting())
                .containsExactly("ocr b true", "shop a false");
    }

    @Test
    void readsFormat1() throws IOException {
        Files.writeString(folder.resolve("node----1--2551.replicas"), """
                swell-replicas 1 -5 0
                starts shop 1 a 1799457191167
                runs shop 1 a 1799457191167
                starts ocr 2 old 1799457191829
                ended ocr 2 old 1799457191829
                starts ocr 3 b 1799457200174
                """);

        AbruptEnd end = restart().previous().orElseThrow();

        assertThat(end.process()).isEqualTo(FIRST);
        assertThat(end.replicas())
                .map(it -> it.deployment() + " " + it.version() + " " + it.starting())
                .containsExactly("ocr b true", "shop a false");
    }

    @Test
    void aKillIsNoEvidenceAndIsReportedOnce() {
        runningShop();

        assertThat(restart().previous().orElseThrow().evidence()).isEmpty();
        restart().previousIsReported();
        assertThat(restart().previous()).isEmpty();
    }

    @Test
    void anOrderlyEndLeavesNothing() {
        runningShop().close();

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aDamagedFileIsIgnored() throws IOException {
        runningShop();
        Files.write(folder.resolve(folder.toFile().list()[0]), new byte[] {0, -1, 0});

        assertThat(restart().previous()).isEmpty();
    }
}
