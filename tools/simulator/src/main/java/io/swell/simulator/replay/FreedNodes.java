package io.swell.simulator.replay;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.simulator.cost.NodeShare;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Says what fewer replicas of one deployment mean for the nodes, which are what is paid for. It assumes perfect packing, and that
 * the other deployments stay as they are.
 *
 * @param pool the one that holds the replicas
 * @param share of a node that one replica takes
 * @param idleShare the same for a single replica that is idle
 * @param others nodes' worth of the pool that is taken without this deployment; negative if it also runs outside the pool
 */
public record FreedNodes(NodePoolConfig pool, double share, double idleShare, double others) {

    /** What the controller reserves of the declared processors of an idle replica. */
    private static final double IDLE_CPU_SHARE = 1.0 / 256;

    /** Without a cluster, the others count with their {@code min-replicas}. Empty if no pool fits the deployment. */
    public static Optional<FreedNodes> of(DeploymentConfig deployment, SwellSettings settings) {
        return alone(deployment, settings)
                .map(own -> own.beside(settings.deployments().stream()
                        .filter(other -> !other.id().equals(deployment.id()))
                        .mapToDouble(other -> alone(other, settings)
                                .filter(each -> each.pool.name().equals(own.pool.name()))
                                .map(each -> each.taken(other.autoscaling().minReplicas()))
                                .orElse(0.0))
                        .sum()));
    }

    private static Optional<FreedNodes> alone(DeploymentConfig deployment, SwellSettings settings) {
        return NodeShare.of(deployment.resources(), settings.nodePools())
                .filter(footprint -> deployment.hosted())
                .map(footprint ->
                        new FreedNodes(footprint.pool(), footprint.share(), idleShare(deployment, footprint), 0));
    }

    /** A quiet replica that shares keeps all resources but processors. */
    private static double idleShare(DeploymentConfig deployment, NodeShare whole) {
        if (!deployment.autoscaling().overlays().shareWhenQuiet()) {
            return whole.share();
        }
        Map<String, Double> reserved = new HashMap<>(deployment.resources().amounts());
        reserved.computeIfPresent("cpu", (name, cpu) -> cpu * IDLE_CPU_SHARE);
        return NodeShare.of(new ResourceAmounts(reserved), List.of(whole.pool()))
                .orElse(whole)
                .share();
    }

    private FreedNodes beside(double nodes) {
        return new FreedNodes(pool, share, idleShare, nodes);
    }

    private double taken(int replicas) {
        return replicas == 1 ? idleShare : replicas * share;
    }

    /** The same with the pool as it is now, while the deployment has so many replicas. */
    public FreedNodes now(NodesStatus nodes, int replicas) {
        double used = nodes.pools().stream()
                .filter(each -> each.name().equals(pool.name()))
                .flatMap(each -> each.nodes().stream())
                .mapToDouble(NodeStatus::used)
                .sum();
        return beside(used - taken(replicas));
    }

    /** Whether a node can go if idle replicas of that size go, this deployment's among them. */
    boolean freesANode(double idleShares) {
        return wholeNodes(idleShare - idleShares) < wholeNodes(idleShare);
    }

    /** Empty unless the change has fewer replica-seconds. */
    String sentence(Estimate configured, Estimate changed, List<PastLoad.Period> periods) {
        if (changed.replicaSeconds() >= configured.replicaSeconds()) {
            return "";
        }
        double freed = 0;
        double seconds = 0;
        for (int i = 0; i < periods.size(); i++) {
            double length = periods.get(i).watched();
            double before = configured.replicas().get(i);
            double each = before <= 1 ? idleShare : share; // the last replica goes only while it is idle
            freed += length * (nodes(before, each) - nodes(changed.replicas().get(i), each));
            seconds += length;
        }
        if (freed <= 0) {
            return "The fewer replicas would free no node of the pool " + pool.name()
                    + ", so the bill would stay the same.";
        }
        return String.format(
                Locale.ROOT,
                "The fewer replicas would free %s %.2f nodes of the pool %s on average.",
                idleShare < share ? "up to" : "about", // replicas that share reserve by their use, which stays
                Math.max(0.01, freed / seconds),
                pool.name());
    }

    /** A mean of 2.5 replicas stands for 2 half of the time, and for 3 the other half. */
    private double nodes(double meanReplicas, double each) {
        double fewer = Math.floor(meanReplicas);
        return wholeNodes(fewer * each)
                + (meanReplicas - fewer) * (wholeNodes((fewer + 1) * each) - wholeNodes(fewer * each));
    }

    private double wholeNodes(double taken) {
        return Math.max(pool.minNodes(), Math.min(pool.maxNodes(), Math.ceil(others + taken - 1e-6)));
    }
}
