package io.swell.replica.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ThreadsOnDemandTest {

    private static final int MOST = 4;

    private final AtomicInteger threads = new AtomicInteger();
    private final CountDownLatch release = new CountDownLatch(1);
    private final CountDownLatch wasRefused = new CountDownLatch(1);
    private volatile boolean isExhausted;
    private final ThreadsOnDemand pool = new ThreadsOnDemand(MOST, "pool", this::thread);

    @AfterEach
    void close() {
        release.countDown();
        pool.shutdown();
    }

    @Test
    void blockedThreadsDoNotHoldUpTheNextTask() throws Exception {
        for (int i = 1; i < MOST; i++) {
            blockThread();
        }
        CountDownLatch done = new CountDownLatch(1);

        pool.execute(done::countDown);

        await(done);
    }

    @Test
    void tasksThatBlockTogetherAllGetThreads() throws Exception {
        CountDownLatch together = new CountDownLatch(MOST);
        for (int i = 0; i < MOST; i++) {
            pool.execute(() -> {
                together.countDown();
                await(release);
            });
        }

        await(together);
    }

    @Test
    void aTaskIsRunThoughTheOneQueuedBeforeItAndItsThreadBlock() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        pool.execute(() -> {
            pool.execute(() -> await(release));
            pool.execute(done::countDown);
            await(done);
        });

        await(done);
    }

    @Test
    void unlimitedTasksRunWhileAllThreadsOfTheLimitBlock() throws Exception {
        for (int i = 0; i < MOST; i++) {
            blockThread();
        }
        CountDownLatch beyondTheLimit = new CountDownLatch(1);
        pool.execute(beyondTheLimit::countDown);
        CountDownLatch done = new CountDownLatch(3 * MOST);

        for (int i = 0; i < 3 * MOST; i++) {
            pool.executeUnlimited(done::countDown);
        }

        await(done);
        assertThat(beyondTheLimit.getCount()).isOne();
    }

    @Test
    void unlimitedTasksThatBlockLeaveTheWholeLimitToOthers() throws Exception {
        CountDownLatch together = new CountDownLatch(4 * MOST);
        Runnable blocking = () -> {
            together.countDown();
            await(release);
        };

        for (int i = 0; i < 3 * MOST; i++) {
            pool.executeUnlimited(blocking);
        }
        for (int i = 0; i < MOST; i++) {
            pool.execute(blocking);
        }

        await(together);
    }

    @Test
    void tasksBeyondTheLimitWaitForAThread() throws Exception {
        for (int i = 0; i < MOST; i++) {
            blockThread();
        }
        CountDownLatch done = new CountDownLatch(1);
        pool.execute(done::countDown);
        assertThat(done.getCount()).isEqualTo(1);

        release.countDown();

        await(done);
        assertThat(threads).hasValueLessThanOrEqualTo(MOST);
    }

    @Test
    void tasksWaitForExistingThreadsIfTheSystemCannotCreateMore() throws Exception {
        blockThread();
        isExhausted = true;
        CountDownLatch done = new CountDownLatch(1);
        pool.execute(done::countDown);

        release.countDown();

        await(done);
    }

    @Test
    void aTaskWaitsUntilTheSystemCanCreateAThread() throws Exception {
        isExhausted = true;
        Future<String> task = pool.submit(() -> "done");
        await(wasRefused);

        isExhausted = false;

        assertThat(task.get(10, TimeUnit.SECONDS)).isEqualTo("done");
    }

    @Test
    void aThreadGoesOnAfterATaskThatThrows() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        pool.execute(() -> {
            pool.execute(done::countDown);
            throw new IllegalStateException("expected by this test");
        });

        await(done);
    }

    @Test
    void queuedTasksAreRunAfterShutdownAndNewOnesRefused() throws Exception {
        for (int i = 0; i < MOST; i++) {
            blockThread();
        }
        CountDownLatch done = new CountDownLatch(1);
        pool.execute(done::countDown);

        pool.shutdown();

        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        release.countDown();
        await(done);
        assertThat(pool.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shutdownNowReturnsTheTasksThatHaveNotBegun() throws Exception {
        for (int i = 0; i < MOST; i++) {
            blockThread();
        }
        List<Runnable> queued = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Runnable task = release::countDown;
            queued.add(task);
            pool.execute(task);
        }

        assertThat(pool.shutdownNow()).isEqualTo(queued);
        assertThat(pool.awaitTermination(10, TimeUnit.SECONDS))
                .as("blocked threads were interrupted")
                .isTrue();
    }

    private Thread thread(Runnable task) {
        threads.incrementAndGet();
        if (isExhausted) {
            wasRefused.countDown();
            throw new OutOfMemoryError("unable to create native thread");
        }
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, expected) -> {});
        return thread;
    }

    private void blockThread() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        pool.execute(() -> {
            begun.countDown();
            await(release);
        });
        await(begun);
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
