package io.swell.controller.nodes.machines;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Converts durations to microseconds, and microseconds to text. */
public final class Times {

    public static final long SECOND = 1_000_000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;

    private Times() {}

    public static long micros(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration);
    }

    public static String words(long micros) {
        long seconds = Math.max(0, Math.round((double) micros / SECOND));
        return seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    }

    /** The first pause, doubled for each further failure. */
    public static long pause(int failures, long firstMicros, long longestMicros) {
        return (long) Math.min((double) longestMicros, firstMicros * Math.pow(2, failures - 1));
    }
}
