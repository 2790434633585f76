package io.swell.node.servers;

import io.swell.server.ServerLoad.Usage;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the wait in an executor's queue, which comes before any filter, by timing empty tasks in it. That works alike for a pool of
 * threads, an event loop and the scheduler of virtual threads, and leaves the executor as it is. One thread samples.
 */
final class ServerQueue {

    /** A shorter delay is the time that a thread takes to wake up. */
    private static final long NOTABLE_NANOS = 5_000_000;

    /** A task follows after this share of the oldest one's wait, so that a stalled executor gets few. */
    private static final int SPACING = 16;

    private static final double RATE_SECONDS = 0.5;

    private final Executor executor;
    private final LongSupplier nanoTime;

    /** When the tasks that have not run were submitted, oldest first. */
    private final Queue<Long> submitted = new ConcurrentLinkedQueue<>();

    private final LongAdder begun = new LongAdder();
    private volatile @Nullable Supplier<Usage> usage;
    private volatile long delayNanos;
    private long newestNanos;
    private double begunPerSecond;

    ServerQueue(Executor executor, LongSupplier nanoTime) {
        this.executor = executor;
        this.nanoTime = nanoTime;
        if (executor instanceof ThreadPoolExecutor pool) {
            usage = () -> usageOf(pool);
        }
    }

    /** Such a pool grows beyond its core size only when its queue is full. */
    private static Usage usageOf(ThreadPoolExecutor pool) {
        int size = pool.getQueue().remainingCapacity() == 0 ? pool.getMaximumPoolSize() : pool.getCorePoolSize();
        return new Usage(
                Math.max(1, size), pool.getActiveCount(), pool.getQueue().size());
    }

    void readWith(Supplier<Usage> reading) {
        usage = reading;
    }

    /** A request has left the queue. Returns about how long it has waited there. */
    long left(long nowNanos) {
        begun.increment();
        return waitNanos(nowNanos);
    }

    private long waitNanos(long nowNanos) {
        Long oldest = submitted.peek();
        long wait = delayNanos;
        if (oldest != null) {
            // The request entered the queue between the last task that has run and the next one.
            long least = nowNanos - oldest;
            wait = Math.max(least, (least + wait) / 2);
        }
        return wait < NOTABLE_NANOS ? 0 : wait;
    }

    /**
     * Returns the usage. If the executor does not tell it, its size is 0, and the queue's length follows from Little's law.
     *
     * @param seconds since the previous call
     */
    Usage sample(long nowNanos, double seconds) {
        begunPerSecond += (begun.sumThenReset() / seconds - begunPerSecond) * Math.min(1, seconds / RATE_SECONDS);
        Supplier<Usage> reading = usage;
        Usage now;
        if (reading == null) {
            now = new Usage(0, 0, (int) (begunPerSecond * waitNanos(nowNanos) / 1e9));
        } else {
            Usage told = reading.get();
            now = new Usage(told.size(), told.busy(), Math.max(0, told.waiting() - submitted.size()));
        }
        // Needless tasks would keep idle threads from ending.
        if (reading == null ? begunPerSecond > 0.1 : now.waiting() > 0) {
            submit(nowNanos);
        } else {
            delayNanos = 0;
        }
        return now;
    }

    private void submit(long nowNanos) {
        Long oldest = submitted.peek();
        if (oldest != null && nowNanos - newestNanos < (nowNanos - oldest) / SPACING) {
            return;
        }
        newestNanos = nowNanos;
        submitted.add(nowNanos);
        try {
            executor.execute(() -> {
                delayNanos = nanoTime.getAsLong() - nowNanos;
                submitted.removeIf(earlier -> earlier - nowNanos <= 0); // also those that the executor has dropped
            });
        } catch (RejectedExecutionException e) {
            submitted.remove(nowNanos); // it is full, or has been shut down
        }
    }
}
