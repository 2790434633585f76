package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.replica.processors.ThreadGauge.Reading;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.Map;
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
        assertThat(new VirtualThreads.Sample(2, 50).reading(0.75, true)).isEqualTo(new Reading(1.5, 48.5));
        assertThat(new VirtualThreads.Sample(1, 1).reading(3, true)).isEqualTo(new Reading(1, 0));
    }

    @Test
    void aBurstOnAnIdleProcessIsNoWait() {
        assertThat(new VirtualThreads.Sample(2, 50).reading(0.05, false)).isEqualTo(new Reading(0.1, 0));
    }

    @Test
    void tellsThreadsThatComputeFromThoseThatWaitBehindThemOrBlock() throws ReflectiveOperationException {
        assumeTrue(Runtime.version().feature() >= 24, "services run on virtual threads from Java 24 on");
        ThreadFactory virtual = (ThreadFactory) Class.forName("java.lang.Thread$Builder")
                .getMethod("factory")
                .invoke(Thread.class.getMethod("ofVirtual").invoke(null));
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
            Map<DeploymentId, Reading> expected = Map.of(HEAVY, new Reading(carriers, 20), LIGHT, new Reading(0, 1));
            spinUntil(() -> services.read(carriers, true).equals(expected));
        } finally {
            end.complete(null);
        }
        spinUntil(() -> services.read(carriers, true).isEmpty());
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
