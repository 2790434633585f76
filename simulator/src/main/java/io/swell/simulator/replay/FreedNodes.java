package io.swell.simulator.replay;

import io.swell.controller.fleet.Packing;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Says what fewer replicas of one deployment mean for the nodes, which are what is paid for. It assumes perfect packing, and that
 * the other deployments stay as they are.
 *
 * @param pool the one that holds the replicas
 * @param share of a node that one replica takes
 * @param others nodes' worth of the pool that is taken without this deployment; negative if it also runs outside the pool
 */
public record FreedNodes(NodePoolConfig pool, double share, double others) {

    /** Without a cluster, the others count with their {@code min-replicas}. Empty if no pool fits the deployment. */
    public static Optional<FreedNodes> of(DeploymentConfig deployment, SwellSettings settings) {
        return home(deployment, settings)
                .map(pool -> new FreedNodes(
                        pool,
                        share(deployment, pool),
                        settings.deployments().stream()
                                .filter(other -> !other.id().equals(deployment.id())
                                        && home(other, settings).equals(Optional.of(pool)))
                                .mapToDouble(other -> other.autoscaling().minReplicas() * share(other, pool))
                                .sum()));
    }

    /** The same with the pool as it is now, while the deployment has so many replicas. */
    public FreedNodes now(NodesStatus nodes, int replicas) {
        double used = nodes.pools().stream()
                .filter(each -> each.name().equals(pool.name()))
                .flatMap(each -> each.nodes().stream())
                .mapToDouble(NodeStatus::used)
                .sum();
        return new FreedNodes(pool, share, used - replicas * share);
    }

    /** Like the planner, it leaves scarce resources to those that need them, and then takes the cheapest. */
    private static Optional<NodePoolConfig> home(DeploymentConfig deployment, SwellSettings settings) {
        return settings.nodePools().stream()
                .filter(pool -> deployment.hosted() && share(deployment, pool) <= 1)
                .min(Comparator.<NodePoolConfig>comparingInt(pool -> Packing.scarceKinds(pool.resources()))
                        .thenComparingDouble(pool -> pool.pricePerHour() * share(deployment, pool)));
    }

    private static double share(DeploymentConfig deployment, NodePoolConfig pool) {
        return deployment.resources().amounts().entrySet().stream()
                .filter(need -> need.getValue() > 0)
                .mapToDouble(
                        need -> need.getValue() / pool.resources().amounts().getOrDefault(need.getKey(), 0.0))
                .max()
                .orElse(0);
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
            freed += length
                    * (nodes(configured.replicas().get(i))
                            - nodes(changed.replicas().get(i)));
            seconds += length;
        }
        if (freed <= 0) {
            return "The fewer replicas would free no node of the pool " + pool.name()
                    + ", so the bill would stay the same.";
        }
        return String.format(
                Locale.ROOT,
                "The fewer replicas would free about %.2f nodes of the pool %s on average.",
                Math.max(0.01, freed / seconds),
                pool.name());
    }

    /** A mean of 2.5 replicas stands for 2 half of the time, and for 3 the other half. */
    private double nodes(double meanReplicas) {
        double fewer = Math.floor(meanReplicas);
        return wholeNodes(fewer) + (meanReplicas - fewer) * (wholeNodes(fewer + 1) - wholeNodes(fewer));
    }

    private double wholeNodes(double replicas) {
        return Math.max(pool.minNodes(), Math.min(pool.maxNodes(), Math.ceil(others + replicas * share - 1e-6)));
    }
}
