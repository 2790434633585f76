package io.swell.shared.protocol.hosts;

import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.DeploymentId;
import java.util.Map;

/**
 * What a host has measured of its heap.
 *
 * @param liveMib in use without garbage, as far as that is known
 * @param ownMib of that, what the process used before it had replicas
 * @param replicaMib by name of deployment, what one of its replicas took to start, and keeps after its first message; small ones are missing
 * @param measuring whether a start is filling the heap, or has not been measured yet
 * @param leak what keeps growing and will end the process, in words; empty for nothing
 */
public record HostHeap(
        int liveMib, int ownMib, int maxMib, Map<String, Integer> replicaMib, boolean measuring, String leak) {

    public static final int MIB = 1 << 20;

    /** What further replicas may take; not above 0 if the heap is full. */
    public double spareBytes() {
        return (ReplicaHostSettings.FULL_HEAP * maxMib - liveMib) * MIB;
    }

    /** 0 if the deployment's replicas are small or absent. */
    public double bytesOf(DeploymentId deployment) {
        return (double) replicaMib.getOrDefault(deployment.name(), 0) * MIB;
    }
}
