package io.swell.controller.autoscaling.tracking;

import io.swell.controller.autoscaling.tracking.ScalingRules.Select;
import io.swell.controller.autoscaling.tracking.ScalingRules.Step;
import io.swell.controller.autoscaling.tracking.ScalingRules.Unit;
import io.swell.controller.load.WholeReplicas;
import java.util.List;

/**
 * Limits how fast replicas are added and removed. A step counts from the replicas at the beginning of its period:
 *
 * <pre>
 * base = current - added in the period + removed in the period
 * up   : base + value, or ceil(base × (1 + value / 100)); never below current
 * down : base - value, or floor(base × (1 - value / 100)); never above current
 * </pre>
 *
 * {@link Integer#MAX_VALUE} as a step means no limit.
 */
final class RateLimit {

    private RateLimit() {}

    /** The most replicas there may be. */
    static int up(long nowMicros, int current, ScalingRules rules, ChangeLog added, ChangeLog removed) {
        if (rules.select() == Select.DISABLED) {
            return current;
        }
        long limit = rules.select() == Select.MAX ? Long.MIN_VALUE : Long.MAX_VALUE;
        List<Step> steps = rules.steps();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            long base = base(nowMicros, current, step, added, removed);
            long most = step.unit() == Unit.REPLICAS
                    ? base + step.value()
                    : WholeReplicas.up(base * (1 + step.value() / 100.0));
            limit = rules.select() == Select.MAX ? Math.max(limit, most) : Math.min(limit, most);
        }
        return Math.clamp(limit, current, Integer.MAX_VALUE);
    }

    /** The fewest replicas there may be. */
    static int down(long nowMicros, int current, ScalingRules rules, ChangeLog added, ChangeLog removed) {
        if (rules.select() == Select.DISABLED) {
            return current;
        }
        long limit = rules.select() == Select.MAX ? Long.MAX_VALUE : Long.MIN_VALUE;
        List<Step> steps = rules.steps();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            long base = base(nowMicros, current, step, added, removed);
            long least = step.unit() == Unit.REPLICAS
                    ? base - step.value()
                    : WholeReplicas.down(base * (1 - step.value() / 100.0));
            limit = rules.select() == Select.MAX ? Math.min(limit, least) : Math.max(limit, least);
        }
        return (int) Math.min(Math.max(limit, 0), current);
    }

    private static long base(long nowMicros, int current, Step step, ChangeLog added, ChangeLog removed) {
        return (long) current
                - added.within(step.periodMicros(), nowMicros)
                + removed.within(step.periodMicros(), nowMicros);
    }
}
