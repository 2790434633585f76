package io.swell.controller.decision;

/**
 * Implements {@code upscale-delay} and {@code downscale-delay}: tracks how long more (or fewer) replicas than the target have been
 * wanted without a break. When the delay is over, the number wanted at that moment counts, not the first, highest or lowest one.
 *
 * @param direction 1 for more, -1 for fewer, 0 if the target is what is wanted
 * @param sinceMicros first decision of this direction; meaningless for 0
 */
record ScalingDelay(int direction, long sinceMicros) {

    static final ScalingDelay NONE = new ScalingDelay(0, 0);

    /** Instants are whole microseconds, so a deadline may come that much early. */
    private static final long TOLERANCE_MICROS = 1;

    /** Continues while the direction is the same, and starts over with another one. */
    ScalingDelay toward(int other, long nowMicros) {
        if (other == 0) {
            return NONE;
        }
        return other == direction ? this : new ScalingDelay(other, nowMicros);
    }

    /** Begins no earlier than at that time. */
    ScalingDelay notBefore(long micros) {
        return micros <= sinceMicros ? this : new ScalingDelay(direction, micros);
    }

    /** While missing reports leave a direction in doubt, a delay that has begun continues, and a new one does not begin. */
    ScalingDelay inDoubt(int other) {
        return other == direction ? this : NONE;
    }

    boolean isOver(long nowMicros, long delayMicros) {
        return lastedMicros(nowMicros) + TOLERANCE_MICROS >= delayMicros;
    }

    long lastedMicros(long nowMicros) {
        return direction == 0 ? 0 : nowMicros - sinceMicros;
    }

    /** The target after the delay. The way to zero has two steps with a delay each: first to one, then to zero. */
    static int targetFor(int wanted, int target) {
        return wanted < target && target != 1 ? Math.max(1, wanted) : wanted;
    }
}
