package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalDouble;

/**
 * Measures the CPU and memory use of this process. It takes differences of processor time, since the loads of
 * {@code OperatingSystemMXBean} are wrong in containers with some versions of Java (JDK-8265836, JDK-8269851).
 */
public final class ProcessGauge {

    private static final Path CGROUP = Path.of("/sys/fs/cgroup");
    private static final int MIB = 1 << 20;

    /** A container's limit may change while it runs. */
    private static final int READINGS_PER_LIMIT = 60;

    /**
     * The process during some time.
     *
     * @param processors that it may use
     * @param cpu processors that it used
     */
    public record Reading(double processors, double cpu, int heapMib, int maxHeapMib) {}

    private long cpuNanos = cpuNanos();
    private double processors;
    private long readings;

    /** Measures the process, so many seconds after the previous reading. */
    public Reading read(double seconds) {
        Runtime runtime = Runtime.getRuntime();
        if (readings++ % READINGS_PER_LIMIT == 0) {
            // Java rounds a quota up to whole processors.
            processors = Math.min(runtime.availableProcessors(), quota(CGROUP).orElse(Double.MAX_VALUE));
        }
        long before = cpuNanos;
        cpuNanos = cpuNanos();
        return new Reading(
                processors,
                Math.max(0, cpuNanos - before) / 1e9 / seconds,
                (int) ((runtime.totalMemory() - runtime.freeMemory()) / MIB),
                (int) Math.min(Integer.MAX_VALUE, runtime.maxMemory() / MIB));
    }

    private static long cpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElse(0L);
    }

    /** The processors that a control group of version 2 or 1 allows; empty without a limit. */
    static OptionalDouble quota(Path cgroup) {
        try {
            Path unified = cgroup.resolve("cpu.max");
            String text = Files.exists(unified)
                    ? Files.readString(unified, US_ASCII)
                    : Files.readString(cgroup.resolve("cpu/cpu.cfs_quota_us"), US_ASCII) + " "
                            + Files.readString(cgroup.resolve("cpu/cpu.cfs_period_us"), US_ASCII);
            String[] quotaAndPeriod = text.strip().split("\\s+", -1);
            double quota = quotaAndPeriod.length == 2
                    ? Double.parseDouble(quotaAndPeriod[0]) / Double.parseDouble(quotaAndPeriod[1])
                    : 0;
            return quota > 0 ? OptionalDouble.of(quota) : OptionalDouble.empty();
        } catch (IOException | NumberFormatException e) {
            return OptionalDouble.empty(); // not Linux, or "max"
        }
    }
}
