package io.swell.node.servers;

import io.swell.server.ServerLoad.Usage;
import io.swell.shared.measure.PoolUse;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A queue whose length can be read, so nothing is put into it. Tasks leave in the order of their arrival: the n-th to leave has waited
 * since the sample at which n had arrived.
 */
final class CountedQueue implements ServerQueue {

    /** Those of a minute. */
    private static final int REMEMBERED_SAMPLES = 1_200;

    /** Some tasks arrived between two samples. */
    private record Arrival(long afterNanos, long seenNanos) {}

    private final Supplier<Usage> usage;

    /** Null if the executor does not count its tasks. Each then is taken for a request. */
    private final @Nullable LongSupplier completed;

    /** By the number of tasks that had arrived. It has at most one entry for each waiting task. */
    private final NavigableMap<Long, Arrival> arrivals = new TreeMap<>();

    /** The wait of the oldest task, by the time of the sample. */
    private final NavigableMap<Long, Long> longestWaits = new TreeMap<>();

    private volatile boolean hasQueue;
    private long taken;

    CountedQueue(Supplier<Usage> usage, @Nullable LongSupplier completed) {
        this.usage = usage;
        this.completed = completed;
    }

    static CountedQueue of(ThreadPoolExecutor pool) {
        return new CountedQueue(() -> usageOf(pool), pool::getCompletedTaskCount);
    }

    PoolUse use() {
        Usage now = usage.get();
        return new PoolUse(now.size(), now.busy(), now.waiting());
    }

    /** Such a pool grows beyond its core size only when its queue is full. */
    private static Usage usageOf(ThreadPoolExecutor pool) {
        int size = pool.getQueue().remainingCapacity() == 0
                ? pool.getMaximumPoolSize()
                : Math.max(pool.getCorePoolSize(), pool.getPoolSize());
        return new Usage(
                Math.max(1, size), pool.getActiveCount(), pool.getQueue().size());
    }

    @Override
    public long left(long nowNanos) {
        if (!hasQueue) {
            return 0;
        }
        synchronized (this) {
            taken++;
            Map.Entry<Long, Arrival> entry = arrivals.ceilingEntry(taken);
            if (entry == null) {
                return 0;
            }
            Arrival arrival = entry.getValue();
            long seen = nowNanos - arrival.seenNanos();
            return seen < NOTABLE_NANOS ? 0 : seen + Math.min(seen, (arrival.seenNanos() - arrival.afterNanos()) / 2);
        }
    }

    @Override
    public synchronized long waitAt(long nanos) {
        Map.Entry<Long, Long> sample = longestWaits.floorEntry(nanos);
        return sample == null || sample.getValue() == 0 ? 0 : sample.getValue() + nanos - sample.getKey();
    }

    /** Whether a task that arrived at this time was in the queue at the latest sample, give or take one sample. */
    synchronized boolean holdsTaskOf(long arrivedNanos) {
        return hasQueue && arrivals.firstEntry().getValue().afterNanos() - arrivedNanos <= 0;
    }

    @Override
    public PoolUse sample(long nowNanos, double seconds) {
        Usage now = usage.get();
        long counted = completed == null || now.waiting() <= 0 ? -1 : completed.getAsLong() + now.busy();
        synchronized (this) {
            taken = counted < 0 ? taken : counted;
            hasQueue = now.waiting() > 0;
            if (hasQueue) {
                arrivals.headMap(taken, true).clear();
                if (arrivals.ceilingKey(taken + now.waiting()) == null) {
                    arrivals.put(taken + now.waiting(), new Arrival(nowNanos - (long) (seconds * 1e9), nowNanos));
                }
            } else {
                arrivals.clear();
            }
            longestWaits.put(
                    nowNanos,
                    hasQueue ? nowNanos - arrivals.firstEntry().getValue().seenNanos() : 0);
            if (longestWaits.size() > REMEMBERED_SAMPLES) {
                longestWaits.pollFirstEntry();
            }
        }
        return new PoolUse(now.size(), now.busy(), now.waiting());
    }
}
