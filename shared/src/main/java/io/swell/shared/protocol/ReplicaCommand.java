package io.swell.shared.protocol;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.dispatch.ControlMessage;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.OutsideCaller;
import io.swell.shared.trace.ThreadContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Everything a {@code ReplicaActor} accepts. */
@InternalApi
public sealed interface ReplicaCommand {

    /**
     * Runs a request. Answered with {@link HandleCommand.RequestCompleted}, {@link HandleCommand.RequestFailed} or
     * {@link HandleCommand.RequestRefused}.
     *
     * <p>The two waiting times let a full replica serve all processes in the order of their requests.
     *
     * @param requestId unique among the requests of {@code replyTo}
     * @param remaining until the caller's timeout
     * @param waitedMicros how long the request has waited, at least 1
     * @param nextWaitedMicros how long the next request of the process has waited; 0 if none waits
     * @param callId the id for people, see {@link CallContext#requestId()}
     * @param routed empty unless it is a router's message
     */
    record Execute(
            long requestId,
            Payload request,
            Duration remaining,
            ActorRef<HandleCommand> replyTo,
            long waitedMicros,
            long nextWaitedMicros,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String callId,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String traceparent,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String tracestate,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String method,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> callers,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String cycle,

            @JsonInclude(Include.NON_DEFAULT) boolean repeated,
            @JsonInclude(Include.NON_DEFAULT) int priority,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            Map<String, String> baggage,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String callerName,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            Map<String, String> callerHeaders,

            @JsonInclude(Include.NON_ABSENT) Optional<Routed> routed,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            ThreadContext thread)
            implements ReplicaCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
        public Execute {
            baggage = Map.copyOf(baggage);
        }

        /** A request that is no router's message. */
        public Execute(
                long requestId,
                Payload request,
                Duration remaining,
                ActorRef<HandleCommand> replyTo,
                long waitedMicros,
                long nextWaitedMicros,
                CallContext context,
                CallChain chain) {
            this(
                    requestId,
                    request,
                    remaining,
                    replyTo,
                    waitedMicros,
                    nextWaitedMicros,
                    context,
                    chain,
                    Optional.empty());
        }

        public Execute(
                long requestId,
                Payload request,
                Duration remaining,
                ActorRef<HandleCommand> replyTo,
                long waitedMicros,
                long nextWaitedMicros,
                CallContext context,
                CallChain chain,
                Optional<Routed> routed) {
            this(
                    requestId,
                    request,
                    remaining,
                    replyTo,
                    waitedMicros,
                    nextWaitedMicros,
                    context.requestId(),
                    context.traceparent(),
                    context.tracestate(),
                    context.method(),
                    chain.callers(),
                    chain.cycle(),
                    chain.repeated(),
                    chain.priority(),
                    context.baggage(),
                    context.caller().name(),
                    context.caller().headers(),
                    routed,
                    context.thread());
        }

        /** The caller's context. */
        public CallContext context() {
            return new CallContext(
                    callId,
                    traceparent,
                    tracestate,
                    method,
                    baggage,
                    new OutsideCaller(callerName, callerHeaders),
                    thread);
        }

        public CallChain chain() {
            return new CallChain(callers, cycle, repeated, priority);
        }

        public Execute with(Payload other) {
            return new Execute(
                    requestId,
                    other,
                    remaining,
                    replyTo,
                    waitedMicros,
                    nextWaitedMicros,
                    callId,
                    traceparent,
                    tracestate,
                    method,
                    callers,
                    cycle,
                    repeated,
                    priority,
                    baggage,
                    callerName,
                    callerHeaders,
                    routed,
                    thread);
        }
    }

    /**
     * What a router's message has beyond a request.
     *
     * @param after the id of the handle's request that the replica must take first; 0 for none. If it refuses that one, it refuses this one too
     * @param forced whether the replica takes it even if it is full or drains
     * @param sender for a classic actor
     * @param messages in the request, which is a {@link io.swell.shared.protocol.runs.MessageRun} if there are several
     * @param broadcast whether it is one. A replica is not told so if the deployment has {@code stateless-broadcasts}
     * @param keys of the messages, if they go to another node's queue and any has one
     * @param numbers of the messages at their handle, if they are spare copies
     */
    record Routed(
            @JsonInclude(Include.NON_DEFAULT) long after,
            @JsonInclude(Include.NON_DEFAULT) boolean forced,
            @JsonInclude(Include.NON_ABSENT) Optional<ActorRef<Object>> sender,
            @JsonInclude(Include.NON_DEFAULT) int messages,
            @JsonInclude(Include.NON_DEFAULT) boolean broadcast,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Long> keys,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Long> numbers) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Routed {}

        /** For a replica. */
        public Routed(long after, boolean forced, Optional<ActorRef<Object>> sender, int messages, boolean broadcast) {
            this(after, forced, sender, messages, broadcast, List.of(), List.of());
        }

        /** The same for the queue of another node. */
        public Routed with(List<Long> itsKeys, List<Long> itsNumbers) {
            return new Routed(after, forced, sender, messages, broadcast, itsKeys, itsNumbers);
        }
    }

    /**
     * Asks about a router's message that has not been answered. If it has not arrived, it never begins and is answered with {@link
     * HandleCommand.RequestRefused}. If it has ended, the answer is {@link HandleCommand.RequestUnknown}; while it runs, there is none.
     */
    record Inquire(long requestId, ActorRef<HandleCommand> replyTo) implements ReplicaCommand, WireMessage {}

    /**
     * The caller of this request no longer waits. Answered with {@link HandleCommand.RequestUnknown} if the replica has
     * not begun it, and then it never begins; otherwise with the ordinary answer of the request. Processed before
     * requests in the replica's mailbox. No effect on the streams of a request that has been answered.
     *
     * @param superseded whether another attempt of the call has answered
     */
    record Abandon(
            long requestId,
            ActorRef<HandleCommand> replyTo,
            @JsonInclude(Include.NON_DEFAULT) boolean superseded)
            implements ReplicaCommand, WireMessage, ControlMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Abandon {}
    }

    /** The process has no request for the offered slot. */
    record DeclineSlot(ActorRef<HandleCommand> handle) implements ReplicaCommand, WireMessage {}

    /** Asks for the program's actor. The answer is its serialized path; a replica without one gives none. */
    record GetActor(ActorRef<String> replyTo) implements ReplicaCommand, WireMessage {}

    /** A router in the replica's process has a message of this class that cannot reach another process. The replica reports that. */
    record MessagesStay(Class<?> type) implements Local, DeadLetterSuppression {}

    /** Messages of the replica host and of the replica itself. They never leave the JVM. */
    non-sealed interface Local extends ReplicaCommand {}
}
