package io.swell.controller.nodes.planning;

import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.planning.Layout.Missing;
import io.swell.controller.nodes.planning.Room.Shape;
import io.swell.shared.id.DeploymentId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plans the capacity that no replica needs yet: each pool's minimum, and spare capacity for rising load.
 * Spare capacity is planned as replicas on paper of the size that the pool
 * holds most of: free fragments in which none fits are no reserve. Replicas that run although they are not needed are a reserve
 * already. {@code spare = auto} follows only the deployments whose policy has no reserve of its own.
 */
public final class SpareRoom {

    private static final StayReason PURPOSE = new StayReason(Cause.FOR_SPARE);

    /** Of one pool, in nodes. */
    private static final class Tally {
        double withoutReserve;
        double surplus;

        @Nullable
        Demand largest;

        double ofLargest = -1;
    }

    private SpareRoom() {}

    public static void place(Layout layout, List<Demand> deployments, long now) {
        Map<Pool, Tally> tallies = tally(layout, deployments);
        for (Pool pool : layout.pools()) {
            Tally tally = tallies.getOrDefault(pool, new Tally());
            double nodes = pool.spareFor(tally.withoutReserve, now) - tally.surplus;
            Demand like = tally.largest;
            Shape shape = like == null
                    ? layout.shapes.of(pool.nodeSize.filled())
                    : layout.shapes.of(like.declared(), like.neighbours());
            int replicas = (int) Math.ceil(nodes * layout.fitting(pool, shape) - 1e-6);
            if (replicas > 0) {
                layout.place(
                        new Missing(shape, like == null ? Code.ANY : like.code(), replicas, PURPOSE), List.of(pool));
            }
        }
    }

    /** The pool that would grow for one more replica; empty for none. */
    private static Optional<Pool> homeOf(Layout layout, Demand demand, Map<Room.Need, Optional<Pool>> known) {
        Shape shape = layout.shapes.of(demand.declared());
        return known.computeIfAbsent(
                new Room.Need(shape, layout.kindOf(demand.code()), false),
                first -> layout.cheapest(
                        layout.poolsFor(shape, demand.code()).stream()
                                .filter(pool -> pool.mostNodes() > 0)
                                .toList(),
                        new Missing(shape, demand.code(), 1, PURPOSE)));
    }

    private static Map<Pool, Tally> tally(Layout layout, List<Demand> deployments) {
        Map<Pool, Tally> tallies = new HashMap<>();
        Map<Room.Need, Optional<Pool>> homes = new HashMap<>();
        for (Demand demand : deployments) {
            Shape shape = layout.shapes.of(demand.resources());
            Pool home = homeOf(layout, demand, homes).orElse(null);
            if (home != null && !shape.isNothing()) {
                Tally tally = tallies.computeIfAbsent(home, first -> new Tally());
                double share = 1.0 / layout.fitting(home, shape);
                tally.withoutReserve += demand.hasOwnReserve() ? 0 : share * demand.needed();
                tally.surplus += share * Math.max(0, demand.placed() - demand.needed());
                if (share * demand.needed() > tally.ofLargest) {
                    tally.largest = demand;
                    tally.ofLargest = share * demand.needed();
                }
            }
        }
        return tallies;
    }

    /** Also keeps a node for the {@code unread} workers, whose backlog only a node of a pool can read. */
    public static void keepMinimums(Layout layout, Collection<DeploymentId> unread, long now) {
        layout.pools().forEach(pool -> pool.keep(0, Optional.empty()));
        for (DeploymentId worker : unread) {
            Demand demand = layout.demands.get(worker);
            if (demand != null) {
                readerFor(demand, layout, now)
                        .ifPresent(pool -> pool.keep(1, Optional.of(new StayReason(Cause.READS_BACKLOG, worker))));
            }
        }
        lastWayIn(layout).ifPresent(pool -> pool.keep(1, Optional.of(new StayReason(Cause.LAST_WAY_IN))));
        keepRedundancy(layout);
        layout.pools().forEach(pool -> layout.keepAtLeast(pool, pool.fewestNodes()));
    }

    /**
     * Keeps two nodes for replicas that are there in case a node fails, if they fit on one only because they share CPUs. A node outside
     * the pools counts as one of them.
     */
    private static void keepRedundancy(Layout layout) {
        Map<Room.Need, Optional<Pool>> homes = new HashMap<>();
        Map<Pool, Double> filled = new HashMap<>();
        List<Room> outside = layout.roomsOf(null)
                .filter(room -> room.member().phase() == Phase.OPEN)
                .toList();
        for (Demand demand : layout.demands.values()) {
            if (demand.redundant() > 0 && demand.needed() > 1) {
                Shape shape = layout.shapes.of(demand.declared());
                List<Room> able = outside.stream()
                        .filter(room -> room.offers(shape) && !room.member().lacks(demand.code()))
                        .limit(2)
                        .toList();
                Pool home = homeOf(layout, demand, homes).orElse(null);
                if (home != null && able.size() < 2) {
                    Room first = able.isEmpty() ? layout.growth(home).sample : able.getFirst();
                    if (filled.merge(home, demand.redundant() * first.shareOf(shape), Double::sum) > 1 + 1e-9
                            && home.fewestNodes() < 2 - able.size()) {
                        home.keep(2 - able.size(), Optional.of(new StayReason(Cause.REDUNDANCY, demand.deployment())));
                    }
                }
            }
        }
    }

    /** The pool that must keep a node, since without one no call could arrive that would wake it. */
    private static Optional<Pool> lastWayIn(Layout layout) {
        if (layout.openRoomsOf(null).anyMatch(room -> room.member().node().servesCallers())) {
            return Optional.empty();
        }
        return layout.pools().stream()
                .filter(pool -> pool.servesCallers() && pool.mostNodes() > 0)
                .min(Comparator.comparing((Pool pool) -> pool.fewestNodes() == 0)
                        .thenComparing(pool -> pool.hosts().isEmpty())
                        .thenComparingDouble(pool -> pool.config().pricePerHour()));
    }

    /** The cheapest pool that has a node for the worker, or else can get one. */
    private static Optional<Pool> readerFor(Demand worker, Layout layout, long now) {
        return layout.poolsFor(layout.shapes.of(worker.declared()), worker.code()).stream()
                .filter(pool -> pool.mostNodes() > 0)
                .min(Comparator.comparing((Pool pool) -> layout.open.stream().noneMatch(room -> room.pool == pool))
                        .thenComparing(pool -> pool.coming() == 0)
                        .thenComparing(pool -> pool.headroom(now) == 0 || pool.hasRunOut(now))
                        .thenComparingDouble(pool -> pool.config().pricePerHour()));
    }
}
