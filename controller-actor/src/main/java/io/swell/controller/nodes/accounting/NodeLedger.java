package io.swell.controller.nodes.accounting;

import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.nodes.machines.TrackedMachine;
import io.swell.controller.nodes.planning.Layout;
import io.swell.controller.nodes.planning.Room;
import io.swell.controller.nodes.planning.Room.Shape;
import io.swell.shared.protocol.NodesStatus.Bill;
import io.swell.shared.protocol.NodesStatus.Timeline;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Adds up the paid node-seconds of one pool, by what they were used for. A node is paid from its order until it is no longer listed.
 *
 * <p>The fixed fleet is computed from the load alone, so that Swell's reserve does not make it look larger.
 */
public final class NodeLedger {

    /** Keeps a status within one message. */
    private static final int MOST_DEPLOYMENTS = 200;

    /** The limit of {@code max-nodes}. */
    private static final int MOST_NODES = 1_000;

    /** The fixed fleet may be too small for this share of the load, as by the default of {@code slo.violations}. */
    private static final double UNSERVED = 0.01;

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

    private final Pool pool;
    private final PoolHistory history = new PoolHistory();
    private final Uses total = new Uses();
    private Uses present = new Uses();
    private long countedMicros = Long.MIN_VALUE;
    private double seconds;
    private int nodes;
    private int peak;
    /** Added up as the time passes, since the price of a node may change. */
    private double price;

    private double pricePerHour;
    /** How long the load needed 0, 1, 2 and more nodes. */
    private final List<Double> secondsByNeed = new ArrayList<>();

    public NodeLedger(Pool pool) {
        this.pool = pool;
    }

    /** Books the time since the last call as the nodes were then, and notes how they are now. To be called before room is planned. */
    public void count(Layout layout, Collection<Shape> shapes, long now) {
        if (countedMicros != Long.MIN_VALUE) {
            double passed = (double) (now - countedMicros) / Times.SECOND;
            total.add(present, passed);
            forgetNames();
            seconds += passed;
            price += Bill.of(nodes * passed, pricePerHour).price();
            history.add(
                    passed,
                    nodes,
                    present.deployments.values().stream()
                            .mapToDouble(Double::doubleValue)
                            .sum());
        }
        countedMicros = now;
        pricePerHour = pool.config().pricePerHour();
        present = new Uses();
        nodes = pool.problem().isEmpty() ? pool.machines.orders.size() : 0;
        present.starting = nodes;
        for (TrackedMachine machine : pool.machines.all()) {
            if (machine.host() == null) {
                countAbsent(machine);
            }
        }
        layout.roomsOf(pool).filter(room -> isPaid(room.member())).forEach(room -> countMember(room, layout, shapes));
        peak = Math.max(peak, nodes);
    }

    /** Deployments come and go. Those without replicas that are too small to be shown are added to the others. */
    private void forgetNames() {
        if (total.deployments.size() > present.deployments.size() + 2 * MOST_DEPLOYMENTS) {
            largestFirst().stream()
                    .skip(MOST_DEPLOYMENTS)
                    .map(Map.Entry::getKey)
                    .filter(name -> !present.deployments.containsKey(name))
                    .forEach(name -> total.deployments.merge(
                            Usage.OTHERS, Objects.requireNonNull(total.deployments.remove(name)), Double::sum));
        }
    }

    private List<Map.Entry<String, Double>> largestFirst() {
        return total.deployments.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
    }

    /** The cluster keeps a member for some seconds after its process has ended. */
    private boolean isPaid(HostState host) {
        TrackedMachine machine = pool.machines.find(host.node().id());
        return machine == null ? host.reachable() && host.phase() != Phase.SEALED : host.equals(machine.host());
    }

    private void countAbsent(TrackedMachine machine) {
        nodes++;
        if (machine.isComing()) {
            present.starting++;
        } else if (machine.stage() == TrackedMachine.Stage.ANONYMOUS) {
            present.unusable++;
        } else {
            present.draining++;
        }
    }

    /** Replicas that are limited by different resources may add up to more than the node; they then share it. */
    private void countMember(Room room, Layout layout, Collection<Shape> shapes) {
        HostState host = room.member();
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
        if (pool.isForeign(host)) {
            present.unusable += free;
        } else if (host.phase() != Phase.OPEN) {
            present.draining += free;
        } else if (host.reachable() && shapes.stream().anyMatch(shape -> room.roomFor(shape) >= 1)) {
            present.spare += free;
        } else {
            present.unusable += free;
        }
    }

    /** Nodes that are paid for now. */
    public int nodes() {
        return nodes;
    }

    /** The load needed so many nodes for that long. */
    public void needed(double need, double forSeconds) {
        int whole = (int) Math.min(MOST_NODES, Math.ceil(need - 1e-6));
        while (secondsByNeed.size() <= whole) {
            secondsByNeed.add(0.0);
        }
        secondsByNeed.set(whole, secondsByNeed.get(whole) + forSeconds);
    }

    public Timeline timeline() {
        return history.timeline();
    }

    public PoolMemory memory() {
        return new PoolMemory(
                pool.config().name(),
                pool.startTimes.all(),
                usage(),
                List.copyOf(secondsByNeed),
                pool.nodeSize.learnedCpu());
    }

    /** The fewest nodes that were enough while all but a hundredth of the load came. */
    private int fixedNodes() {
        double load = 0;
        for (int need = 0; need < secondsByNeed.size(); need++) {
            load += need * secondsByNeed.get(need);
        }
        double unserved = 0;
        for (int need = secondsByNeed.size() - 1; need > 0; need--) {
            unserved += need * secondsByNeed.get(need);
            if (unserved > UNSERVED * load) {
                return need;
            }
        }
        return 0;
    }

    /** Adds what an earlier controller has counted. */
    public void add(PoolMemory memory) {
        Usage earlier = memory.usage();
        price += earlier.paid().price();
        for (int need = 0; need < memory.secondsByNeed().size(); need++) {
            needed(need, memory.secondsByNeed().get(need));
        }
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

    public Usage usage() {
        double presentPrice = pool.config().pricePerHour();
        List<Map.Entry<String, Double>> largestFirst = largestFirst();
        Map<String, Double> shown = new TreeMap<>();
        for (int i = 0; i < largestFirst.size(); i++) {
            shown.merge(
                    i < MOST_DEPLOYMENTS ? largestFirst.get(i).getKey() : Usage.OTHERS,
                    largestFirst.get(i).getValue(),
                    Double::sum);
        }
        return Usage.of(seconds, peak, presentPrice, shown, total.spare, total.starting, total.draining, total.unusable)
                .billed(price, fixedNodes());
    }
}
