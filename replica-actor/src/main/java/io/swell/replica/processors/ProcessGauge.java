package io.swell.replica.processors;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Measures the CPU and memory use of this process. It takes differences of processor time, since the loads of
 * {@code OperatingSystemMXBean} are wrong in containers with some versions of Java (JDK-8265836, JDK-8269851).
 */
public final class ProcessGauge {

    private static final int MIB = 1 << 20;

    private static final boolean HAS_MANAGEMENT =
            ModuleLayer.boot().findModule("jdk.management").isPresent();

    /** The memory limit of this container at its start, or else the machine's memory; 0 if that is not known. */
    public static final int MEMORY_MIB =
            HAS_MANAGEMENT && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                    ? (int) Math.min(Integer.MAX_VALUE, system.getTotalMemorySize() >> 20)
                    : 0;

    /** A container's limit may change while it runs. */
    private static final int READINGS_PER_LIMIT = 10;

    /**
     * The process during some time.
     *
     * @param processors that it may use
     * @param cpu processors that it used
     */
    public record Reading(double processors, double cpu, int heapMib, int maxHeapMib) {}

    private final ControlGroup group = ControlGroup.ofProcess();
    private long cpuNanos = cpuNanos();
    private double processors;
    private long readings;

    /** Measures the process, so many seconds after the previous reading. */
    public Reading read(double seconds) {
        Runtime runtime = Runtime.getRuntime();
        if (readings++ % READINGS_PER_LIMIT == 0) {
            // Java rounds a quota up to whole processors.
            processors = Math.min(runtime.availableProcessors(), group.limit());
        }
        long before = cpuNanos;
        cpuNanos = cpuNanos();
        return new Reading(
                processors,
                Math.max(0, cpuNanos - before) / 1e9 / seconds,
                (int) ((runtime.totalMemory() - runtime.freeMemory()) / MIB),
                (int) Math.min(Integer.MAX_VALUE, runtime.maxMemory() / MIB));
    }

    /** {@link ProcessHandle} also reads the command line and looks up the user, so it is the second choice. */
    private static long cpuNanos() {
        if (HAS_MANAGEMENT && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            return system.getProcessCpuTime();
        }
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElse(0L);
    }
}
