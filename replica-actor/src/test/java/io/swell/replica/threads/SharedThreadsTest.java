package io.swell.replica.threads;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SharedThreadsTest {

    private static final int MANY = 5 * SharedThreads.FEW;

    private final SharedThreads shared = new SharedThreads(Executors.defaultThreadFactory());
    private final List<ThreadsOnDemand> pools = new ArrayList<>();
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        release.countDown();
        pools.forEach(ThreadsOnDemand::shutdown);
    }

    @Test
    void poolsThatWorkInTurnNeedOneThreadWhichBearsTheirNames() throws Exception {
        Set<Thread> used = new HashSet<>();
        for (int i = 0; i < MANY; i++) {
            Thread thread = idleThreadOf(pool("pool" + i));
            assertThat(thread.getName()).startsWith("pool" + i + "-");
            used.add(thread);
        }

        assertThat(used).hasSize(1);
    }

    @Test
    void poolsThatBlockHoldUpNoOther() throws Exception {
        CountDownLatch blocking = new CountDownLatch(3 * MANY);
        for (int i = 0; i < MANY; i++) {
            ThreadsOnDemand pool = pool("blocks");
            for (int task = 0; task < 3; task++) {
                Future<?> _ = pool.submit(() -> {
                    blocking.countDown();
                    return release.await(60, SECONDS);
                });
            }
        }

        assertThat(pool("works").submit(() -> "done").get(30, SECONDS)).isEqualTo("done");
        assertThat(blocking.await(30, SECONDS)).isTrue();
    }

    @Test
    void theThreadsOfABurstEndExceptForAFew() throws Exception {
        CyclicBarrier together = new CyclicBarrier(MANY);
        ThreadsOnDemand pool = pool("burst");
        List<Thread> used = new ArrayList<>();
        for (Future<Thread> each : pool.<Thread>invokeAll(Collections.nCopies(MANY, () -> {
            together.await(30, SECONDS);
            return Thread.currentThread();
        }))) {
            used.add(each.get());
        }

        long deadline = System.nanoTime() + SECONDS.toNanos(30);
        while (used.size() > SharedThreads.FEW && System.nanoTime() - deadline < 0) {
            used.get(0).join(100);
            used.removeIf(each -> !each.isAlive());
        }

        assertThat(used).hasSizeLessThanOrEqualTo(SharedThreads.FEW);
    }

    @Test
    void aThreadEndsWithAnyPoolThatHasHadIt() throws Exception {
        ThreadsOnDemand first = pool("first");
        ThreadsOnDemand second = pool("second");
        Thread thread = idleThreadOf(first);
        assertThat(idleThreadOf(second)).isSameAs(thread);

        first.shutdown();

        thread.join(30_000);
        assertThat(thread.isAlive()).isFalse();
        assertThat(idleThreadOf(second)).isNotSameAs(thread);
    }

    @Test
    void anInterruptStaysInItsPool() throws Exception {
        ThreadsOnDemand first = pool("first");
        Thread thread = idleThreadOf(first);
        first.submit(() -> Thread.currentThread().interrupt()).get(30, SECONDS);
        awaitIdle(thread);
        CountDownLatch begun = new CountDownLatch(1);
        Future<Boolean> other = pool("second").submit(() -> {
            begun.countDown();
            return release.await(30, SECONDS);
        });
        assertThat(begun.await(30, SECONDS)).isTrue();

        first.shutdownNow();
        release.countDown();

        assertThat(other.get(30, SECONDS)).isTrue();
    }

    private ThreadsOnDemand pool(String name) {
        ThreadsOnDemand pool = new ThreadsOnDemand(MANY, name, Thread::new);
        pool.borrowFrom(shared, waking -> {});
        pools.add(pool);
        return pool;
    }

    private static Thread idleThreadOf(ThreadsOnDemand pool) throws Exception {
        Thread thread = pool.submit(Thread::currentThread).get(30, SECONDS);
        awaitIdle(thread);
        return thread;
    }

    private static void awaitIdle(Thread thread) {
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            LockSupport.parkNanos(100_000);
        }
    }
}
