package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PoolWaitsTest {

    private final List<Thread> threads = new ArrayList<>();
    private final BlockingQueue<Object> empty = new LinkedBlockingQueue<>();

    private Object getConnection() throws InterruptedException {
        return empty.take();
    }

    private void start(int count, Callable<?> waits) {
        for (int i = 0; i < count; i++) {
            Thread thread = new Thread(new FutureTask<>(waits));
            threads.add(thread);
            thread.start();
        }
        while (!threads.stream().allMatch(each -> each.getState() == Thread.State.WAITING)) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @AfterEach
    void stop() {
        threads.forEach(Thread::interrupt);
    }

    @Test
    void countsWaitsForAConnectionOrAPermitButNotForAnAnswerOrATask() {
        start(3, this::getConnection);
        start(2, () -> {
            new Semaphore(0).acquire();
            return "permit";
        });
        start(4, () -> new CompletableFuture<>().get());
        start(4, empty::take);

        assertThat(PoolWaits.among(threads)).isEqualTo(5);
    }

    @Test
    void estimatesManyThreadsFromASample() {
        start(100, this::getConnection);

        assertThat(PoolWaits.among(threads)).isEqualTo(100);
    }
}
