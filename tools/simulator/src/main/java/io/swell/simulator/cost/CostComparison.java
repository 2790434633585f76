package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.protocol.NodesStatus.Bill;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.simulator.Conditions;
import io.swell.simulator.NodeSeries;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.ClusterOutcome;
import io.swell.simulator.swell.ClusterSimulation.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;

/**
 * Swell's cost of a load beside what a user would choose instead, on the same nodes, with the same requests and the same promise.
 *
 * @param swell with its controller, which the others do not need
 * @param fedHpa an HPA that follows Swell's number; empty unless that was simulated
 * @param others in the order of {@link FleetCost.Kind}
 * @param work by deployment, the node-seconds of its requests alone, on replicas that are never idle
 * @param workOverTime the same for all deployments, in nodes
 * @param isPriced whether all pools have a price; otherwise node time is compared
 */
public record CostComparison(
        ClusterOutcome outcome,
        Bill controllers,
        FleetCost swell,
        Optional<FleetCost> fedHpa,
        List<FleetCost> others,
        Map<String, Double> work,
        List<Double> workOverTime,
        boolean isPriced) {

    /**
     * What Swell is compared with.
     *
     * @param podStart from the binding of a pod until it is ready; empty for the usual time
     */
    public record Choice(boolean fixed, boolean kubernetes, Optional<Duration> podStart) {}

    /** What the chart's one controller requests. */
    private static final ResourceAmounts CONTROLLER =
            new ResourceAmounts(Map.of("cpu", 0.25, "memory", 512.0 * 1024 * 1024));

    /**
     * Plays the loads of Swell's outcome with the others.
     *
     * @param progress is told the share that is done, up to 1
     */
    public static CostComparison of(
            ClusterOutcome outcome,
            List<Load> played,
            List<NodePoolConfig> pools,
            Choice choice,
            DoubleConsumer progress) {
        List<HomedLoad> loads = HomedLoad.of(played, pools);
        double seconds = outcome.seconds();
        OtherFleets fleets = new OtherFleets(played, pools, seconds, choice.podStart());
        List<FleetCost> others = new ArrayList<>();
        if (choice.fixed()) {
            others.add(fleets.fixed());
        }
        if (choice.kubernetes()) {
            others.add(fleets.usualKubernetes());
            others.add(fleets.tunedKubernetes(progress));
        }
        Bill controllers = NodeShare.of(CONTROLLER, pools)
                .map(each -> Bill.of(each.share() * seconds, each.pool().pricePerHour()))
                .orElseGet(() -> Bill.of(seconds, pools.getFirst().pricePerHour())); // a whole node is too small
        NodeSeries workOverTime = new NodeSeries(seconds);
        Map<String, Double> work = new TreeMap<>();
        loads.forEach(each -> work.put(each.name(), addWork(each, workOverTime)));
        return new CostComparison(
                outcome,
                controllers,
                cost(FleetCost.Kind.SWELL, "with 1 controller", outcome, played, controllers),
                Optional.empty(),
                others,
                work,
                workOverTime.means(),
                fleets.isPriced());
    }

    /** The same with the outcome of the loads under an HPA that follows Swell's number. */
    public CostComparison withFedHpa(ClusterOutcome fed, List<Load> played) {
        FleetCost cost = ofFedHpa(fed, played);
        return new CostComparison(outcome, controllers, swell, Optional.of(cost), others, work, workOverTime, isPriced);
    }

    public static FleetCost ofFedHpa(ClusterOutcome fed, List<Load> played) {
        return cost(FleetCost.Kind.FED_HPA, "no controller pod", fed, played, new Bill(0, 0));
    }

    private static FleetCost cost(
            FleetCost.Kind kind, String setting, ClusterOutcome outcome, List<Load> loads, Bill controllers) {
        Map<String, Long> late = outcome.deployments().stream()
                .collect(Collectors.toMap(Outcome::policy, each -> Math.round(each.violationRate() * each.requests())));
        Map<String, Lateness> lateness = new TreeMap<>();
        for (Load load : loads) {
            String name = load.deployment().id().name();
            lateness.put(name, Lateness.of(load, late.getOrDefault(name, 0L)));
        }
        Bill bill = outcome.pools().values().stream().map(Usage::paid).reduce(controllers, FleetCost::sum);
        return new FleetCost(kind, setting, bill, lateness, outcome.nodes(), outcome.launched());
    }

    private static double addWork(HomedLoad each, NodeSeries series) {
        Trace trace = each.load().trace();
        Conditions replica = each.load().conditions();
        double filling = trace.cpuWork() == 0 ? replica.slots() : replica.cpu() * trace.work() / trace.cpuWork();
        double share = each.footprint().share() / Math.min(replica.capacity(trace), filling);
        for (int i = 0; i < trace.size(); i++) {
            series.add(trace.arrival(i), trace.arrival(i) + trace.service(i), share);
        }
        return share * trace.work();
    }

    static double amount(Bill bill, boolean isPriced) {
        return isPriced ? bill.price() : bill.nodeSeconds();
    }

    /** The cost by which fleets are compared: the price, or without one the node-seconds. */
    public double amount(FleetCost fleet) {
        return amount(fleet.bill(), isPriced);
    }

    /** The cheapest of the others that keeps the promise for all requests together; empty if none does. */
    public Optional<FleetCost> bestOther() {
        return others.stream()
                .filter(each -> each.total().keepsPromise())
                .min(Comparator.comparingDouble(this::amount));
    }

    public Optional<FleetCost> other(FleetCost.Kind kind) {
        return others.stream().filter(each -> each.kind() == kind).findFirst();
    }
}
