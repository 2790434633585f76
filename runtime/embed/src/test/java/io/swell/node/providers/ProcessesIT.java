package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.loader.launch.JarLauncher;

/** A pool of real processes, in a service that is packaged as Spring Boot does it: jars within a jar. */
class ProcessesIT {

    private static final Duration LONG = Duration.ofMinutes(2);

    private static final String CONFIGURATION = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.cluster { roles = [controller, handle] }
            swell {
              cluster.state-folder = null
              deployments.echo.autoscaling {
                min-replicas = 0, max-replicas = 1
                look-back-period = 2s, downscale-delay = 1s, downscale-to-zero-delay = 2s
              }
              node-pools.general {
                resources.cpu = 1, max-nodes = 2, spare = 0, keep-empty = 1s, poll-interval = 300ms
                processes.main-class = io.swell.node.providers.PoolProgram
              }
            }
            """;

    @TempDir
    private Path folder;

    private final List<ProcessHandle> nodes = new ArrayList<>();

    @AfterEach
    void endNodes() {
        nodes.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void aCallStartsANodeThatEndsWhenItIsIdleOrItsParentIsKilled() throws IOException {
        try (ForkedJvm parent = ForkedJvm.of(JarLauncher.class)
                .jvmFlags("-Dacme.password=secret")
                .classPath(fatJar().toString())
                .start("parent")) {
            ProcessHandle first = nodeThatAnswers(parent, "first");
            await().atMost(LONG).until(() -> !first.isAlive());

            ProcessHandle second = nodeThatAnswers(parent, "second");
            parent.kill();

            // Where nothing reaps orphans, an ended process stays in the table, without its command.
            await().atMost(LONG).until(() -> second.info().command().isEmpty());
        }
    }

    private ProcessHandle nodeThatAnswers(ForkedJvm parent, String call) {
        parent.send(call);
        String answer = parent.awaitLine(call + " answered by ", LONG);
        List<ProcessHandle> children =
                ProcessHandle.of(parent.pid()).orElseThrow().children().toList();
        nodes.addAll(children);
        assertThat(children).hasSize(1);
        assertThat(answer).endsWith(" " + children.get(0).pid());
        List<String> arguments = List.of(children.get(0).info().arguments().orElseThrow());
        assertThat(arguments).noneMatch(word -> word.contains("acme.password"));
        assertThat(Path.of(arguments.getFirst().substring(1)))
                .as("the file of its options")
                .doesNotExist();
        return children.get(0);
    }

    private Path fatJar() throws IOException {
        Path content = folder.resolve("content");
        Path libraries = Files.createDirectories(content.resolve("BOOT-INF/lib"));
        Files.writeString(
                Files.createDirectories(content.resolve("BOOT-INF/classes")).resolve("application.conf"),
                CONFIGURATION);
        Path jar = folder.resolve("service.jar");
        int number = 0;
        for (String entry : ForkedJvmCommand.testsClassPath().split(File.pathSeparator, -1)) {
            Path library = libraries.resolve("%03d.jar".formatted(number++));
            if (entry.contains("spring-boot-loader")) {
                Files.copy(Path.of(entry), jar);
            } else if (Files.isRegularFile(Path.of(entry))) {
                Files.copy(Path.of(entry), library);
            } else if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                jar("c0f", library.toString(), "-C", entry, ".");
            }
        }
        Path manifest =
                Files.writeString(folder.resolve("manifest"), "Start-Class: " + PoolProgram.class.getName() + "\n");
        jar("u0fm", jar.toString(), manifest.toString(), "-C", content.toString(), ".");
        return jar;
    }

    private static void jar(String... arguments) {
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
