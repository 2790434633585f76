package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.runs.MessageRun;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Messages as a replica in this JVM reads them, or the encoder for another. Those of a node that has stopped are encoded already. */
record OutgoingRun(List<RoutedMessage> messages) implements MessageRun {

    @Override
    public int size() {
        return messages.size();
    }

    @Override
    public Object message(int index) {
        return messages.get(index).content();
    }

    @Override
    public @Nullable ActorRef<Object> sender(int index) {
        return messages.get(index).sender() instanceof akka.actor.ActorRef classic ? Adapter.toTyped(classic) : null;
    }

    /** Several messages have their senders in the payload. */
    Routed routed(long afterId, boolean isForced, boolean isBroadcast) {
        return new Routed(afterId, isForced, Optional.ofNullable(size() == 1 ? sender(0) : null), size(), isBroadcast);
    }

    /** Another node's queue needs the keys too. */
    Routed forTaker() {
        List<Long> keys = messages.stream().map(RoutedMessage::key).toList();
        return routed(0, false, messages.getFirst().isBroadcast())
                .withKeys(keys.stream().allMatch(key -> key == MessageKeys.NONE) ? List.of() : keys);
    }
}
