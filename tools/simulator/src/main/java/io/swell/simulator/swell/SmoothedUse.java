package io.swell.simulator.swell;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.simulator.Cores;

/** Averages what a deployment uses on one node as a host does, with a reading each second. */
final class SmoothedUse {

    private double cpu;
    private double calls;
    private double waiting;

    /** Takes in a reading, and returns what the host would report. */
    HostUse.Share add(Cores.Use use, DeploymentId deployment, int replicas, double processors) {
        cpu += HostUse.READING_WEIGHT * (use.cpu() - cpu);
        calls += HostUse.READING_WEIGHT * (use.calls() - calls);
        waiting += HostUse.READING_WEIGHT * (use.waiting() - waiting);
        return new HostUse.Share(
                deployment, replicas, cpu, waiting >= Math.ceil(processors), 0, calls < 0.01 ? 0 : calls, waiting, 0);
    }
}
