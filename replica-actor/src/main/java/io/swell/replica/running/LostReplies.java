package io.swell.replica.running;

import java.time.Duration;

/**
 * Tells a request whose reply is probably lost from one that is slow. Nothing announces the loss: an actor that restarts just forgets
 * its {@code replyTo}. As in TCP's loss detection (RFC 8985), the evidence is that the request is overdue while a later one has succeeded.
 * A dependency that is slow for all requests gives no such evidence, so the slots go on protecting it.
 *
 * <p>One thread only; times are {@link System#nanoTime()}.
 */
final class LostReplies {

    /** Any request may be delayed for so long, for example by garbage collection. */
    private static final long SHORTEST_NANOS = Duration.ofMillis(250).toNanos();

    private static final int TIMES_THE_LONGEST = 3;

    /** A slow answer is half forgotten after this many times its duration, counted as at least a second. */
    private static final int HALF_LIFE_IN_DURATIONS = 10;

    /** If more requests are overdue, they are more likely a slow kind of request that has not been answered yet. */
    private static final int SUCCESSES_PER_LOSS = 4;

    private long longestNanos;
    private long longestEndedNanos;

    /** When the latest request began that has succeeded. */
    private long overtakerNanos;

    private int credit;
    private boolean hasSucceeded;
    private int probes;

    /**
     * @param slots of the replica: one restart can lose the requests of all
     * @param allowedProbes until the next success
     */
    void succeeded(long begunNanos, long nowNanos, int slots, int allowedProbes) {
        long took = nowNanos - begunNanos;
        if (took > SHORTEST_NANOS / TIMES_THE_LONGEST && took > recentLongest(nowNanos)) {
            longestNanos = took;
            longestEndedNanos = nowNanos;
        }
        if (!hasSucceeded || begunNanos - overtakerNanos > 0) {
            overtakerNanos = begunNanos;
        }
        credit = (int) Math.min(credit + 1, (long) SUCCESSES_PER_LOSS * slots);
        hasSucceeded = true;
        probes = allowedProbes;
    }

    /** Whether the request has run much longer than any that succeeded lately. */
    boolean isOverdue(long begunNanos, long nowNanos) {
        return hasSucceeded
                && nowNanos - begunNanos > Math.max(SHORTEST_NANOS, TIMES_THE_LONGEST * recentLongest(nowNanos));
    }

    boolean isOvertaken(long begunNanos) {
        return hasSucceeded && overtakerNanos - begunNanos > 0;
    }

    /** Whether enough requests have succeeded to count one more as lost while its caller still waits. */
    boolean takeCredit() {
        boolean isEnough = credit >= SUCCESSES_PER_LOSS;
        credit -= isEnough ? SUCCESSES_PER_LOSS : 0;
        return isEnough;
    }

    /** If overdue requests have all slots, none can be overtaken. A slot is then freed without evidence, as often as the latest success allows. */
    boolean takeProbe() {
        boolean isAllowed = probes > 0;
        probes -= isAllowed ? 1 : 0;
        return isAllowed;
    }

    private long recentLongest(long nowNanos) {
        double halfLife = HALF_LIFE_IN_DURATIONS * Math.max(1e9, (double) longestNanos);
        return (long) (longestNanos * Math.pow(0.5, Math.max(0, nowNanos - longestEndedNanos) / halfLife));
    }
}
