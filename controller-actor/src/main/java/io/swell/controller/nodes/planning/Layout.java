package io.swell.controller.nodes.planning;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.ProviderText;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.machines.TrackedMachine;
import io.swell.controller.nodes.planning.Room.Need;
import io.swell.controller.nodes.planning.Room.Shape;
import io.swell.controller.nodes.planning.Room.Shapes;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans where the missing replicas would go: on open nodes, then on closed or sealed ones, then on nodes that are starting, and then on new
 * nodes of the cheapest pool that fits. It changes neither the fleet nor a pool.
 *
 * <p>Only credible room counts. Nodes are ordered beside one that is overdue or lost, beside an order that the provider cannot fill,
 * and beside a node that {@link Room#rejects rejects} the replicas.
 */
public final class Layout {

    /** Replicas that are alike and have no room yet. */
    static final class Missing {

        final Shape shape;
        final Code code;
        /** What a node stays for if it takes one of them. */
        final StayReason purpose;

        private int count;

        /** Whether nodes whose processors are used up are of no use to them. */
        private boolean isStarved;

        Missing(Shape shape, Code code, int count, StayReason purpose) {
            this.shape = shape;
            this.code = code;
            this.count = count;
            this.purpose = purpose;
        }
    }

    /** The future nodes of one pool. */
    static final class Growth {

        /** An empty node, which takes nothing: it only says what would fit. */
        final Room sample;

        /** Ordered, and expected in time. */
        final List<Room> coming = new ArrayList<>();
        /** Overdue, lost, or not to be had. They are planned with only if nothing can be ordered beside them. */
        final List<Room> doubtful = new ArrayList<>();
        /** To be ordered now. */
        final List<Room> added = new ArrayList<>();
        /** Needed, but the pool may not order them. */
        final List<Room> denied = new ArrayList<>();

        private final int headroom;
        private final int laterHeadroom;

        private Growth(Room sample, int headroom, int laterHeadroom) {
            this.sample = sample;
            this.headroom = headroom;
            this.laterHeadroom = laterHeadroom;
        }

        boolean mayAdd(int nodes) {
            return added.size() + nodes <= headroom;
        }

        /** Also true if they must be ordered one after another. */
        boolean mayAddLater(int nodes) {
            return added.size() + nodes <= laterHeadroom;
        }

        List<Room> expected() {
            return Stream.concat(coming.stream(), added.stream()).toList();
        }

        int unneededOrders() {
            return unneeded(coming) + unneeded(doubtful);
        }

        static int unneeded(List<Room> rooms) {
            return (int)
                    rooms.stream().filter(room -> room.neededFor().isEmpty()).count();
        }

        /** Whether spare room or the pool's minimum is planned on a node that has not joined. */
        boolean awaitsReserve(boolean evenIfDenied) {
            return Stream.of(coming, doubtful, added, evenIfDenied ? denied : List.<Room>of())
                    .flatMap(List::stream)
                    .anyMatch(Room::holdsReserve);
        }
    }

    /** What tells apart the nodes that reject some code. */
    private record Rejecters(String version, List<RegisteredHandlers> lacking) {}

    /** Far above what any pool may have; ends the count for a target that is a typing mistake. */
    private static final int MOST_DENIED = 2_000;

    public final Shapes shapes = new Shapes();
    /** Of all hosts, in order of process. */
    final List<Room> all = new ArrayList<>();
    /** Of the hosts that take replicas. */
    final List<Room> open = new ArrayList<>();

    final List<Room> reopened = new ArrayList<>();
    final Map<DeploymentId, Demand> demands = new HashMap<>();

    /** Of the hosts on their way out that may open again. */
    private final List<Room> closed = new ArrayList<>();

    private final Map<Pool, Growth> growths = new LinkedHashMap<>();
    private final List<Demand> misfits = new ArrayList<>();
    private final Map<ProcessId, String> useless = new HashMap<>();
    /** Asked once for each plan, since it counts the pool's nodes and thousands of deployments may lack room. */
    private final Map<Pool, Boolean> mayGrow = new HashMap<>();

    /** Versions that a node or a pool rejects. */
    private final Set<String> rejected = new HashSet<>();

    /** What nodes have registered, or are expected to. Nodes of one role share an element. */
    private final Set<RegisteredHandlers> registered = new LinkedHashSet<>();

    private final Map<Rejecters, Code> kinds = new HashMap<>();
    private final long now;
    private @Nullable Spread spread;

    public Layout(FleetSnapshot fleet, Map<String, Pool> pools, long now) {
        this.now = now;
        fleet.deployments().forEach(demand -> demands.putIfAbsent(demand.deployment(), demand));
        for (HostState host : fleet.hosts()) {
            Pool pool = pools.get(host.node().pool());
            Room room = new Room(shapes, host.resources(), host, pool);

            all.add(room);
            rejected.addAll(host.rejected());
            registered.add(host.handlers());
            if (host.reachable() && (pool == null || !pool.isForeign(host))) {
                if (host.phase() == Phase.OPEN && (pool == null || !pool.isGoing(host))) {
                    open.add(room);
                } else if (mayReopen(room)) {
                    closed.add(room);
                }
            }
        }
        for (Pool pool : pools.values()) {
            Growth growth = new Growth(emptyNode(pool), pool.headroom(now), pool.laterHeadroom(now));
            for (int i = pool.coming(); i > 0; i--) {
                growth.coming.add(emptyNode(pool));
            }
            for (int i = pool.doubtful(); i > 0; i--) {
                growth.doubtful.add(emptyNode(pool));
            }
            growths.put(pool, growth);
            rejected.addAll(pool.rejections.versions());
            registered.addAll(pool.handlers.expected());
        }
    }

    /** The same answer for all code that the same nodes and pools reject. */
    Code kindOf(Code code) {
        List<RegisteredHandlers> lacking = new ArrayList<>(0);
        for (RegisteredHandlers handlers : registered) {
            if (code.isMissingIn(handlers)) {
                lacking.add(handlers);
            }
        }
        String version = rejected.contains(code.version()) ? code.version() : "";
        return lacking.isEmpty() && version.isEmpty()
                ? Code.ANY
                : kinds.computeIfAbsent(new Rejecters(version, lacking), first -> code);
    }

    private static boolean mayReopen(Room room) {
        TrackedMachine machine = room.machine();
        boolean isGoing = room.pool != null && room.pool.isGoing(room.member());
        return (room.mark == null || room.has(Trait.ONLY_SAVES))
                && (isGoing
                        ? machine != null && machine.mayRecall()
                        : room.member().phase() == Phase.CLOSED);
    }

    Room emptyNode(Pool pool) {
        return new Room(shapes, pool.size(), null, pool);
    }

    /** Has one more node of the pool ordered. */
    Room order(Pool pool) {
        Room room = emptyNode(pool);
        growth(pool).added.add(room);
        return room;
    }

    /** Null unless the host takes replicas. */
    @Nullable
    Room openRoomOf(HostState host) {
        return open.stream()
                .filter(room -> room.process().equals(host.process()))
                .findFirst()
                .orElse(null);
    }

    /** Of the pool's members; for null, of the hosts outside pools. */
    public Stream<Room> roomsOf(@Nullable Pool pool) {
        return all.stream().filter(room -> room.pool == pool);
    }

    public Stream<Room> openRoomsOf(@Nullable Pool pool) {
        return open.stream().filter(room -> room.pool == pool);
    }

    Set<Pool> pools() {
        return growths.keySet();
    }

    /** Whether the pool needs nodes that it may not order. */
    public boolean isShort(Pool pool) {
        return !growth(pool).denied.isEmpty();
    }

    /** Whether replicas are planned on nodes of the pool that have not joined. */
    public boolean awaitsReplicas(Pool pool) {
        Growth growth = growth(pool);
        return Stream.of(growth.coming, growth.doubtful, growth.added, growth.denied)
                .flatMap(List::stream)
                .flatMap(room -> room.neededFor().stream())
                .anyMatch(purpose -> purpose.cause() == Cause.FOR_REPLICAS);
    }

    Spread spread() {
        if (spread == null) {
            spread = new Spread(open);
        }
        return spread;
    }

    Growth growth(Pool pool) {
        return requireNonNull(growths.get(pool));
    }

    /** Deployments with missing replicas that fit neither a present node nor a pool. */
    public List<Demand> misfits() {
        return misfits;
    }

    /** Empty nodes that should make way for new ones, each with the evidence. */
    public Map<ProcessId, String> useless() {
        return useless;
    }

    /** Places the missing replicas of all deployments, those that need scarce resources or much room first. */
    public void placeMissing(List<Demand> deployments) {
        closed.stream().filter(this::staysAfterAll).toList().forEach(this::reopen);
        Map<DeploymentId, Integer> kept = new HashMap<>();
        reopened.stream()
                .flatMap(room -> room.member().replicas().stream())
                .filter(Held::serving)
                .forEach(replica -> kept.merge(replica.deployment(), 1, Integer::sum));

        Map<Need, List<Demand>> groups = new LinkedHashMap<>();
        for (Demand demand : deployments) {
            if (demand.missing() > kept.getOrDefault(demand.deployment(), 0)) {
                Need kind = new Need(shapes.of(demand), kindOf(demand.code()), demand.isStarved());
                groups.computeIfAbsent(kind, first -> new ArrayList<>()).add(demand);
            }
        }
        for (Need kind : groups.keySet().stream().sorted(largestFirst()).toList()) {
            List<Demand> group = requireNonNull(groups.get(kind));
            long count = group.stream()
                    .mapToLong(demand -> demand.missing() - kept.getOrDefault(demand.deployment(), 0))
                    .sum();
            String names = group.getFirst().deployment() + (group.size() > 1 ? " and others" : "");
            StayReason purpose = new StayReason(Cause.FOR_REPLICAS, names);
            Missing missing = new Missing(kind.shape(), kind.code(), (int) Math.min(Integer.MAX_VALUE, count), purpose);
            List<Pool> pools = poolsFor(kind.shape(), kind.code());
            missing.isStarved = kind.isStarved() && !pools.isEmpty();
            if (!place(missing, pools)) {
                misfits.addAll(group);
            }
        }
    }

    private Comparator<Need> largestFirst() {
        return Comparator.comparingInt((Need kind) -> -kind.shape().scarceKinds())
                .thenComparingDouble(kind -> -largestShare(kind.shape()));
    }

    private double largestShare(Shape shape) {
        return growths.values().stream()
                .mapToDouble(growth -> growth.sample.shareOf(shape))
                .max()
                .orElse(0);
    }

    /** Whether the reason to close the node is gone, or a replica waits for a replacement that has no room or does not start. */
    private boolean staysAfterAll(Room room) {
        TrackedMachine machine = room.machine();
        return (machine != null && machine.isRecalled())
                || (room.pool != null && (!room.pool.isOwn() || room.pool.retirements.isReleased(room.member())))
                || room.member().replicas().stream()
                        .filter(Held::serving)
                        .map(replica -> demands.get(replica.deployment()))
                        .anyMatch(demand ->
                                demand != null && (demand.lacksRoom() || !demand.canMove() || demand.isFailing()));
    }

    private void reopen(Room room) {
        closed.remove(room);
        open.add(room);
        reopened.add(room);
        room.keepFor(new StayReason(Cause.REOPENED));
    }

    /**
     * Places replicas, and adds nodes for those that are left.
     *
     * @param pools that may grow for them
     * @return false if some are left, and there is no such pool
     */
    boolean place(Missing missing, List<Pool> pools) {
        fill(open, missing, missing.isStarved);
        while (missing.count > 0) {
            Room room = best(closed, missing, false);
            if (room == null) {
                break;
            }
            reopen(room);
            fill(List.of(room), missing);
        }
        if (missing.count > 0 && missing.purpose.cause() == Cause.FOR_REPLICAS) {
            keepForAttempts(missing);
        }
        List<Pool> willing =
                pools.stream().filter(pool -> !pauses(pool, missing.code)).toList();
        for (Pool pool : missing.count > 0 ? pools : List.<Pool>of()) {
            fill(growth(pool).expected(), missing);
        }
        grow(willing.stream().filter(pool -> !pool.hasRunOut(now)).toList(), missing);
        grow(willing, missing);
        willing.forEach(pool -> fill(growth(pool).doubtful, missing));
        if (missing.count > 0 && !willing.isEmpty()) {
            willing.forEach(pool -> findUseless(pool, missing));
            deny(cheapest(willing, missing).orElseThrow(), missing);
        }
        return missing.count == 0;
    }

    private void grow(List<Pool> pools, Missing missing) {
        while (missing.count > 0) {
            Optional<Pool> able = cheapest(
                    pools.stream().filter(pool -> growth(pool).mayAdd(1)).toList(), missing);
            if (able.isEmpty()) {
                return;
            }
            fill(List.of(order(able.get())), missing);
        }
    }

    /** The cause of failed starts may pass, so until there is credible room the fleet needs one node on which to try again. */
    private void keepForAttempts(Missing missing) {
        open.stream()
                .filter(room -> room.rejects(missing.code) && !room.member().lacks(missing.code))
                .filter(room -> !room.member().serves() || room.roomFor(missing.shape) >= 1)
                .max(Comparator.comparing(room -> room.member().serves()))
                .ifPresent(room -> room.keepFor(new StayReason(Cause.FOR_ATTEMPTS, missing.purpose.subject())));
    }

    /** At its maximum, a pool can only try a new node in place of an empty one. Half a start's time tells a fault from a hiccup. */
    private void findUseless(Pool pool, Missing missing) {
        if (missing.purpose.cause() == Cause.FOR_REPLICAS
                && pool.isAtMaximum()
                && !pool.isShrinking()
                && pool.rejections.lastedMicros(missing.code.version(), now) >= pool.startTimes.usualMicros() / 2) {
            openRoomsOf(pool)
                    .filter(room -> !room.serves() && room.rejects(missing.code))
                    .findFirst()
                    .ifPresent(room -> useless.put(
                            room.process(),
                            "replicas of " + missing.purpose.subject() + " do not start here: "
                                    + ProviderText.shortened(room.member().whyRejects(missing.code))));
        }
    }

    /** Whether the pool orders no node for that version now, since its replicas have failed on new nodes too. */
    boolean pauses(Pool pool, Code code) {
        return pool.rejections.isPaused(code.version(), now);
    }

    private void deny(Pool pool, Missing missing) {
        List<Room> denied = growth(pool).denied;
        fill(denied, missing);
        while (missing.count > 0 && denied.size() < MOST_DENIED) {
            Room room = emptyNode(pool);
            denied.add(room);
            fill(List.of(room), missing);
        }
        missing.count = 0;
    }

    /** Reopens closed nodes and orders new ones until the pool has this many, even if no replica needs them. */
    void keepAtLeast(Pool pool, int nodes) {
        Growth growth = growth(pool);
        int lacking = nodes - (int) openRoomsOf(pool).filter(Room::isOwned).count();
        for (Room room : List.copyOf(closed)) {
            if (lacking > 0 && room.pool == pool) {
                reopen(room);
                lacking--;
            }
        }
        // Machines whose members have wrong ids are not ordered again.
        lacking -= Math.min(pool.machines.presumed(), (int)
                openRoomsOf(pool).filter(room -> !room.isOwned()).count());
        if (lacking <= 0) {
            return;
        }
        List<Room> future = new ArrayList<>(growth.expected());
        while (future.size() < lacking && growth.mayAdd(1)) {
            future.add(order(pool));
        }
        future.addAll(growth.doubtful);
        future.addAll(growth.denied);
        while (future.size() < lacking) {
            Room room = emptyNode(pool);
            growth.denied.add(room);
            future.add(room);
        }
        future.subList(0, lacking).forEach(room -> room.keepFor(new StayReason(Cause.FOR_MINIMUM)));
    }

    /** The pools whose nodes fit the replica, may have its handler, and have the fewest scarce resources that it would leave unused. */
    List<Pool> poolsFor(Shape shape, Code code) {
        Predicate<Pool> hasClass = pool -> !pool.rejections.lacksClass(code.version(), now);
        List<Pool> likely = poolsFor(shape, hasClass.and(pool -> !pool.handlers.lacks(code)));
        return likely.isEmpty() ? poolsFor(shape, hasClass.and(pool -> pool.handlers.mayHaveByNow(code, now))) : likely;
    }

    private List<Pool> poolsFor(Shape shape, Predicate<Pool> hasCode) {
        List<Pool> fitting = new ArrayList<>();
        int fewest = Integer.MAX_VALUE;
        for (Map.Entry<Pool, Growth> each : growths.entrySet()) {
            Room sample = each.getValue().sample;
            int unused = sample.unusedScarceKinds(shape);
            if (sample.roomFor(shape) >= 1 && hasCode.test(each.getKey()) && unused <= fewest) {
                if (unused < fewest) {
                    fitting.clear();
                }
                fewest = unused;
                fitting.add(each.getKey());
            }
        }
        return fitting;
    }

    public boolean mayGrowFor(ResourceAmounts need, Code code) {
        return poolsFor(shapes.of(need), code).stream()
                .anyMatch(pool -> mayGrow.computeIfAbsent(pool, first -> pool.mayGrow(now)) && !pauses(pool, code));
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
        fill(rooms, missing, false);
    }

    private static void fill(List<Room> rooms, Missing missing, boolean isStarved) {
        while (missing.count > 0) {
            Room room = best(rooms, missing, isStarved);
            if (room == null) {
                return;
            }
            int taken = Math.min(missing.count, (int) room.roomFor(missing.shape));
            room.plan(new Room.Planned(missing.shape, missing.code, taken), missing.purpose);
            missing.count -= taken;
        }
    }

    /** Replicas of many deployments are placed together, so their spread is left to the fleet. */
    private static @Nullable Room best(List<Room> rooms, Missing missing, boolean isStarved) {
        return Room.best(rooms, new Need(missing.shape, missing.code, isStarved), Spread.Counts.NONE, _ -> true);
    }

    /** The shapes of all replicas that could be asked for. */
    public Set<Shape> shapesInUse() {
        Set<Shape> used = new HashSet<>();
        demands.values().forEach(demand -> used.add(shapes.of(demand)));
        return used;
    }
}
