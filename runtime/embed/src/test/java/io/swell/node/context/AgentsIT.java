package io.swell.node.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs {@link TenantCalls} with the real agents. They export nothing, and ask no cloud where they are. */
class AgentsIT {

    @Test
    void theAgentAloneKeepsEachCallersContext() {
        passes(withAgent(TenantLibrary.AGENT).classPath(classPathWith()));
    }

    @Test
    void theAgentWithSwellsSpansKeepsEachCallersContext() {
        passes(withAgent(TenantLibrary.API));
    }

    @Test
    void theAgentWithTheFirstApiKeepsEachCallersContext() {
        passes(withAgent(TenantLibrary.API).classPath(classPathWith("opentelemetry-api", "opentelemetry-context")));
    }

    @Test
    void theFirstApiAloneKeepsEachCallersContext() {
        passes(ForkedJvm.of(TenantCalls.class, "API", "false")
                .classPath(classPathWith("opentelemetry-api", "opentelemetry-context")));
    }

    /** Without {@code Kamon.init}, no reporter starts. */
    @Test
    void kamonKeepsEachCallersContext() {
        passes(ForkedJvm.of(TenantCalls.class, "KAMON", "true")
                .classPath(classPathWith("kamon-bundle_2.13", "kamon-core_2.13"))
                .jvmFlags(
                        "-javaagent:" + jar("kanela-agent"),
                        // Otherwise Kanela 1 cannot read the classes of Java 25.
                        "-Dkanela.agent.libs.net.bytebuddy.experimental=true",
                        "-Dkanela.show-banner=false",
                        "-Dkamon.environment.host=localhost"));
    }

    private static ForkedJvmCommand withAgent(TenantLibrary library) {
        ForkedJvmCommand command = ForkedJvm.of(TenantCalls.class, library.name(), "true")
                .jvmFlags("-javaagent:" + jar("opentelemetry-javaagent"));
        Stream.of("traces", "metrics", "logs").forEach(it -> command.jvmFlags("-Dotel." + it + ".exporter=none"));
        Stream.of("aws", "gcp", "azure")
                .forEach(it -> command.jvmFlags("-Dotel.resource.providers." + it + ".enabled=false"));
        return command;
    }

    /** These take the place of the tests' OpenTelemetry. */
    private static String classPathWith(String... libraries) {
        return Stream.concat(
                        Stream.of(ForkedJvmCommand.testsClassPath().split(File.pathSeparator))
                                .filter(it -> !it.contains("opentelemetry-")),
                        Stream.of(libraries).map(AgentsIT::jar))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String jar(String name) {
        Path file = Path.of("../../target/agents", name + ".jar");
        assumeTrue(Files.exists(file), "run .ci/agents first");
        return file.toString();
    }

    private static void passes(ForkedJvmCommand command) {
        try (ForkedJvm program = command.jvmFlags("-Xmx512m").start("tenants")) {
            assertThat(program.awaitExit(Duration.ofMinutes(8)))
                    .as(() -> program.tail().replaceAll(".* INFO .*\n", ""))
                    .isZero();
            assertThat(program.output().all()).noneMatch(line -> line.contains("This is logged only once"));
        }
    }
}
