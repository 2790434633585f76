package io.swell.controller.saved;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.saved.file.SavedEntry;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.controller.saved.file.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that use the same folder and the same port. */
class SavedStateTest {

    private static final SavedEntry OLD = new SavedEntry(Kind.TARGET, "shop", 7, "1:1:2");
    private static final SavedEntry NEW = new SavedEntry(Kind.TARGET, "shop", 8, "1:1:4");
    private static final SavedEntry OTHER = new SavedEntry(Kind.TARGET, "mail", 8, "1:1:9");

    @TempDir
    private Path folder;

    @Test
    void nodesOfTwoClustersKeepTheirOwnState() throws IOException {
        SavedState first = node("first", Set.of("first"));
        first.read();
        first.write(Stream.of(NEW));

        SavedState second = node("second", Set.of("second"));
        assertThat(second.read()).isEmpty();
        assertThat(second.write(Stream.of(OTHER))).isTrue();
        first.close();
        second.close();

        assertThat(read("first")).containsExactly(NEW);
        assertThat(read("second")).containsExactly(OTHER);
    }

    /** Where locks do not work, the node that was there first learns of the other one with its next write. */
    @Test
    void aNodeLeavesTheFileToAnotherClusterThatHasTakenIt() throws IOException {
        SavedState first = node("first", Set.of("first"));
        first.read();
        first.write(Stream.of(OLD));
        Files.writeString(folder.resolve("node-1.state.node"), "second\n");
        StateFile.write(folder.resolve("node-1.state"), Stream.of(OTHER), List.of());

        first.write(Stream.of(NEW));
        first.close();

        assertThat(read("second")).containsExactly(OTHER);
        assertThat(read("first")).containsExactly(NEW);
    }

    @Test
    void oneNodeOfAClusterSavesForAllUntilItEnds() throws IOException {
        Set<String> cluster = Set.of("first", "second");
        SavedState first = node("first", cluster);
        first.read();
        SavedState second = node("second", cluster);
        assertThat(second.read()).isEmpty();
        first.write(Stream.of(OLD));
        assertThat(second.write(Stream.of(OLD))).isFalse();
        first.close();

        assertThat(second.write(Stream.of(NEW))).isTrue();
        second.close();

        assertThat(read("first")).containsExactly(NEW);
    }

    /** As a pod with a volume of its own does. */
    @Test
    void aNodeWithANewAddressContinuesWithItsState() throws IOException {
        SavedState before = node("first", Set.of("first"));
        before.read();
        before.write(Stream.of(NEW));
        before.close();

        SavedState after = node("moved", Set.of("moved"));
        assertThat(after.read()).containsExactly(NEW);
        after.write(Stream.of(NEW, OTHER));
        after.close();

        assertThat(read("moved again")).containsExactlyInAnyOrder(NEW, OTHER);
    }

    @Test
    void theNewerEntryCountsOnceAFileCanBeReadAgain() throws IOException {
        Path file = folder.resolve("node-1.state");
        Files.writeString(file, "swell-state 2\nwritten by a later version\n");
        SavedState node = node("first", Set.of("first"));
        assertThat(node.read()).isEmpty();
        node.write(Stream.of(OLD));
        node.close();

        StateFile.write(folder.resolve("node-1.state.unread"), Stream.of(NEW, OTHER), List.of());

        assertThat(read("first")).containsExactlyInAnyOrder(NEW, OTHER);
    }

    private Collection<SavedEntry> read(String address) {
        try (SavedState node = node(address, Set.of(address))) {
            return node.read();
        }
    }

    private SavedState node(String address, Set<String> members) {
        return new SavedState(folder.resolve("node-1.state"), address, address, () -> members);
    }
}
