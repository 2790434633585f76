package io.swell.controller.autoscaling;

/**
 * A policy with a memory: it follows one deployment's load over time. No scaling factors and delays are applied to its
 * answer, except for {@code downscale-to-zero-delay}; bounds and missing reports are handled as for every policy.
 *
 * <p>Each deployment has its own instance. Its memory is lost when the controller fails over, unless it is a {@link
 * RememberingPolicy} too; a new instance starts with the present target.
 */
public interface WatchingPolicy extends AutoscalingPolicy {

    /**
     * Takes in the present load. Called once before each decision, in order of time; two calls may be microseconds or
     * hours apart.
     *
     * @param context valid during this call only
     */
    void watch(AutoscalingContext context);

    /**
     * Returns the desired replicas for the load that was watched last. If {@link AutoscalingContext#assumedChange()} is
     * not 0: for a load that differs by so much.
     */
    @Override
    double desiredReplicas(AutoscalingContext context);

    /**
     * When {@link #watch} must be called again though nothing happens; {@link Long#MAX_VALUE} for never. Read after
     * each {@link #watch}.
     */
    long dueMicros();

    /** The numbers behind its answer, as part of a sentence; empty for nothing to add. */
    String followed();

    /** Whether it is also asked while requests wait and no replica runs, to start more at once. Read after each {@link #watch}. */
    default boolean sizesColdStart() {
        return false;
    }
}
