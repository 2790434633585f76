package io.swell.shared.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RecordingLockTest {

    /** Another process that tries to write the file. */
    static final class Other {

        private Other() {}

        /** Prints {@code opened} or the error. The only argument is the file. */
        public static void main(String[] file) {
            try {
                RecordingWriter.open(Path.of(file[0]), Long.MAX_VALUE).close();
                System.out.print("opened");
            } catch (IOException e) {
                System.out.print(e.getMessage());
            }
        }
    }

    @Test
    void otherProcessesCannotWriteTheFileUntilItIsClosed(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path file = folder.resolve("load.rec");
        try (RecordingWriter writer = RecordingWriter.open(file, Long.MAX_VALUE)) {
            writer.begin(0, 1, 0);
            assertThat(otherProcess(file)).isEqualTo(file + " must not be written by another process, but is");
        }
        assertThat(otherProcess(file)).isEqualTo("opened");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions; use WSL")
    void otherUsersCannotReadNewOrOldRecordings(@TempDir Path folder) throws IOException {
        Set<PosixFilePermission> owners = PosixFilePermissions.fromString("rw-------");
        Path file = folder.resolve("load.rec");
        RecordingWriter.open(file, Long.MAX_VALUE).close();
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(owners);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        Path older = Files.copy(file, RecordingWriter.old(file), StandardCopyOption.COPY_ATTRIBUTES);
        RecordingWriter.open(file, Long.MAX_VALUE).close();

        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(owners);
        assertThat(Files.getPosixFilePermissions(older)).isEqualTo(owners);
    }

    private static String otherProcess(Path file) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
