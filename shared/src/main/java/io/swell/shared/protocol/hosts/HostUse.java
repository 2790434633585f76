package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.swell.shared.id.DeploymentId;
import java.util.List;
import java.util.Optional;

/**
 * What a host's process has really used in the last seconds, whatever its replicas declare.
 *
 * @param processors that it may use, inside a container's limit
 * @param cpu processors that it and its child processes used
 * @param usedUp whether it has used nearly all, or the threads of its replicas have waited for one
 * @param heapMib in use, garbage included
 * @param deployments those that used most, heaviest first
 * @param collectedHeap share of the heap that was in use after the latest collection, from 0 to 1
 * @param paused share of the time in which the garbage collector stopped the process for long
 * @param longestPauseMillis of the last seconds; 0 if that is not known
 * @param memoryMib of its container or machine; 0 if that is not known
 */
public record HostUse(
        double processors,
        double cpu,
        boolean usedUp,
        int heapMib,
        int maxHeapMib,
        List<Share> deployments,
        double collectedHeap,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) double paused,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int longestPauseMillis,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int memoryMib) {

    /** The weight of each second's reading in the means. */
    public static final double READING_WEIGHT = 0.3;

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public HostUse {}

    /** Of a host whose heap is not measured. */
    public HostUse(
            double processors, double cpu, boolean usedUp, int heapMib, int maxHeapMib, List<Share> deployments) {
        this(processors, cpu, usedUp, heapMib, maxHeapMib, deployments, 0, 0, 0, 0);
    }

    public HostUse withDeployments(List<Share> shares) {
        return new HostUse(
                processors,
                cpu,
                usedUp,
                heapMib,
                maxHeapMib,
                shares,
                collectedHeap,
                paused,
                longestPauseMillis,
                memoryMib);
    }

    /** With the use of the processes that the host has started. */
    public HostUse plusCpu(double more) {
        double sum = Math.max(cpu, Math.min(processors, cpu + Math.round(1_000 * more) / 1_000.0));
        return new HostUse(
                processors,
                sum,
                usedUp,
                heapMib,
                maxHeapMib,
                deployments,
                collectedHeap,
                paused,
                longestPauseMillis,
                memoryMib);
    }

    public HostUse withCollectedHeap(double share) {
        return new HostUse(
                processors,
                cpu,
                usedUp,
                heapMib,
                maxHeapMib,
                deployments,
                share,
                paused,
                longestPauseMillis,
                memoryMib);
    }

    public HostUse withMemory(int mib) {
        return new HostUse(
                processors,
                cpu,
                usedUp,
                heapMib,
                maxHeapMib,
                deployments,
                collectedHeap,
                paused,
                longestPauseMillis,
                mib);
    }

    public HostUse withPauses(double share, int longestMillis) {
        return new HostUse(
                processors,
                cpu,
                usedUp,
                heapMib,
                maxHeapMib,
                deployments,
                collectedHeap,
                Math.round(100 * share) / 100.0,
                longestMillis,
                memoryMib);
    }

    /**
     * The part of one deployment.
     *
     * @param starved whether it used much of the process's time, and its threads still waited for a processor
     * @param slotLimit most requests that the host begins at once; 0 without a limit
     * @param calls that ran in its replicas, averaged like {@code cpu}
     * @param waitingForCpu of those
     * @param measuredSlots what each replica takes with {@code max-ongoing-requests = auto}; 0 with a fixed number
     * @param waitingForPool of the calls, those that wait for a connection
     * @param actor empty unless the handler is an actor
     * @param gate empty counts as {@link GateState#OPEN}
     * @param lacksThreads whether its actors' messages pass a default dispatcher that has no free thread, while the CPU has room
     */
    public record Share(
            DeploymentId deployment,
            int replicas,
            double cpu,
            boolean starved,
            int slotLimit,
            double calls,
            double waitingForCpu,
            int measuredSlots,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) double waitingForPool,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ActorUse> actor,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<GateState> gate,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean lacksThreads) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Share {}

        /** Without waits for a pool, an actor or a gate, which the methods below add. */
        public Share(
                DeploymentId deployment,
                int replicas,
                double cpu,
                boolean starved,
                int slotLimit,
                double calls,
                double waitingForCpu,
                int measuredSlots) {
            this(
                    deployment,
                    replicas,
                    cpu,
                    starved,
                    slotLimit,
                    calls,
                    waitingForCpu,
                    measuredSlots,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    false);
        }

        public Share withWaitingForPool(double waiting) {
            return new Share(
                    deployment,
                    replicas,
                    cpu,
                    starved,
                    slotLimit,
                    calls,
                    waitingForCpu,
                    measuredSlots,
                    waiting,
                    actor,
                    gate,
                    lacksThreads);
        }

        public Share withActor(ActorUse use) {
            return new Share(
                    deployment,
                    replicas,
                    cpu,
                    starved,
                    slotLimit,
                    calls,
                    waitingForCpu,
                    measuredSlots,
                    waitingForPool,
                    Optional.of(use).filter(it -> it.isKnown() || it.hasWindow()),
                    gate,
                    lacksThreads);
        }

        public Share withGate(GateState state) {
            return new Share(
                    deployment,
                    replicas,
                    cpu,
                    starved,
                    slotLimit,
                    calls,
                    waitingForCpu,
                    measuredSlots,
                    waitingForPool,
                    actor,
                    Optional.of(state),
                    lacksThreads);
        }

        public Share lackingThreads() {
            return new Share(
                    deployment,
                    replicas,
                    cpu,
                    starved,
                    slotLimit,
                    calls,
                    waitingForCpu,
                    measuredSlots,
                    waitingForPool,
                    actor,
                    gate,
                    true);
        }
    }
}
