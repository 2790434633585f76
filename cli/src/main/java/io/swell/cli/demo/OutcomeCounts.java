package io.swell.cli.demo;

import io.swell.node.demo.DemoMessage;

/**
 * Requests of one or several drivers by outcome.
 *
 * @param sent requests begun
 * @param completed answered by the handler
 * @param rejected refused because a queue was full
 * @param expired timed out
 * @param failed ended in any other way
 */
public record OutcomeCounts(long sent, long completed, long rejected, long expired, long failed)
        implements DemoMessage {

    public static final OutcomeCounts ZERO = new OutcomeCounts(0, 0, 0, 0, 0);

    public OutcomeCounts plus(OutcomeCounts other) {
        return new OutcomeCounts(
                sent + other.sent,
                completed + other.completed,
                rejected + other.rejected,
                expired + other.expired,
                failed + other.failed);
    }

    /** Begun and not ended; below 0 if a request ended twice. */
    public long open() {
        return sent - completed - rejected - expired - failed;
    }

    /** Whether each request ended exactly once. */
    public boolean addsUp() {
        return open() == 0;
    }
}
