package io.swell.handle.handover;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.serialization.SerializationExtension;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.router.RouterGroup;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.payload.Payload;

/**
 * The one source of all messages that a node's {@link BacklogTaker}s have for a deployment. A router's messages may come through two takers,
 * first by way of another node and then directly, and only messages of one source keep their order.
 */
final class TakenMessages extends RoutedMessage.Source {

    final RouterGroup group;

    private final ActorSystem<?> system;
    private final ActorRef<?> recipient;

    /** @param recipient is named in dead letters */
    TakenMessages(RouterGroup group, ActorSystem<?> system, ActorRef<?> recipient) {
        this.group = group;
        this.system = system;
        this.recipient = recipient;
    }

    /** The messages were within the limits of their own routers. */
    @Override
    public boolean hasQueueLimit() {
        return false;
    }

    @Override
    public void failed(RoutedMessage message, RequestOutcome.Failure why) {
        if (RouterGroup.isGivenUp(message, why)) {
            Object content = readIfPossible((Payload) message.content());
            message.ownContext()
                    .thread()
                    .run(() -> group.giveUp(content, message.sender(), recipient, system, why.message()));
        }
    }

    private Object readIfPossible(Payload encoded) {
        try {
            return encoded.decode(SerializationExtension.get(system));
        } catch (Throwable unreadable) {
            return encoded;
        }
    }
}
