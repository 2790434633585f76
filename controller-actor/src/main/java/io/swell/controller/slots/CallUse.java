package io.swell.controller.slots;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * What one deployment's calls have used in the last seconds, over all its hosts.
 *
 * @param cpu processors
 * @param calls that ran, on average
 * @param waitingForCpu of those
 * @param heapFill of the fullest host, from 0 to 1
 * @param measuredSlots most that a host gives a replica with {@code max-ongoing-requests = auto}; 0 for none
 */
public record CallUse(double cpu, double calls, double waitingForCpu, double heapFill, int measuredSlots) {

    public static final CallUse NONE = new CallUse(0, 0, 0, 0, 0);

    /** By deployment; those that use next to nothing are missing. */
    public static Map<DeploymentId, CallUse> of(Collection<HostUse> hosts) {
        Map<DeploymentId, CallUse> uses = new HashMap<>();
        for (HostUse host : hosts) {
            for (HostUse.Share share : host.deployments()) {
                uses.merge(
                        share.deployment(),
                        new CallUse(
                                share.cpu(),
                                share.calls(),
                                share.waitingForCpu(),
                                host.heapFill(),
                                share.measuredSlots()),
                        CallUse::plus);
            }
        }
        return uses;
    }

    private CallUse plus(CallUse other) {
        return new CallUse(
                cpu + other.cpu,
                calls + other.calls,
                waitingForCpu + other.waitingForCpu,
                Math.max(heapFill, other.heapFill),
                Math.max(measuredSlots, other.measuredSlots));
    }
}
