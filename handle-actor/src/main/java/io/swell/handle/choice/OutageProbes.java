package io.swell.handle.choice;

/**
 * Holds a backlog while all actors throw, as when a service that they call is down. Single messages probe the actors instead.
 *
 * <p>A run of invalid messages looks the same, and so does a failure that never ends. So the probes come ever more often, and after half a
 * minute nothing is held: an outage of 5 s costs about 20 messages, and 1,000 invalid ones are gone after about 25 s. Thread-safe.
 */
final class OutageProbes {

    private static final double FIRST_PAUSE_NANOS = 500e6;

    /** The pause between two probes halves in this time. */
    private static final double HALF_LIFE_NANOS = 3e9;

    /** The length of a hold. Without a probe for so long, the next failures are a new outage. */
    private static final long LONGEST_NANOS = 30_000_000_000L;

    /** A probe that lasts this much longer than twice the latest failure is probably at work, and need not be awaited. */
    private static final long SLACK_NANOS = 20_000_000;

    private volatile boolean isUnderWay;
    private long sinceNanos;
    private long probedNanos;
    private boolean hasProbeFailed;
    private long failureNanos;

    synchronized boolean allowsProbe(long now) {
        double pause = FIRST_PAUSE_NANOS * Math.pow(0.5, (now - sinceNanos) / HALF_LIFE_NANOS);
        return !holds(now) || now - probedNanos >= (hasProbeFailed ? pause : 2.0 * failureNanos + SLACK_NANOS);
    }

    /** Whether it has gone on for so long that messages may travel in runs again. */
    synchronized boolean isLasting(long now) {
        return isUnderWay && !holds(now) && now - probedNanos < LONGEST_NANOS;
    }

    private boolean holds(long now) {
        return isUnderWay && now - sinceNanos < LONGEST_NANOS;
    }

    synchronized void probed(long now) {
        sinceNanos = isUnderWay && now - probedNanos < LONGEST_NANOS ? sinceNanos : now;
        probedNanos = now;
        hasProbeFailed = false;
        isUnderWay = true;
    }

    synchronized void failed(long tookNanos) {
        hasProbeFailed = true;
        failureNanos = tookNanos;
    }

    void answered() {
        if (isUnderWay) {
            isUnderWay = false;
        }
    }
}
