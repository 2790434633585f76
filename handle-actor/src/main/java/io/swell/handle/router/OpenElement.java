package io.swell.handle.router;

import io.swell.handle.RequestFailure;
import io.swell.shared.protocol.RequestOutcome.Failure;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** An element of a stream, from the sending of its message until its result is emitted. Its handle runs it when that message ends. */
final class OpenElement implements Runnable {

    /** A reply that reports an error fails its message too, and may arrive just after that news. */
    private static final long GRACE_NANOS = 1_000_000_000;

    final CompletableFuture<Object> reply = new CompletableFuture<>();

    /** What the stream carries beside the element; null for nothing. */
    final @Nullable Object context;

    // The stage's thread only.
    /** Whether it counts against the stream's parallelism. */
    boolean isOpen = true;

    /** Whether the stage has seen its reply or its failure. */
    boolean isDone;

    /** Null until it is done, and if the stream's supervision has dropped it. */
    @Nullable
    Object result;

    private final long sentNanos;
    private long endSeenNanos;
    private boolean isEndSeen;

    private volatile boolean hasEnded;
    private volatile @Nullable Failure failure;

    OpenElement(@Nullable Object context, long sentNanos) {
        this.context = context;
        this.sentNanos = sentNanos;
    }

    @Override
    public void run() {
        hasEnded = true;
    }

    /** Its actor has had the message. */
    void failedAtActor(Failure why) {
        failure = why;
    }

    /** Fails it if no reply is to be expected any more. */
    void giveUpIfDue(StagePlan<?, ?> plan, long now) {
        Duration timeout = plan.timeout();
        if (timeout != null && Duration.ofNanos(now - sentNanos).compareTo(timeout) >= 0) {
            timeOut("within " + timeout.toMillis() + " ms", plan);
        } else if (hasEnded && !isEndSeen) {
            isEndSeen = true;
            endSeenNanos = now;
        } else if (isEndSeen) {
            Failure why = failure;
            if (why != null && now - endSeenNanos >= GRACE_NANOS) {
                reply.completeExceptionally(new RequestFailure(why));
            } else if (timeout == null
                    && Duration.ofNanos(now - endSeenNanos)
                                    .compareTo(plan.target().replyTimeout())
                            >= 0) {
                timeOut("within swell.handle.request-timeout after an actor has had the message", plan);
            }
        }
    }

    private void timeOut(String when, StagePlan<?, ?> plan) {
        reply.completeExceptionally(
                new TimeoutException("no reply of deployment " + plan.target().deployment() + " " + when));
    }
}
