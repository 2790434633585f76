package io.swell.node.servers;

import io.swell.shared.measure.PoolUse;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Wraps an executor, counts its waiting tasks, and times the wait of each. Tasks may start in any order. */
final class StampedQueue implements Executor, ServerQueue {

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final AtomicInteger waiting = new AtomicInteger();

    /** Only notable waits, since a thread-local costs each virtual thread a table. */
    private final Map<Thread, Long> waits = new ConcurrentHashMap<>();

    StampedQueue(Executor executor, LongSupplier nanoTime) {
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    @Override
    public void execute(Runnable task) {
        long submittedNanos = nanoTime.getAsLong();
        waiting.incrementAndGet();
        try {
            executor.execute(() -> run(task, nanoTime.getAsLong() - submittedNanos));
        } catch (RejectedExecutionException e) {
            waiting.decrementAndGet();
            throw e;
        }
    }

    private void run(Runnable task, long waitedNanos) {
        waiting.decrementAndGet();
        if (waitedNanos < NOTABLE_NANOS) {
            task.run();
            return;
        }
        waits.put(Thread.currentThread(), waitedNanos);
        try {
            task.run();
        } finally {
            waits.remove(Thread.currentThread());
        }
    }

    @Override
    public long left(long nowNanos) {
        return waits.isEmpty() ? 0 : Objects.requireNonNullElse(waits.remove(Thread.currentThread()), 0L);
    }

    @Override
    public PoolUse sample(long nowNanos, double seconds) {
        return new PoolUse(0, 0, waiting.get());
    }
}
