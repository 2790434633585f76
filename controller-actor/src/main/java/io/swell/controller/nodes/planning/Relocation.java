package io.swell.controller.nodes.planning;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.planning.Room.Shape;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Works out whether the replicas of some nodes would fit elsewhere, largest first, without moving any. It reserves their capacity in the
 * {@link Layout} until it is undone. The planner uses it before every removal of a node.
 */
final class Relocation {

    /** A node that could be closed, with the member that takes each of its replicas, by deployment. */
    record Proposal(Room room, Map<DeploymentId, List<ProcessId>> destinations) {}

    /** Why the replicas move. */
    enum Purpose {
        /** To pay less. That is not worth a deployment's spread over zones, a crowded processor, or a place on a GPU node. */
        SAVING,
        /** The node must go. */
        NECESSITY
    }

    /**
     * @param deployment null for a part of the spare room
     * @param cpu processors that it really uses
     */
    private record Mover(@Nullable DeploymentId deployment, Shape shape, Code code, double cpu, Room from) {}

    private record Move(Mover mover, Room to) {}

    /** Of a replica that declares no resources. */
    private static final double LEAST_WORTH = 1e-9;

    /** From the most basic on. */
    private static final List<Cause> OBJECTIONS =
            List.of(Cause.NO_ROOM, Cause.ONLY_SCARCE_ROOM, Cause.NO_CPU, Cause.ONLY_BESIDE_OWN, Cause.NO_ROOM_IN_ZONE);

    private final Layout layout;
    private final Purpose purpose;
    private final List<Move> moves = new ArrayList<>();
    private final List<Room> bought = new ArrayList<>();
    private List<Mover> left = new ArrayList<>();
    private Optional<StayReason> obstacle = Optional.empty();

    Relocation(Layout layout, List<Room> from, Purpose purpose) {
        this.layout = layout;
        this.purpose = purpose;
        for (Room room : from) {
            Map<DeploymentId, Double> cpu = cpuOfReplicas(room.member());
            for (Held replica : room.member().replicas()) {
                if (replica.serving() && replica.isPinned() && purpose == Purpose.SAVING) {
                    obstacle = Optional.of(new StayReason(Cause.PINNED_ACTORS, replica.deployment()));
                } else if (replica.serving() && obstacle.isEmpty()) {
                    add(replica.deployment(), cpu.getOrDefault(replica.deployment(), 0.0), room);
                }
            }
        }
        Room scale = from.getFirst();
        left.sort(Comparator.comparingDouble(mover -> -scale.shareOf(mover.shape())));
    }

    private void add(DeploymentId deployment, double cpu, Room from) {
        Demand demand = layout.demands.get(deployment);
        if (demand == null || !demand.canMove() || (purpose == Purpose.SAVING && demand.isFailing())) {
            obstacle = Optional.of(new StayReason(Cause.UNSETTLED_REPLICAS, deployment));
            return;
        }
        Shape shape = layout.shapes.of(demand);
        if (shape.isNothing() && purpose == Purpose.SAVING) {
            obstacle = Optional.of(new StayReason(Cause.NO_RESOURCES, deployment));
        }
        left.add(new Mover(deployment, shape, demand.code(), cpu, from));
    }

    private static Map<DeploymentId, Double> cpuOfReplicas(HostState host) {
        Map<DeploymentId, Double> cpu = new HashMap<>();
        for (HostUse.Share share : host.use().map(HostUse::deployments).orElse(List.of())) {
            cpu.putIfAbsent(share.deployment(), share.cpu() / Math.max(1, share.replicas()));
        }
        return cpu;
    }

    /** Also moves what this plan has put on these nodes, such as spare room. */
    void addPlanned(List<Room> from) {
        for (Room room : from) {
            for (Room.Planned planned : room.planned) {
                for (int i = 0; i < planned.count(); i++) {
                    left.add(new Mover(null, planned.shape(), planned.code(), 0, room));
                }
            }
        }
    }

    /** Why the replicas cannot move now, wherever there is room; empty if they can. */
    Optional<StayReason> obstacle() {
        return obstacle;
    }

    boolean isDone() {
        return obstacle.isEmpty() && left.isEmpty();
    }

    /** Moves all replicas to these rooms, or none. Returns why that failed; empty if it did not. */
    Optional<StayReason> allOnto(List<Room> rooms) {
        for (Mover mover : obstacle.isEmpty() ? left : List.<Mover>of()) {
            if (!move(mover, rooms)) {
                Cause why = whyNoRoom(mover, rooms);
                undo();
                return Optional.of(new StayReason(why, String.valueOf(mover.deployment())));
            }
        }
        left = List.of();
        return obstacle;
    }

    /** Moves the replicas that fit these rooms. */
    void onto(List<Room> rooms) {
        if (obstacle.isEmpty()) {
            left = new ArrayList<>(left);
            left.removeIf(mover -> move(mover, rooms));
        }
    }

    /** Moves the other replicas to new nodes of these pools, as far as they may grow: each time the node that is best used for its price. */
    void buy(Collection<Pool> pools) {
        while (obstacle.isEmpty() && !left.isEmpty()) {
            Pool best = null;
            double bestPrice = Double.POSITIVE_INFINITY;
            for (Pool pool : pools) {
                double price = mayBuy(pool) ? pool.config().pricePerHour() / worthOnOneNode(pool) : Double.NaN;
                if (price < bestPrice) {
                    best = pool;
                    bestPrice = price;
                }
            }
            if (best == null) {
                return;
            }
            Room room = layout.emptyNode(best);
            bought.add(room);
            left.removeIf(mover -> suits(mover, room) && move(mover, List.of(room)));
        }
    }

    /** A saving has time, so its nodes may come one after another. */
    private boolean mayBuy(Pool pool) {
        long already = bought.stream().filter(room -> room.pool == pool).count();
        Layout.Growth growth = layout.growth(pool);
        return purpose == Purpose.SAVING ? growth.mayAddLater((int) already + 1) : growth.mayAdd((int) already + 1);
    }

    /** What a new node would take of the replicas that are left, in shares of the node that they come from. */
    private double worthOnOneNode(Pool pool) {
        Room room = layout.emptyNode(pool);
        Room scale = left.getFirst().from();
        double worth = 0;
        for (Mover mover : left) {
            if (suits(mover, room) && room.roomFor(mover.shape()) >= 1 && accepts(room, mover)) {
                room.moveIn(mover.shape(), mover.cpu(), 1);
                worth += Math.max(LEAST_WORTH, scale.shareOf(mover.shape()));
            }
        }
        return worth;
    }

    /** Whether a node of that pool is bought for the replica. */
    private boolean suits(Mover mover, Room room) {
        Pool pool = requireNonNull(room.pool);
        return pool == mover.from().pool
                ? !layout.pauses(pool, mover.code())
                : layout.poolsFor(mover.shape(), mover.code()).contains(pool);
    }

    private boolean move(Mover mover, List<Room> rooms) {
        Spread spread = layout.spread();
        spread.add(mover.deployment(), mover.from(), -1);
        Spread.Counts others = spread.of(mover.deployment());
        Room to = Room.best(
                rooms,
                new Room.Need(mover.shape(), mover.code(), false),
                others,
                room -> accepts(room, mover) && keepsSpread(room, mover, others));
        spread.add(mover.deployment(), to == null ? mover.from() : to, 1);
        if (to != null) {
            moves.add(new Move(mover, to));
            to.moveIn(mover.shape(), mover.cpu(), 1);
        }
        return to != null;
    }

    private boolean accepts(Room room, Mover mover) {
        return objection(room, mover) == null;
    }

    /**
     * What a move asks beyond the filters; null if the node may have the replica. Declared resources may be too low. Packing by them alone
     * would starve replicas, whose growth would add the node again.
     */
    private @Nullable Cause objection(Room room, Mover mover) {
        boolean saves = purpose == Purpose.SAVING;
        if (room == mover.from()
                || room.doubts(mover.code())
                || (saves && !(room.isOwned() && hasHeapFor(room, mover)))) {
            return Cause.NO_ROOM;
        }
        if (saves && wastesScarce(room, mover)) {
            return Cause.ONLY_SCARCE_ROOM;
        }
        if (room.isSaturated || (saves && mover.cpu() > room.spareCpu())) {
            return Cause.NO_CPU;
        }
        if (saves && endsRedundancy(room, mover)) {
            return Cause.ONLY_BESIDE_OWN;
        }
        // Replicas without resources would all fit on one node, so those of each node get an empty one.
        return saves || !mover.shape().isNothing() || room.host == null || !room.host.serves() ? null : Cause.NO_ROOM;
    }

    /** Whether the last two nodes become one is left to the pool's minimum. */
    private boolean endsRedundancy(Room room, Mover mover) {
        Demand demand = layout.demands.get(mover.deployment());
        return demand != null
                && demand.redundant() > 0
                && layout.open.size() > 2
                && layout.spread().of(mover.deployment()).on(room) >= demand.placed() - 1;
    }

    /** What a node's replicas have taken since their start may be this one's, unless its deployment has that on both nodes. */
    private boolean hasHeapFor(Room room, Mover mover) {
        double grown = mover.from().member().occupancy().grownBytes();
        return grown == 0
                || room.host == null
                || room.host
                        .node()
                        .heap()
                        .filter(heap -> heap.spareBytes() < grown)
                        .isEmpty()
                || layout.spread().of(mover.deployment()).on(room) > 0;
    }

    /** A plain replica would keep a GPU node after the last replica that needs it has gone. */
    private static boolean wastesScarce(Room room, Mover mover) {
        return room.isRemovable
                && room.unusedScarceKinds(mover.shape()) > mover.from().unusedScarceKinds(mover.shape());
    }

    /** The platform chooses the zone of a new node, so any will do. */
    private boolean keepsSpread(Room room, Mover mover, Spread.Counts others) {
        return purpose == Purpose.NECESSITY || room.isNew() || others.inZoneOf(room) <= others.inZoneOf(mover.from());
    }

    /** The objection to the node that comes closest. If there is none, only the spread over zones kept the replica from it. */
    private Cause whyNoRoom(Mover mover, List<Room> rooms) {
        return rooms.stream()
                .filter(room -> room.roomFor(mover.shape()) >= 1)
                .map(room -> requireNonNullElse(objection(room, mover), Cause.NO_ROOM_IN_ZONE))
                .max(Comparator.comparingInt(OBJECTIONS::indexOf))
                .orElse(Cause.NO_ROOM);
    }

    /** Gives all room back. */
    void undo() {
        for (int i = moves.size() - 1; i >= 0; i--) {
            Move move = moves.get(i);
            Mover mover = move.mover();
            move.to().moveIn(mover.shape(), mover.cpu(), -1);
            layout.spread().add(mover.deployment(), move.to(), -1);
            layout.spread().add(mover.deployment(), mover.from(), 1);
        }
        moves.clear();
    }

    /** Keeps the rooms that it has used, and has the new nodes ordered. */
    void commit() {
        moves.forEach(move -> move.to().keepFor(new StayReason(Cause.FOR_RELOCATION)));
        bought.forEach(room -> layout.growth(requireNonNull(room.pool)).added.add(room));
    }

    /** The pool of each new node. */
    List<Pool> bought() {
        return bought.stream().map(room -> requireNonNull(room.pool)).toList();
    }

    /** Whether a replica goes to a node that has not joined. */
    boolean awaitsNode() {
        return moves.stream().anyMatch(move -> move.to().host == null);
    }

    Proposal proposal(Room from) {
        Map<DeploymentId, List<ProcessId>> destinations = new HashMap<>();
        for (Move move : moves) {
            DeploymentId deployment = move.mover().deployment();
            if (deployment != null && move.mover().from() == from && move.to().host != null) {
                destinations
                        .computeIfAbsent(deployment, first -> new ArrayList<>())
                        .add(move.to().host.process());
            }
        }
        return new Proposal(from, destinations);
    }
}
