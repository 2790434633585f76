package io.swell.controller.fleet.hosts;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Arithmetic on monotonic microseconds that never overflows: the largest value means never. */
public final class Micros {

    /** Later than any instant. */
    public static final long NEVER = Long.MAX_VALUE;

    private Micros() {}

    public static long of(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration);
    }

    /** Adds a duration that is not negative. */
    public static long after(long now, long micros) {
        long sum = now + micros;
        return sum < now ? NEVER : sum;
    }
}
