package io.swell.controller.load.slots;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.GateState;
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
 * @param heap of the fullest host
 * @param measuredSlots most that a host gives a replica with {@code max-ongoing-requests = auto}; 0 for none
 * @param poolSlots the calls of a replica that a full connection pool lets run; 0 unless calls wait for one
 * @param actor what limits the handler, if that is an actor
 * @param longJobs calls that have been computing for long
 * @param heapLimit the most calls that the fullest host lets run at a time because of its heap; 0 while no heap holds calls back
 * @param heapRoom the calls that the roomiest host's heap would hold; 0 for very many
 */
public record CallUse(
        double cpu,
        double calls,
        double waitingForCpu,
        CallHeap.Reading heap,
        int measuredSlots,
        int poolSlots,
        ActorUse actor,
        int longJobs,
        int heapLimit,
        int heapRoom) {

    public static final CallUse NONE = new CallUse(0, 0, 0, 0, 0);

    /** A call computes if it uses this share of a processor. */
    public static final double COMPUTING = 0.2;

    /** With fewer running calls, a host has mostly measured the loading of classes. */
    public static final double FEWEST_CALLS = 0.2;

    /** A pool limits the calls if this share of them waits for it, and at least one. */
    private static final double CROWDED_POOL = 0.1;

    /** Of one host with one replica, whose calls wait for no pool. */
    public CallUse(double cpu, double calls, double waitingForCpu, double heapFill, int measuredSlots) {
        this(
                cpu,
                calls,
                waitingForCpu,
                new CallHeap.Reading(heapFill, calls, 1),
                measuredSlots,
                0,
                ActorUse.NONE,
                0,
                0,
                0);
    }

    /** For replicas that each have a heap of their own. */
    public CallUse withHeapOfReplica(double fill, double itsCalls) {
        return new CallUse(
                cpu,
                calls,
                waitingForCpu,
                new CallHeap.Reading(fill, itsCalls, 1),
                measuredSlots,
                poolSlots,
                actor,
                longJobs,
                heapLimit,
                heapRoom);
    }

    /** The share of a processor that a running call uses while it need not wait for one. */
    public double cpuOfCall() {
        return cpu == 0 ? 0 : cpu / Math.max(cpu, calls - waitingForCpu);
    }

    public CallUse withActor(ActorUse its) {
        return new CallUse(
                cpu, calls, waitingForCpu, heap, measuredSlots, poolSlots, its, longJobs, heapLimit, heapRoom);
    }

    private static CallUse of(HostUse host, HostUse.Share share) {
        GateState gate = share.gate().orElse(GateState.OPEN);
        boolean isPoolFull = share.waitingForPool() >= Math.max(1, CROWDED_POOL * share.calls());
        return new CallUse(
                share.cpu(),
                share.calls(),
                share.waitingForCpu(),
                new CallHeap.Reading(host.collectedHeap(), share.calls(), share.replicas()),
                share.measuredSlots(),
                isPoolFull
                        ? (int) Math.max(1, Math.ceil((share.calls() - share.waitingForPool()) / share.replicas()))
                        : 0,
                share.actor().orElse(ActorUse.NONE),
                gate.longJobs(),
                gate.heapLimit(),
                gate.heapRoom());
    }

    /** Of one deployment on these hosts. */
    public static CallUse of(DeploymentId deployment, Collection<HostUse> hosts) {
        return hosts.stream()
                .flatMap(host -> host.deployments().stream()
                        .filter(share -> share.deployment().equals(deployment))
                        .map(share -> of(host, share)))
                .reduce(CallUse::plus)
                .orElse(NONE);
    }

    /** By deployment; those that use next to nothing are missing. */
    public static Map<DeploymentId, CallUse> of(Collection<HostUse> hosts) {
        Map<DeploymentId, CallUse> uses = new HashMap<>();
        for (HostUse host : hosts) {
            for (HostUse.Share share : host.deployments()) {
                uses.merge(share.deployment(), of(host, share), CallUse::plus);
            }
        }
        return uses;
    }

    private CallUse plus(CallUse other) {
        return new CallUse(
                cpu + other.cpu,
                calls + other.calls,
                waitingForCpu + other.waitingForCpu,
                heap.fill() >= other.heap.fill() ? heap : other.heap,
                Math.max(measuredSlots, other.measuredSlots),
                Math.max(poolSlots, other.poolSlots),
                actor.with(calls, other.actor, other.calls),
                longJobs + other.longJobs,
                heapLimit == 0 || other.heapLimit == 0
                        ? Math.max(heapLimit, other.heapLimit)
                        : Math.min(heapLimit, other.heapLimit),
                heapRoom == 0 || other.heapRoom == 0 ? 0 : Math.max(heapRoom, other.heapRoom));
    }
}
