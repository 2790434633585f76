package io.swell.replica.gate;

import akka.actor.typed.ActorSystem;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.replica.heap.HeapGauge;
import io.swell.shared.threads.DefaultThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Optional;

/** Reads the threads and the heap of this JVM. No reading stops other threads. */
public final class JvmProbe implements NodeProbe {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final ActorSystem<?> system;
    private final Optional<HeapGauge> gauge;
    private final long maxHeapBytes = Runtime.getRuntime().maxMemory();

    /** Java has rounded a container's limit up. */
    private volatile int cores = Runtime.getRuntime().availableProcessors();

    private volatile Heap known = new Heap(-1, new Collected(0, false), 0);

    /** @param gauge empty if the heap cannot be measured; it then limits nothing */
    public JvmProbe(ActorSystem<?> system, Optional<HeapGauge> gauge) {
        this.system = system;
        this.gauge = gauge;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        try {
            system.scheduler().scheduleOnce(Duration.ofNanos(delayNanos), task, DefaultThreads.context(system));
        } catch (IllegalStateException ended) {
            // The actor system has stopped, and no replica is left to wake.
        }
    }

    @Override
    public int cores() {
        return cores;
    }

    /** Asking Java for each job would cost a system call. */
    public void setCores(int present) {
        cores = present;
    }

    @Override
    public Activity activity(Thread thread) {
        if (thread.getState() != Thread.State.RUNNABLE) {
            return Activity.WAITS;
        }
        ThreadInfo info =
                THREADS.getThreadInfo(thread.threadId()); // null for a virtual thread, which parks for a socket
        return info != null && info.isInNative() ? Activity.IN_NATIVE_CODE : Activity.COMPUTES;
    }

    @Override
    public long cpuNanos(Thread thread) {
        return THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(thread.threadId()) : -1;
    }

    @Override
    public long allocatedBytes(Thread thread) {
        return gauge.isPresent()
                        && THREADS instanceof com.sun.management.ThreadMXBean counting
                        && counting.isThreadAllocatedMemorySupported()
                ? Math.max(
                        0,
                        thread == Thread.currentThread()
                                ? counting.getCurrentThreadAllocatedBytes()
                                : counting.getThreadAllocatedBytes(thread.threadId()))
                : 0;
    }

    @Override
    public long maxHeapBytes() {
        return maxHeapBytes;
    }

    @Override
    public Heap heap() {
        Heap before = known;
        if (gauge.isEmpty()) {
            return before;
        }
        long collections = gauge.get().collections();
        Collected latest = collections == before.collections()
                ? before.latest()
                : gauge.get().latest();
        Heap now = new Heap(collections, latest, HeapGauge.used());
        known = now;
        return now;
    }
}
