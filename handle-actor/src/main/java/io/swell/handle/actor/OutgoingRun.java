package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.runs.MessageRun;
import io.swell.shared.trace.CallChain;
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

    /** As a piece for the queue of another node, which needs the keys too. */
    Execute piece(long id, Payload packed, boolean isSpare, ActorSystem<?> system, long now) {
        RoutedMessage first = messages.getFirst();
        List<Long> keys = messages.stream().map(RoutedMessage::key).toList();
        Routed routed = routed(0, false, first.isBroadcast())
                .with(
                        keys.stream().allMatch(key -> key == MessageKeys.NONE) ? List.of() : keys,
                        isSpare ? messages.stream().map(it -> it.number).toList() : List.of());
        return new Execute(
                id,
                packed,
                ReplicaMessages.NO_DEADLINE,
                system.ignoreRef(),
                (now - first.arrivedNanos) / 1_000,
                0,
                first.ownContext(),
                CallChain.NONE,
                Optional.of(routed));
    }
}
