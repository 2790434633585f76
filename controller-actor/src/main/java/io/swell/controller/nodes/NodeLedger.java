package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.controller.nodes.Room.Shape;
import io.swell.controller.nodes.Roster.Entry;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the node-seconds of one pool by what they were paid for. A node is paid from its order until it is no longer listed. */
final class NodeLedger {

    /** Keeps a status within one message. */
    private static final int MOST_DEPLOYMENTS = 200;

    /** Nodes, or node-seconds. */
    private static final class Uses {
        final Map<String, Double> deployments = new HashMap<>();
        double spare;
        double starting;
        double draining;
        double unusable;

        void add(Uses other, double times) {
            other.deployments.forEach((name, amount) -> deployments.merge(name, amount * times, Double::sum));
            spare += other.spare * times;
            starting += other.starting * times;
            draining += other.draining * times;
            unusable += other.unusable * times;
        }
    }

    final PoolHistory history = new PoolHistory();

    private final Uses total = new Uses();
    private Uses present = new Uses();
    private long countedMicros = Long.MIN_VALUE;
    private double seconds;
    private int nodes;
    private int peak;

    /** Books the time since the last call as the nodes were then, and notes how they are now. To be called before room is planned. */
    void count(Pool pool, Layout layout, Collection<Shape> shapes, long now) {
        if (countedMicros != Long.MIN_VALUE) {
            double passed = (double) (now - countedMicros) / Times.SECOND;
            total.add(present, passed);
            seconds += passed;
            history.add(
                    passed,
                    nodes,
                    present.deployments.values().stream()
                            .mapToDouble(Double::doubleValue)
                            .sum());
        }
        countedMicros = now;
        present = new Uses();
        nodes = pool.problem().isEmpty() ? pool.roster.unfilled() : 0;
        present.starting = nodes;
        for (Entry entry : pool.roster.entries()) {
            if (entry.host() == null) {
                countAbsent(entry);
            }
        }
        for (Room room : layout.all) {
            if (room.pool == pool && isPaid(pool, requireNonNull(room.host))) {
                countMember(room, layout, shapes);
            }
        }
        peak = Math.max(peak, nodes);
    }

    /** The cluster keeps a member for some seconds after its process has ended. */
    private static boolean isPaid(Pool pool, HostState host) {
        Entry entry = pool.roster.find(host.node().id());
        return entry == null ? host.reachable() && host.phase() != Phase.SEALED : host.equals(entry.host());
    }

    private void countAbsent(Entry entry) {
        nodes++;
        if (entry.isComing()) {
            present.starting++;
        } else if (entry.stage() == Roster.Stage.ANONYMOUS) {
            present.unusable++;
        } else {
            present.draining++;
        }
    }

    /** Replicas that are limited by different resources may add up to more than the node; they then share it. */
    private void countMember(Room room, Layout layout, Collection<Shape> shapes) {
        HostState host = requireNonNull(room.host);
        nodes++;
        double taken = 0;
        for (Held replica : host.replicas()) {
            taken += room.shareOf(layout.shapes.of(replica.resources()));
        }
        for (Held replica : host.replicas()) {
            double share = room.shareOf(layout.shapes.of(replica.resources())) / Math.max(1, taken);
            if (replica.serving()) {
                present.deployments.merge(replica.deployment().name(), share, Double::sum);
            } else {
                present.draining += share;
            }
        }
        double free = Math.max(0, 1 - taken);
        if (host.phase() != Phase.OPEN) {
            present.draining += free;
        } else if (host.reachable() && shapes.stream().anyMatch(shape -> room.roomFor(shape) >= 1)) {
            present.spare += free;
        } else {
            present.unusable += free;
        }
    }

    /** Nodes that are paid for now. */
    int nodes() {
        return nodes;
    }

    /** Adds what an earlier controller has counted. */
    void add(Usage earlier) {
        Uses uses = new Uses();
        uses.deployments.putAll(earlier.deployments());
        uses.spare = earlier.spare();
        uses.starting = earlier.starting();
        uses.draining = earlier.draining();
        uses.unusable = earlier.unusable();
        total.add(uses, 1);
        seconds += earlier.seconds();
        peak = Math.max(peak, earlier.peakNodes());
    }

    Usage usage(double pricePerHour) {
        List<Map.Entry<String, Double>> largestFirst = total.deployments.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
        Map<String, Double> shown = new TreeMap<>();
        for (int i = 0; i < largestFirst.size(); i++) {
            shown.merge(
                    i < MOST_DEPLOYMENTS ? largestFirst.get(i).getKey() : Usage.OTHERS,
                    largestFirst.get(i).getValue(),
                    Double::sum);
        }
        return Usage.of(
                seconds, peak, pricePerHour, shown, total.spare, total.starting, total.draining, total.unusable);
    }
}
