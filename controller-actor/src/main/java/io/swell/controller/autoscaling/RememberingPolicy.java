package io.swell.controller.autoscaling;

import io.swell.shared.config.AutoscalingConfig;
import org.jspecify.annotations.Nullable;

/**
 * A policy whose memory survives a fail-over of the controller. Its state is saved in the cluster and passed to
 * the policy of the next controller before that one is called otherwise. Changes since the last {@link #state()} are
 * lost.
 */
public interface RememberingPolicy extends AutoscalingPolicy {

    /** Longer states are not saved: {@value} bytes. */
    int MOST_BYTES = 4_096;

    /**
     * Returns what another instance needs to continue from here. Called ten seconds after a decision, and not again
     * before the next one.
     *
     * @return null if nothing has changed since the last call
     */
    byte @Nullable [] state();

    /**
     * Whether a saved state is of use under the present settings. If not, it is not restored, and the log says so.
     *
     * @param slots requests one replica serves at once
     */
    default boolean fits(byte[] state, AutoscalingConfig config, int slots) {
        return true;
    }

    /**
     * Continues from the state of another instance of this class, which may be of another version. If this throws an
     * exception, a new instance without a state replaces this one.
     */
    void restore(byte[] state);
}
