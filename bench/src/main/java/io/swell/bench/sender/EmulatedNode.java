package io.swell.bench.sender;

import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The machine of one JVM of a {@link FleetPlan}: what it offers, and what its replicas use. Thread-safe. */
final class EmulatedNode {

    /** As for a connection. */
    static final Duration START_TIME = Duration.ofSeconds(2);

    /** As on a real host. */
    private static final int MOST_SHARES = 300;

    private static final HostHeap HEAP = new HostHeap(400, 100, 4_096, Map.of(), false, "");

    private final FleetPlan plan;
    private final ProcessId process;
    private final Map<DeploymentId, Integer> replicasInCluster;
    private final Map<DeploymentId, Integer> replicas = new HashMap<>();
    private final Map<DeploymentId, Integer> slots = new HashMap<>();

    /** @param replicasInCluster shared by all nodes, and thread-safe */
    EmulatedNode(FleetPlan plan, ProcessId process, Map<DeploymentId, Integer> replicasInCluster) {
        this.plan = plan;
        this.process = process;
        this.replicasInCluster = replicasInCluster;
    }

    Map<String, Double> resources() {
        return Map.of(
                "cpu",
                plan.cpusPerNode(),
                ResourceAmounts.SERVER,
                1.0,
                "memory",
                (double) FleetPlan.MEMORY_MIB * HostHeap.MIB);
    }

    HostNode toReport() {
        return new HostNode(FleetPlan.POOL, process.address(), false, false, 0, /* zone= */ "")
                .with(Optional.of(HEAP).filter(_ -> plan.takesTurns()), Optional.empty());
    }

    synchronized void addReplicas(DeploymentId deployment, int count) {
        replicasInCluster.merge(deployment, count, Integer::sum);
        replicas.merge(deployment, count, Integer::sum);
        replicas.remove(deployment, 0);
    }

    synchronized int replicas(DeploymentId deployment) {
        return replicas.getOrDefault(deployment, 0);
    }

    synchronized void setSlots(DeploymentId deployment, int measured) {
        slots.put(deployment, measured);
    }

    /** The replicas of a deployment share its calls evenly, with some noise. */
    synchronized HostUse use(RandomGenerator random) {
        List<HostUse.Share> shares = new ArrayList<>();
        replicas.forEach((deployment, here) -> {
            double part = random.nextDouble(0.95, 1.05) * here / replicasInCluster.getOrDefault(deployment, here);
            shares.add(new HostUse.Share(
                    deployment,
                    here,
                    part * FleetPlan.CPU_PER_DEPLOYMENT,
                    false,
                    0,
                    part * FleetPlan.CALLS_PER_SECOND * FleetPlan.CALL_SECONDS,
                    0,
                    slots.getOrDefault(deployment, 0)));
        });
        double cpu = Math.min(
                plan.cpusPerNode(),
                shares.stream().mapToDouble(HostUse.Share::cpu).sum());
        return new HostUse(
                        plan.cpusPerNode(),
                        cpu,
                        false,
                        HEAP.liveMib(),
                        HEAP.maxMib(),
                        shares.subList(0, Math.min(MOST_SHARES, shares.size())))
                .withCollectedHeap((double) HEAP.liveMib() / HEAP.maxMib());
    }
}
