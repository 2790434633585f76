package io.swell.controller.nodes.planning;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Occupancy;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.HostRank;
import io.swell.controller.fleet.hosts.HostRank.Tenure;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.NodeFilter;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.Retirements.Mark;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.machines.TrackedMachine;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The free resources of a running or planned node, while the planner places replicas. Amounts are arrays, since a plan compares them a
 * million times.
 */
public final class Room implements NodeFilter.Node<Room.Need> {

    /** Amounts of resources, by their position in {@link Shapes}. */
    public static final class Shape {

        private final int[] kinds;
        private final double[] amounts;
        private final int scarceKinds;

        private final Neighbours neighbours;

        /** Processors that its node must have in all, since a quiet replica reserves fewer than it may need. */
        private final double nodeCpu;

        private Shape(int[] kinds, double[] amounts, int scarceKinds, Neighbours neighbours, double nodeCpu) {
            this.nodeCpu = nodeCpu;
            this.neighbours = neighbours;
            this.kinds = kinds;
            this.amounts = amounts;
            this.scarceKinds = scarceKinds;
        }

        boolean isNothing() {
            return kinds.length == 0;
        }

        int scarceKinds() {
            return scarceKinds;
        }
    }

    /** Numbers the names of resources, and keeps one shape for equal amounts. */
    public static final class Shapes {

        private record Restricted(Shape plain, Neighbours neighbours, double nodeCpu) {}

        private final Map<String, Integer> positions = new HashMap<>();
        private final Map<ResourceAmounts, Shape> known = new HashMap<>();
        private final Map<Restricted, Shape> restricted = new HashMap<>();
        /** Saves hashing the amounts again for each replica. */
        private final IdentityHashMap<ResourceAmounts, Shape> seen = new IdentityHashMap<>();

        public Shape of(ResourceAmounts resources) {
            Shape shape = seen.get(resources);
            if (shape == null) {
                shape = known.computeIfAbsent(resources, this::create);
                seen.put(resources, shape);
            }
            return shape;
        }

        /** Of one replica, which fits only beside its neighbours, and on a node that could hold it when it is busy. */
        Shape of(Demand demand) {
            double declared = Packing.cpu(demand.declared());
            return of(
                    demand.resources(), demand.neighbours(), Packing.cpu(demand.resources()) < declared ? declared : 0);
        }

        Shape of(ResourceAmounts resources, Neighbours neighbours) {
            return of(resources, neighbours, 0);
        }

        private Shape of(ResourceAmounts resources, Neighbours neighbours, double nodeCpu) {
            Shape plain = of(resources);
            return neighbours.equals(Neighbours.ORDINARY) && nodeCpu == 0
                    ? plain
                    : restricted.computeIfAbsent(
                            new Restricted(plain, neighbours, nodeCpu),
                            first -> new Shape(plain.kinds, plain.amounts, plain.scarceKinds, neighbours, nodeCpu));
        }

        private Shape create(ResourceAmounts resources) {
            int[] kinds = new int[resources.amounts().size()];
            double[] amounts = new double[kinds.length];
            int next = 0;
            for (Map.Entry<String, Double> amount : resources.amounts().entrySet()) {
                kinds[next] = positions.computeIfAbsent(amount.getKey(), name -> positions.size());
                amounts[next++] = amount.getValue();
            }
            return new Shape(kinds, amounts, Packing.scarceKinds(resources), Neighbours.ORDINARY, 0);
        }
    }

    /**
     * What one replica asks of a node.
     *
     * @param code the same for all replicas that the same nodes reject, so that thousands of deployments are placed together
     * @param isStarved whether nodes whose processors are used up are of no use to it
     */
    public record Need(Shape shape, Code code, boolean isStarved) implements NodeFilter.Need {

        @Override
        public Neighbours neighbours() {
            return shape.neighbours;
        }

        @Override
        public boolean waives(NodeFilter filter) {
            return filter == NodeFilter.CPU_SATURATED && !isStarved;
        }
    }

    /** Replicas or spare room that this plan has put on a node. */
    record Planned(Shape shape, Code code, int count) {}

    /** Share of a node's processors up to which replicas are moved to it. */
    private static final double FULL = 0.85;

    /** Null for a node that has not joined. */
    final @Nullable HostState host;

    /** Null outside pools. */
    final @Nullable Pool pool;

    /** Null unless the node is to be retired. */
    public final @Nullable Mark mark;

    final String zone;
    final boolean isRemovable;

    /** Whether its replicas have used up its processors. An empty node that seems so is only warming up. */
    final boolean isSaturated;

    final List<Planned> planned = new ArrayList<>(0);

    /** Whether it was ordered for the exchange that is under way. */
    private boolean isOrderedForExchange;

    /** Replicas that a {@link Relocation} has moved here. */
    private int movedIn;

    /** Whether replicas start or run here, or are planned to. */
    private boolean serves;

    /** Whether it is planned for spare room or the pool's minimum. */
    private boolean holdsReserve;

    /** Processors that replicas which move here may really use. */
    private double spareCpu;

    private Optional<StayReason> neededFor = Optional.empty();

    private final int scarceKinds;
    private final double[] size;
    private final double[] free;
    private final double cpu;
    private final boolean isFull;
    private final boolean isUsedUp;
    private Neighbours neighbours;
    private long replicas;

    Room(Shapes shapes, ResourceAmounts offered, @Nullable HostState host, @Nullable Pool pool) {
        Shape resources = shapes.of(offered);
        this.host = host;
        this.pool = pool;
        this.mark = host == null || pool == null ? null : pool.retirements.of(host);
        this.zone = host == null ? "" : host.node().zone();
        this.isRemovable = pool != null && (host == null || host.kind() == HostKind.PLAIN);
        this.serves = host != null && host.serves();
        this.isUsedUp = host != null && host.isUsedUp();
        this.isSaturated = isUsedUp && serves;
        this.spareCpu = host == null || (!serves && host.use().isPresent())
                ? offered.amounts().getOrDefault("cpu", Double.POSITIVE_INFINITY)
                : host.use()
                        .map(use -> Math.max(0, FULL * use.processors() - use.cpu()))
                        .orElse(Double.POSITIVE_INFINITY);
        this.scarceKinds = resources.scarceKinds;
        int length = 0;
        for (int kind : resources.kinds) {
            length = Math.max(length, kind + 1);
        }
        this.size = new double[length];
        for (int i = 0; i < resources.kinds.length; i++) {
            size[resources.kinds[i]] = resources.amounts[i];
        }
        this.free = size.clone();
        Occupancy occupancy = host == null ? Occupancy.NONE : host.occupancy();
        for (Held replica : host == null ? List.<Held>of() : host.replicas()) {
            take(shapes.of(replica.resources()), 1);
        }
        if (occupancy.unreservedBytes() > 0) {
            take(shapes.of(new ResourceAmounts(Map.of(Packing.MEMORY, occupancy.unreservedBytes()))), 1);
        }
        this.cpu = Packing.cpu(offered);
        this.isFull = occupancy.isFull();
        this.neighbours = occupancy.neighbours();
    }

    /** The replicas of this shape that fit, as a fraction. It does not check that the node has their handler. */
    public double roomFor(Shape shape) {
        double room = capacityFor(shape);
        return room >= 1
                        && NodeFilter.first(new Need(shape, Code.ANY, false), this)
                                .isEmpty()
                ? room
                : 0;
    }

    /** The {@link Layout} offers only nodes that are open, or that it would open. */
    @Override
    public boolean takesReplicas() {
        return true;
    }

    /** Also while its replicas are failing here. The fleet goes on trying them, but the planner does not count on that. */
    @Override
    public boolean rejects(Code code) {
        return host != null && host.rejects(code);
    }

    @Override
    public boolean couldHold(Need need) {
        return need.shape().nodeCpu <= cpu;
    }

    @Override
    public boolean isEmpty() {
        return replicas <= 0;
    }

    @Override
    public Neighbours neighbours() {
        return neighbours;
    }

    /** Only the fleet makes exceptions. */
    @Override
    public boolean mayMix(Need need) {
        return false;
    }

    @Override
    public boolean isHeapFull() {
        return isFull;
    }

    @Override
    public boolean isUsedUp() {
        return isUsedUp;
    }

    @Override
    public boolean hasCapacityFor(Need need) {
        return capacityFor(need.shape()) >= 1;
    }

    private double capacityFor(Shape need) {
        double room = Integer.MAX_VALUE;
        for (int i = 0; i < need.kinds.length; i++) {
            int kind = need.kinds[i];
            double fitting = kind < size.length ? Packing.roomFor(need.amounts[i], free[kind], size[kind]) : 0;
            if (fitting < room) {
                room = fitting;
            }
        }
        return room;
    }

    /** Only for a node that has joined. */
    public HostState member() {
        return requireNonNull(host);
    }

    ProcessId process() {
        return member().process();
    }

    /** Whether it may count for its pool's minimum, and as capacity that lets another node go. */
    boolean isOwned() {
        return pool == null || host == null || pool.owns(host);
    }

    /** Null unless it is a listed machine that has joined. */
    @Nullable
    TrackedMachine machine() {
        return pool == null || host == null ? null : pool.machineOf(host);
    }

    double pricePerHour() {
        return pool == null ? 0 : pool.config().pricePerHour();
    }

    /** Whether the node is to be retired for a reason with that trait. */
    boolean has(Trait trait) {
        return mark != null && mark.reason.has(trait);
    }

    /** Also whether they have failed here lately. No replica that runs is moved to such a node. */
    boolean doubts(Code code) {
        return host == null ? pool != null && pool.handlers.lacks(code) : host.doubts(code);
    }

    /** Whether it doubts any version. */
    boolean hasFailures() {
        return host != null
                && !(host.doubts().isEmpty() && host.refusedVersions().isEmpty());
    }

    /**
     * The room with the best {@link HostRank} of those that fit a replica; null if none does.
     *
     * @param others the other replicas of its deployment
     */
    static @Nullable Room best(List<Room> rooms, Need need, Spread.Counts others, Predicate<Room> isAllowed) {
        Room best = null;
        HostRank bestRank = null;
        for (Room room : rooms) {
            double fitting = room.capacityFor(need.shape());
            if (fitting >= 1) {
                HostRank rank = room.rank(need.shape(), others, fitting);
                // The other filters come last, since few of many nodes get this far.
                if ((bestRank == null || rank.compareTo(bestRank) < 0)
                        && isAllowed.test(room)
                        && NodeFilter.first(need, room).isEmpty()) {
                    best = room;
                    bestRank = rank;
                }
            }
        }
        return best;
    }

    private HostRank rank(Shape shape, Spread.Counts others, double fitting) {
        return new HostRank(
                0,
                mark != null,
                isSaturated,
                Tenure.of(isRemovable, serves() || (host != null && pool != null && pool.keepsAll())),
                !shape.isNothing(),
                unusedScarceKinds(shape),
                others.inZoneOf(this),
                others.on(this),
                others.areAllOn(this),
                fitting);
    }

    int unusedScarceKinds(Shape need) {
        return scarceKinds - need.scarceKinds;
    }

    /** @param count negative to give room back */
    void take(Shape need, int count) {
        neighbours = replicas == 0 ? need.neighbours : neighbours;
        replicas += count;
        for (int i = 0; i < need.kinds.length; i++) {
            if (need.kinds[i] < size.length) {
                free[need.kinds[i]] -= count * need.amounts[i];
            }
        }
    }

    /** Puts missing replicas or spare room here. The first purpose stays. */
    void plan(Planned more, StayReason purpose) {
        take(more.shape(), more.count());
        planned.add(more);
        serves = true;
        holdsReserve |= purpose.cause() == Cause.FOR_SPARE;
        keepFor(neededFor.orElse(purpose));
    }

    /** @param count of replicas that each really use that CPU; negative to take them back */
    void moveIn(Shape need, double cpu, int count) {
        take(need, count);
        spareCpu -= count * cpu;
        movedIn += count;
    }

    void keepFor(StayReason purpose) {
        neededFor = Optional.of(purpose);
        holdsReserve |= purpose.cause() == Cause.FOR_MINIMUM;
    }

    /** Why this plan needs the room. */
    Optional<StayReason> neededFor() {
        return neededFor;
    }

    boolean serves() {
        return serves || movedIn > 0;
    }

    void arrivedForExchange() {
        isOrderedForExchange = true;
        keepFor(new StayReason(Cause.FOR_EXCHANGE));
    }

    boolean isNew() {
        return host == null || isOrderedForExchange;
    }

    boolean holdsReserve() {
        return holdsReserve;
    }

    double spareCpu() {
        return spareCpu;
    }

    /** Whether such a replica would fit if the node were empty. */
    boolean offers(Shape need) {
        for (int i = 0; i < need.kinds.length; i++) {
            if (need.kinds[i] >= size.length || size[need.kinds[i]] < need.amounts[i]) {
                return false;
            }
        }
        return true;
    }

    /** The largest share of a resource that one such replica takes here. */
    public double shareOf(Shape need) {
        double share = 0;
        for (int i = 0; i < need.kinds.length; i++) {
            int kind = need.kinds[i];
            share = kind < size.length && size[kind] > 0 ? Math.max(share, need.amounts[i] / size[kind]) : share;
        }
        return share;
    }
}
