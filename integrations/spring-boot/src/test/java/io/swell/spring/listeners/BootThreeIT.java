package io.swell.spring.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs the main tests for RabbitMQ with Spring Boot 3.5, or all of them with Maven's profile {@code release}.
 * {@code -Dbrokers=Rabbit,Sqs,Kafka} runs those of the others too.
 */
final class BootThreeIT {

    private static final String REPLACED =
            ".*/org/(springframework|junit|apache/kafka|hibernate)/.*|.*/(io/awspring|software/amazon|jakarta/validation)/.*";

    private static final String METHODS = Boolean.getBoolean("tests.release")
            ? ".*"
            : ".*#(scalesFromZero|aDownscaleWaits|aNodeThatStops|aFailingMessage|aDirectContainer).*";

    @Test
    void listenersScaleWithSpringBootThree() throws IOException {
        RabbitServer.assumeInstalled();
        String classPath = Stream.concat(
                        Stream.of(TestBroker.classPath("boot3")),
                        Stream.of(ForkedJvmCommand.testsClassPath().split(File.pathSeparator))
                                .filter(entry -> !entry.matches(REPLACED)))
                .collect(Collectors.joining(File.pathSeparator));
        for (String broker : System.getProperty("brokers", "Rabbit").split(",", -1)) {
            String tests = getClass().getPackageName() + "." + broker + "ListenersIT";
            try (ForkedJvm junit = ForkedJvm.of(
                            "org.junit.platform.console.ConsoleLauncher",
                            "execute",
                            "--fail-if-no-tests",
                            "--include-methodname=" + METHODS,
                            "--select-class=" + tests)
                    .classPath(classPath)
                    .jvmFlags("-Xmx512m")
                    .start(broker)) {
                assertThat(junit.awaitExit(Duration.ofMinutes(15)))
                        .as(junit::tail)
                        .isZero();
                junit.awaitLine(" 0 containers aborted", TestBroker.PATIENCE);
            }
        }
    }
}
