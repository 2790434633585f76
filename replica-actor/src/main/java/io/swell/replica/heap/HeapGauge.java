package io.swell.replica.heap;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import com.sun.management.ThreadMXBean;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.replica.processors.JvmThreads;
import io.swell.shared.protocol.hosts.HostHeap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Reads this JVM's heap after collections, and causes one on request. A full collection stops all threads for about a millisecond per
 * MiB of small objects, so only a small heap gets one. ZGC and Shenandoah run a concurrent cycle, and other heaps their next young
 * collection ahead of time.
 */
public final class HeapGauge {

    private static final long SMALL_HEAP = 256L * HostHeap.MIB;

    /** Too small to count as a humongous object. */
    private static final int FILLER_BYTES = 64 * 1_024;

    private static final Set<String> FULL = Set.of("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");
    private static final Set<String> YOUNG = Set.of("Copy", "PS Scavenge", "G1 Young Generation");

    /** Counts what all threads allocate between two readings. A thread that ends in between is missed. */
    public static final class Allocations {

        private final Predicate<String> isLeftOut;
        private Map<Long, Long> byThread = Map.of();

        public Allocations() {
            this(name -> false);
        }

        /** Without the threads of some names. */
        public Allocations(Predicate<String> isLeftOut) {
            this.isLeftOut = isLeftOut;
        }

        public long sinceLastReading() {
            if (!(ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads)) {
                return 0;
            }
            long[] ids = JvmThreads.all().stream()
                    .filter(thread -> !isLeftOut.test(thread.getName()))
                    .mapToLong(Thread::threadId)
                    .toArray();
            long[] bytes = threads.getThreadAllocatedBytes(ids);
            Map<Long, Long> present = new HashMap<>();
            long sum = 0;
            for (int i = 0; i < ids.length; i++) {
                present.put(ids[i], bytes[i]);
                sum += Math.max(0, bytes[i] - byThread.getOrDefault(ids[i], 0L));
            }
            byThread = present;
            return sum;
        }
    }

    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(each -> FULL.contains(each.getName())
                    || YOUNG.contains(each.getName())
                    || each.getName().endsWith(" Cycles"))
            .filter(GarbageCollectorMXBean.class::isInstance)
            .map(GarbageCollectorMXBean.class::cast)
            .toList();
    private final boolean isConcurrent = collectors.stream().noneMatch(each -> YOUNG.contains(each.getName()));
    private final List<String> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getName)
            .toList();

    /** False once {@code System.gc()} had no effect, as with {@code -XX:+DisableExplicitGC}. */
    private volatile boolean obeys = true;

    /** Keeps the compiler from leaving out the allocation of fillers. */
    private final AtomicReference<byte[]> filler = new AtomicReference<>();

    private long seenCollections;

    private HeapGauge() {}

    /** Empty on a JVM whose collector is not known here. */
    public static Optional<HeapGauge> ofThisJvm() {
        return ModuleLayer.boot()
                .findModule("jdk.management")
                .map(present -> new HeapGauge())
                .filter(gauge -> !gauge.collectors.isEmpty());
    }

    /** The latest collection, if there was one since the last call. One thread only. */
    public Optional<Collected> news() {
        long before = seenCollections;
        seenCollections = collections();
        return seenCollections == before ? Optional.empty() : Optional.of(latest());
    }

    /** The heap after the latest collection, or now if there was none. */
    public Collected latest() {
        Collected heap = new Collected(used(), false);
        long endMillis = -1;
        for (GarbageCollectorMXBean collector : collectors) {
            GcInfo last = collector.getLastGcInfo();
            if (last != null && last.getEndTime() >= endMillis) {
                endMillis = last.getEndTime();
                long bytes = last.getMemoryUsageAfterGc().entrySet().stream()
                        .filter(pool -> pools.contains(pool.getKey()))
                        .mapToLong(pool -> pool.getValue().getUsed())
                        .sum();
                heap = new Collected(bytes, FULL.contains(collector.getName()));
            }
        }
        return heap;
    }

    public boolean canCollectCompletely() {
        return obeys && (isConcurrent || used() <= SMALL_HEAP);
    }

    /** Causes a collection, and blocks until it has ended. */
    public Collected collect() {
        long before = collections();
        if (canCollectCompletely()) {
            Allocations meanwhile = new Allocations();
            meanwhile.sinceLastReading();
            System.gc();
            obeys = collections() > before;
            if (obeys) {
                // A concurrent cycle keeps whatever is allocated while it runs.
                return isConcurrent
                        ? new Collected(Math.max(0, latest().bytes() - meanwhile.sinceLastReading()), true)
                        : latest();
            }
        }
        // The JVM has no call for a young collection; it makes one when the young generation is full.

        for (long left = isConcurrent ? 0 : Runtime.getRuntime().maxMemory();
                left > 0 && collections() == before;
                left -= FILLER_BYTES) {
            filler.set(new byte[FILLER_BYTES]);
        }
        return latest();
    }

    /** So far. */
    public long collections() {
        return collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    /** Garbage included. */
    public static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
