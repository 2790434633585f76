package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;

/**
 * How the handle of a stopping node gives its waiting messages to another node. They travel as numbered {@link ReplicaCommand.Execute}s,
 * so that any message which could reach a replica also reaches the taker.
 */
@InternalApi
public sealed interface TransferMessage extends WireMessage {

    /**
     * Asks a node to take messages, for as long as the handle lives.
     *
     * @param timeoutNanos of each message, from its arrival at that handle
     */
    record TakeOver(
            DeploymentId deployment,
            long timeoutNanos,
            ActorRef<HandleCommand> handle,
            ActorRef<PiecesTaken> receipts,
            ActorRef<TakeOverAnswer> replyTo)
            implements TransferMessage {}

    /** If the node stays, the taker gets the pieces. Otherwise it has declined. */
    record TakeOverAnswer(boolean stays, ActorRef<ReplicaCommand> taker) implements TransferMessage {}

    /**
     * The taker has all pieces up to this one. It repeats that for as long as it lives.
     *
     * @param endedId up to which piece all messages have ended
     */
    record PiecesTaken(long lastId, long endedId) implements TransferMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public PiecesTaken {}
    }
}
