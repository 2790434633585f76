package io.swell.node.servers;

import io.swell.shared.measure.PoolUse;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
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

    /** Of the rate at which requests arrive, which a blocked executor does not show. */
    private static final double ARRIVAL_SECONDS = 5;

    private final Executor executor;
    private final LongSupplier nanoTime;

    /** When the tasks that have not run were submitted, oldest first. */
    private final Queue<Long> submitted = new ConcurrentLinkedQueue<>();

    private final LongAdder begun = new LongAdder();
    private volatile long delayNanos;
    private volatile long ranNanos;

    /** Requests that have begun since a task with a notable delay ran. */
    private final AtomicInteger begunSinceTask = new AtomicInteger();

    private volatile double arrivalsPerSecond;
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
        if (delayNanos >= NOTABLE_NANOS) {
            begunSinceTask.incrementAndGet();
        }
        return waitNanos(nowNanos);
    }

    private long waitNanos(long nowNanos) {
        Long oldest = submitted.peek();
        long least = oldest == null ? 0 : nowNanos - oldest;
        // The requests that follow a task have arrived after it, at their usual rate, and before the next task.
        long afterTask = (long) (1e9 * Math.max(0, begunSinceTask.get() - 0.5) / Math.max(1, arrivalsPerSecond));
        long wait = Math.max(least, Math.min(least, nowNanos - ranNanos) + delayNanos - afterTask);
        return wait < NOTABLE_NANOS ? 0 : wait;
    }

    /** The queue's length follows from Little's law. */
    @Override
    public PoolUse sample(long nowNanos, double seconds) {
        Long oldest = submitted.peek();
        long pending = oldest == null ? 0 : nowNanos - oldest;
        long wait = oldest == null ? delayNanos : Math.max(pending, (pending + delayNanos) / 2);
        double waitSeconds = wait < NOTABLE_NANOS ? 0 : wait / 1e9;
        // Requests begin in bursts, and the law holds only for the mean rate during the wait.
        double rateSeconds = Math.max(RATE_SECONDS, waitSeconds);
        double rate = begun.sumThenReset() / seconds;
        arrivalsPerSecond = approach(arrivalsPerSecond, rate, seconds / ARRIVAL_SECONDS);
        begunPerSecond = approach(begunPerSecond, rate, seconds / rateSeconds);
        // A blocked executor begins nothing, so the law would give 0.
        int least = pending > RATE_SECONDS * 1e9 ? 1 : 0;
        PoolUse now = new PoolUse(0, 0, (int) Math.max(least, begunPerSecond * waitSeconds));
        // Needless tasks would keep idle threads from ending.
        if (begunPerSecond > 0.1) {
            submit(nowNanos);
        } else {
            delayNanos = 0;
        }
        return now;
    }

    private static double approach(double mean, double value, double weight) {
        return mean + (value - mean) * Math.min(1, weight);
    }

    private void submit(long nowNanos) {
        Long oldest = submitted.peek();
        if (oldest != null && nowNanos - newestNanos < (nowNanos - oldest) / SPACING) {
            return;
        }
        newestNanos = nowNanos;
        submitted.add(nowNanos);
        try {
            executor.execute(() -> ran(nowNanos));
        } catch (RejectedExecutionException _) {
            submitted.remove(nowNanos); // it has been shut down
        }
    }

    /** An event loop runs all its tasks, and then reads the sockets. Those have waited since the first of the tasks. */
    private synchronized void ran(long submittedNanos) {
        long nowNanos = nanoTime.getAsLong();
        boolean followsTask = begunSinceTask.getAndSet(0) == 0 && submittedNanos - ranNanos < NOTABLE_NANOS;
        delayNanos = Math.max(nowNanos - submittedNanos, followsTask ? delayNanos : 0);
        ranNanos = nowNanos;
        submitted.removeIf(earlier -> earlier - submittedNanos <= 0); // also those that the executor has dropped
    }
}
