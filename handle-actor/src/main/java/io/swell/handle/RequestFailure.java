package io.swell.handle;

import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import java.time.Duration;
import java.util.Optional;

/**
 * Thrown to a caller when a call has failed, for example by a timeout, a full queue or a lost replica. It has a stack trace only if a
 * blocking call threw it. If a method of a service failed, the cause has the stack trace at the replica.
 *
 * <p>It has an Akka serializer, so it can be the error of a {@code StatusReply} to another node.
 */
public final class RequestFailure extends RuntimeException {

    /** How a request failed. */
    public enum Kind {
        /** Too many requests waited in the handle already ({@code max-queued-requests}). */
        QUEUE_FULL,
        /** The request timed out. */
        TIMEOUT,
        /** The caller cancelled the call. */
        CANCELLED,
        /** The replica that had the request ended. */
        REPLICA_LOST,
        /** There is no such deployment, it cannot run, the handle was closed, or the caller's process is leaving the cluster. */
        NOT_RUNNING,
        /** User code failed, or the request or its response cannot be sent between processes. */
        HANDLER_FAILED;

        /** The kind of failure. */
        public static Kind of(RequestOutcome.Failure failure) {
            return switch (failure) {
                case Rejected _ -> QUEUE_FULL;
                case Expired _ -> TIMEOUT;
                case Cancelled _ -> CANCELLED;
                case ReplicaDied _ -> REPLICA_LOST;
                case NotRunning _ -> NOT_RUNNING;
                case RequestOutcome.HandlerFailed _ -> HANDLER_FAILED;
            };
        }
    }

    private static final long serialVersionUID = 1L;

    private final transient RequestOutcome.Failure failure;
    private final Kind kind;
    private final boolean retryable;
    private final String requestId;

    public RequestFailure(RequestOutcome.Failure failure) {
        this(failure, "");
    }

    /** @param requestId names the request; empty if nothing does */
    public RequestFailure(RequestOutcome.Failure failure, String requestId) {
        this(failure, requestId, false);
    }

    private RequestFailure(RequestOutcome.Failure failure, String requestId, boolean hasStackTrace) {
        super(
                failure.message() + (requestId.isEmpty() ? "" : " [request " + requestId + "]"),
                failure instanceof RequestOutcome.HandlerFailed failed
                        ? failed.cause().orElse(null)
                        : null,
                false,
                hasStackTrace);
        this.requestId = requestId;
        this.failure = failure;
        this.kind = Kind.of(failure);
        this.retryable = !failure.begun();
    }

    /** The same failure with the stack trace of this thread, for a caller that waited for it. */
    public RequestFailure thrownHere() {
        return new RequestFailure(failure, requestId, true);
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Whether user code has certainly not run, or has declined the request, so that it can be repeated safely. A request
     * that may run twice can also be repeated after {@link Kind#TIMEOUT} and {@link Kind#REPLICA_LOST}.
     */
    public boolean isRetryable() {
        return retryable;
    }

    /** For {@link Kind#QUEUE_FULL}, how long the replicas need for the requests that waited; empty if that is not known. */
    public Optional<Duration> retryAfter() {
        return failure instanceof Rejected rejected ? rejected.retryAfter() : Optional.empty();
    }

    /** What the caller named the request, or else a random name; handlers get it with the request. */
    public String requestId() {
        return requestId;
    }

    /** The details of each kind. */
    public RequestOutcome.Failure failure() {
        return failure;
    }
}
