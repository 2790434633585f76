package io.swell.shared.measure;

import java.util.Arrays;

/**
 * Decides how much of an application's CPU use is load. What open requests can have used counts immediately. The rest, such as
 * {@code @Async} jobs, counts once it has lasted, so that a start, a short batch and an idle JVM's own work buy no node.
 */
public final class ServerCpu {

    /** In processors. A request may compute in parallel, and causes garbage collections. */
    public static final double MOST_PER_REQUEST = 4;

    /** Of about a second each. */
    private static final int READINGS = 30;

    /** The mean fill from which all use counts. It is below half, so that the use still counts when a second node has taken its share. */
    private static final double LASTING = 1.0 / 3;

    private final double[] fill = new double[READINGS];
    private int next;

    /**
     * Returns the processors that count.
     *
     * @param open requests and streams, on average
     */
    double read(ServerGauge.Cpu cpu, double open) {
        double used = Math.max(cpu.used(), cpu.ofThreads());
        fill[next] = Math.min(1, used / (ServerGauge.FULL * cpu.offered()));
        next = (next + 1) % READINGS;
        return Arrays.stream(fill).sum() >= LASTING * READINGS ? used : Math.min(used, MOST_PER_REQUEST * open);
    }
}
