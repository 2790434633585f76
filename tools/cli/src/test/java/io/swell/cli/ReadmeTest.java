package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A quick check of the README's actor, with other ports. {@code .ci/readme} runs all its examples from installed artifacts. */
class ReadmeTest {

    @Test
    void theActorGetsItsReplyThroughARouter(@TempDir Path folder) throws IOException, InterruptedException {
        Path program = Files.writeString(folder.resolve("Hello.java"), found("```java\n(.*?)```"));
        Files.writeString(folder.resolve("application.conf"), found("```hocon\n(.*?)```"));

        try (ForkedJvm node = ForkedJvm.ofSource(program)
                .classPath(folder + File.pathSeparator + ForkedJvmCommand.testsClassPath())
                .jvmFlags("-Dakka.remote.artery.canonical.port=0", "-Dswell.management.port=0")
                .start("hello")) {
            String promised = found("\n(Words: .*?)\n");

            assertThat(node.awaitLine("Words:", Duration.ofMinutes(2))).isEqualTo(promised);
        }
    }

    private static String found(String pattern) throws IOException {
        String readme = Files.readString(Path.of("..", "..", "README.md"));
        Matcher first = Pattern.compile(pattern, Pattern.DOTALL).matcher(readme);
        assertThat(first.find()).as(pattern).isTrue();
        return first.group(1);
    }
}
