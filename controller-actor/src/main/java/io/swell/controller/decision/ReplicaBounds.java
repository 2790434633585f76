package io.swell.controller.decision;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.input.OrderLimits;

/**
 * The fewest and the most replicas a deployment may have. A number above {@link OrderLimits#MOST_REPLICAS} in the
 * configuration counts as that, so that a typing mistake does not use up the controller's memory.
 *
 * @param lowerBy name of the schedule window that set the lower bound; empty for {@code min-replicas}
 * @param upper not below {@code lower}
 * @param upperBy name of the schedule window that set the upper bound; empty for {@code max-replicas}
 * @param untilMillis when the schedule may change them, in milliseconds since 1970; {@link Long#MAX_VALUE} for never
 */
record ReplicaBounds(int lower, String lowerBy, int upper, String upperBy, long untilMillis) {

    ReplicaBounds {
        lower = Math.min(lower, OrderLimits.MOST_REPLICAS);
        upper = Math.min(upper, OrderLimits.MOST_REPLICAS);
    }

    static ReplicaBounds of(AutoscalingConfig config) {
        return new ReplicaBounds(config.minReplicas(), "", config.maxReplicas(), "", Long.MAX_VALUE);
    }

    int clamp(int replicas) {
        return Math.max(lower, Math.min(upper, replicas));
    }

    /** Name of the schedule window that set the bound which decided; empty for none. */
    String scheduleOf(DecisionReason reason, boolean isFewer) {
        if (reason == DecisionReason.OUT_OF_BOUNDS) {
            return isFewer ? upperBy : lowerBy;
        }
        return reason == DecisionReason.AT_MAXIMUM ? upperBy : reason == DecisionReason.AT_MINIMUM ? lowerBy : "";
    }
}
