package io.swell.replica.replies;

import akka.actor.ActorRef;
import io.swell.shared.protocol.HandleCommand;
import org.jspecify.annotations.Nullable;

/**
 * The way of the replies to one message.
 *
 * @param origin null unless a router on another node has sent the message
 */
public record ReplyWay(RouteeReplies replies, @Nullable Origin origin) {

    /** A class of message, and the handle that has sent it. */
    public record Origin(Class<?> message, akka.actor.typed.ActorRef<HandleCommand> handle) {

        /** Whether a reply would not have to travel if the message had stayed on its node. */
        boolean isNodeOf(ActorRef recipient) {
            return recipient.path().address().equals(handle.path().address());
        }
    }

    /** Returns why the reply cannot be sent to another node, or null. */
    @Nullable
    Throwable send(Object reply, ActorRef recipient, ActorRef sender) {
        return replies.send(reply, recipient, sender, origin);
    }
}
