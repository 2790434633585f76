package io.swell.controller.saved.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.swell.controller.saved.file.SavedEntry.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {

    private static final List<SavedEntry> ENTRIES = List.of(
            new SavedEntry(Kind.TERM, "controller", 57, "57:-17"),
            new SavedEntry(Kind.TARGET, "checkout", 244_813_135_873L, "57:-17:6:scale:6:1900000000000"),
            new SavedEntry(Kind.POLICY, "checkout", 244_813_135_874L, "57:-17:adaptive:AAEC/w=="));

    @TempDir
    private Path folder;

    @Test
    void entriesSurviveWritingAndReading() throws IOException {
        Path file = folder.resolve("new/node-1.state");

        StateFile.write(file, ENTRIES.stream(), List.of());
        assertThat(read(file)).isEqualTo(ENTRIES);

        StateFile.write(file, ENTRIES.stream().limit(1), List.of());
        assertThat(read(file)).isEqualTo(ENTRIES.subList(0, 1));
        assertThat(file.getParent()).isDirectoryNotContaining(each -> !each.equals(file));
    }

    /** Later versions must open this. */
    @Test
    void readsFilesOfFormat1() throws IOException {
        Path file = Files.writeString(folder.resolve("1.state"), """
                swell-state 1
                term controller 57 57:-17
                target checkout 244813135873 57:-17:6:scale:6:1900000000000
                policy checkout 244813135874 57:-17:adaptive:AAEC/w==
                checksum fd8eec27
                """);

        assertThat(read(file)).isEqualTo(ENTRIES);
    }

    /** A later version may have other kinds of entries. */
    @Test
    void skipsLinesThatItCannotRead() throws IOException {
        Path file = Files.writeString(folder.resolve("later.state"), """
                swell-state 1
                term controller 57 57:-17
                mood checkout 7 fine
                target checkout soon 57:-17:6
                checksum db612ba6
                """);
        List<String> unreadable = new ArrayList<>();

        assertThat(StateFile.read(file, unreadable::add)).isEqualTo(ENTRIES.subList(0, 1));
        assertThat(unreadable).containsExactly("mood checkout 7 fine", "target checkout soon 57:-17:6");
    }

    @Test
    void linesThatItCannotReadAreWrittenAgain() throws IOException {
        Path file = folder.resolve("it");

        StateFile.write(file, ENTRIES.stream(), List.of("mood checkout 7 fine"));

        List<String> unreadable = new ArrayList<>();
        assertThat(StateFile.read(file, unreadable::add)).isEqualTo(ENTRIES);
        assertThat(unreadable).containsExactly("mood checkout 7 fine");
    }

    /** It may have a checksum of another kind, and is needed again after an upgrade. */
    @Test
    void aFileOfALaterVersionDoesNotCountAsDamaged() throws IOException {
        Path file = Files.writeString(folder.resolve("it"), "swell-state 2\nall different\nchecksum of another kind\n");

        assertThatThrownBy(() -> read(file))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(DamagedState.class)
                .hasMessage("is of a later version of Swell: swell-state 2");
    }

    @Test
    void detectsEveryWrongByteAndEveryMissingEnd() throws IOException {
        Path file = folder.resolve("it");
        StateFile.write(file, ENTRIES.stream(), List.of());
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            Files.write(file, Arrays.copyOf(whole, i));
            assertThatThrownBy(() -> read(file)).isInstanceOf(DamagedState.class);

            byte[] wrong = whole.clone();
            wrong[i] ^= 1;
            Files.write(file, wrong);
            assertThatThrownBy(() -> read(file)).isInstanceOf(DamagedState.class);
        }
    }

    @Test
    void aMissingFileDoesNotCountAsDamaged() {
        assertThatThrownBy(() -> read(folder.resolve("none"))).isInstanceOf(NoSuchFileException.class);
    }

    private static List<SavedEntry> read(Path file) throws IOException {
        return StateFile.read(file, line -> fail("cannot be read: " + line));
    }
}
