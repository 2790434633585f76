package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.replica.processors.ThreadGauge.Reading;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ServiceThreadsTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final DeploymentId HEAVY = new DeploymentId("heavy");
    private static final DeploymentId LIGHT = new DeploymentId("light");

    private final ServiceThreads services = new ServiceThreads();

    @Test
    void mountedThreadsShareTheProcessorsAndTheOthersWait() {
        assertThat(reading(2, 50, 1.5, 2)).isEqualTo(new Reading(1.5, 48.5));
    }

    private static Reading reading(int mounted, int runnable, double cpu, int activeCarriers) {
        return Objects.requireNonNull(new CarrierShares()
                .divide(Map.of(HEAVY, new VirtualThreads.Sample(mounted, runnable)), cpu, activeCarriers)
                .get(HEAVY));
    }

    @Test
    void theVirtualThreadsOfAWebServerKeepTheirPart() {
        assertThat(reading(1, 1, 4, 4).cpu()).isCloseTo(1, within(0.01));
        assertThat(reading(0, 0, 4, 4).cpu()).isCloseTo(0, within(0.01));
    }

    @Test
    void shortCallsCountThoughNoSampleFindsThem() {
        assertThat(reading(0, 0, 0.125, 0)).isEqualTo(new Reading(0.125, 0));
    }

    @Test
    void aBurstOnAnIdleProcessIsNoWait() {
        assertThat(reading(2, 50, 0.125, 2)).isEqualTo(new Reading(0.125, 0));
    }

    @Test
    void tellsThreadsThatComputeFromThoseThatWaitBehindThemOrBlock() {
        ThreadFactory virtual = Thread.ofVirtual().factory();
        int carriers = Runtime.getRuntime().availableProcessors();
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            Thread blocked = services.of(LIGHT).measuring(virtual).newThread(end::join);
            blocked.start();
            spinUntil(() -> blocked.getState() == Thread.State.WAITING);
            for (int i = 0; i < carriers + 20; i++) {
                services.of(HEAVY)
                        .measuring(virtual)
                        .newThread(() -> spinUntil(end::isDone))
                        .start();
            }
            spinUntil(() -> services.of(HEAVY).sample().mounted() == carriers);
            services.of(LIGHT).measuring(virtual).newThread(() -> {}).start();

            // A single sample may find a thread blocked for a moment, as while it loads a class.
            spinUntil(() -> services.of(HEAVY).sample().equals(new VirtualThreads.Sample(carriers, carriers + 20)));
            spinUntil(() -> services.of(LIGHT).sample().equals(new VirtualThreads.Sample(0, 1)));
            JvmThreads jvm = new JvmThreads();
            spinUntil(() -> jvm.read().activeCarriers() == carriers);
            spinUntil(() -> services.read(Set.of(HEAVY), jvm.read())
                            .getOrDefault(HEAVY, Reading.IDLE)
                            .cpu()
                    > 0);
        } finally {
            end.complete(null);
        }
        spinUntil(() -> services.of(HEAVY).sample().runnable() == 0);
    }

    private static void spinUntil(BooleanSupplier condition) {
        long endNanos = System.nanoTime() + LONG.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - endNanos > 0) {
                throw new AssertionError("the condition did not hold within " + LONG);
            }
            Thread.onSpinWait();
        }
    }
}
