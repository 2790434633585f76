package io.swell.shared.input;

import java.time.Duration;
import java.util.OptionalLong;

/** Limits how often a failure is logged, since it may happen thousands of times per second. Not thread-safe. */
public final class TraceLimit {

    static final Duration INTERVAL = Duration.ofSeconds(10);

    private boolean hasLogged;
    private long loggedNanos;
    private long leftOut;

    /** The number of failures left out since the last trace; empty if this one must be left out too. */
    public OptionalLong next(long nowNanos) {
        if (hasLogged && nowNanos - loggedNanos < INTERVAL.toNanos()) {
            leftOut++;
            return OptionalLong.empty();
        }
        OptionalLong before = OptionalLong.of(leftOut);
        hasLogged = true;
        loggedNanos = nowNanos;
        leftOut = 0;
        return before;
    }
}
