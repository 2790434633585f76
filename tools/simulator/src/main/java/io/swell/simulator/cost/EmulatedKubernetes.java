package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.protocol.NodesStatus.Bill;
import io.swell.simulator.NodeSeries;
import io.swell.simulator.cost.PodScaling.Metric;
import io.swell.simulator.cost.PodScaling.Setting;
import io.swell.simulator.peers.Hpa;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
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
    private final Map<Setting, Optional<FleetCost>> played = new HashMap<>();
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
        boolean mayReachZero = loads.stream()
                .anyMatch(each ->
                        PodScaling.mayReachZero(each.load().trace(), each.load().conditions(), seconds));
        List<Metric> metrics = mayReachZero ? List.of(Metric.values()) : List.of(Metric.UTILIZATION, Metric.REQUESTS);
        Set<Setting> tried = new LinkedHashSet<>(List.of(USUAL));
        int steps = 0;
        for (Metric metric : metrics) {
            int percent = LOWEST_PERCENT;
            for (int bit = BISECTIONS - 1; bit >= 0; bit--) {
                Setting higher = new Setting(metric, percent + (PERCENT_STEP << bit));
                tried.add(higher);
                percent = keepsPromise(higher) ? higher.percent() : percent;
                progress.accept((double) ++steps / (BISECTIONS * metrics.size()));
            }
            tried.add(new Setting(metric, percent));
        }
        return tried.stream()
                .filter(this::keepsPromise)
                .map(this::play)
                .min(byCost)
                .or(() -> tried.stream()
                        .map(this::play)
                        .min(Comparator.<FleetCost>comparingLong(
                                        each -> each.total().late())
                                .thenComparing(byCost)))
                .orElseThrow()
                .as(FleetCost.Kind.KUBERNETES_TUNED);
    }

    /** A setting is given up as soon as it has more late requests than the whole load may have. */
    private boolean keepsPromise(Setting setting) {
        double allowed = loads.stream()
                .mapToDouble(each -> Lateness.of(each.load(), 0).allowed())
                .sum();
        return played.computeIfAbsent(setting, first -> run(setting, allowed))
                .filter(cost -> cost.total().keepsPromise())
                .isPresent();
    }

    FleetCost play(Setting setting) {
        Optional<FleetCost> cost =
                played.getOrDefault(setting, Optional.empty()).or(() -> run(setting, Double.MAX_VALUE));
        played.put(setting, cost);
        return cost.orElseThrow();
    }

    /** Empty if it was given up. */
    private Optional<FleetCost> run(Setting setting, double mostLate) {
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
            OptionalDouble nodeSeconds = run(pool, sets, series, mostLate);
            if (nodeSeconds.isEmpty()) {
                return Optional.empty();
            }
            bill = FleetCost.sum(bill, Bill.of(nodeSeconds.getAsDouble(), config.pricePerHour()));
            launched += pool.launched();
            for (int i = 0; i < sets.size(); i++) {
                lateness.put(ofPool.get(i).name(), sets.get(i).finish(seconds));
            }
        }
        return Optional.of(new FleetCost(
                FleetCost.Kind.KUBERNETES_USUAL, setting.words(), bill, lateness, series.means(), launched));
    }

    /** Returns the node-seconds. */
    private OptionalDouble run(KarpenterPool pool, List<PodSet> sets, NodeSeries series, double mostLate) {
        double nodeSeconds = 0;
        for (int now = 0; now < seconds; now++) {
            if (now > 0 && now % Hpa.SYNC_SECONDS == 0) {
                long late = 0;
                for (PodSet each : sets) {
                    each.sync(now);
                    late += each.lateSoFar();
                }
                if (late > mostLate) {
                    return OptionalDouble.empty();
                }
            }
            pool.step(now);
            nodeSeconds += pool.nodes() * Math.min(1, seconds - now);
            series.add(now, now + 1, pool.nodes());
        }
        return OptionalDouble.of(nodeSeconds);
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
