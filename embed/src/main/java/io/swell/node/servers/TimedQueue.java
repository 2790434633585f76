package io.swell.node.servers;

import io.swell.shared.load.PoolUse;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * A queue whose length cannot be read, such as that of an event loop or of the scheduler of virtual threads. Its wait is that of empty
 * tasks, so it must have no bound.
 */
final class TimedQueue implements ServerQueue {

    /** The simple names of such executors in Java, Tomcat and Spring. */
    private static final Set<String> UNBOUNDED =
            Set.of("ForkJoinPool", "ThreadPerTaskExecutor", "VirtualThreadExecutor", "VirtualThreadTaskExecutor");

    /** A task follows after this share of the oldest one's wait, so that a stalled executor gets few. */
    private static final int SPACING = 16;

    private static final double RATE_SECONDS = 0.5;

    private final Executor executor;
    private final LongSupplier nanoTime;

    /** When the tasks that have not run were submitted, oldest first. */
    private final Queue<Long> submitted = new ConcurrentLinkedQueue<>();

    private final LongAdder begun = new LongAdder();
    private volatile long delayNanos;
    private long newestNanos;
    private double begunPerSecond;

    TimedQueue(Executor executor, LongSupplier nanoTime) {
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /** Whether its queue is known to have no bound. Any other executor may wrap one that has. */
    static boolean suits(Executor executor) {
        for (Class<?> type = executor.getClass(); type != null; type = type.getSuperclass()) {
            if (UNBOUNDED.contains(type.getSimpleName())) {
                return true;
            }
            if (type.getName().endsWith("io.netty.channel.SingleThreadEventLoop")) { // also in a shaded copy
                return System.getProperty(
                                type.getName().replace("channel.SingleThreadEventLoop", "eventLoop.maxPendingTasks"))
                        == null;
            }
        }
        return false;
    }

    @Override
    public long left(long nowNanos) {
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

    /** The queue's length follows from Little's law. */
    @Override
    public PoolUse sample(long nowNanos, double seconds) {
        begunPerSecond += (begun.sumThenReset() / seconds - begunPerSecond) * Math.min(1, seconds / RATE_SECONDS);
        Long oldest = submitted.peek();
        // A blocked executor begins nothing, so the law would give 0.
        int least = oldest != null && nowNanos - oldest > RATE_SECONDS * 1e9 ? 1 : 0;
        PoolUse now = new PoolUse(0, 0, (int) Math.max(least, begunPerSecond * waitNanos(nowNanos) / 1e9));
        // Needless tasks would keep idle threads from ending.
        if (begunPerSecond > 0.1) {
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
            submitted.remove(nowNanos); // it has been shut down
        }
    }
}
