package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.input.PrivateFiles;
import io.swell.shared.protocol.SeedCommand.Profile;
import io.swell.shared.protocol.SeedCommand.Stop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VotersFileTest {

    private static final String SELF = "node1:25520";
    private static final Profile CONTROLLER = Profile.of(true, false, "");

    @TempDir
    private Path folder;

    @Test
    void remembersTheMembers() throws IOException {
        Path file = folder.resolve("new").resolve("node-25520.voters");
        LastCluster last = new LastCluster(
                Map.of(
                        "node2:25520",
                        CONTROLLER,
                        "node5:25520",
                        CONTROLLER.with(Stop.BEGUN),
                        "[::4]:25520",
                        Profile.of(false, true, "general/i 4").withSingletons()),
                Set.of("node3:25520"));
        new VotersFile(file).write(last);

        assertThat(new VotersFile(file).read(SELF)).isEqualTo(last);
        if (PrivateFiles.hasPermissions(file)) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        assertThat(file).content().isEqualToNormalizingNewlines("""
                swell-voters 3
                [::4]:25520 replica singletons machine general/i 4
                node2:25520 controller
                node5:25520 controller stopped
                lost node3:25520
                end
                """);
    }

    @Test
    void readsTheStoredFolders() {
        Path stored = Path.of("src/test/resources/stored");
        Profile caller = Profile.of(false, false, "");

        assertThat(new VotersFile(stored.resolve("0.11/node-25610.voters"))
                        .read("127.0.0.1:25610")
                        .members())
                .isEqualTo(Map.of("127.0.0.1:25611", caller));
        assertThat(new VotersFile(stored.resolve("0.12/node-25612.voters"))
                        .read("127.0.0.1:25612")
                        .members())
                .isEqualTo(Map.of("127.0.0.1:25613", caller));
    }

    @Test
    void readsTheOlderVersionsWithAddressesOfAkkaAndPekko() throws IOException {
        String voters = "akka://swell@node1:25520\npekko://swell@node2:25520\n";
        Path file = Files.writeString(folder.resolve("voters"), "swell-voters 1\n" + voters + "end\n");
        assertThat(new VotersFile(file).read(SELF).members()).isEqualTo(Map.of("node2:25520", CONTROLLER));
        assertThat(new VotersFile(file).read("moved:25520").members()).isEmpty();

        Files.writeString(file, "swell-voters 2\n" + voters + "lost akka://swell@node3:25520\nremoved\nend\n");
        assertThat(new VotersFile(file).read(SELF))
                .isEqualTo(new LastCluster(Map.of("node2:25520", CONTROLLER), Set.of("node3:25520")));
    }

    @Test
    void knowsNoMembersIfTheFileIsMissingOrCannotBeRead() throws IOException {
        Path file = folder.resolve("node-25520.voters");
        assertThat(new VotersFile(file).read(SELF).members()).isEmpty();
        for (String content : List.of(
                "",
                "end",
                "swell-voters 3\nnode2:25520\n",
                "swell-voters 4\nakka://swell@node2:25520\nend\n",
                "swell-voters 1\nnode one\nend\n")) {
            Files.writeString(file, content);
            assertThat(new VotersFile(file).read(SELF).members()).as(content).isEmpty();
        }
    }
}
