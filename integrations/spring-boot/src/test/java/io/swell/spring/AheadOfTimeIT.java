package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.ahead.AheadApplication;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;

/** Does what the goal {@code process-aot} of Spring Boot's plug-in does, and starts the result. */
class AheadOfTimeIT {

    @Test
    void anApplicationRunsItsDeploymentsFromGeneratedCode(@TempDir Path folder) throws Exception {
        String sources = folder.resolve("sources").toString();
        String classes = folder.resolve("classes").toString();
        try (ForkedJvm processing = ForkedJvm.of(
                        SpringApplicationAotProcessor.class,
                        AheadApplication.class.getName(),
                        sources,
                        folder.resolve("resources").toString(),
                        classes,
                        "com.acme",
                        "ahead")
                .start("process-aot")) {
            assertThat(processing.awaitExit(PATIENCE)).as(processing.tail()).isZero();
        }
        String classPath = classes + File.pathSeparator + ForkedJvmCommand.testsClassPath();
        try (Stream<Path> files = Files.walk(Path.of(sources))) {
            String[] arguments = Stream.concat(
                            Stream.of("-proc:none", "-nowarn", "-cp", classPath, "-d", classes),
                            files.filter(Files::isRegularFile).map(Path::toString))
                    .toArray(String[]::new);
            assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                    .isZero();
        }

        try (ForkedJvm application = ForkedJvm.of(AheadApplication.class)
                .classPath(classPath)
                .jvmFlags("-Dspring.aot.enabled=true")
                .start("ahead")) {
            assertThat(application.awaitLine("answers:", PATIENCE))
                    .endsWith("answers: Hello, Ada from a replica; 3; generated code true; health true");
        }
    }
}
