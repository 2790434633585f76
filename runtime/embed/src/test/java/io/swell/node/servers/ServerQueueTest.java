package io.swell.node.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.processors.CallWaits;
import io.swell.replica.processors.WaitGauge;
import io.swell.server.ServerLoad.Usage;
import io.swell.shared.measure.PoolUse;
import io.swell.shared.measure.RouteTimes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ServerQueueTest {

    private static final long MILLIS = 1_000_000;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private long now;
    private long completed;
    private int waiting;
    private ServerQueue queue = new TimedQueue(tasks::add, () -> now);

    private PoolUse sampleFor(long millis) {
        PoolUse latest = new PoolUse(0, 0, 0);
        for (long end = now + millis * MILLIS; now < end; now += 50 * MILLIS) {
            latest = queue.sample(now, 0.05);
        }
        return latest;
    }

    @Test
    void aRequestHasWaitedSinceItsPlaceInTheQueueWasTaken() {
        queue = new CountedQueue(() -> new Usage(10, 10, waiting), () -> completed);
        waiting = 4;
        sampleFor(500);
        waiting = 5;
        sampleFor(200);
        completed = 3; // tasks that were no requests
        waiting = 2;
        sampleFor(100);

        assertThat(List.of(queue.left(now), queue.left(now), queue.left(now)))
                .containsExactly(825 * MILLIS, 325 * MILLIS, 0L);
    }

    @Test
    void aBoundedQueueGetsNoTaskEvenBehindAWrapper() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(3));
        try {
            Semaphore never = new Semaphore(0);
            for (int i = 0; i < 2; i++) {
                pool.execute(new FutureTask<>(() -> never.tryAcquire(1, TimeUnit.HOURS)));
            }
            ServerSampler sampler = new CountedServer(null, (shared, own) -> {}).sampler();
            for (Executor executor : List.of(pool, Executors.unconfigurableExecutorService(pool))) {
                queue = sampler.queueOf(executor);
                queue.left(now);
                sampleFor(1_000);
            }

            assertThat(pool.getQueue()).hasSize(1);
            assertThat(sampler.queueOf(ForkJoinPool.commonPool())).isInstanceOf(TimedQueue.class);
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void onlyARequestThatAwaitsItsTaskWaitsForAnExecutor() {
        HandedTasks executor = new HandedTasks(new CountedQueue(() -> new Usage(2, 2, 5), () -> 0));
        CallWaits awaits = new WaitGauge().begin(0, 0);
        CallWaits goesOn = new WaitGauge().begin(0, 0);
        assertThat(executor.sample(0, 1).busy()).as("no request has used it").isZero();
        goesOn.enter(0);
        executor.handedBy(awaits, 0);
        executor.handedBy(goesOn, 0);

        now = 1_000 * MILLIS;
        assertThat(executor.sample(now, 1)).isEqualTo(new PoolUse(2, 2, 1));
        goesOn.leave(true, now);
        assertThat(List.of(awaits.end(now), goesOn.end(now))).containsExactly(now, 0L);
    }

    @Test
    void aStalledExecutorGetsFewTasksAndKeepsAQueue() {
        queue.left(now);

        assertThat(sampleFor(3_600_000).waiting()).isOne();

        assertThat(tasks).hasSizeLessThan(200);
    }

    @Test
    void theLengthOfAQueueThatCannotBeReadFollowsFromItsWait() {
        PoolUse latest = new PoolUse(0, 0, 0);
        for (int tick = 0; tick < 100; tick++) {
            if (tasks.size() == 8) { // after 0.4 s
                tasks.remove().run();
            }
            for (int request = 0; request < 5; request++) { // 100 a second
                queue.left(now);
            }
            latest = sampleFor(50);
        }

        assertThat(latest.waiting()).isBetween(36, 42);
    }

    @Test
    void aQueueThatIsServedOutOfOrderIsCountedExactly() {
        List<Runnable> unordered = new ArrayList<>();
        List<Long> waits = new ArrayList<>();
        StampedQueue stamped = new StampedQueue(unordered::add, () -> now);
        for (; now < 300 * MILLIS; now += 100 * MILLIS) {
            stamped.execute(() -> waits.addAll(List.of(stamped.left(now), stamped.left(now))));
        }

        unordered.get(2).run();
        unordered.get(0).run();

        assertThat(stamped.sample(now, 1).waiting()).isOne();
        assertThat(waits)
                .as("a task's second request has not waited")
                .containsExactly(100 * MILLIS, 0L, 300 * MILLIS, 0L);
    }

    @Test
    void aBurstAfterALongWaitIsNotMultipliedByThatWait() {
        queue.left(now);
        sampleFor(8_000);
        for (int request = 0; request < 50; request++) {
            queue.left(now);
        }

        assertThat(sampleFor(50).waiting()).isBetween(40, 60);
    }

    @Test
    void aRequestOnASharedConnectionHasWaitedSinceItWasRead() {
        CountedServer server = new CountedServer(null, (shared, own) -> {});

        CountedRequest request =
                (CountedRequest) server.begin(() -> "GET", tasks::add, System.nanoTime() - 700 * MILLIS);

        assertThat(request.queuedNanos).isGreaterThanOrEqualTo(700 * MILLIS);
    }

    @Test
    void aRequestWithoutAThreadMayWaitUnlessItsRouteIsUsuallyQuick() {
        RouteTimes times = new RouteTimes();
        CountedRequest request =
                (CountedRequest) new CountedServer(null, (shared, own) -> {}).begin(() -> "GET /news", null);
        now = request.begunNanos + 20_000 * MILLIS;
        request.enter();
        assertThat(request.mayWait(times, now)).isFalse();
        request.leave();
        assertThat(request.mayWait(times, now)).isTrue();
        assertThat(request.mayWait(times, now + 120_000 * MILLIS)).isFalse();

        times.judge(new RouteTimes.Ended("GET /news", 0, 20 * MILLIS, true), Long.MAX_VALUE);
        assertThat(request.mayWait(times, now)).isFalse();
        request.waitsOnPurpose();
        assertThat(request.mayWait(times, now)).isTrue();
    }

    @Test
    void requestsWaitInTheirSocketsWhileAnEventLoopIsBusy() {
        long waited = 0;
        for (int tick = 0; tick < 390; tick++) {
            while (tick % 20 == 0 && !tasks.isEmpty()) { // each round of the loop takes a second
                tasks.remove().run();
            }
            waited = queue.left(now);
            sampleFor(50);
        }

        assertThat(waited).as("in the middle of a round").isBetween(900 * MILLIS, 1_100 * MILLIS);
    }
}
