package io.swell.controller.nodes;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Converts durations to microseconds, and microseconds to text. */
final class Times {

    static final long SECOND = 1_000_000;
    static final long MINUTE = 60 * SECOND;
    static final long HOUR = 60 * MINUTE;

    private Times() {}

    static long micros(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration);
    }

    static String words(long micros) {
        long seconds = Math.max(0, Math.round((double) micros / SECOND));
        return seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    }

    /** The first pause, doubled for each further failure. */
    static long pause(int failures, long firstMicros, long longestMicros) {
        return (long) Math.min((double) longestMicros, firstMicros * Math.pow(2, failures - 1));
    }
}
