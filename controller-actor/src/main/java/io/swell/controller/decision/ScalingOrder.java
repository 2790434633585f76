package io.swell.controller.decision;

/**
 * An operator's override, which sets the number of replicas in place of the policy.
 *
 * @param kind whether scaling is paused or a number is set
 * @param replicas the number while the order holds
 * @param untilMillis when it ends, in milliseconds since 1970; {@link #UNLIMITED} for not by itself
 */
public record ScalingOrder(Kind kind, int replicas, long untilMillis) {

    public static final long UNLIMITED = Long.MAX_VALUE;

    /** What the operator ordered. */
    public enum Kind {
        /** The target stays. */
        PAUSE,
        /** The target is a number. */
        SCALE
    }

    /** Checks the number. */
    public ScalingOrder {
        if (replicas < 0) {
            throw new IllegalArgumentException("replicas must not be negative, was: " + replicas);
        }
    }

    DecisionReason reason() {
        return kind == Kind.PAUSE ? DecisionReason.PAUSED : DecisionReason.SCALED_BY_HAND;
    }
}
