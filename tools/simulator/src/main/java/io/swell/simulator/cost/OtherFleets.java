package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.simulator.Routing;
import io.swell.simulator.swell.ClusterSimulation.Load;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/** Simulates loads on what a user would choose instead of Swell. */
public final class OtherFleets {

    private final List<HomedLoad> loads;
    private final List<NodePoolConfig> pools;
    private final double seconds;
    private final EmulatedKubernetes kubernetes;

    /** @param podStart from the binding of a pod until it is ready; empty for the usual time */
    public OtherFleets(List<Load> loads, List<NodePoolConfig> pools, double seconds, Optional<Duration> podStart) {
        this.loads = HomedLoad.of(loads, pools);
        this.pools = pools;
        this.seconds = seconds;
        this.kubernetes = new EmulatedKubernetes(this.loads, pools, seconds, podStart);
    }

    /** The smallest fleet without autoscaling. */
    public FleetCost fixed() {
        return FixedFleet.of(loads, pools, seconds);
    }

    /** An HPA at its usual target. */
    public FleetCost usualKubernetes() {
        return kubernetes.play(EmulatedKubernetes.USUAL);
    }

    /** The same in a service mesh: each caller picks that of two pods which has fewer of its requests. A server keeps its balancer. */
    public FleetCost kubernetesWithMesh() {
        PodScaling.Setting usual = EmulatedKubernetes.USUAL;
        return kubernetes.play(new PodScaling.Setting(usual.metric(), usual.percent(), Routing.TWO_CHOICES));
    }

    /**
     * The cheapest setting that keeps the promise.
     *
     * @param progress is told the share of the search that is done
     */
    public FleetCost tunedKubernetes(DoubleConsumer progress) {
        return kubernetes.tuned(
                Comparator.comparingDouble(each -> CostComparison.amount(each.bill(), isPriced())), progress);
    }

    boolean isPriced() {
        return pools.stream().allMatch(pool -> pool.pricePerHour() > 0);
    }
}
