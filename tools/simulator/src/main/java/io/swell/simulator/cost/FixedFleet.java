package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.protocol.NodesStatus.Bill;
import io.swell.simulator.Conditions;
import io.swell.simulator.NodeSeries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The smallest fleet without any autoscaling: each deployment has the fewest replicas that keep its promise over the whole load, or its
 * {@code max-replicas}. Only hindsight can find it.
 */
final class FixedFleet {

    /** A size that fails is given up at the first of so many checks that shows it. */
    private static final int CHECKS = 100;

    private final double seconds;

    private FixedFleet(double seconds) {
        this.seconds = seconds;
    }

    static FleetCost of(List<HomedLoad> loads, List<NodePoolConfig> pools, double seconds) {
        FixedFleet search = new FixedFleet(seconds);
        Map<String, Lateness> lateness = new TreeMap<>();
        Bill bill = new Bill(0, 0);
        int nodes = 0;
        for (NodePoolConfig pool : pools) {
            int size = search.fill(
                    pool, loads.stream().filter(each -> each.isIn(pool)).toList(), lateness);
            nodes += size;
            bill = FleetCost.sum(bill, Bill.of(size * seconds, pool.pricePerHour()));
        }
        return new FleetCost(
                FleetCost.Kind.FIXED,
                nodes + (nodes == 1 ? " node" : " nodes"),
                bill,
                lateness,
                Collections.nCopies(NodeSeries.STEPS, (double) nodes),
                0);
    }

    /** Packs the largest replicas first, and returns the number of nodes. */
    private int fill(NodePoolConfig pool, List<HomedLoad> loads, Map<String, Lateness> lateness) {
        List<double[]> nodes = new ArrayList<>();
        while (nodes.size() < pool.minNodes()) {
            nodes.add(NodeShare.emptyNode(pool));
        }
        List<HomedLoad> largestFirst = loads.stream()
                .sorted(Comparator.comparingDouble(each -> -each.footprint().share()))
                .toList();
        int[] replicas = largestFirst.stream().mapToInt(this::fewestReplicas).toArray();
        for (int i = 0; i < replicas.length; i++) {
            for (int placed = 0; placed < replicas[i]; ) {
                if (largestFirst.get(i).footprint().takeFirst(nodes)) {
                    placed++;
                } else {
                    nodes.add(NodeShare.emptyNode(pool));
                }
            }
        }
        useFreeRoom(largestFirst, replicas, nodes);
        for (int i = 0; i < replicas.length; i++) {
            HomedLoad each = largestFirst.get(i);
            lateness.put(
                    each.name(),
                    Lateness.of(each.load(), each.servedBy(replicas[i]).finish(Double.MAX_VALUE)));
        }
        return nodes.size();
    }

    /** Room that is paid for anyway goes to the deployments with requests, in turns. */
    private static void useFreeRoom(List<HomedLoad> loads, int[] replicas, List<double[]> nodes) {
        for (boolean added = true; added; ) {
            added = false;
            for (int i = 0; i < replicas.length; i++) {
                HomedLoad each = loads.get(i);
                if (each.load().trace().size() > 0
                        && each.footprint().share() > 0
                        && replicas[i] < each.load().conditions().maxReplicas()
                        && each.footprint().takeFirst(nodes)) {
                    replicas[i]++;
                    added = true;
                }
            }
        }
    }

    /** More replicas never make a request wait longer, so the size is doubled until it is enough, and then found by bisection. */
    private int fewestReplicas(HomedLoad each) {
        Conditions bounds = each.load().conditions();
        if (each.load().trace().size() == 0) {
            return bounds.minReplicas();
        }
        int low = bounds.bounded(1);
        int high = low;
        while (high < bounds.maxReplicas() && !keepsPromise(each, high)) {
            low = high + 1;
            high = (int) Math.min(bounds.maxReplicas(), 2L * high);
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (keepsPromise(each, middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    private boolean keepsPromise(HomedLoad each, int replicas) {
        double allowed = Lateness.of(each.load(), 0).allowed();
        ServedLoad queue = each.servedBy(replicas);
        for (int check = 1; check <= CHECKS && queue.lateSoFar() <= allowed; check++) {
            queue.playUntil(seconds * check / CHECKS);
        }
        return queue.lateSoFar() <= allowed && queue.finish(Double.MAX_VALUE) <= allowed;
    }
}
