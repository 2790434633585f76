package io.swell.simulator.swell;

import io.swell.shared.protocol.hosts.HostUse;
import io.swell.simulator.Agenda;
import io.swell.simulator.Cores;
import io.swell.simulator.Gate;
import io.swell.simulator.Heap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The processors of a simulated node, measured once a second as its host would. */
final class PlayedProcessors {

    /** Of Swell itself on a member of a cluster. Requests get the rest. */
    private static final double OWN_CPU = 0.04;

    /** The share of its processors from which a host calls them used up. */
    private static final double BUSY = 0.9;

    private static final class Tenant {
        final Cores.Tenant cores;
        final Gate gate;
        final SmoothedUse smoothed = new SmoothedUse();
        int replicas;

        Tenant(Cores.Tenant cores, Gate gate) {
            this.gate = gate;
            this.cores = cores;
        }
    }

    private final double count;
    private final Agenda agenda;
    private final Cores cores;
    private final Map<PlayedDeployment, Tenant> tenants = new LinkedHashMap<>();

    private double latestShare;

    PlayedProcessors(double count, Agenda agenda) {
        this.count = count;
        this.agenda = agenda;
        this.cores = new Cores(forRequests(count), agenda);
    }

    /** What requests get of so many processors. */
    static double forRequests(double count) {
        return Math.max(count / 2, count - OWN_CPU);
    }

    double latestShare() {
        return latestShare;
    }

    /** The deployment has so many more replicas on the node. */
    void count(PlayedDeployment deployment, int more) {
        Tenant tenant = tenant(deployment);
        tenant.replicas += more;
        if (tenant.replicas == 0) {
            tenants.remove(deployment);
        }
    }

    Cores.Tenant of(PlayedDeployment deployment) {
        return tenant(deployment).cores;
    }

    Gate gate(PlayedDeployment deployment) {
        return tenant(deployment).gate;
    }

    /** Changes nothing unless the deployment has a replica here. */
    void setJobsPerCore(PlayedDeployment deployment, int most) {
        if (tenants.containsKey(deployment)) {
            gate(deployment).setJobsPerCore(most);
        }
    }

    /** For the requests of a server, which measures them itself. */
    Cores.Tenant ofServer() {
        return cores.newTenant();
    }

    private Tenant tenant(PlayedDeployment deployment) {
        return tenants.computeIfAbsent(
                deployment, first -> new Tenant(cores.newTenant(), new Gate(count, deployment.conditions.heap())));
    }

    /** @param cpuOfServers which belongs to no replica */
    HostUse measure(double cpuOfServers) {
        List<HostUse.Share> shares = new ArrayList<>();
        double cpu = cpuOfServers;
        boolean isUsedUp = false;
        double taken = 0;
        double held = 0;
        for (Map.Entry<PlayedDeployment, Tenant> each : tenants.entrySet()) {
            Tenant tenant = each.getValue();
            Cores.Use use = tenant.cores.take(agenda.now());
            HostUse.Share share = tenant.smoothed.add(use, each.getKey().config.id(), tenant.replicas, count);
            if (each.getKey().hasGates) {
                share = share.withGate(
                        tenant.gate.state(agenda.now(), each.getKey().requests.queued() > 0));
            }
            shares.add(share.withActor(each.getKey().actor.use()));
            cpu += use.cpu();
            isUsedUp |= share.starved();
            Heap heap = each.getKey().conditions.heap();
            taken = Math.max(taken, heap.taken());
            held += heap.perRequest() * use.calls();
        }
        latestShare = cpu / forRequests(count);
        isUsedUp |= count < 1 && latestShare >= BUSY; // one thread fills it, and no other waits
        return new HostUse(count, cpu, isUsedUp, 0, 0, shares).withCollectedHeap(Math.min(1, taken + held));
    }
}
