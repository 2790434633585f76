package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VotersFileTest {

    private static final Address ONE = new Address("akka", "swell", "node1", 25520);
    private static final Address OTHER = new Address("akka", "swell", "node2", 25520);

    @TempDir
    private Path folder;

    @Test
    void remembersTheMembers() {
        Path file = folder.resolve("new").resolve("node-25520.voters");
        new VotersFile(file).write(LastCluster.of(Set.of(OTHER, ONE)));

        assertThat(new VotersFile(file).read()).isEqualTo(LastCluster.of(Set.of(ONE, OTHER)));
        assertThat(file)
                .content()
                .isEqualTo(
                        """
                swell-voters 1
                akka://swell@node1:25520
                akka://swell@node2:25520
                end
                """);
    }

    @Test
    void remembersLostNodesAndItsOwnRemovalInVersionTwo() {
        Path file = folder.resolve("node-25520.voters");
        LastCluster<Address> last = new LastCluster<>(Set.of(ONE), Set.of(OTHER), true);
        new VotersFile(file).write(last);

        assertThat(new VotersFile(file).read()).isEqualTo(last);
        assertThat(file)
                .content()
                .isEqualTo("swell-voters 2\nakka://swell@node1:25520\nlost akka://swell@node2:25520\nremoved\nend\n");
    }

    @Test
    void readsAddressesOfAkkaAndPekko() throws IOException {
        Path file = Files.writeString(
                folder.resolve("voters"), "swell-voters 1\nakka://swell@node1:25520\npekko://swell@node2:25520\nend\n");

        assertThat(new VotersFile(file).read()).isEqualTo(LastCluster.of(Set.of(ONE, OTHER)));
    }

    @Test
    void knowsNoMembersIfTheFileIsMissingOrCannotBeRead() throws IOException {
        Path file = folder.resolve("node-25520.voters");
        assertThat(new VotersFile(file).read().voters()).isEmpty();
        for (String content : List.of(
                "",
                "end",
                "swell-voters 1\nakka://swell@node1:25520\n",
                "swell-voters 3\nakka://swell@node1:25520\nend\n",
                "swell-voters 1\nnode one\nend\n")) {
            Files.writeString(file, content);
            assertThat(new VotersFile(file).read().voters()).as(content).isEmpty();
        }
    }
}
