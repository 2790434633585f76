package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.nodes.Relocation.Purpose;
import io.swell.controller.nodes.Retirements.Mark;
import io.swell.controller.nodes.StayReason.Cause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Empties nodes that must go, such as in a roll. Takes the nodes that are to be retired through their first two steps, during one
 * plan:
 *
 * <pre>
 * find room for its replicas, and order a node if there is none
 * close it once that room is there; the fleet replaces its replicas and lets their jobs finish
 * </pre>
 *
 * {@link Pool} then seals and removes it, like a node that is not needed. At most {@code max-retiring} nodes of a pool are in these steps.
 */
final class Replacements {

    private record Ready(Room room, Relocation relocation) {}

    private final Layout layout;
    private final Collection<Pool> pools;
    private final long now;
    private final List<Ready> ready = new ArrayList<>();
    private final Map<Pool, Integer> turns = new HashMap<>();

    Replacements(Layout layout, Collection<Pool> pools, long now) {
        this.layout = layout;
        this.pools = pools;
        this.now = now;
        pools.forEach(pool -> turns.put(pool, pool.config().maxRetiring() - pool.moving()));
    }

    /** How many more nodes of the pool may begin to move replicas. */
    int turns(Pool pool) {
        return turns.getOrDefault(pool, 0);
    }

    /** Takes room of the layout for the replicas of the nodes whose turn it is. */
    void findRoom() {
        for (Pool pool : pools) {
            for (HostState host : pool.retirements.isEmpty() ? List.<HostState>of() : pool.retirements.inTurn()) {
                Room room = layout.openRoomOf(host);
                Mark mark = requireNonNull(pool.retirements.of(host));
                if (room != null && mark.isBinding()) {
                    findRoom(room, pool, mark);
                }
            }
        }
    }

    private void findRoom(Room room, Pool pool, Mark mark) {
        if (pool.isRollingOut()) {
            mark.stays(new StayReason(Cause.AWAITS_ROLLOUT, pool.rollout()));
            return;
        }
        if (turns(pool) <= 0
                && (mark.reason == RetireReason.OUTDATED || room.member().serves())) {
            mark.stays(new StayReason(Cause.AWAITS_TURN));
            return;
        }
        Relocation relocation = relocate(room, pool, mark.reason);
        if (!relocation.isDone() && mark.reason != RetireReason.ABOVE_MAX) {
            relocation.undo();
            mark.stays(relocation.obstacle().orElseGet(() -> whyNoNode(pool)));
            return;
        }
        relocation.commit();
        layout.open.remove(room);
        turns.merge(pool, -1, Integer::sum);
        mark.stays(new StayReason(Cause.AWAITS_REPLACEMENT));
        if (!relocation.awaitsNode()) {
            ready.add(new Ready(room, relocation));
        }
    }

    /**
     * A roll uses new nodes of its own pool, and waits for them even if they are overdue: other nodes would hide that the new ones do not
     * work. Only at {@code max-nodes} it takes any room, to free a place.
     */
    private Relocation relocate(Room room, Pool pool, RetireReason reason) {
        Relocation relocation = new Relocation(layout, List.of(room), Purpose.NECESSITY);
        if (reason == RetireReason.OUTDATED) {
            relocation.onto(open(other -> other.pool == pool && other.mark == null));
            relocation.onto(layout.growth(pool).expected());
            relocation.onto(layout.growth(pool).doubtful);
            relocation.buy(List.of(pool));
            if (pool.isAtMaximum() && !pool.isShrinking()) {
                relocation.onto(layout.open);
            }
        } else {
            relocation.onto(open(other -> other.mark == null));
            pools.forEach(each -> relocation.onto(layout.growth(each).expected()));
            relocation.buy(pools.stream().filter(each -> !each.hasRunOut(now)).toList());
            relocation.buy(pools);
            relocation.onto(layout.open);
        }
        return relocation;
    }

    private List<Room> open(Predicate<Room> which) {
        return layout.open.stream().filter(which).toList();
    }

    private static StayReason whyNoNode(Pool pool) {
        Cause atMaximum = pool.isShrinking() ? Cause.AT_MAXIMUM_FOR_NOW : Cause.AT_MAXIMUM;
        return new StayReason(pool.isAtMaximum() ? atMaximum : Cause.NO_NEW_NODE, pool.maximumInWords());
    }

    /** Has a node of an exchange closed in this plan, if it is its turn. Returns whether it is. */
    boolean offer(Room room, Relocation relocation) {
        Pool pool = requireNonNull(room.pool);
        if (turns(pool) <= 0 || !pool.mayClose()) {
            return false;
        }
        turns.merge(pool, -1, Integer::sum);
        ready.add(new Ready(room, relocation));
        layout.open.remove(room);
        return true;
    }

    /** Closes the nodes whose replacements are there. To be called after spare room and minimums are planned. */
    void close(List<NodeCommand> commands) {
        for (Ready each : ready) {
            Pool pool = requireNonNull(each.room().pool);
            RetireReason reason = requireNonNull(each.room().mark).reason;
            boolean keepsReserve = reason == RetireReason.OUTDATED || reason == RetireReason.DRAINED;
            if (pool.mayClose() && !(keepsReserve && layout.growth(pool).awaitsReserve(!pool.isAtMaximum()))) {
                commands.add(new NodeCommand.Close(
                        each.room().member().process(),
                        each.relocation().destinations(each.room()),
                        reason == RetireReason.ABOVE_MAX));
            }
        }
    }
}
