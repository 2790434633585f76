package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.service.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The threads on which a service's blocking methods and its health check run. */
class MethodThreadsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int SLOTS = 500;

    public interface Probe {
        boolean isVirtual();

        /** Whether as many calls as there are slots have been in this method at once. */
        boolean meetsAll() throws InterruptedException;
    }

    private final CompletableFuture<Boolean> isCheckVirtual = new CompletableFuture<>();
    private final CountDownLatch missing = new CountDownLatch(SLOTS);

    private final class Checked implements Probe, HealthCheck {
        @Override
        public boolean isVirtual() {
            return Thread.currentThread().isVirtual();
        }

        @Override
        public boolean meetsAll() throws InterruptedException {
            missing.countDown();
            return missing.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }

        @Override
        public void check() {
            isCheckVirtual.complete(isVirtual());
        }
    }

    @ParameterizedTest
    @CsvSource({"'', false", "virtual-threads-for-services = true, true", "virtual-threads = true, true"})
    void methodsAreVirtualOnlyIfAskedAndChecksNever(String setting, boolean areMethodsVirtual) {
        try (Swell swell = start(setting)) {
            assertThat(swell.client("probe", Probe.class).isVirtual()).isEqualTo(areMethodsVirtual);
            assertThat(isCheckVirtual).succeedsWithin(PATIENCE).isEqualTo(false);
        }
    }

    @Test
    void moreCallsThanTheDispatcherHasThreadsCanWaitAtOnce() {
        try (Swell swell = start("");
                var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            Probe probe = swell.client("probe", Probe.class);

            List<Future<Boolean>> calls = Stream.generate(() -> callers.submit(probe::meetsAll))
                    .limit(SLOTS)
                    .toList();

            assertThat(calls)
                    .allSatisfy(
                            call -> assertThat(call).succeedsWithin(PATIENCE).isEqualTo(true));
        }
    }

    private Swell start(String ofHost) {
        return Swell.node(ConfigFactory.parseString("""
                        akka.remote.artery.canonical.port = 0
                        swell.cluster.state-folder = null
                        swell.replica-host { %s }
                        swell.deployments.probe { replicas = 1, max-ongoing-requests = %d }
                        """.formatted(ofHost, SLOTS)))
                .service("probe", Probe.class, _ -> new Checked())
                .start();
    }
}
