package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.simulator.Agenda;
import io.swell.simulator.Conditions;
import io.swell.simulator.Cores;
import io.swell.simulator.Routing;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.ClusterSimulation.Load;
import java.util.List;

/** A deployment, its requests, and the pool on which its replicas run. */
record HomedLoad(Load load, NodeShare footprint) {

    /** In CPUs. Each pod is a JVM, whose memory is not counted; this keeps them to four for each CPU. */
    private static final double SMALLEST_REQUEST = 0.25;

    /** Leaves out the deployments that no pool fits. They have no requests, or Swell's simulation would have refused them. */
    static List<HomedLoad> of(List<Load> loads, List<NodePoolConfig> pools) {
        return loads.stream()
                .flatMap(load -> NodeShare.of(load.deployment().resources(), pools).stream()
                        .map(footprint -> new HomedLoad(load, footprint)))
                .toList();
    }

    String name() {
        return load.deployment().id().name();
    }

    boolean isIn(NodePoolConfig pool) {
        return footprint.pool().name().equals(pool.name());
    }

    /** A new run by itself, with so many pods on as few machines as possible, behind a proxy that knows the least busy. */
    ServedLoad servedBy(int pods) {
        Agenda agenda = new Agenda();
        ServedLoad served = served(1, Routing.LEAST_BUSY, agenda);
        if (served instanceof LoadOnSlots slots) {
            slots.resize(pods, 0);
            return served;
        }
        for (int placed = 0; placed < pods; ) {
            Cores machine = new Cores(Cores.of(footprint.pool()), agenda);
            for (int room = (int) (1 / footprint.share() + 1e-6); room > 0 && placed < pods; room--, placed++) {
                served.add(machine, 0);
            }
        }
        return served;
    }

    /**
     * A new run without pods.
     *
     * @param requested the share of a replica's declared CPU that a pod requests
     */
    ServedLoad served(double requested, Routing routing, Agenda agenda) {
        return !load.trace().hasCpu()
                        && load.conditions().warmUp().isZero()
                        && !load.conditions().isServer()
                ? new LoadOnSlots(load.trace(), load.conditions(), requested)
                : new LoadOnCores(load.trace(), load.conditions(), requested, routing, agenda);
    }

    /**
     * The share of its declared CPU that a careful operator would request for a pod: halved for as long as the fewest pods still carry
     * the mean load at the HPA's usual target. A deployment that must not share its CPUs requests all, and so does a server, which has its node to itself.
     */
    double fittingRequest(double seconds) {
        Conditions replica = load.conditions();
        Trace trace = load.trace();
        double busyReplicas =
                (trace.hasCpu() ? trace.cpuWork() / replica.cpu() : trace.work() / replica.slots()) / seconds;
        double needed = busyReplicas / replica.bounded(1) / (EmulatedKubernetes.USUAL.percent() / 100.0);
        double least = Math.max(needed, SMALLEST_REQUEST / replica.cpu());
        double share = 1;
        while (!replica.isServer()
                && load.deployment().autoscaling().overlays().shareWhenQuiet()
                && share / 2 >= least) {
            share /= 2;
        }
        return share;
    }
}
