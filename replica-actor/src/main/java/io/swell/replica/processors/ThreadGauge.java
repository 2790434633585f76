package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Measures the threads of one deployment or replica: how long they ran, and how long they waited for a processor. Linux counts that
 * wait, whether the cause is this process, another one or a container's limit. Elsewhere it is estimated from the threads
 * that are runnable. Threads register themselves; one other thread reads.
 */
public final class ThreadGauge {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Waits are read only above this many processors, since that opens a file for each thread. */
    private static final double NOTABLE_CPU = 0.02;

    private static final long UNKNOWN = -1;

    private static final Path THIS_THREAD = Path.of("/proc/thread-self");
    private static final boolean HAS_SCHEDSTAT = Files.isReadable(THIS_THREAD.resolve("schedstat"));

    /**
     * The threads during some time.
     *
     * @param cpu processors that they used
     * @param waiting threads that waited for a processor, on average
     */
    public record Reading(double cpu, double waiting) {

        public static final Reading IDLE = new Reading(0, 0);

        public Reading plus(Reading other) {
            return new Reading(cpu + other.cpu, waiting + other.waiting);
        }

        double runnable() {
            return cpu + waiting;
        }
    }

    private static final class Measured {
        final Thread thread = Thread.currentThread();
        final @Nullable Path schedstat = ownSchedstat();
        long cpuNanos;
        long waitedNanos;

        /** Used only by the thread itself. */
        @Nullable
        ThreadGauge adopter;
    }

    private static final ThreadLocal<Measured> ADOPTED = ThreadLocal.withInitial(() -> {
        Measured own = new Measured();
        own.cpuNanos = THREADS.getCurrentThreadCpuTime();
        own.waitedNanos = UNKNOWN;
        return own;
    });

    private final Set<Measured> threads = ConcurrentHashMap.newKeySet();

    /** Of the factory's threads that have ended: the CPU time that is not read yet, and all that they have allocated. */
    private long endedCpuNanos;

    private long endedBytes;

    /** A factory whose threads are measured. */
    public ThreadFactory measuring(ThreadFactory factory) {
        return task -> factory.newThread(() -> {
            Measured own = new Measured();
            threads.add(own);
            try {
                task.run();
            } finally {
                ends(own);
            }
        });
    }

    private synchronized void ends(Measured own) {
        threads.remove(own);
        endedBytes += allocatedBy(own);
        if (THREADS.isThreadCpuTimeSupported()) {
            endedCpuNanos += Math.max(0, THREADS.getCurrentThreadCpuTime() - own.cpuNanos);
        }
    }

    /** Measures the calling thread from now on, until it ends or another gauge adopts it. A virtual thread cannot be measured. */
    public void adoptThisThread() {
        if (!THREADS.isThreadCpuTimeSupported() || VirtualThreads.isVirtual(Thread.currentThread())) {
            return;
        }
        Measured own = ADOPTED.get();
        if (own.adopter != this) {
            if (own.adopter != null) {
                own.adopter.threads.remove(own);
            }
            own.adopter = this;
            threads.add(own);
        }
    }

    public List<Thread> threads() {
        return threads.stream().map(each -> each.thread).toList();
    }

    public boolean hasThreads() {
        return !threads.isEmpty();
    }

    /** What its threads have allocated so far, garbage included. */
    public synchronized long allocatedBytes() {
        return endedBytes + threads.stream().mapToLong(ThreadGauge::allocatedBy).sum();
    }

    @SuppressWarnings("deprecation") // Thread.threadId came with Java 19
    private static long allocatedBy(Measured measured) {
        return THREADS instanceof com.sun.management.ThreadMXBean counting
                ? Math.max(0, counting.getThreadAllocatedBytes(measured.thread.getId()))
                : 0;
    }

    private static @Nullable Path ownSchedstat() {
        try {
            return HAS_SCHEDSTAT
                    ? THIS_THREAD
                            .resolveSibling(Files.readSymbolicLink(THIS_THREAD))
                            .resolve("schedstat")
                    : null;
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Measures the threads.
     *
     * @param seconds since the previous reading
     * @param isProcessBusy whether the process used all its processors; otherwise runnable threads wait for input
     */
    @SuppressWarnings("deprecation") // Thread.threadId came with Java 19
    public synchronized Reading read(double seconds, boolean isProcessBusy) {
        if ((threads.isEmpty() && endedCpuNanos == 0) || !THREADS.isThreadCpuTimeSupported()) {
            return Reading.IDLE;
        }
        threads.removeIf(each -> !each.thread.isAlive());
        long cpuNanos = endedCpuNanos;
        endedCpuNanos = 0;
        List<Measured> ran = new ArrayList<>();
        for (Measured each : threads) {
            long now = THREADS.getThreadCpuTime(each.thread.getId());
            if (now > each.cpuNanos) {
                cpuNanos += now - each.cpuNanos;
                each.cpuNanos = now;
                ran.add(each);
            }
        }
        double cpu = cpuNanos / 1e9 / seconds;
        if (cpu < NOTABLE_CPU) {
            ran.forEach(each -> each.waitedNanos = UNKNOWN);
            return new Reading(cpu, 0);
        }
        double waited = 0;
        int runnable = 0;
        for (Measured each : ran) {
            if (each.schedstat != null) {
                waited += newlyWaitedNanos(each, each.schedstat) / 1e9 / seconds;
            } else if (isProcessBusy && each.thread.getState() == Thread.State.RUNNABLE) {
                runnable++;
            }
        }
        return new Reading(cpu, waited + Math.max(0, runnable - cpu));
    }

    private static long newlyWaitedNanos(Measured measured, Path schedstat) {
        long before = measured.waitedNanos;
        try {
            measured.waitedNanos = waitIn(Files.readString(schedstat, US_ASCII));
        } catch (IOException e) {
            measured.waitedNanos = UNKNOWN; // the thread has just ended
        }
        return before == UNKNOWN ? 0 : Math.max(0, measured.waitedNanos - before);
    }

    /** The second field of schedstat is the time on a run queue (the kernel's Documentation/scheduler/sched-stats); -1 if there is none. */
    static long waitIn(String schedstat) {
        String[] fields = schedstat.split(" ", -1);
        try {
            return fields.length < 2 ? UNKNOWN : Long.parseLong(fields[1]);
        } catch (NumberFormatException e) {
            return UNKNOWN;
        }
    }
}
