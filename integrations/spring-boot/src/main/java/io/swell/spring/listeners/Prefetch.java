package io.swell.spring.listeners;

import io.swell.spring.listeners.BrokerAdapter.PrefetchSetting;
import java.time.Duration;

/**
 * Chooses how many messages a consumer holds, from the time that jobs take. Held messages are out of reach for new replicas, but
 * with only one, a short job waits for a round trip to the broker. A change restarts the containers, so only a large one is made.
 * Thread-safe.
 */
final class Prefetch {

    /** Work that a consumer should hold, in seconds: many round trips, and little beside the start of a replica. */
    private static final double AIM = 0.25;

    /** Work at which the prefetch is lowered, in seconds. */
    private static final double TOO_MUCH = 5;

    private static final int SMALLEST_RISE = 8;

    /** The mean is that of about so many messages, so that a rare long job is remembered. */
    private static final int MEMORY = 1_000;

    /** The first jobs of a JVM are slow. The mean counts after so many messages, or after {@link #TOO_MUCH} work. */
    private static final int ENOUGH = 100;

    private final PrefetchSetting setting;
    private int current;
    private long messages;
    private double meanSeconds;

    Prefetch(PrefetchSetting setting) {
        this.setting = setting;
        this.current = setting.isFixed() ? setting.value() : 1;
    }

    synchronized void ended(int count, long nanos) {
        if (count > 0) {
            messages = Math.min(MEMORY, messages) + count;
            meanSeconds += (nanos / 1e9 - count * meanSeconds) / messages;
        }
    }

    synchronized int choose() {
        if (!setting.isFixed() && isMeasured()) {
            int wanted = (int) Math.max(1, Math.min(setting.value(), AIM / meanSeconds));
            if (wanted >= SMALLEST_RISE * current || current * meanSeconds > TOO_MUCH) {
                current = wanted;
            }
        }
        return current;
    }

    /** How long a consumer needs for the messages that it may hold; zero while that is not known. */
    synchronized Duration held() {
        return isMeasured() ? Duration.ofMillis(Math.round(current * meanSeconds * 1_000)) : Duration.ZERO;
    }

    private boolean isMeasured() {
        return messages >= ENOUGH || messages * meanSeconds > TOO_MUCH;
    }
}
