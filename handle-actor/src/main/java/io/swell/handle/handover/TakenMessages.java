package io.swell.handle.handover;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializationExtension;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.router.RouterGroup;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.payload.PackedRun;
import io.swell.shared.protocol.payload.Payload;
import java.io.NotSerializableException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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

    List<RoutedMessage> messagesOf(Execute piece) throws NotSerializableException {
        Routed routed = piece.routed().orElseThrow();
        if (routed.messages() == 1) {
            RoutedMessage.Own own = piece.callId().isEmpty() && !routed.broadcast()
                    ? null
                    : new RoutedMessage.Own(piece.context(), outcome -> {}, routed.broadcast());
            return List.of(message(piece.request(), routed.sender().orElse(null), own, keyOf(routed, 0)));
        }
        PackedRun run = (PackedRun) piece.request().decode(SerializationExtension.get(system));
        return IntStream.range(0, run.size())
                .mapToObj(index -> message(run.encoded(index), run.sender(index), null, keyOf(routed, index)))
                .toList();
    }

    private RoutedMessage message(
            Payload encoded, @Nullable ActorRef<Object> sender, RoutedMessage.@Nullable Own own, long key) {
        return RoutedMessage.of(encoded, sender == null ? null : Adapter.toClassic(sender), this, own, key);
    }

    private static long keyOf(Routed piece, int index) {
        return piece.keys().isEmpty() ? MessageKeys.NONE : piece.keys().get(index);
    }
}
