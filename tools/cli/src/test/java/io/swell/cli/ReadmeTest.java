package io.swell.cli;

import static java.util.stream.Collectors.joining;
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
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A quick check of the README's actor, with other ports. {@code .ci/readme} runs all its examples from installed artifacts. */
class ReadmeTest {

    @Test
    void theActorScales(@TempDir Path folder) throws IOException, InterruptedException {
        Path program = Files.writeString(folder.resolve("Hello.java"), found("```java\n(.*?)```"));
        Files.writeString(folder.resolve("application.conf"), found("```hocon\n(.*?)```"));

        try (ForkedJvm node = ForkedJvm.ofSource(program)
                .classPath(folder + File.pathSeparator + ForkedJvmCommand.testsClassPath())
                .jvmFlags("-Dakka.remote.artery.canonical.port=0", "-Dswell.management.port=0")
                .start("hello")) {
            assertThat(node.awaitLine("workers scaled 1", Duration.ofMinutes(2)))
                    .containsPattern("\\d+ messages? waits?|messages of .* keep .* busy|the load needs \\d+ actors");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "+"})
    void eachSideOfTheDiffCompilesWithThatActor(String side, @TempDir Path folder) throws IOException {
        String lines = found("```diff\n(.*?)```")
                .lines()
                .filter(line -> line.startsWith(side))
                .map(line -> line.substring(1))
                .collect(joining("\n"));
        String method =
                "void start(ActorSystem<?> system, ActorContext<?> context, ServiceKey<Job> KEY) {" + lines + "}";
        String program = "import akka.actor.typed.javadsl.*; import akka.actor.typed.receptionist.*;"
                + found("```java\n(.*?)```") + method;
        Path file = Files.writeString(folder.resolve("Hello.java"), program);

        assertThat(lines).hasLineCount(2);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", ForkedJvmCommand.testsClassPath(), file.toString()))
                .isZero();
    }

    private static String found(String pattern) throws IOException {
        String readme = Files.readString(Path.of("..", "..", "README.md"));
        Matcher first = Pattern.compile(pattern, Pattern.DOTALL).matcher(readme);
        assertThat(first.find()).as(pattern).isTrue();
        return first.group(1);
    }
}
