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

/**
 * The threads of one pool, which wait a minute for further work. In a JVM that is <em>crowded</em> with pools, those that were used least
 * recently lose their idle threads. Otherwise a node that starts 10,000 deployments has 20,000 threads, and HotSpot can stand still for
 * minutes when those end together.
 *
 * <p>Threads never move to another pool, since they would take their thread-local values along.
 */
final class CachedThreads extends ThreadPoolExecutor {

    /** So many pools keep any number of threads, and make the JVM crowded. */
    private static final int FEW_POOLS = 100;

    /** Further pools keep theirs while all together have at most so many. */
    static final int MOST_THREADS = 300;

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
        super(0, Integer.MAX_VALUE, 0, TimeUnit.MINUTES, new SynchronousQueue<>(), factory);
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
            if (!isKeeping) {
                keepThreads();
            }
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
        synchronized (KEEPING) {
            keep(!isShutdown());
            int threads = KEEPING.stream().mapToInt(CachedThreads::weight).sum();
            while (KEEPING.size() > FEW_POOLS && threads > MOST_THREADS) {
                CachedThreads oldest =
                        Collections.min(KEEPING, (one, other) -> Long.signum(one.usedNanos - other.usedNanos));
                threads -= oldest.weight();
                oldest.keep(false);
            }
        }
    }

    /** A pool without threads counts too, so that the set stays small. */
    private int weight() {
        return Math.max(1, getPoolSize());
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
        isCrowded = KEEPING.size() >= FEW_POOLS;
    }
}
