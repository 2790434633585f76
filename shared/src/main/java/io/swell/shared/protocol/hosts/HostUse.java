package io.swell.shared.protocol.hosts;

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
 */
public record HostUse(
        double processors, double cpu, boolean usedUp, int heapMib, int maxHeapMib, List<Share> deployments) {

    /**
     * The part of one deployment: what ran on its own threads.
     *
     * @param starved whether it used much of the process's time, and its threads still waited for a processor
     * @param slotLimit most requests that the host begins at once; 0 without a limit
     */
    public record Share(DeploymentId deployment, int replicas, double cpu, boolean starved, int slotLimit) {}
}
