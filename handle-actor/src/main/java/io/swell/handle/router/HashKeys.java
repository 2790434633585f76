package io.swell.handle.router;

import akka.actor.typed.ActorSystem;
import akka.routing.ConsistentHashingRouter.ConsistentHashable;
import akka.serialization.SerializationExtension;
import io.swell.handle.queue.MessageKeys;
import java.util.Arrays;

/** Reads the key of a message for Akka's consistent hashing. Keys are equal as they are for Akka: by their serialized form. */
final class HashKeys {

    private HashKeys() {}

    static long of(ConsistentHashable message, ActorSystem<?> system) {
        return MessageKeys.forActor(
                switch (message.consistentHashKey()) {
                    case null -> throw new IllegalArgumentException("consistentHashKey is null");
                    case String text -> text.hashCode();
                    case byte[] bytes -> Arrays.hashCode(bytes);
                    case Enum<?> constant -> constant.name().hashCode();
                    // Akka would drop a message whose key has no serializer.
                    case Object other ->
                        SerializationExtension.get(system)
                                .serialize(other)
                                .fold(_ -> other.hashCode(), Arrays::hashCode);
                });
    }
}
