package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Everything a {@code HandleActor} accepts. */
@InternalApi
public sealed interface HandleCommand {

    /**
     * A caller's request. Answered exactly once.
     *
     * @param timeout empty for the configured one
     * @param ticket with which the caller can cancel the request
     * @param context goes along with the request
     * @param idempotent whether it may run more than once, even if the deployment is not declared so
     * @param key by which it prefers a replica; null for none
     */
    record Call(
            Object request,
            Optional<Duration> timeout,
            ActorRef<RequestOutcome> replyTo,
            Ticket ticket,
            CallContext context,
            CallChain chain,
            boolean idempotent,
            @Nullable String key)
            implements HandleCommand {}

    /**
     * Cancels a request. If it has not begun, it never begins; if it is running, the handler is told that the caller no
     * longer waits. No effect once the call has been answered.
     */
    record Cancel(Ticket ticket) implements HandleCommand {}

    /** Identifies one call at its handle, which keeps notes in it. */
    final class Ticket {
        private @Nullable Object note;

        public @Nullable Object note() {
            return note;
        }

        public void setNote(Object newNote) {
            note = newNote;
        }
    }

    /**
     * User code answered.
     *
     * @param inLine whether the replica's next slots are reserved: this process must not send it requests until it
     *     receives a {@link SlotOffered}
     * @param streaming whether the response contains streams: the request keeps its slot until {@link RequestUnknown}
     * @param waitedMicros how long the request waited for the replica's thread, a CPU and connections
     * @param nodeLoad the share of the node's CPUs that its work needs now, in percent; 0 if it is not reported
     * @param receipt empty unless it answers the messages of a router
     */
    record RequestCompleted(
            long requestId,
            Payload response,
            boolean inLine,
            @JsonInclude(Include.NON_DEFAULT) boolean streaming,
            @JsonInclude(Include.NON_DEFAULT) long waitedMicros,
            @JsonInclude(Include.NON_DEFAULT) int nodeLoad,
            @JsonInclude(Include.NON_ABSENT) Optional<RunReceipt> receipt)
            implements HandleCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public RequestCompleted {}

        /** Of a request that has not waited, without a report of the load. */
        public RequestCompleted(long requestId, Payload response, boolean inLine, boolean streaming) {
            this(requestId, response, inLine, streaming, 0, 0, Optional.empty());
        }
    }

    /**
     * User code failed, or the request or response could not be encoded or decoded.
     *
     * @param inLine as in {@link RequestCompleted}
     * @param crashed whether the replica itself has failed, perhaps because of this request
     * @param thrown what a method of a service threw
     * @param waitedMicros as in {@link RequestCompleted}
     */
    record RequestFailed(
            long requestId,
            String errorType,
            String message,
            boolean inLine,
            @JsonInclude(Include.NON_DEFAULT) boolean crashed,
            @JsonInclude(Include.NON_ABSENT) Optional<Thrown> thrown,
            @JsonInclude(Include.NON_DEFAULT) long waitedMicros)
            implements HandleCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public RequestFailed {}

        /** Of a request that has not waited. */
        public RequestFailed(
                long requestId,
                String errorType,
                String message,
                boolean inLine,
                boolean crashed,
                Optional<Thrown> thrown) {
            this(requestId, errorType, message, inLine, crashed, thrown, 0);
        }

        /** A failure of the request only. */
        public RequestFailed(long requestId, String errorType, String message, boolean inLine) {
            this(requestId, errorType, message, inLine, false, Optional.empty());
        }
    }

    /**
     * The replica has no room or is draining; the request was not begun.
     *
     * @param inLine as in {@link RequestCompleted}
     * @param kept of a run whose actor has begun it, the messages at its front that stay and are answered later; else 0
     * @param missing whether it answers an {@link ReplicaCommand.Inquire} about a message that has never arrived
     */
    record RequestRefused(
            long requestId,
            ReplicaId replica,
            boolean draining,
            boolean inLine,
            @JsonInclude(Include.NON_DEFAULT) int kept,
            @JsonInclude(Include.NON_DEFAULT) boolean missing)
            implements HandleCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public RequestRefused {}

        public RequestRefused(long requestId, ReplicaId replica, boolean draining, boolean inLine, int kept) {
            this(requestId, replica, draining, inLine, kept, false);
        }

        public RequestRefused(long requestId, ReplicaId replica, boolean draining, boolean inLine) {
            this(requestId, replica, draining, inLine, 0);
        }
    }

    /** The pace of a replica has changed between its answers. It also answers an {@link ReplicaCommand.Inquire} for the id 0. */
    record PaceChanged(ReplicaId replica, ReplicaPace pace) implements HandleCommand, WireMessage {}

    /** A reply to a router's message of this class has not arrived whole, so the actors of the router's own node should get later ones. */
    record KeepMessages(String type, String why) implements HandleCommand, WireMessage {}

    /**
     * A replica that had refused a request of this process, or asked it to wait, reserves a free slot for it for a
     * moment. Answered with an {@link ReplicaCommand.Execute} or a {@link ReplicaCommand.DeclineSlot}.
     *
     * @param othersWait whether other processes wait for slots: then only one request may be sent; if it says that
     *     another one waits, the process is queued again
     */
    record SlotOffered(ReplicaId replica, boolean othersWait) implements HandleCommand, WireMessage {}

    /**
     * The request has no slot at the replica. Answers {@link ReplicaCommand.Abandon}, and follows the end of its streams.
     *
     * @param streamFailed whether its stream ended with an error that is no answer
     * @param setAside whether it runs on without a slot, and may still be answered
     */
    record RequestUnknown(
            long requestId,
            @JsonInclude(Include.NON_DEFAULT) boolean streamFailed,
            @JsonInclude(Include.NON_DEFAULT) boolean setAside)
            implements HandleCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public RequestUnknown {}

        public RequestUnknown(long requestId, boolean streamFailed) {
            this(requestId, streamFailed, false);
        }

        public RequestUnknown(long requestId) {
            this(requestId, false);
        }
    }

    /** Messages of the directory and of the handle itself. They never leave the JVM. */
    non-sealed interface Local extends HandleCommand {}
}
