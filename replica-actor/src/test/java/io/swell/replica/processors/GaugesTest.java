package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class GaugesTest {

    @Test
    void countsTheTimeThatThreadsRanAndWaitedForAProcessor() throws InterruptedException {
        assumeTrue(Files.exists(Path.of("/proc/thread-self/schedstat")), "only Linux counts the wait");
        int threads = 2 * Runtime.getRuntime().availableProcessors();
        ThreadGauge gauge = new ThreadGauge();
        ExecutorService pool =
                Executors.newFixedThreadPool(threads, ThreadGauge.ofMovingThreads(Executors.defaultThreadFactory()));
        CountDownLatch done = new CountDownLatch(threads);
        try {
            for (int i = 0; i < threads; i++) {
                pool.execute(() -> {
                    gauge.takeThisThread(0);
                    computeUntil(50);
                    done.countDown();
                });
            }
            done.await();

            ThreadGauge.Reading first = gauge.read(1, false);

            assertThat(first.cpu()).isGreaterThanOrEqualTo(0.05 * threads);
            assertThat(first.waiting()).isPositive();
            assertThat(gauge.read(1, false).cpu()).isLessThan(first.cpu());
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void aThreadThatHasEndedCountsOnce() throws InterruptedException {
        ThreadGauge gauge = new ThreadGauge();
        List<byte[]> kept = new ArrayList<>();
        Thread thread = ThreadGauge.ofMovingThreads(Thread::new).newThread(() -> {
            gauge.takeThisThread(0);
            kept.add(new byte[1_000_000]);
            computeUntil(50);
        });
        thread.start();
        thread.join();

        assertThat(gauge.allocatedBytes()).isGreaterThan(kept.get(0).length);
        assertThat(gauge.read(1, false).cpu()).isGreaterThanOrEqualTo(0.05);
        assertThat(gauge.read(1, false).cpu()).isZero();
    }

    @Test
    void aThreadThatMovesLeavesItsUseWithEachGauge() throws InterruptedException {
        ThreadGauge first = new ThreadGauge();
        ThreadGauge second = new ThreadGauge();
        List<byte[]> kept = new ArrayList<>();
        Thread thread = ThreadGauge.ofMovingThreads(Thread::new).newThread(() -> {
            first.takeThisThread(0);
            kept.add(new byte[5_000_000]);
            computeUntil(300);
            second.takeThisThread(0);
            computeUntil(400);
        });
        thread.start();
        thread.join();

        assertThat(first.allocatedBytes()).isGreaterThan(kept.get(0).length);
        assertThat(second.allocatedBytes()).isLessThan(first.allocatedBytes());
        assertThat(first.read(1, false).cpu()).isGreaterThanOrEqualTo(0.3);
        assertThat(second.read(1, false).cpu()).isStrictlyBetween(0.0, 0.3);
    }

    @Test
    void anAdoptedThreadCountsOnlyForItsLatestGaugeAndWithoutItsPast() throws Exception {
        ThreadGauge first = new ThreadGauge();
        ThreadGauge second = new ThreadGauge();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            thread.submit(() -> {
                        computeUntil(200);
                        first.adoptThisThread();
                        second.adoptThisThread();
                        computeUntil(300);
                    })
                    .get();

            assertThat(first.read(1, false).cpu()).isZero();
            assertThat(second.read(1, false).cpu()).isStrictlyBetween(0.0, 0.3);
        } finally {
            thread.shutdownNow();
        }
    }

    private static void computeUntil(long cpuMillis) {
        while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < cpuMillis * 1_000_000) {
            Thread.onSpinWait();
        }
    }
}
