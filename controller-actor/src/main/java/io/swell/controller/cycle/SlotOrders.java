package io.swell.controller.cycle;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.slots.CallUse;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Passes the hosts' measurements to the autoscaler, the slots that it chooses to callers and hosts, and to hosts how many long jobs may share a core. */
final class SlotOrders {

    private static final long INTERVAL_MICROS = 500_000;

    private final DeployedSpecs specs;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private long dueMicros = Long.MIN_VALUE;
    private boolean hasRead;

    SlotOrders(DeployedSpecs specs, Autoscaler autoscaler, ReplicaFleet fleet) {
        this.specs = specs;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
    }

    /** To be called before the decisions of a cycle. */
    void read(long nowMicros) {
        hasRead = nowMicros >= dueMicros;
        if (hasRead) {
            dueMicros = nowMicros + INTERVAL_MICROS;
            autoscaler.observeUse(CallUse.of(fleet.uses().values()));
            autoscaler.observeRealShare(fleet.sharing().realShareOfCpu());
        }
    }

    /** To be called after them. A command is repeated until its host reports the number. */
    void send(Effects out) {
        List<DeploymentId> resized = autoscaler.takeResized();
        resized.forEach(id -> out.resized(id, autoscaler.of(id).slots().present()));
        if (hasRead) {
            fleet.uses().forEach((process, use) -> correct(process, use, _ -> true, out));
            correctJobsPerCore(out);
        } else if (!resized.isEmpty()) {
            correctOnly(new HashSet<>(resized), out);
        }
    }

    private void correctJobsPerCore(Effects out) {
        Map<DeploymentId, Integer> wanted = new HashMap<>();
        fleet.uses().forEach((process, use) -> {
            for (HostUse.Share share : use.deployments()) {
                share.gate().ifPresent(gate -> {
                    int most = wanted.computeIfAbsent(share.deployment(), this::jobsPerCore);
                    if (gate.jobsPerCore() != most) {
                        out.setJobsPerCore(process, share.deployment(), most);
                    }
                });
            }
        });
    }

    int jobsPerCore(DeploymentId deployment) {
        DeploymentConfig config = specs.config(deployment);
        return config == null
                ? 0
                : fleet.sharing()
                        .jobsPerCore(
                                deployment,
                                config.autoscaling().maxReplicas()
                                        > config.autoscaling().minReplicas());
    }

    /** In a large cluster some deployment is resized in each cycle, so only its own hosts are looked at. */
    private void correctOnly(Set<DeploymentId> resized, Effects out) {
        Set<ProcessId> hosts = new HashSet<>();
        resized.forEach(id -> fleet.routable(id).forEach(replica -> hosts.add(replica.host())));
        fleet.uses().forEach((process, use) -> {
            if (hosts.contains(process)) {
                correct(process, use, resized::contains, out);
            }
        });
    }

    private void correct(ProcessId process, HostUse use, Predicate<DeploymentId> which, Effects out) {
        for (HostUse.Share share : use.deployments()) {
            if (which.test(share.deployment())
                    && share.measuredSlots() > 0
                    && specs.config(share.deployment()) != null
                    && share.measuredSlots() != of(share.deployment())) {
                out.setSlots(process, share.deployment(), of(share.deployment()));
            }
        }
    }

    /** The slots of each of the deployment's replicas. */
    private int of(DeploymentId deployment) {
        return autoscaler.of(deployment).slots().atHosts();
    }
}
