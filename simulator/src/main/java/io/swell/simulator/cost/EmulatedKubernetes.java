package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.protocol.NodesStatus.Bill;
import io.swell.simulator.NodeSeries;
import io.swell.simulator.cost.PodScaling.Metric;
import io.swell.simulator.cost.PodScaling.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;

/**
 * Simulates a load on Kubernetes: a Deployment with a pod for each replica, scaled by {@link PodScaling}, on the nodes of a
 * {@link KarpenterPool}. Nodes, replicas and their bounds are those of Swell's configuration, but the pods of a small service
 * {@linkplain HomedLoad#fittingRequest request less CPU}. A pod on a new node serves as soon as Swell's replica would. One setting holds for all deployments.
 */
final class EmulatedKubernetes {

    /** The target that most guides and charts begin with. */
    static final Setting USUAL = new Setting(Metric.UTILIZATION, 70);

    /** A JVM with a framework, until its readiness probe has passed. */
    private static final double USUAL_POD_START_SECONDS = 35;

    /** Tuning tries targets from 25 to 100 % in steps of 5, by bisection. */
    private static final int LOWEST_PERCENT = 25;

    private static final int PERCENT_STEP = 5;
    private static final int BISECTIONS = 4;

    private final List<HomedLoad> loads;
    private final List<NodePoolConfig> pools;
    private final double seconds;
    private final Optional<Duration> podStart;
    private final Map<Setting, FleetCost> played = new HashMap<>();
    private final Map<String, Double> requests = new HashMap<>();

    /** @param podStart from the binding of a pod until it is ready; empty for the usual time */
    EmulatedKubernetes(List<HomedLoad> loads, List<NodePoolConfig> pools, double seconds, Optional<Duration> podStart) {
        this.loads = loads;
        this.pools = pools;
        this.seconds = seconds;
        this.podStart = podStart;
    }

    /**
     * The cheapest setting that keeps the promise for all requests together, or else the one with the fewest late requests. A higher
     * target is taken to be cheaper and later.
     *
     * @param progress is told the share of the search that is done
     */
    FleetCost tuned(Comparator<FleetCost> byCost, DoubleConsumer progress) {
        List<FleetCost> tried = new ArrayList<>(List.of(play(USUAL)));
        int steps = 0;
        for (Metric metric : Metric.values()) {
            int percent = LOWEST_PERCENT;
            for (int bit = BISECTIONS - 1; bit >= 0; bit--) {
                int higher = percent + (PERCENT_STEP << bit);
                FleetCost cost = play(new Setting(metric, higher));
                tried.add(cost);
                percent = cost.total().keepsPromise() ? higher : percent;
                progress.accept((double) ++steps / (BISECTIONS * Metric.values().length));
            }
            tried.add(play(new Setting(metric, percent)));
        }
        return tried.stream()
                .filter(each -> each.total().keepsPromise())
                .min(byCost)
                .or(() -> tried.stream()
                        .min(Comparator.<FleetCost>comparingLong(
                                        each -> each.total().late())
                                .thenComparing(byCost)))
                .orElseThrow()
                .as(FleetCost.Kind.KUBERNETES_TUNED);
    }

    FleetCost play(Setting setting) {
        return played.computeIfAbsent(setting, this::run);
    }

    private FleetCost run(Setting setting) {
        Map<String, Lateness> lateness = new TreeMap<>();
        NodeSeries series = new NodeSeries(seconds);
        Bill bill = new Bill(0, 0);
        int launched = 0;
        for (NodePoolConfig config : pools) {
            List<HomedLoad> ofPool =
                    loads.stream().filter(each -> each.isIn(config)).toList();
            int machineStart = ofPool.stream()
                    .mapToInt(each -> onNewNodeSeconds(each) - podStartSeconds(each))
                    .min()
                    .orElse(0);
            KarpenterPool pool = new KarpenterPool(config, Math.max(0, machineStart));
            List<PodSet> sets = ofPool.stream()
                    .map(each -> new PodSet(
                            each,
                            requests.computeIfAbsent(each.name(), first -> each.fittingRequest(seconds)),
                            pool,
                            setting,
                            podStartSeconds(each)))
                    .toList();
            bill = FleetCost.sum(bill, Bill.of(run(pool, sets, series), config.pricePerHour()));
            launched += pool.launched();
            for (int i = 0; i < sets.size(); i++) {
                lateness.put(ofPool.get(i).name(), sets.get(i).finish(seconds));
            }
        }
        return new FleetCost(
                FleetCost.Kind.KUBERNETES_USUAL, setting.words(), bill, lateness, series.means(), launched);
    }

    /** Returns the node-seconds. */
    private double run(KarpenterPool pool, List<PodSet> sets, NodeSeries series) {
        double nodeSeconds = 0;
        for (int now = 0; now < seconds; now++) {
            if (now > 0 && now % PodScaling.SYNC_SECONDS == 0) {
                for (PodSet each : sets) {
                    each.sync(now);
                }
            }
            pool.step(now);
            nodeSeconds += pool.nodes() * Math.min(1, seconds - now);
            series.add(now, now + 1, pool.nodes());
        }
        return nodeSeconds;
    }

    /** A pod does what a replica does at its start. Swell's node is a JVM too, so a pod needs no longer than node and replica together. */
    private int podStartSeconds(HomedLoad each) {
        double usual = Math.max(each.load().conditions().coldStartSeconds(), USUAL_POD_START_SECONDS);
        return podStart.map(given -> (int) Math.round(given.toMillis() / 1e3))
                .orElse((int) Math.min(Math.round(usual), onNewNodeSeconds(each)));
    }

    private static int onNewNodeSeconds(HomedLoad each) {
        return (int) Math.round(each.footprint().pool().startTime().toMillis() / 1e3
                + each.load().conditions().coldStartSeconds());
    }
}
