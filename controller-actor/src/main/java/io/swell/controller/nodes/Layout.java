package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Kind;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.controller.fleet.Packing;
import io.swell.controller.nodes.Room.Shape;
import io.swell.controller.nodes.Room.Shapes;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds room for the replicas that are missing, on paper: on open nodes, then on closed ones, then on those that are ordered, and
 * then on new nodes of the cheapest pool that fits. It changes neither the fleet nor a pool.
 */
final class Layout {

    /** Replicas that are alike and have no room yet. */
    static final class Missing {

        final Shape shape;
        final String version;
        /** What a node stays for if it takes one of them. */
        final String purpose;

        int count;

        /** Whether nodes whose processors are used up are of no use to them. */
        boolean isStarved;

        Missing(Shape shape, String version, int count, String purpose) {
            this.shape = shape;
            this.version = version;
            this.count = count;
            this.purpose = purpose;
        }
    }

    /** The future nodes of one pool. */
    static final class Growth {

        /** An empty node, which takes nothing: it only says what would fit. */
        final Room sample;

        final List<Room> coming = new ArrayList<>();
        /** To be ordered now. */
        final List<Room> added = new ArrayList<>();
        /** Needed, but the pool may not order them. */
        final List<Room> denied = new ArrayList<>();

        private final int headroom;

        private Growth(Room sample, int headroom) {
            this.sample = sample;
            this.headroom = headroom;
        }

        boolean mayAdd() {
            return added.size() < headroom;
        }

        int unneededComing() {
            return (int)
                    coming.stream().filter(room -> room.neededFor.isEmpty()).count();
        }
    }

    /** @param version empty if no node refuses it, so that thousands of deployments are placed together */
    private record Alike(Shape shape, String version, boolean isStarved) {}

    /** Far above what any pool may have; ends the count for a target that is a typing mistake. */
    private static final int MOST_DENIED = 2_000;

    final Shapes shapes = new Shapes();
    /** Of all hosts, in order of process. */
    final List<Room> all = new ArrayList<>();
    /** Of the hosts that take replicas. */
    final List<Room> open = new ArrayList<>();

    final List<Room> reopened = new ArrayList<>();
    final Map<DeploymentId, Demand> demands = new HashMap<>();

    private final List<Room> closed = new ArrayList<>();
    private final Map<Pool, Growth> growths = new LinkedHashMap<>();
    private final List<Demand> misfits = new ArrayList<>();

    Layout(FleetSnapshot fleet, Map<String, Pool> pools, long now) {
        fleet.deployments().forEach(demand -> demands.putIfAbsent(demand.deployment(), demand));
        for (HostState host : fleet.hosts()) {
            Pool pool = pools.get(host.node().pool());
            Room room = new Room(shapes.of(host.resources()), host.refusedVersions(), host, pool);
            for (Held replica : host.replicas()) {
                room.take(shapes.of(replica.resources()), 1);
                room.serves |= replica.serving();
            }
            all.add(room);
            if (host.reachable() && (pool == null || !pool.isGoing(host))) {
                if (host.phase() == Phase.OPEN) {
                    open.add(room);
                } else if (host.phase() == Phase.CLOSED) {
                    closed.add(room);
                }
            }
        }
        for (Pool pool : pools.values()) {
            Growth growth = new Growth(emptyNode(pool), pool.headroom(now));
            for (int i = pool.coming(); i > 0; i--) {
                growth.coming.add(emptyNode(pool));
            }
            growths.put(pool, growth);
        }
    }

    private Room emptyNode(Pool pool) {
        return new Room(shapes.of(pool.size()), pool.refusedVersions(), null, pool);
    }

    Growth growth(Pool pool) {
        return requireNonNull(growths.get(pool));
    }

    /** Deployments with missing replicas that fit neither a present node nor a pool. */
    List<Demand> misfits() {
        return misfits;
    }

    /** Places the missing replicas of all deployments, those that need scarce resources or much room first. */
    void placeMissing(List<Demand> deployments) {
        closed.stream().filter(this::cannotEmpty).toList().forEach(this::reopen);
        Map<DeploymentId, Integer> kept = new HashMap<>();
        reopened.stream()
                .flatMap(room -> requireNonNull(room.host).replicas().stream())
                .filter(Held::serving)
                .forEach(replica -> kept.merge(replica.deployment(), 1, Integer::sum));
        Set<String> refused = new HashSet<>();
        all.forEach(room -> refused.addAll(requireNonNull(room.host).refusedVersions()));
        growths.keySet().forEach(pool -> refused.addAll(pool.refusedVersions()));
        Map<Alike, List<Demand>> groups = new LinkedHashMap<>();
        for (Demand demand : deployments) {
            if (demand.missing() > kept.getOrDefault(demand.deployment(), 0)) {
                Alike kind = new Alike(
                        shapes.of(demand.resources()),
                        refused.contains(demand.version()) ? demand.version() : "",
                        demand.isStarved());
                groups.computeIfAbsent(kind, first -> new ArrayList<>()).add(demand);
            }
        }
        for (Alike kind : groups.keySet().stream().sorted(largestFirst()).toList()) {
            List<Demand> group = requireNonNull(groups.get(kind));
            long count = group.stream()
                    .mapToLong(demand -> demand.missing() - kept.getOrDefault(demand.deployment(), 0))
                    .sum();
            String purpose = "replicas of " + group.get(0).deployment() + (group.size() > 1 ? " and others" : "");
            Missing missing =
                    new Missing(kind.shape(), kind.version(), (int) Math.min(Integer.MAX_VALUE, count), purpose);
            List<Pool> pools = poolsFor(kind.shape(), kind.version());
            missing.isStarved = kind.isStarved() && !pools.isEmpty();
            if (!place(missing, pools)) {
                misfits.addAll(group);
            }
        }
    }

    private Comparator<Alike> largestFirst() {
        return Comparator.comparingInt((Alike kind) -> -kind.shape().scarceKinds())
                .thenComparingDouble(kind -> -largestShare(kind.shape()));
    }

    private double largestShare(Shape shape) {
        return growths.values().stream()
                .mapToDouble(growth -> growth.sample.shareOf(shape))
                .max()
                .orElse(0);
    }

    /** Whether a replica of a closed node waits for a replacement that has no room, or does not start. */
    private boolean cannotEmpty(Room room) {
        return requireNonNull(room.host).replicas().stream()
                .filter(Held::serving)
                .map(replica -> demands.get(replica.deployment()))
                .anyMatch(demand -> demand != null && (demand.lacksRoom() || !demand.canMove()));
    }

    private void reopen(Room room) {
        closed.remove(room);
        open.add(room);
        reopened.add(room);
        room.neededFor = "replicas that have no room elsewhere";
    }

    /**
     * Places replicas, and adds nodes for those that are left.
     *
     * @param pools that may grow for them
     * @return false if some are left, and there is no such pool
     */
    boolean place(Missing missing, List<Pool> pools) {
        fill(
                missing.isStarved
                        ? open.stream()
                                .filter(room -> !requireNonNull(room.host).isUsedUp())
                                .toList()
                        : open,
                missing);
        while (missing.count > 0) {
            Room room = best(closed, missing.shape, missing.version, null);
            if (room == null) {
                break;
            }
            reopen(room);
            fill(List.of(room), missing);
        }
        for (Pool pool : pools) {
            fill(growth(pool).coming, missing);
            fill(growth(pool).added, missing);
        }
        while (missing.count > 0 && !pools.isEmpty()) {
            Optional<Pool> able = cheapest(
                    pools.stream().filter(pool -> growth(pool).mayAdd()).toList(), missing);
            if (able.isEmpty()) {
                deny(cheapest(pools, missing).orElseThrow(), missing);
            } else {
                add(able.get(), growth(able.get()).added, missing);
            }
        }
        return missing.count == 0;
    }

    private void deny(Pool pool, Missing missing) {
        List<Room> denied = growth(pool).denied;
        fill(denied, missing);
        while (missing.count > 0 && denied.size() < MOST_DENIED) {
            add(pool, denied, missing);
        }
        missing.count = 0;
    }

    private void add(Pool pool, List<Room> to, Missing missing) {
        Room room = emptyNode(pool);
        to.add(room);
        fill(List.of(room), missing);
    }

    /** Reopens closed nodes and orders new ones until the pool has this many, even if no replica needs them. */
    void keepAtLeast(Pool pool, int nodes, String purpose) {
        Growth growth = growth(pool);
        int lacking =
                nodes - (int) open.stream().filter(room -> room.pool == pool).count();
        for (Room room : List.copyOf(closed)) {
            if (lacking > 0 && room.pool == pool) {
                reopen(room);
                lacking--;
            }
        }
        growth.coming.stream().limit(Math.max(0, lacking)).forEach(room -> room.neededFor = purpose);
        for (int i = growth.coming.size() + growth.added.size() + growth.denied.size(); i < lacking; i++) {
            (growth.mayAdd() ? growth.added : growth.denied).add(emptyNode(pool));
        }
    }

    /** The pools whose nodes fit the replica and have the fewest scarce resources that it would leave unused. */
    List<Pool> poolsFor(Shape shape, String version) {
        List<Pool> fitting = new ArrayList<>();
        int fewest = Integer.MAX_VALUE;
        for (Map.Entry<Pool, Growth> each : growths.entrySet()) {
            Room sample = each.getValue().sample;
            int unused = sample.unusedScarceKinds(shape);
            if (sample.roomFor(shape) >= 1 && !sample.refuses(version) && unused <= fewest) {
                if (unused < fewest) {
                    fitting.clear();
                }
                fewest = unused;
                fitting.add(each.getKey());
            }
        }
        return fitting;
    }

    /** By the price for each of these replicas that one node takes; at equal prices, the node that they fill best. */
    Optional<Pool> cheapest(Collection<Pool> pools, Missing missing) {
        return pools.stream()
                .min(Comparator.comparingDouble((Pool pool) ->
                                pool.config().pricePerHour() / Math.min(missing.count, fitting(pool, missing.shape)))
                        .thenComparingInt(pool -> Math.abs(fitting(pool, missing.shape) - missing.count)));
    }

    /** How many such replicas an empty node of the pool takes. */
    int fitting(Pool pool, Shape shape) {
        return (int) growth(pool).sample.roomFor(shape);
    }

    private static void fill(List<Room> rooms, Missing missing) {
        while (missing.count > 0) {
            Room room = best(rooms, missing.shape, missing.version, null);
            if (room == null) {
                return;
            }
            int taken = Math.min(missing.count, (int) room.roomFor(missing.shape));
            room.take(missing.shape, taken);
            room.serves = true;
            room.neededFor = room.neededFor.isEmpty() ? missing.purpose : room.neededFor;
            missing.count -= taken;
        }
    }

    /**
     * The room that {@link Packing} chooses, after those of nodes that stay anyway; null if none fits.
     *
     * @param twin has the deployment's only other replica; null for none
     */
    static @Nullable Room best(List<Room> rooms, Shape shape, String version, @Nullable Room twin) {
        Room best = null;
        long bestRank = Long.MAX_VALUE;
        for (Room room : rooms) {
            double fitting = room.roomFor(shape);
            if (fitting >= 1 && !room.refuses(version)) {
                boolean stays = room.pool == null || (room.host != null && room.host.kind() != Kind.PLAIN);
                long rank = Packing.rank(room.unusedScarceKinds(shape), !room.serves, room == twin, fitting)
                        + (stays ? Long.MIN_VALUE : 0);
                if (rank < bestRank) {
                    best = room;
                    bestRank = rank;
                }
            }
        }
        return best;
    }

    /** The shapes of all replicas that could be asked for. */
    Set<Shape> shapesInUse() {
        Set<Shape> used = new HashSet<>();
        demands.values().forEach(demand -> used.add(shapes.of(demand.resources())));
        return used;
    }
}
