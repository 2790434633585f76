package io.swell.controller.decision;

import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a deployment: the decision, and the state and time for the next evaluation. Only the decision is remembered
 * for operators.
 *
 * @param dueMicros when to decide again though nothing happens; {@link Long#MAX_VALUE} for never
 */
record Evaluation(Decision decision, Memory memory, long dueMicros) {

    /**
     * What the next decision continues from.
     *
     * @param replicas decided last; not the target where a budget has less room or the deployment only recommends
     * @param delay since when another number has been wanted
     * @param recentPeak null without {@code downscale-to-recent-peak}
     */
    record Memory(
            int replicas, ScalingDelay delay, @Nullable RecentPeak recentPeak) {}
}
