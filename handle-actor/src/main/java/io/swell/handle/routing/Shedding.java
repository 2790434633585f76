package io.swell.handle.routing;

import io.swell.handle.replicas.Nanos;

/**
 * Keeps answers timely while more messages with a timeout arrive than the actors can take. Each would else begin just before its timeout,
 * when its sender is about to give up. Their order forbids serving the newest first, so the oldest are dropped at half their time.
 *
 * <p>That begins only when a message has expired, so a burst that is served in time loses nothing.
 */
final class Shedding {

    static final String WHY = "the deployment is overloaded, so it was dropped early for messages with more time left";

    private final long timeoutNanos;
    private boolean isOn;
    private long expiredNanos;

    Shedding(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** A waiting message has expired, or was dropped. */
    void expired(long now) {
        isOn = true;
        expiredNanos = now;
    }

    /** No message waits. */
    void caughtUp() {
        isOn = false;
    }

    /** Not if no younger message would gain by it, or if the replicas will soon have served all, as after an outage. */
    boolean drops(long oldestNanos, long newestNanos, OngoingRequests ongoing, long now) {
        long half = timeoutNanos / 2;
        return isOn
                && now - expiredNanos < timeoutNanos
                && now - oldestNanos > half
                && now - newestNanos < half
                && ongoing.replicas()
                        .timeFor(ongoing.waiting())
                        .filter(needed -> Nanos.of(needed) > half)
                        .isPresent();
    }
}
