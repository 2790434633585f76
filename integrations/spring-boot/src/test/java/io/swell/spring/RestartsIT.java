package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.Swell;
import io.swell.spring.StartTest.Greeter;
import io.swell.testsupport.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

class RestartsIT {

    /** Pools that Java and Scala keep for the whole JVM, and the client of these tests. */
    private static final Pattern SHARED = Pattern.compile(
            "ForkJoinPool\\.commonPool.*|CompletableFutureDelayScheduler|scala-execution-context-global.*|process reaper.*"
                    + "|HttpClient-.*");

    @Test
    void tenRestartsAtTheSamePortsLeaveNoThreadAndNoPort(@TempDir Path state) {
        List<Integer> ports = FreePorts.several(3);
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        for (int start = 0; start <= 10; start++) {
            try (ConfigurableApplicationContext context = Applications.small(StartTest.Hello.class)
                    .run(
                            "--akka.remote.artery.canonical.port=" + ports.get(0),
                            "--swell.cluster.state-folder=" + state,
                            "--swell.http.enabled=true",
                            "--swell.http.port=" + ports.get(1),
                            "--swell.management.enabled=true",
                            "--swell.management.port=" + ports.get(2))) {
                assertThat(context.getBean(Greeter.class).greet("Ada")).isEqualTo("Hello, Ada");
                assertThat(context.getBean(Swell.class).management().orElseThrow())
                        .succeedsWithin(PATIENCE);
                assertThat(ports).noneMatch(Applications::isFree);
            }
            assertThat(ports).allMatch(Applications::isFree);
        }

        await().atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(thread -> !before.contains(thread))
                        .extracting(Thread::getName)
                        .filteredOn(name -> !SHARED.matcher(name).matches())
                        .isEmpty());
    }
}
