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
 * @param crowding share of the calls that wait for a CPU, on the hosts where calls do: a full node must not hide behind an idle one
 */
public record CallUse(
        double cpu, double calls, double waitingForCpu, double heapFill, int measuredSlots, double crowding) {

    public static final CallUse NONE = new CallUse(0, 0, 0, 0, 0);

    /** Of one host. */
    public CallUse(double cpu, double calls, double waitingForCpu, double heapFill, int measuredSlots) {
        this(cpu, calls, waitingForCpu, heapFill, measuredSlots, calls > 0 ? Math.min(1, waitingForCpu / calls) : 0);
    }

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

    /** Estimates the share of the calls that wait longer than that for a CPU. Hosts know only the mean, so waits count as exponential. */
    double shareWaitingLongerThan(double seconds, double callSeconds) {
        double meanWait = crowding * callSeconds;
        return meanWait > 0 ? Math.min(1, waitingForCpu / crowding / calls) * Math.exp(-seconds / meanWait) : 0;
    }

    private CallUse plus(CallUse other) {
        double waiting = waitingForCpu + other.waitingForCpu;
        return new CallUse(
                cpu + other.cpu,
                calls + other.calls,
                waiting,
                Math.max(heapFill, other.heapFill),
                Math.max(measuredSlots, other.measuredSlots),
                waiting > 0 ? (crowding * waitingForCpu + other.crowding * other.waitingForCpu) / waiting : 0);
    }
}
