package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;

/** A message too large for an ordinary frame, and the actor it is for. See {@link io.swell.shared.transport.PayloadChannel}. */
public sealed interface LargeMessage extends WireMessage {

    record Request(ReplicaCommand.Execute execute, ActorRef<ReplicaCommand> replica) implements LargeMessage {}

    record Response(HandleCommand.RequestCompleted completed, ActorRef<HandleCommand> handle) implements LargeMessage {}

    /** One of the others, whose payload has attachments. It has a serializer of its own. */
    record WithFiles(LargeMessage message) implements LargeMessage {}
}
