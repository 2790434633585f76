package io.swell.shared.load;

import io.swell.shared.load.OpenRequests.Totals;
import io.swell.shared.load.OpenRequests.Unseen;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Works out how full a node is, and how many of its requests wait. A node is as full as the fullest of its parts. So a request that
 * waits for another service fills only a thread, and one that holds no thread fills nothing. Pure; one thread only.
 */
public final class ServerGauge {

    /** What can be full. */
    public enum Part {
        CPU("its CPU"),
        THREADS("the server's threads"),
        CONNECTIONS("its connection pool"),
        LIMIT("max-ongoing-requests"),
        /** Requests are late although nothing else is full: an event loop blocks, or other processes take the CPU. */
        QUEUE("the server's queue or a busy machine");

        public final String words;

        Part(String words) {
            this.words = words;
        }
    }

    /**
     * The CPU during some time, in processors.
     *
     * @param offered to this node
     * @param used by the process, without the JIT compiler and other deployments
     * @param ofThreads used by the threads that run requests
     * @param waiting of those threads, how many waited for a processor
     */
    public record Cpu(double offered, double used, double ofThreads, double waiting) {}

    /** The means of about a second, as in {@code ServerUse}. */
    public record Reading(
            double utilization, Part fullest, double running, double queued, double cpu, boolean lacksConnections) {}

    /** Share of the CPU at which a node is full, as for any replica. */
    private static final double FULL_CPU = 0.9;

    /** More CPU than this for each open request is the application's own work, which more nodes would only multiply. */
    private static final double MOST_CPU_PER_REQUEST = 4;

    private final Map<Part, Double> sums = new EnumMap<>(Part.class);
    private int samples;
    private int samplesWithoutConnections;
    private double waitingForCpu;
    private double processors = 1;

    /**
     * Takes in an instant, and returns the requests that wait then.
     *
     * @param inside requests that have had their turn
     */
    public Unseen sample(List<PoolUse> executors, List<PoolUse> pools, int inside, int limit) {
        int before = 0;
        double threads = 0;
        for (PoolUse executor : executors) {
            before += executor.waiting();
            threads = Math.max(threads, executor.size() == 0 ? 0 : (double) executor.busy() / executor.size());
        }
        int forConnection = 0;
        double connections = 0;
        boolean lacksConnections = false;
        for (PoolUse pool : pools) {
            forConnection += pool.waiting();
            lacksConnections |= pool.waiting() > 0 && pool.busy() < pool.size();
            // Jobs and scheduled methods use the pool too.
            connections = Math.max(connections, (double) Math.min(pool.busy(), inside) / Math.max(1, pool.size()));
        }
        samples++;
        samplesWithoutConnections += lacksConnections ? 1 : 0;
        sums.merge(
                Part.THREADS,
                inside == 0 && before == 0 ? 0 : threads,
                Double::sum); // probes of health use threads too
        sums.merge(Part.CONNECTIONS, connections, Double::sum);
        sums.merge(Part.LIMIT, (double) inside / limit, Double::sum);
        int forCpu = (int) Math.max(0, Math.min(waitingForCpu, inside - forConnection - processors));
        return new Unseen(before, forConnection + forCpu);
    }

    /** @param seconds since the previous reading */
    public Reading read(Totals requests, Cpu cpu, double seconds) {
        waitingForCpu = cpu.waiting();
        processors = cpu.offered();
        double queued = requests.queuedSeconds() / seconds;
        double used = Math.min(
                Math.max(cpu.used(), cpu.ofThreads()),
                MOST_CPU_PER_REQUEST * (requests.insideSeconds() / seconds + requests.streams()));
        // A pool that grows has waiters for a moment; one that cannot has them throughout.
        boolean lacksConnections = samplesWithoutConnections > 0.8 * samples;
        sums.replaceAll((part, sum) -> lacksConnections ? 0 : sum / samples);
        sums.put(Part.CPU, used / (FULL_CPU * cpu.offered()));
        Part fullest = sums.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
        double utilization = sums.getOrDefault(fullest, 0.0);
        double overloaded = lacksConnections
                ? 0
                : Math.min(1, queued) * (double) requests.late() / (double) Math.max(1, requests.ended());
        sums.clear();
        samples = 0;
        samplesWithoutConnections = 0;
        return new Reading(
                Math.max(utilization, overloaded),
                overloaded > 1.5 * utilization ? Part.QUEUE : fullest,
                requests.runningSeconds() / seconds,
                queued,
                used,
                lacksConnections);
    }
}
