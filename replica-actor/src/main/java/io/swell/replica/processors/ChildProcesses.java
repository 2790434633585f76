package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Measures the CPU use of the programs that this process has started, such as a worker's ffmpeg. One thread only. */
public final class ChildProcesses {
    /** Finding them reads a file for each process of the machine. */
    private static final double INTERVAL_SECONDS = 3;

    /** The nodes of the provider {@code processes} report their use themselves. */
    private static final String NODE = "io.swell.node.providers.ProcessMain";

    /** Linux has it on all common architectures (USER_HZ). */
    private static final double TICKS_PER_SECOND = 100;

    private double totalSeconds = Double.NaN;
    private double passedSeconds;
    private double cpu;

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
            totalSeconds = ofRunning() + ofEnded();
            cpu = Double.isNaN(before) ? 0 : Math.max(0, totalSeconds - before) / passedSeconds;
            passedSeconds = 0;
        }
        return cpu;
    }

    private static double ofRunning() {
        return ProcessHandle.current()
                .descendants()
                .map(ProcessHandle::info)
                .filter(child -> !child.commandLine().orElse("").contains(NODE))
                .mapToDouble(
                        child -> child.totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e9)
                .sum();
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
