package io.swell.controller.nodes.machines;

import java.util.Optional;

/**
 * Slows down a pool's launches after a node has failed to start: one node at a time, with growing pauses. If the provider only had no
 * node, trying costs nothing: there is no pause, but other pools come first for a while.
 */
public final class OrderBackoff {

    /** With these, a cause that lasts gets ten attempts in its first hour. */
    private static final long FIRST_PAUSE_MICROS = 10 * Times.SECOND;

    private static final long LONGEST_PAUSE_MICROS = 15 * Times.MINUTE;

    private int failures;
    private Optional<String> cause = Optional.empty();
    private long untilMicros = Long.MIN_VALUE;
    private int shortages;
    private long ranOutMicros = Long.MIN_VALUE;
    private long runOutUntilMicros = Long.MIN_VALUE;

    /**
     * The provider does not fill an order, or only some of its nodes join. To be called for as long as that lasts.
     *
     * @param startMicros of a node; the shortage is remembered for three starts, and twice as long each time it is found again
     */
    void ranOut(long startMicros, long now) {
        if (now > ranOutMicros + FIRST_PAUSE_MICROS) {
            shortages = now < ranOutMicros + Times.HOUR ? shortages + 1 : 1;
        }
        ranOutMicros = now;
        runOutUntilMicros = now + Times.pause(shortages, 3 * startMicros, LONGEST_PAUSE_MICROS);
    }

    boolean hasRunOut(long now) {
        return now < runOutUntilMicros;
    }

    /** The next nodes will differ from those that failed. */
    void forget() {
        failures = 0;
        joined();
    }

    /** Failures during a pause belong to the attempt before it. */
    void failed(String why, long now) {
        if (!isPaused(now)) {
            failures++;
            cause = Optional.of(why);
            untilMicros = now + Times.pause(failures, FIRST_PAUSE_MICROS, LONGEST_PAUSE_MICROS);
        }
    }

    /** A failure that another attempt will hardly mend. */
    void halt(String why, long now) {
        failures++;
        cause = Optional.of(why);
        untilMicros = now + LONGEST_PAUSE_MICROS;
    }

    /** A node has joined. Its failures still count, until it has {@link #proved} itself. */
    void joined() {
        cause = Optional.empty();
        untilMicros = Long.MIN_VALUE;
        runOutUntilMicros = Long.MIN_VALUE;
    }

    /** A node has stayed. */
    void proved() {
        failures = cause.isEmpty() ? 0 : failures;
    }

    boolean isPaused(long now) {
        return now < untilMicros;
    }

    /** Whether the last attempt failed, and not so long ago that the cause may well be gone. */
    boolean isCautious(long now) {
        return cause.isPresent() && now < untilMicros + Times.HOUR;
    }

    /** Empty unless it is cautious. */
    public String trouble(long now) {
        String next =
                isPaused(now) ? "next attempt in " + Times.words(untilMicros - now) : "requesting one node at a time";
        return isCautious(now) ? cause.orElseThrow() + "; " + next : "";
    }
}
