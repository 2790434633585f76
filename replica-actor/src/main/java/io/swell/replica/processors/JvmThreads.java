package io.swell.replica.processors;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.jspecify.annotations.Nullable;

/** Measures the CPU use of all threads of this JVM by their kind, to find what works for deployments outside of their own threads. */
public final class JvmThreads {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final @Nullable CompilationMXBean COMPILER = ManagementFactory.getCompilationMXBean();

    /** Garbage collection has been seen to take three quarters of a process's time. More is an error of measurement. */
    private static final double MOST_OVERHEAD = 4;

    /**
     * Processors that were used during some time.
     *
     * @param java by all Java threads, which include the next two
     * @param carriers by the threads that run virtual threads
     * @param activeCarriers how many of those work at this instant
     */
    public record Reading(double java, double commonPool, double carriers, double compiler, int activeCarriers) {

        /**
         * The factor by which a thread's CPU use grows with its part of the helpers: garbage collection, native threads and parallel
         * streams. The application's other threads bear their own part, and no thread bears the compiler.
         *
         * @param process processors that the whole process used
         * @param deployments what was measured for all deployments
         * @param borrowed of that, on {@link BorrowedThreads}, which may be those of the common pool
         */
        public double overhead(double process, double deployments, double borrowed) {
            double causes = Math.max(deployments, java - Math.max(0, commonPool - borrowed));
            return causes == 0 ? 1 : Math.clamp((process - compiler) / causes, 1, MOST_OVERHEAD);
        }
    }

    private Map<Thread, Long> cpuNanos = Map.of();
    private long compilerMillis;
    private long readNanos;

    public JvmThreads() {
        read();
    }

    /** Measures the time since the previous reading. It takes about 2 µs for each thread. */
    public Reading read() {
        long now = System.nanoTime();
        double nanos = (double) Math.max(1, now - readNanos);
        readNanos = now;
        Map<Thread, Long> before = cpuNanos;
        cpuNanos = new HashMap<>();
        double java = 0;
        double commonPool = 0;
        double carriers = 0;
        int activeCarriers = 0;
        for (Thread thread : THREADS.isThreadCpuTimeSupported() ? all() : List.<Thread>of()) {
            long total = THREADS.getThreadCpuTime(thread.threadId());
            cpuNanos.put(thread, total);
            double cpu = Math.max(0, total - before.getOrDefault(thread, 0L)) / nanos;
            java += cpu;
            if (thread instanceof ForkJoinWorkerThread worker) {
                if (worker.getPool().equals(ForkJoinPool.commonPool())) {
                    commonPool += cpu;
                } else if (worker.getClass().getName().equals("jdk.internal.misc.CarrierThread")) {
                    carriers += cpu;
                    activeCarriers = worker.getPool().getActiveThreadCount();
                }
            }
        }
        return new Reading(java, commonPool, carriers, newCompilerMillis() * 1e6 / nanos, activeCarriers);
    }

    private long newCompilerMillis() {
        long before = compilerMillis;
        compilerMillis = compiledMillis();
        return compilerMillis - before;
    }

    /** All the time that the JIT compiler has taken. */
    public static long compiledMillis() {
        return COMPILER != null && COMPILER.isCompilationTimeMonitoringSupported()
                ? COMPILER.getTotalCompilationTime()
                : 0;
    }

    /** Unlike {@link Thread#getAllStackTraces}, this stops no thread. */
    public static List<Thread> all() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        return Arrays.asList(threads).subList(0, root.enumerate(threads));
    }
}
