package io.swell.controller.autoscaling.adaptive;

/**
 * Smooths the number of replicas, so that it does not flap up and down. It rises at once. It falls if the last rise was five minutes
 * ago, or if the last reversal was ten minutes ago: a first sudden burst is released soon, a second one is kept.
 */
final class SteadyTarget {

    /** Two changes of opposite direction within this time are a reversal. */
    static final double REVERSAL_SECONDS = 300;

    /** Leaves room for ten reversals an hour, half of them rises. */
    private static final double BETWEEN_REVERSALS_SECONDS = 600;

    private static final double LONG_AGO = -1e6;

    private int replicas;
    private int direction;
    private double movedAt = LONG_AGO;
    private double reversedAt = LONG_AGO;

    SteadyTarget(int replicas) {
        this.replicas = replicas;
    }

    int move(int wanted, double now) {
        int next = Integer.signum(wanted - replicas);
        boolean reverses = next == -direction && now - movedAt <= REVERSAL_SECONDS;
        if (next == 0 || (next < 0 && reverses && now - reversedAt < BETWEEN_REVERSALS_SECONDS)) {
            return replicas;
        }
        if (reverses) {
            reversedAt = now;
        }
        direction = next;
        movedAt = now;
        replicas = wanted;
        return replicas;
    }

    /** Continues from a number that something else chose at an unknown time: it does not fall for five minutes. */
    void continueFrom(int actual, double now) {
        replicas = actual;
        direction = 1;
        movedAt = now;
        reversedAt = now;
    }
}
