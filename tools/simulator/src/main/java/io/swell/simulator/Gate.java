package io.swell.simulator;

import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.protocol.hosts.GateState;
import java.util.HashMap;
import java.util.Map;

/**
 * Says whether one more request of a deployment may begin on a simulated node, by its cores and its heap. Unlike a host's gate, it knows
 * beforehand what a request needs. Times are in seconds.
 */
public final class Gate {

    /** As on a host, a job is long once it has computed, or waited for a processor, for this time. */
    private static final double LONG_SECONDS = 1;

    /** A host reports no room for more jobs than this. */
    private static final int VERY_MANY = 1_000;

    private final double processors;
    private final int heapRoom;

    /** By request, when each long one has begun. */
    private final Map<Integer, Double> longJobs = new HashMap<>();

    private int running;
    private int jobsPerCore;

    public Gate(double processors, Heap heap) {
        this.processors = processors;
        this.heapRoom = heap.perRequest() == 0
                ? Integer.MAX_VALUE
                : (int) Math.max(1, (ReplicaHostSettings.FULL_HEAP - heap.taken()) / heap.perRequest());
    }

    /** Sets how many long jobs may share a core; 0 for any number. */
    public void setJobsPerCore(int most) {
        jobsPerCore = most;
    }

    boolean admits(double cpuSeconds) {
        return running < heapRoom
                && (jobsPerCore == 0 || !isLong(cpuSeconds) || longJobs.size() < jobsPerCore * Math.ceil(processors));
    }

    void begin(int request, double cpuSeconds, double now) {
        running++;
        if (isLong(cpuSeconds)) {
            longJobs.put(request, now);
        }
    }

    void end(int request) {
        running--;
        longJobs.remove(request);
    }

    int running() {
        return running;
    }

    /** As its host would report it. */
    public GateState state(double now, boolean doRequestsWait) {
        return new GateState(
                (int) longJobs.values().stream()
                        .filter(begun -> now - begun >= LONG_SECONDS)
                        .count(),
                jobsPerCore,
                doRequestsWait && running >= heapRoom ? heapRoom : 0,
                heapRoom < VERY_MANY ? heapRoom : 0);
    }

    private boolean isLong(double cpuSeconds) {
        return cpuSeconds / Math.min(1, processors) >= LONG_SECONDS;
    }
}
