package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Measures the CPU use of the programs that this process has started, such as a worker's ffmpeg. One thread only. */
public final class ChildProcesses {
    /** Finding them reads a file for each process of the machine. */
    private static final double INTERVAL_SECONDS = 3;

    /**
     * Marks the JVMs that Swell starts, whose use is not that of a replica here: a pool's nodes, and the maker of their cache. It is their
     * first argument, since Java cuts a long command line.
     */
    private static final String OWN_JVM = "swell-options-";

    /** Linux has it on all common architectures (USER_HZ). */
    private static final double TICKS_PER_SECOND = 100;

    private double totalSeconds = Double.NaN;
    private double passedSeconds;
    private double cpu;
    private Set<Long> ownJvms = Set.of();

    /**
     * The processors that they have used in the last seconds.
     *
     * @param seconds since the previous call
     * @param hasCalls whether replicas work here; if not, nothing is measured
     */
    public double read(double seconds, boolean hasCalls) {
        passedSeconds += seconds;
        if (!hasCalls) {
            totalSeconds = Double.NaN;
            cpu = 0;
        } else if (passedSeconds >= INTERVAL_SECONDS) {
            double before = totalSeconds;
            Set<Long> ownBefore = ownJvms;
            totalSeconds = ofRunning() + ofEnded();
            if (ownJvms.containsAll(ownBefore)) { // otherwise the total has just got the whole life of one
                cpu = Double.isNaN(before) ? 0 : Math.max(0, totalSeconds - before) / passedSeconds;
            }
            passedSeconds = 0;
        }
        return cpu;
    }

    private double ofRunning() {
        ownJvms = new HashSet<>();
        double seconds = 0;
        for (ProcessHandle child : ProcessHandle.current().descendants().toList()) {
            ProcessHandle.Info info = child.info();
            // Parents come before their children.
            if (info.commandLine().orElse("").contains(OWN_JVM)
                    || child.parent().filter(it -> ownJvms.contains(it.pid())).isPresent()) {
                ownJvms.add(child.pid());
            } else {
                seconds += info.totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e9;
            }
        }
        return seconds;
    }

    /** The fields cutime and cstime of proc_pid_stat(5); 0 on other systems. */
    private static double ofEnded() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"), ISO_8859_1);
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return (Double.parseDouble(afterName[13]) + Double.parseDouble(afterName[14])) / TICKS_PER_SECOND;
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException _) {
            return 0;
        }
    }
}
