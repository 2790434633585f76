package io.swell.shared.jackson;

import akka.actor.ExtendedActorSystem;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import akka.serialization.jackson.JacksonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;

/** Akka's serializer for CBOR, with the same bytes and settings. Unlike Akka's, it also works with Swell's copy of that format. */
public final class CborSerializer extends JacksonSerializer {

    public CborSerializer(ExtendedActorSystem system, String binding) {
        super(system, binding, mapper(system, binding));
    }

    private static ObjectMapper mapper(ExtendedActorSystem system, String binding) {
        return JacksonObjectMapperProvider.get(system).getOrCreate(binding, Optional.of(JacksonParts.cbor()));
    }
}
