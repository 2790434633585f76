package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import io.swell.shared.annotation.InternalApi;
import java.util.List;

/** A message too large for an ordinary frame, and the actor it is for. See {@link io.swell.shared.transport.PayloadChannel}. */
@InternalApi
public sealed interface LargeMessage extends WireMessage {

    record Request(ReplicaCommand.Execute execute, ActorRef<ReplicaCommand> replica) implements LargeMessage {
        public Request withArrays(List<byte[]> arrays) {
            return new Request(execute.with(execute.request().withArrays(arrays)), replica);
        }
    }

    record Response(HandleCommand.RequestCompleted completed, ActorRef<HandleCommand> handle) implements LargeMessage {
        public Response withArrays(List<byte[]> arrays) {
            return new Response(
                    new HandleCommand.RequestCompleted(
                            completed.requestId(),
                            completed.response().withArrays(arrays),
                            completed.inLine(),
                            completed.streaming(),
                            completed.waitedMicros(),
                            completed.nodeLoad(),
                            completed.receipt()),
                    handle);
        }
    }

    /** One of the others, whose payload has attachments. It has a serializer of its own. */
    record WithFiles(LargeMessage message) implements LargeMessage {}

    /**
     * Begins the transfer of a payload that exceeds a frame.
     *
     * @param id random
     * @param sizes of the payload's arrays
     */
    record Offer(long id, List<Integer> sizes, ActorRef<LargeMessage> sender) implements LargeMessage {}

    /**
     * Asks for the bytes between two offsets. An empty range shows that the receiver still waits for its turn; at the end of the payload, it
     * asks for the envelope.
     */
    record Fetch(long id, int from, int to, ActorRef<LargeMessage> receiver) implements LargeMessage {}

    record Piece(long id, int offset, byte[] bytes) implements LargeMessage {}

    /** Ends a transfer with the request, without the arrays of its payload. */
    record RequestEnvelope(long id, Request request) implements LargeMessage {}

    record ResponseEnvelope(long id, Response response) implements LargeMessage {}

    /**
     * Ends a transfer whose only array is an encoded reply with its recipient. It has the reply's sender.
     *
     * @param manifest of the reply's serializer
     */
    record ReplyEnvelope(long id, String manifest) implements LargeMessage {}

    /** The receiver cannot take the payload. */
    record Declined(long id, String why) implements LargeMessage {}

    /** The sender no longer has the payload. */
    record Withdrawn(long id) implements LargeMessage {}
}
