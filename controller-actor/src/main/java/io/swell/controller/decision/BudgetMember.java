package io.swell.controller.decision;

import io.swell.controller.decision.Decision.Overridden;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One deployment's part in a budget: the replicas it claims, and the replicas it is given. After a changed claim the
 * budget is shared again in the same cycle; until then the target stays.
 *
 * <p>A deployment that was given less than it claims gets the rest as soon as the budget allows, without another {@code upscale-delay}.
 */
final class BudgetMember {

    private static final int NEVER_CLAIMED = -1;

    private final String budget;
    private int wanted = NEVER_CLAIMED;
    private int minimum = NEVER_CLAIMED;

    /** Of the wanted replicas, those that are no idle actors. */
    private int needed;

    /** Whether it has use for one more, which its floor of actors may lack. */
    private boolean takesOneMore;

    private int room;
    private boolean minimumsFit = true;

    /** Whether it was given less than it claims. */
    private boolean isCut;

    private @Nullable Decision pending;

    BudgetMember(String budget) {
        this.budget = budget;
    }

    /** The replicas it claims; negative before its first decision. */
    int wanted() {
        return wanted;
    }

    int minimum() {
        return minimum;
    }

    /** What it claims in each round of the sharing. Idle actors get only what no deployment needs. */
    int[] rounds() {
        return new int[] {needed, wanted, takesOneMore ? wanted + 1 : wanted};
    }

    /** The most replicas that it was given. */
    int room() {
        return room;
    }

    boolean isWaiting() {
        return pending != null;
    }

    /**
     * Claims what was decided. A deployment that is paused or only recommends claims exactly its present size.
     *
     * @param least replicas it must have
     * @param mayAddIdle whether its floor may lack an actor
     * @param target replicas it has
     */
    Decision claim(Decision decided, int least, boolean mayAddIdle, int target) {
        boolean isFixed =
                decided.reason() == DecisionReason.PAUSED || decided.reason() == DecisionReason.RECOMMENDS_ONLY;
        int fewest = isFixed ? decided.target() : least;
        if (wanted != decided.target()
                || minimum != fewest
                || needed != decided.needed()
                || takesOneMore != mayAddIdle) {
            wanted = decided.target();
            minimum = fewest;
            needed = decided.needed();
            takesOneMore = mayAddIdle;
            pending = decided;
        }
        return cut(decided, target).between(target, target);
    }

    /** The decision; if the budget has no room for it, one with that reason that keeps the target. */
    Decision cut(Decision decided, int target) {
        return pending == null && room < wanted ? cut(decided, target, target) : decided;
    }

    /** Whether nothing has changed since the budget was shared last. */
    boolean has(int roomNow, boolean minimumsFitNow) {
        return pending == null && room == roomNow && minimumsFit == minimumsFitNow;
    }

    /**
     * The budget has been shared again.
     *
     * @param now makes a new decision, if the claim has not changed
     */
    Decision give(int roomNow, boolean minimumsFitNow, Supplier<Decision> now, int target) {
        Decision decided = pending == null ? now.get() : pending;
        boolean wasCut = isCut;
        pending = null;
        room = roomNow;
        minimumsFit = minimumsFitNow;
        isCut = room < wanted;
        int to = Math.min(wanted, room);
        if (isCut) {
            return cut(decided, target, to);
        }
        return wasCut && to > target
                ? override(DecisionReason.BUDGET_HAS_ROOM, target, to, decided)
                : decided.between(target, to);
    }

    private Decision cut(Decision decided, int from, int to) {
        return override(
                minimumsFit ? DecisionReason.CUT_BY_BUDGET : DecisionReason.MINIMUMS_BEYOND_BUDGET, from, to, decided);
    }

    private Decision override(DecisionReason reason, int from, int to, Decision decided) {
        return new Decision(from, to, reason, decided.basis(), new Overridden(decided, budget, 0));
    }
}
