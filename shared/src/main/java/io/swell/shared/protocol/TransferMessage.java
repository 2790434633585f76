package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import java.util.List;

/**
 * How the handle of a stopping node gives its waiting messages to another node, and how any handle leaves spare copies of them there. They travel as numbered {@link ReplicaCommand.Execute}s,
 * so that any message which could reach a replica also reaches the taker.
 */
@InternalApi
public sealed interface TransferMessage extends WireMessage {

    /**
     * Asks a node to take messages, for as long as the handle lives.
     *
     * @param timeoutNanos of each message, from its arrival at that handle
     * @param areSpare whether they are copies, to be delivered only if the cluster removes that handle's node
     */
    record TakeOver(
            DeploymentId deployment,
            long timeoutNanos,
            boolean areSpare,
            ActorRef<HandleCommand> handle,
            ActorRef<PiecesTaken> receipts,
            ActorRef<TakeOverAnswer> replyTo)
            implements TransferMessage {}

    /** If the node stays, the taker gets the pieces. Otherwise it has declined. */
    record TakeOverAnswer(boolean stays, ActorRef<ReplicaCommand> taker) implements TransferMessage {}

    /**
     * The taker has all pieces up to this one. It repeats that for as long as it lives.
     *
     * @param endedId up to which piece all messages have ended; for spare copies, the id of the latest {@link DropCopies} that it has had
     */
    record PiecesTaken(long lastId, long endedId) implements TransferMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public PiecesTaken {}
    }

    /**
     * Has the holder of spare copies forget some. It is repeated until a receipt confirms it.
     *
     * @param id from 1 for each holder
     * @param ranges pairs of a first and a last number
     */
    record DropCopies(long id, List<Long> ranges) implements TransferMessage {
        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public DropCopies {}
    }

    /** Has that holder forget all, and stop. */
    record DismissHolder() implements TransferMessage {}
}
