package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which CPU use outside of its own threads a deployment is charged with. */
class ChargedCpuTest {

    private final BorrowedThreads borrowed = new BorrowedThreads();

    private void computeAndComplete(String threadName) throws InterruptedException {
        long begun = System.nanoTime();
        Thread thread = new Thread(
                () -> {
                    while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < 30_000_000) {
                        Thread.onSpinWait();
                    }
                    borrowed.completes(begun, "shop");
                },
                threadName);
        thread.start();
        thread.join();
    }

    @Test
    void aThreadThatCompletesACallCountsOnceEvenIfItHasEnded() throws InterruptedException {
        computeAndComplete("shop-pool-1");

        assertThat(borrowed.takeSeconds(0.01)).isEqualTo(0.01);
        assertThat(borrowed.takeSeconds(100)).isGreaterThanOrEqualTo(0.02);
        assertThat(borrowed.takeSeconds(100)).isZero();
    }

    @Test
    void aThreadOfTheCommonPoolIsNotChargedAgainWithItsPast() {
        Map<Thread, Long> used = new ConcurrentHashMap<>();
        for (int call = 0; call < 100; call++) {
            CompletableFuture<Thread> done = new CompletableFuture<>();
            ForkJoinPool.commonPool().execute(() -> {
                borrowed.completes(System.nanoTime() - 60_000_000_000L, "shop");
                used.put(
                        Thread.currentThread(),
                        ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
                done.complete(Thread.currentThread());
            });
            done.join();
        }

        assertThat(borrowed.takeSeconds(1e6))
                .isLessThanOrEqualTo(
                        used.values().stream().mapToLong(Long::longValue).sum() / 1e9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http-nio-8080-exec-3", "reactor-http-epoll-2", "shop-akka.actor.default-dispatcher-4"})
    void threadsOfAWebServerOrOfTheActorSystemDoNot(String name) throws InterruptedException {
        computeAndComplete(name);

        assertThat(borrowed.takeSeconds(100)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "garbage collection, 1, 0.5, 0, 0, 0, 1",
        "a new JVM's compiler, 2, 0.5, 0, 1.5, 0, 0.5",
        "a web server, 3, 3, 0, 0, 0, 0.5",
        "a web server and the garbage of both, 3, 2, 0, 0, 0, 0.75",
        "a parallel stream, 1.5, 1.5, 1, 0, 0, 1.5",
        "its own callbacks in the common pool and a web server, 1.5, 1.5, 0.5, 0, 0.5, 0.5"
    })
    void halfAProcessorIsChargedBeside(
            String what,
            double process,
            double java,
            double commonPool,
            double compiler,
            double callbacks,
            double charged) {
        JvmThreads.Reading threads = new JvmThreads.Reading(java, commonPool, 0, compiler, 0);

        assertThat(0.5 * threads.overhead(process, 0.5, callbacks)).as(what).isEqualTo(charged);
    }
}
