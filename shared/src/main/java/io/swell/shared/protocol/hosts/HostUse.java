package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.DeploymentId;
import java.util.List;

/**
 * What a host's process has really used in the last seconds, whatever its replicas declare.
 *
 * @param processors that it may use, inside a container's limit
 * @param cpu processors that it used
 * @param usedUp whether it has used nearly all, or the threads of its replicas have waited for one
 * @param heapMib in use, garbage included
 * @param deployments those that used most, heaviest first
 * @param heapFill share of the heap that further calls cannot use, from 0 to 1
 */
public record HostUse(
        double processors,
        double cpu,
        boolean usedUp,
        int heapMib,
        int maxHeapMib,
        List<Share> deployments,
        double heapFill) {

    /** The weight of each second's reading in the means. */
    public static final double READING_WEIGHT = 0.3;

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public HostUse {}

    /** Of a host whose heap is not measured. */
    public HostUse(
            double processors, double cpu, boolean usedUp, int heapMib, int maxHeapMib, List<Share> deployments) {
        this(processors, cpu, usedUp, heapMib, maxHeapMib, deployments, 0);
    }

    public HostUse withHeapFill(double share) {
        return new HostUse(processors, cpu, usedUp, heapMib, maxHeapMib, deployments, share);
    }

    /**
     * The part of one deployment.
     *
     * @param starved whether it used much of the process's time, and its threads still waited for a processor
     * @param slotLimit most requests that the host begins at once; 0 without a limit
     * @param calls that ran in its replicas, averaged like {@code cpu}
     * @param waitingForCpu of those
     * @param measuredSlots what each replica takes with {@code max-ongoing-requests = auto}; 0 with a fixed number
     */
    public record Share(
            DeploymentId deployment,
            int replicas,
            double cpu,
            boolean starved,
            int slotLimit,
            double calls,
            double waitingForCpu,
            int measuredSlots) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Share {}

        /** Without calls. */
        public Share(DeploymentId deployment, int replicas, double cpu, boolean starved, int slotLimit) {
            this(deployment, replicas, cpu, starved, slotLimit, 0, 0, 0);
        }
    }
}
