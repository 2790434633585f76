package io.swell.cli.demo;

import io.swell.handle.RequestFailure;
import io.swell.node.demo.DemoMessage;
import io.swell.shared.protocol.RequestOutcome;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the demo's requests by how they ended.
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

    static OutcomeCounts sent(int requests) {
        return new OutcomeCounts(requests, 0, 0, 0, 0);
    }

    /** The end of one call, with this failure or none. */
    static OutcomeCounts ended(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        Object outcome = cause instanceof RequestFailure known ? known.failure() : cause;
        int completed = failure == null ? 1 : 0;
        int rejected = outcome instanceof RequestOutcome.Rejected ? 1 : 0;
        int expired = outcome instanceof RequestOutcome.Expired ? 1 : 0;
        return new OutcomeCounts(0, completed, rejected, expired, 1 - completed - rejected - expired);
    }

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
