package io.swell.worker;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Computes how long a failed job waits before it runs again. It doubles with each attempt. Up to a quarter is taken off at random, so
 * that jobs that failed together do not return together.
 *
 * @param first after the first attempt; positive
 * @param longest after any attempt; at least {@code first} and at most a year
 */
public record Backoff(Duration first, Duration longest) {

    private static final Duration YEAR = Duration.ofDays(365);
    private static final double JITTER = 0.25;

    /** 15 s, 30 s, 1 min and so on, up to an hour. */
    public static final Backoff DEFAULT = new Backoff(Duration.ofSeconds(15), Duration.ofHours(1));

    public Backoff {
        if (first.compareTo(Duration.ZERO) <= 0 || longest.compareTo(first) < 0 || longest.compareTo(YEAR) > 0) {
            throw new IllegalArgumentException(
                    "a backoff needs 0 < first <= longest <= 365 days, was: first " + first + ", longest " + longest);
        }
    }

    /** The delay after an attempt has failed. The first attempt is 1. */
    public Duration after(long attempt) {
        return after(attempt, ThreadLocalRandom.current());
    }

    Duration after(long attempt, RandomGenerator random) {
        double doubled = first.toNanos() * Math.pow(2, (double) (Math.max(1, attempt) - 1));
        double capped = Math.min(doubled, (double) longest.toNanos());
        return Duration.ofNanos((long) (capped * (1 - JITTER * random.nextDouble())));
    }
}
