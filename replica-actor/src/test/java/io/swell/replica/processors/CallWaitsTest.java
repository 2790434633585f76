package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.shared.measure.Pauses;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallWaitsTest {

    private static final long MILLI = 1_000_000;

    private final AtomicLong kernel = new AtomicLong();
    private final AtomicLong readings = new AtomicLong();
    private final Pauses pauses = new Pauses();
    private final WaitGauge waits = new WaitGauge(
            () -> {
                readings.incrementAndGet();
                return kernel.get();
            },
            new AtomicLong(System.nanoTime()),
            at -> pauses);

    private long now = System.nanoTime();

    /** Returns the wait that its answer carries. */
    private long call(long tookNanos, long waitedNanos, boolean hasAnswer) {
        CallWaits call = waits.begin(now, now);
        call.enter(now);
        kernel.addAndGet(waitedNanos);
        now += tookNanos;
        call.leave(hasAnswer, now);
        return call.end(now);
    }

    @Test
    void aSlowCallGetsTheWaitOfItsOwnThread() {
        call(100 * MILLI, 0, true);
        waits.lately(10, 5);

        assertThat(call(900 * MILLI, 700 * MILLI, true)).isEqualTo(700 * MILLI);
        assertThat(call(900 * MILLI, 0, true))
                .as("it waited for something else")
                .isZero();
    }

    @Test
    void aPauseIsAWaitAndCountsOnceBesideAWaitForAConnection() {
        CallWaits call = waits.begin(now, now);
        call.waitedForConnection(500 * MILLI);
        pauses.add(now + 100 * MILLI, now + 800 * MILLI);

        assertThat(call.end(now + 900 * MILLI)).isEqualTo(700 * MILLI);
    }

    @Test
    void theWaitsOfNestedCallsAddUpUnlessTheyOverlap() {
        CallWaits call = waits.begin(now, now);
        call.waitedForCall(now, 300 * MILLI);
        call.waitedForCall(now, 200 * MILLI);
        call.waitedForCall(now + 100 * MILLI, 250 * MILLI);
        call.waitedForCall(now + 600 * MILLI, 100 * MILLI);

        assertThat(call.end(now + 900 * MILLI)).isEqualTo(450 * MILLI);
    }

    @Test
    void quickCallsCostNoReading() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(call(MILLI / 10, MILLI / 20, true)).isZero();
        }

        assertThat(readings).hasValue(0);
    }

    @Test
    void manyCallsCostFewReadings() {
        call(100 * MILLI, 0, true);
        for (int i = 0; i < 100_000; i++) {
            call(MILLI / 100, 0, true);
        }

        assertThat(readings.get()).as("in a second").isBetween(400L, 1_100L);
    }

    @Test
    void aCallThatOtherThreadsFinishIsChargedTheShareOfAllCalls() {
        call(100 * MILLI, 0, true);
        waits.lately(10, 2.5);

        assertThat(call(800 * MILLI, 0, false)).isEqualTo(200 * MILLI);
    }

    @Test
    void waitsInTheMailboxAndForAThreadCountOnAnySystem() {
        CallWaits call = new WaitGauge(() -> -1, new AtomicLong(), at -> pauses).begin(now - 30 * MILLI, now);
        call.handedOver(50 * MILLI);

        assertThat(call.end(now + 200 * MILLI)).isEqualTo(80 * MILLI);
    }

    @Test
    void callsThatShareTheCpusWaitForMostOfTheirTime() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/thread-self/schedstat")), "only Linux counts the wait");
        WaitGauge real = new WaitGauge();
        real.begin(now - 100 * MILLI, now - 100 * MILLI).end(now);
        int calls = Math.min(100, 6 * Runtime.getRuntime().availableProcessors());
        assumeTrue(calls >= 6 * Runtime.getRuntime().availableProcessors());
        CyclicBarrier together = new CyclicBarrier(calls);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Callable<Long> computing = () -> {
            together.await();
            long began = System.nanoTime();
            CallWaits call = real.begin(began, began);
            call.enter(began);
            long until = threads.getCurrentThreadCpuTime() + 50 * MILLI;
            while (threads.getCurrentThreadCpuTime() < until) {
                Thread.onSpinWait();
            }
            call.leave(true, System.nanoTime());
            return call.end(System.nanoTime());
        };
        ExecutorService pool = Executors.newFixedThreadPool(calls);
        try {
            List<Future<Long>> done =
                    pool.invokeAll(Stream.generate(() -> computing).limit(calls).toList());
            long waited = 0;
            for (Future<Long> each : done) {
                waited += each.get();
            }

            assertThat(waited).isGreaterThan(50 * MILLI * calls);
        } finally {
            pool.shutdownNow();
        }
    }

    /** A call of 900 ms that is seen waiting for a permit after 200 and 400 ms. Returns its wait. */
    private long waitAtPool(Runnable afterWait) throws Exception {
        Semaphore pool = new Semaphore(0);
        now += TimeUnit.HOURS.toNanos(1); // so that the looks of the JVM's own watch come too early to count
        CallWaits call = waits.begin(now, now);
        FutureTask<Boolean> code = new FutureTask<>(() -> {
            call.enter(now);
            pool.acquire();
            afterWait.run();
            return call.leave(true, now + 900 * MILLI);
        });
        Thread thread = new Thread(code);
        thread.start();
        while (thread.getState() != Thread.State.WAITING) {
            LockSupport.parkNanos(MILLI);
        }
        PoolWatch.look(now + 200 * MILLI);
        PoolWatch.look(now + 400 * MILLI);
        assertThat(waits.atOtherPools(0, now)).isOne();
        pool.release();
        code.get();
        assertThat(waits.atOtherPools(0, now)).isZero();
        return call.end(now + 900 * MILLI);
    }

    @Test
    void aWaitForAConnectionIsTimedByStacks() throws Exception {
        assertThat(waitAtPool(() -> {})).isBetween(400 * MILLI, 425 * MILLI);
    }

    @Test
    void aPoolsOwnTimeReplacesWhatTheStacksShowed() throws Exception {
        assertThat(waitAtPool(() -> CallWaits.gotConnectionAfter(470 * MILLI))).isEqualTo(470 * MILLI);
    }
}
