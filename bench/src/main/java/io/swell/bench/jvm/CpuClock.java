package io.swell.bench.jvm;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * CPU time of all threads of this JVM together: user code, Artery, garbage collector and compiler. Only the JVM's own
 * periodic threads are left out. They run even if nothing happens, and what they use varies by more than the small
 * costs that are measured.
 *
 * <p>On Linux it is read from the kernel's scheduler statistics, in nanoseconds. The JDK's figure has steps of 10 ms,
 * too coarse for an idle process. What a thread uses between its last reading and its end is not counted, so read at
 * least at the beginning and at the end of a measurement.
 */
final class CpuClock {

    private static final Path TASKS = Path.of("/proc/self/task");

    /** Compiler threads, named as by the kernel: cut to 15 characters. Numbers are removed. */
    private static final Set<String> COMPILERS = Set.of("C CompilerThre", "Sweeper thread");

    /** The JVM's own periodic threads, named in the same way. */
    private static final Set<String> HOUSEKEEPERS =
            Set.of("G Service", "Monitor Deflati", "VM Periodic Tas", "Service Thread");

    private final Map<String, Long> nanosByThread = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();

    /**
     * CPU time used so far.
     *
     * @param nanos of all threads except the JVM's periodic ones
     * @param compilingNanos the compiler's part of it, which a process that has run for a while no longer uses
     */
    record Used(long nanos, long compilingNanos) {}

    synchronized Used used() {
        if (!Files.isDirectory(TASKS)) {
            return new Used(
                    ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getProcessCpuTime(),
                    0);
        }
        readAll();
        long all = 0;
        long compiling = 0;
        for (Map.Entry<String, Long> thread : nanosByThread.entrySet()) {
            String name = names.getOrDefault(thread.getKey(), "");
            all += HOUSEKEEPERS.contains(name) ? 0 : thread.getValue();
            compiling += COMPILERS.contains(name) ? thread.getValue() : 0;
        }
        return new Used(all, compiling);
    }

    /** CPU time by thread name, without the numbers in the names. */
    synchronized Map<String, Long> nanosByName() {
        readAll();
        Map<String, Long> byName = new TreeMap<>();
        nanosByThread.forEach((thread, nanos) -> byName.merge(names.getOrDefault(thread, "?"), nanos, Long::sum));
        return byName;
    }

    private void readAll() {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(TASKS)) {
            for (Path thread : threads) {
                read(thread);
            }
        } catch (IOException e) {
            throw new BenchFailure("cannot read the CPU time of threads from /proc/self/task", e);
        }
    }

    private void read(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm")).strip();
            names.put(thread.getFileName().toString(), name.replaceAll("[0-9]+", ""));
            String books = Files.readString(thread.resolve("schedstat"));
            nanosByThread.put(thread.getFileName().toString(), Long.parseLong(books.substring(0, books.indexOf(' '))));
        } catch (IOException _) {
            // The thread has just ended; its last reading still counts.
        }
    }
}
