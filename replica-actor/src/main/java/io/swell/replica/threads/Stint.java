package io.swell.replica.threads;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/** The time for which a pool has one of the {@link SharedThreads}. It is <i>brief</i> until its thread blocks or computes. */
final class Stint {

    enum Kind {
        /** Also while its thread only lacks a CPU, since a further thread would lack one too. */
        BRIEF,
        BLOCKED,
        COMPUTING
    }

    /** A thread may block for this long after the beginning. */
    static final long BRIEF_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** It may use so much CPU time: a few slices of the system's scheduler, for which a new thread would wait too. */
    private static final long MOST_CPU_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * A thread that waits for another's class initializer looks like one that lacks a CPU, so no stint is brief for more looks than this. A
     * time would also pass while the whole process has no CPU.
     */
    private static final int MOST_LOOKS = 100;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    final SharedThreads.Borrower pool;

    /** Whether the pool had no other thread. */
    final boolean isFirst;

    private volatile long sinceNanos = System.nanoTime();
    private volatile boolean isRunning;

    // Under the lock of the threads.
    private Kind kind = Kind.BRIEF;
    private int looks;
    private long firstCpuNanos;

    Stint(SharedThreads.Borrower pool, boolean isFirst) {
        this.pool = pool;
        this.isFirst = isFirst;
    }

    /** To be called before {@link #begin}. */
    long waitedNanos() {
        return System.nanoTime() - sinceNanos;
    }

    void begin() {
        sinceNanos = System.nanoTime();
        isRunning = true;
    }

    void end() {
        isRunning = false;
    }

    /** Only a brief one can change its kind. */
    Kind kind(Thread thread, long nowNanos) {
        if (kind == Kind.BRIEF && isRunning && nowNanos - sinceNanos >= BRIEF_NANOS) {
            kind = isBlocked(thread) ? Kind.BLOCKED : hasComputed(thread) ? Kind.COMPUTING : Kind.BRIEF;
        }
        return kind;
    }

    /** At a monitor, a thread waits for what the owner waits for. Without a stack, these questions stop no thread. */
    private static boolean isBlocked(Thread thread) {
        ThreadInfo info = THREADS.getThreadInfo(thread.threadId());
        if (info != null && info.getThreadState() == Thread.State.BLOCKED && info.getLockOwnerId() > 0) {
            info = THREADS.getThreadInfo(info.getLockOwnerId());
        }
        return info != null && waitsOutside(info);
    }

    private boolean hasComputed(Thread thread) {
        long cpuNanos = THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(thread.threadId()) : -1;
        firstCpuNanos = looks++ == 0 ? cpuNanos : firstCpuNanos;
        return cpuNanos < 0 || cpuNanos - firstCpuNanos >= MOST_CPU_NANOS || looks > MOST_LOOKS;
    }

    /** A thread that reads from a socket is runnable too, but in native code. */
    private static boolean waitsOutside(ThreadInfo thread) {
        return thread.isInNative()
                || thread.getThreadState() == Thread.State.WAITING
                || thread.getThreadState() == Thread.State.TIMED_WAITING;
    }
}
