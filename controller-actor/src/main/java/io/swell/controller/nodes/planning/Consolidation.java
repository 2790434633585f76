package io.swell.controller.nodes.planning;

import static java.util.Objects.requireNonNull;

import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.Retirements;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.planning.Relocation.Proposal;
import io.swell.controller.nodes.planning.Relocation.Purpose;
import io.swell.controller.nodes.planning.Room.Shape;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds nodes that can be removed, because their replicas fit on the other nodes. Empty nodes come first, then the dearest, then those
 * that are easiest to empty. Every other node gets a reason why it stays.
 */
public final class Consolidation {

    private static final Comparator<Room> FIRST_TO_GO = Comparator.comparing(Room::serves)
            .thenComparingDouble(room -> -room.pricePerHour())
            .thenComparing(Room::member, Retirements.CHEAPEST_TO_EMPTY);

    private final Layout layout;
    private final Map<Pool, List<Proposal>> surplus = new HashMap<>();
    private final Map<ProcessId, StayReason> reasons = new HashMap<>();
    /** Open nodes that stay so far, and on which some replica fits. */
    private final List<Room> destinations = new ArrayList<>();

    /** Takes room of the layout for the replicas that would move. */
    public Consolidation(Layout layout) {
        this.layout = layout;
        List<Shape> shapes = List.copyOf(layout.shapesInUse());
        Map<Pool, Integer> left = new HashMap<>();
        for (Room room : layout.open) {
            if (room.mark == null && shapes.stream().anyMatch(shape -> room.roomFor(shape) >= 1)) {
                destinations.add(room);
            }
            if (room.pool != null && room.isOwned()) {
                left.merge(room.pool, 1, Integer::sum);
            }
        }
        for (Room room : layout.open.stream()
                .filter(each -> each.pool != null && !each.has(Trait.ONLY_SAVES))
                .sorted(FIRST_TO_GO)
                .toList()) {
            Pool pool = requireNonNull(room.pool);
            pool.whyKeeps(room.member(), left.getOrDefault(pool, 0))
                    .or(room::neededFor)
                    .or(() -> empty(room, pool))
                    .ifPresentOrElse(why -> reasons.put(room.process(), why), () -> left.merge(pool, -1, Integer::sum));
        }
    }

    /** In the order in which they should go. */
    List<Proposal> surplus(Pool pool) {
        return surplus.getOrDefault(pool, List.of());
    }

    /** Why an open node of a pool stays; empty if it is surplus. */
    public Optional<StayReason> whyStays(ProcessId host) {
        return Optional.ofNullable(reasons.get(host));
    }

    /**
     * Nodes that the pool's replicas and its spare room need.
     *
     * @param countsMoves whether nodes that must first be emptied count as gone. Swell empties none for another autoscaler, which would then
     *     see no reason to add the node that a pending replica waits for
     */
    public int nodesWanted(Pool pool, boolean countsMoves) {
        Layout.Growth growth = layout.growth(pool);
        long staying = pool.hosts().stream()
                        .filter(host -> !host.reachable() && host.serves())
                        .count()
                + layout.openRoomsOf(pool).count()
                + Math.max(0, pool.machines.presumed() - pool.machines.unlisted())
                - surplus(pool).stream()
                        .filter(node -> countsMoves || !node.room().member().serves())
                        .count();
        return (int) staying
                + growth.coming.size()
                + growth.doubtful.size()
                - growth.unneededOrders()
                + growth.added.size()
                + growth.denied.size();
    }

    /** Whether replicas are about to move. */
    boolean moves() {
        return surplus.values().stream()
                .flatMap(List::stream)
                .anyMatch(node -> !node.destinations().isEmpty());
    }

    /** Returns why the node cannot be emptied; nothing if it was. */
    private Optional<StayReason> empty(Room from, Pool pool) {
        if (!pool.mayEmpty(from.member())) {
            return Optional.of(new StayReason(Cause.MOVES_ARE_OFF));
        }
        Relocation relocation = new Relocation(layout, List.of(from), Purpose.SAVING);
        Optional<StayReason> obstacle = relocation.allOnto(destinations);
        if (obstacle.isEmpty()) {
            relocation.commit();
            destinations.remove(from);
            surplus.computeIfAbsent(pool, first -> new ArrayList<>()).add(relocation.proposal(from));
        }
        return obstacle;
    }
}
