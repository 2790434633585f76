package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.simulator.swell.ClusterSimulation.Load;
import java.util.List;

/** A deployment, its requests, and the pool on which its replicas run. */
record HomedLoad(Load load, NodeShare footprint) {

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

    /** A new run that begins with so many pods, on as few machines as possible. */
    ServedLoad servedBy(int pods) {
        if (!load.trace().hasCpu() && load.conditions().warmUp().isZero()) {
            LoadOnSlots served = new LoadOnSlots(load.trace(), load.conditions());
            served.resize(pods, 0);
            return served;
        }
        ServedLoad served = new LoadOnCores(load.trace(), load.conditions(), footprint.pool());
        for (int pod = 0; pod < pods; pod++) {
            served.add(pod / (int) (1 / footprint.share() + 1e-6), 0);
        }
        return served;
    }
}
