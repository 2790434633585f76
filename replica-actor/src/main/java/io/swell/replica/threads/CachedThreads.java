package io.swell.replica.threads;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one pool, which wait a minute for further work. In a JVM that is <em>crowded</em> with pools, only one thread of each waits
 * so long, and the pools that were used least recently lose that one too. Otherwise a node that starts 10,000 deployments has 20,000
 * threads, and HotSpot can stand still for minutes when those end together.
 *
 * <p>Threads never move to another pool, since they would take their thread-local values along.
 */
final class CachedThreads extends ThreadPoolExecutor {

    /** So many pools with idle threads make the JVM crowded. Fewer keep any number of threads. */
    private static final int FEW_POOLS = 100;

    /** So many pools keep one thread. With Akka's threads and those that work, a node then stays below 500. */
    static final int MOST_POOLS = 380;

    /** In a crowded JVM, a pool's further threads wait so long. That bridges the gaps between the calls of a busy deployment. */
    private static final long BRIEF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Weak, since a pool refers to its actor system, which may have ended. */
    private static final Set<CachedThreads> KEEPING = Collections.newSetFromMap(new WeakHashMap<>());

    /**
     * A crowded JVM starts threads all the time, and each start blocks until the new thread has had a CPU. The caller must not wait for
     * that: it may be the one thread that receives all messages from other nodes.
     */
    private static final ScheduledThreadPoolExecutor STARTERS = starters();

    private static volatile boolean isCrowded;

    private volatile boolean isKeeping;
    private volatile long usedNanos;

    CachedThreads(ThreadFactory factory) {
        super(0, Integer.MAX_VALUE, 0, TimeUnit.MINUTES, new HandOff(), factory);
    }

    /** Where idle threads wait for a task. */
    @SuppressWarnings("serial")
    private static final class HandOff extends SynchronousQueue<Runnable> {
        private final AtomicInteger idle = new AtomicInteger();

        @Override
        public @Nullable Runnable poll(long timeout, TimeUnit unit) throws InterruptedException {
            long nanos = unit.toNanos(timeout);
            boolean isFurther = idle.getAndIncrement() > 0;
            try {
                return super.poll(isFurther && isCrowded ? Math.min(nanos, BRIEF_NANOS) : nanos, TimeUnit.NANOSECONDS);
            } finally {
                idle.decrementAndGet();
            }
        }
    }

    private static ScheduledThreadPoolExecutor starters() {
        ScheduledThreadPoolExecutor starters = new ScheduledThreadPoolExecutor(4, life -> {
            Thread thread = new Thread(null, life, "swell-thread-starter", 0, false);
            thread.setDaemon(true);
            return thread;
        });
        starters.setKeepAliveTime(1, TimeUnit.MINUTES);
        starters.allowCoreThreadTimeOut(true);
        return starters;
    }

    /** Whether a thread beyond so many would be a new one, which another pool pays for. */
    boolean isScarceBeyond(int threads) {
        return isCrowded && getPoolSize() <= threads;
    }

    /** For a short task that needs no thread of a pool. */
    static void later(Runnable task, long nanos) {
        Future<?> unused = STARTERS.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void execute(Runnable task) {
        usedNanos = System.nanoTime();
        if (!isCrowded) {
            keepThreads();
            super.execute(task);
        } else if (!getQueue().offer(task)) {
            STARTERS.execute(() -> start(task));
        }
    }

    private void start(Runnable task) {
        try {
            keepThreads();
            super.execute(task);
        } catch (RejectedExecutionException shutDown) {
            SpareThreads.elsewhere().execute(task);
        } catch (OutOfMemoryError noThread) {
            later(() -> start(task), RETRY_NANOS);
        }
    }

    @Override
    public void shutdown() {
        super.shutdown();
        synchronized (KEEPING) {
            keep(false);
        }
    }

    private void keepThreads() {
        if (isKeeping) {
            return;
        }
        synchronized (KEEPING) {
            keep(!isShutdown());
            if (KEEPING.size() > MOST_POOLS) {
                Collections.min(KEEPING, (one, other) -> Long.signum(one.usedNanos - other.usedNanos))
                        .keep(false);
            }
        }
    }

    /** A shorter time also ends the threads that wait already. Those with a task are not interrupted. */
    private void keep(boolean keeps) {
        isKeeping = keeps;
        setKeepAliveTime(keeps ? 1 : 0, TimeUnit.MINUTES);
        if (keeps) {
            KEEPING.add(this);
        } else {
            KEEPING.remove(this);
        }
        boolean wasCrowded = isCrowded;
        isCrowded = KEEPING.size() >= FEW_POOLS;
        if (isCrowded && !wasCrowded) {
            KEEPING.forEach(CachedThreads::waitAnew);
        }
    }

    private void waitAnew() {
        setKeepAliveTime(BRIEF_NANOS, TimeUnit.NANOSECONDS);
        setKeepAliveTime(1, TimeUnit.MINUTES);
    }
}
