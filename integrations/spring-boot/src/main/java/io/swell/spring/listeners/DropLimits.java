package io.swell.spring.listeners;

import java.time.Duration;

/**
 * The known limits at which RabbitMQ drops ready messages. It drops none that a consumer holds, so a low prefetch could lose what the
 * plain listener keeps. It is safe only far from these limits.
 *
 * @param length most ready messages; {@link Long#MAX_VALUE} for no limit
 * @param ttlMillis the shortest time to live; the same for none
 */
record DropLimits(long length, long ttlMillis) {

    /** A burst can fill a queue between two checks, so its limit must be so many times the application's prefetch. */
    private static final int ROOM = 4;

    boolean exist() {
        return length < Long.MAX_VALUE || ttlMillis < Long.MAX_VALUE;
    }

    /** Whether an ordinary backlog may reach them. */
    boolean areTight(int prefetch, Duration goal) {
        return length < (long) ROOM * prefetch || ttlMillis < 2 * goal.toMillis();
    }

    /** @param waitMillis of the ready messages, as far as it is known */
    boolean areNear(long ready, long waitMillis) {
        return ready > length / 2 || waitMillis > ttlMillis / 3;
    }
}
