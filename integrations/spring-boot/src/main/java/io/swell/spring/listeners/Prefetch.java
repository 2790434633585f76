package io.swell.spring.listeners;

import io.swell.spring.listeners.BrokerAdapter.PrefetchSetting;
import java.time.Duration;
import java.util.Optional;

/**
 * Chooses how many messages a consumer holds, from the time that jobs take. Held messages are out of reach for new replicas, but
 * with only one, a short job waits for a round trip to the broker. A change replaces the containers, so only a large one is made.
 * Thread-safe.
 */
final class Prefetch {

    /** Work that a consumer should hold, in seconds: many round trips, and little beside the start of a replica. */
    private static final double AIM = 1;

    /** Work at which the prefetch is lowered, in seconds. */
    private static final double TOO_MUCH = 10;

    /** A factor. So a prefetch of 1 rises only if jobs take less than about 125 ms. */
    private static final int SMALLEST_RISE = 8;

    /** The mean is that of about so many messages, so that a rare long job is remembered. */
    private static final int MEMORY = 1_000;

    /** The first jobs of a JVM are slow. The mean counts after so many messages, or after {@link #ENOUGH_SECONDS} of work. */
    private static final int ENOUGH = 100;

    private static final double ENOUGH_SECONDS = 5;

    private final PrefetchSetting setting;

    /** Of {@link #AIM} and {@link #TOO_MUCH}. */
    private final double share;

    private int current;
    private long messages;
    private double meanSeconds;

    private int least = 1;

    /** @param longestHold the goal for waits, if held messages may be overtaken */
    Prefetch(PrefetchSetting setting, Optional<Duration> longestHold) {
        this.share = longestHold
                .map(goal -> Math.min(1, goal.toMillis() / 1e3 / TOO_MUCH))
                .orElse(1.0);
        this.setting = setting;
        this.current = setting.isFixed() ? setting.value() : 1;
    }

    PrefetchSetting setting() {
        return setting;
    }

    synchronized void ended(int count, long nanos) {
        if (count > 0) {
            messages = Math.min(MEMORY, messages) + count;
            meanSeconds += (nanos / 1e9 - count * meanSeconds) / messages;
        }
    }

    /** Keeps it at this value or above, up to the application's, until the next call. */
    synchronized void atLeast(int value) {
        least = Math.min(setting.value(), value);
    }

    synchronized int choose() {
        if (!setting.isFixed() && isMeasured()) {
            double wanted = share * AIM / meanSeconds;
            if (wanted >= (double) SMALLEST_RISE * current || current * meanSeconds > share * TOO_MUCH) {
                current = (int) Math.max(1, Math.min(setting.value(), wanted));
            }
        }
        return Math.max(current, least);
    }

    /** How long a consumer needs for the messages that it may hold; zero while that is not known. */
    synchronized Duration held() {
        return timeFor(Math.max(current, least)).orElse(Duration.ZERO);
    }

    /** How long a consumer needs for so many messages, if that is known. */
    synchronized Optional<Duration> timeFor(long count) {
        return isMeasured()
                ? Optional.of(Duration.ofMillis(Math.round(count * meanSeconds * 1_000)))
                : Optional.empty();
    }

    /** Whether so many messages are known to take only seconds, or are just the one that runs. */
    synchronized boolean isLittle(int count) {
        return count == 1 || (isMeasured() && count * meanSeconds <= TOO_MUCH);
    }

    private boolean isMeasured() {
        return messages >= ENOUGH || messages * meanSeconds > ENOUGH_SECONDS;
    }
}
