package io.swell.controller.nodes.planning;

import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.planning.Relocation.Purpose;
import java.util.List;
import java.util.function.Predicate;

/** Finds capacity for the replicas of a node that must go, on new nodes if the others have none. */
record Replacements(Layout layout, long now) {

    /**
     * A roll uses new nodes of its own pool, and waits for them even if they are overdue: other nodes would hide that the new ones do not
     * work. Only at {@code max-nodes} it takes any room, to free a place.
     */
    Relocation relocate(Room room, Pool pool) {
        Relocation relocation = new Relocation(layout, List.of(room), Purpose.NECESSITY);
        if (room.has(Trait.PROVES_NEW_NODES)) {
            relocation.onto(open(other -> other.pool == pool && other.mark == null));
            relocation.onto(layout.growth(pool).expected());
            relocation.onto(layout.growth(pool).doubtful);
            relocation.buy(List.of(pool));
            if (pool.isAtMaximum() && !pool.isShrinking()) {
                relocation.onto(layout.open);
            }
        } else {
            relocation.onto(open(other -> other.mark == null));
            layout.pools().forEach(each -> relocation.onto(layout.growth(each).expected()));
            relocation.buy(
                    layout.pools().stream().filter(each -> !each.hasRunOut(now)).toList());
            relocation.buy(layout.pools());
            relocation.onto(layout.open);
        }
        return relocation;
    }

    private List<Room> open(Predicate<Room> which) {
        return layout.open.stream().filter(which).toList();
    }

    static StayReason whyNoNode(Pool pool) {
        Cause atMaximum = pool.isShrinking() ? Cause.AT_MAXIMUM_FOR_NOW : Cause.AT_MAXIMUM;
        return new StayReason(pool.isAtMaximum() ? atMaximum : Cause.NO_NEW_NODE, pool.maximumInWords());
    }
}
