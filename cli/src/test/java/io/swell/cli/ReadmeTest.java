package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Program, configuration and call are taken from the README; only the ports differ. */
class ReadmeTest {

    @Test
    void theFirstProgramAnswersTheCallWithCurl(@TempDir Path folder) throws IOException, InterruptedException {
        Path program = Files.writeString(folder.resolve("Hello.java"), found("```java\n(.*?)```"));
        Files.writeString(folder.resolve("application.conf"), found("```hocon\n(swell\\.http.*?)```"));

        try (ForkedJvm node = ForkedJvm.ofSource(program)
                .classPath(folder + File.pathSeparator + ForkedJvmCommand.testsClassPath())
                .jvmFlags("-Dakka.remote.artery.canonical.port=0", "-Dswell.http.port=0", "-Dswell.management.port=0")
                .start("hello")) {
            String address =
                    node.awaitLine("http listens", Duration.ofMinutes(2)).replaceFirst(".*url=http://", "");
            String call = found("\n(curl .*?)\n").replace("127.0.0.1:8000", address);
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", call).redirectError(ProcessBuilder.Redirect.DISCARD);
            shell.environment().put("no_proxy", "*");
            Process curl = shell.start();
            String answer = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(curl.waitFor()).as("exit code of %s", call).isZero();
            assertThat(answer.strip()).isEqualTo("5");
            assertThat(call).endsWith("# 5");
        }
    }

    private static String found(String pattern) throws IOException {
        Matcher first = Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(Path.of("..", "README.md")));
        assertThat(first.find()).as(pattern).isTrue();
        return first.group(1);
    }
}
