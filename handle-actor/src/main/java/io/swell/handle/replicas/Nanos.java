package io.swell.handle.replicas;

import java.time.Duration;

/** Durations as nanoseconds that can be added to {@link System#nanoTime()} without overflow. */
public final class Nanos {

    /** About 146 years, which means never. */
    public static final long LONGEST = Long.MAX_VALUE / 2;

    private static final Duration LONGEST_DURATION = Duration.ofNanos(LONGEST);

    private Nanos() {}

    public static long of(Duration duration) {
        if (duration.compareTo(LONGEST_DURATION) >= 0) {
            return LONGEST;
        }
        return duration.isNegative() ? 0 : duration.toNanos();
    }
}
