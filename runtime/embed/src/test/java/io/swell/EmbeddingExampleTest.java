package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.acme.WordCount;
import io.swell.testsupport.ForkedJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program with an actor system of its own, which includes {@code swell-node.conf}. */
class EmbeddingExampleTest {

    private static final String CONFIG = """
            include "swell-node.conf"
            swell.deployments.word-count { max-ongoing-requests = 5, resources.cpu = 0.5 }
            """;
    private static final Duration LONG = Duration.ofMinutes(2);

    @Test
    void theProgramIsAClusterOfOneAndAnswers(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("application.conf"), CONFIG);

        try (ForkedJvm program = start(config)) {
            program.awaitLine("5 words", LONG);
        }
    }

    @Test
    void theProgramEndsIfItsConfigurationIsWrong(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(
                folder.resolve("application.conf"), CONFIG.replace("max-ongoing-requests", "max-ongoing"));

        try (ForkedJvm program = start(config)) {
            program.awaitLine("swell.deployments.word-count.max-ongoing is not a known key", LONG);
            assertThat(program.awaitExit(LONG)).isEqualTo(1);
        }
    }

    @Test
    void aFileWithoutAFolderIsNamedAsTheReasonForMissingIncludes() throws IOException {
        Path config = Files.createTempFile(Path.of(""), "target-", ".conf");
        try {
            Files.writeString(config, CONFIG);

            try (ForkedJvm program = start(config)) {
                program.awaitLine("write -Dconfig.file=./" + config, LONG);
            }
        } finally {
            Files.delete(config);
        }
    }

    private static ForkedJvm start(Path config) throws IOException {
        return ForkedJvm.of(WordCount.class)
                .jvmFlags("-Dconfig.file=" + config, "-Dakka.remote.artery.canonical.port=0")
                .start("word-count");
    }
}
