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

    /** Of so many replicas. Slots beyond one for each request would only take memory. */
    int slots(int replicas) {
        return (int) Math.min(
                load.trace().size(), (long) replicas * load.conditions().slots());
    }

    SlotQueue newQueue() {
        return new SlotQueue(load.trace(), load.conditions().sloSeconds());
    }
}
