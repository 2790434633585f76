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
import java.util.concurrent.atomic.LongAdder;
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

    /** A thread that moves on sooner takes its wait along, since reading that takes microseconds. */
    private static final long SHORTEST_STAY_NANOS = 1_000_000;

    private static final long SHORT_LOAN_NANOS = 100_000;
    private static final ThreadLocal<Long> CPU_AT_LAST_LOAN = ThreadLocal.withInitial(() -> 0L);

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

        /** What it had allocated when it came to its present gauge. */
        long bytesBefore;

        /** When it last read its own wait. */
        long waitReadNanos = System.nanoTime();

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

    /** Set for the threads of {@link #ofMovingThreads}. */
    private static final ThreadLocal<Measured> MOVING = new ThreadLocal<>();

    private final Set<Measured> threads = ConcurrentHashMap.newKeySet();

    /** Of the threads that have ended or moved on: the times that are not read yet, and all that they have allocated here. */
    private long goneCpuNanos;

    private long goneWaitedNanos;
    private long goneBytes;
    private final LongAdder borrowedNanos = new LongAdder();

    /** A factory whose threads can go from gauge to gauge, by {@link #takeThisThread}. */
    public static ThreadFactory ofMovingThreads(ThreadFactory factory) {
        return task -> factory.newThread(() -> {
            Measured own = new Measured();
            MOVING.set(own);
            try {
                task.run();
            } finally {
                if (own.adopter != null) {
                    own.adopter.release(own, 0);
                }
            }
        });
    }

    /**
     * Measures the calling thread from now on. What it has used so far stays with its former gauge.
     *
     * @param wakingNanos for how long this gauge has waited for it. So much of its wait for a CPU is not the former one's
     */
    public void takeThisThread(long wakingNanos) {
        Measured own = MOVING.get();
        if (own.adopter != null) {
            own.adopter.release(own, wakingNanos);
        }
        own.adopter = this;
        threads.add(own);
    }

    /** On the thread itself. */
    private synchronized void release(Measured own, long wakingNanos) {
        threads.remove(own);
        long bytes = allocatedBy(own);
        goneBytes += bytes;
        own.bytesBefore += bytes;
        if (THREADS.isThreadCpuTimeSupported()) {
            long cpuNanos = Math.max(own.cpuNanos, THREADS.getCurrentThreadCpuTime());
            goneCpuNanos += cpuNanos - own.cpuNanos;
            own.cpuNanos = cpuNanos;
        }
        long nowNanos = System.nanoTime();
        if (own.schedstat != null && nowNanos - own.waitReadNanos > SHORTEST_STAY_NANOS) {
            own.waitReadNanos = nowNanos;
            long total = WaitGauge.waitOfThisThread();
            if (own.waitedNanos == UNKNOWN || total == UNKNOWN) {
                own.waitedNanos = total;
            } else {
                long waitedHere = Math.max(0, total - own.waitedNanos - wakingNanos);
                goneWaitedNanos += waitedHere;
                own.waitedNanos += waitedHere;
            }
        }
    }

    /** Measures the calling thread from now on, until it ends or another gauge adopts it. A virtual thread cannot be measured. */
    public void adoptThisThread() {
        if (!THREADS.isThreadCpuTimeSupported() || Thread.currentThread().isVirtual()) {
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

    /**
     * Its code has just had the calling thread for so long, which it does not measure. A short time counts as CPU time, since reading that
     * would take as long. Of a longer one, no more counts than the thread has used since it was last read.
     */
    public void addBorrowed(long nanos) {
        long cpuNanos = nanos;
        if (nanos > SHORT_LOAN_NANOS && THREADS.isCurrentThreadCpuTimeSupported()) {
            long total = THREADS.getCurrentThreadCpuTime();
            cpuNanos = Math.min(nanos, total - CPU_AT_LAST_LOAN.get());
            CPU_AT_LAST_LOAN.set(total);
        }
        borrowedNanos.add(cpuNanos);
    }

    public List<Thread> threads() {
        return threads.stream().map(each -> each.thread).toList();
    }

    public boolean hasThreads() {
        return !threads.isEmpty();
    }

    /** What its threads have allocated so far, garbage included. */
    public synchronized long allocatedBytes() {
        return goneBytes + threads.stream().mapToLong(ThreadGauge::allocatedBy).sum();
    }

    private static long allocatedBy(Measured measured) {
        return THREADS instanceof com.sun.management.ThreadMXBean counting
                ? Math.max(0, counting.getThreadAllocatedBytes(measured.thread.threadId()) - measured.bytesBefore)
                : 0;
    }

    private static @Nullable Path ownSchedstat() {
        try {
            return HAS_SCHEDSTAT
                    ? THIS_THREAD
                            .resolveSibling(Files.readSymbolicLink(THIS_THREAD))
                            .resolve("schedstat")
                    : null;
        } catch (IOException _) {
            return null;
        }
    }

    /**
     * Measures the threads.
     *
     * @param seconds since the previous reading
     * @param isProcessBusy whether the process used all its processors; otherwise runnable threads wait for input
     */
    public synchronized Reading read(double seconds, boolean isProcessBusy) {
        goneCpuNanos += borrowedNanos.sumThenReset();
        if ((threads.isEmpty() && goneCpuNanos == 0) || !THREADS.isThreadCpuTimeSupported()) {
            return Reading.IDLE;
        }
        threads.removeIf(each -> !each.thread.isAlive());
        long cpuNanos = goneCpuNanos;
        double waited = goneWaitedNanos / 1e9 / seconds;
        goneCpuNanos = 0;
        goneWaitedNanos = 0;
        List<Measured> ran = new ArrayList<>();
        for (Measured each : threads) {
            long now = THREADS.getThreadCpuTime(each.thread.threadId());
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
        } catch (IOException _) {
            measured.waitedNanos = UNKNOWN; // the thread has just ended
        }
        return before == UNKNOWN ? 0 : Math.max(0, measured.waitedNanos - before);
    }

    /** The second field of schedstat is the time on a run queue (the kernel's Documentation/scheduler/sched-stats); -1 if there is none. */
    static long waitIn(String schedstat) {
        String[] fields = schedstat.split(" ", -1);
        try {
            return fields.length < 2 ? UNKNOWN : Long.parseLong(fields[1]);
        } catch (NumberFormatException _) {
            return UNKNOWN;
        }
    }
}
