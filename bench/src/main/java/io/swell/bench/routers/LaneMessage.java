package io.swell.bench.routers;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializerWithStringManifest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** What callers and actors send each other. */
public sealed interface LaneMessage {

    int number();

    /** For how long the actor is to sleep, or has slept. */
    int micros();

    record Told(int number, int micros) implements LaneMessage {}

    record Asked(int number, int micros, ActorRef<Worked> replyTo) implements LaneMessage {}

    record Worked(int number, int micros) implements LaneMessage {}

    /** A program with high rates has a binary serializer. With Jackson, all peers would cost about the same. */
    final class Binary extends SerializerWithStringManifest {

        private final ExtendedActorSystem system;

        public Binary(ExtendedActorSystem system) {
            this.system = system;
        }

        @Override
        public int identifier() {
            return 7390;
        }

        @Override
        public String manifest(Object message) {
            return message instanceof Told ? "t" : message instanceof Asked ? "a" : "w";
        }

        @Override
        public byte[] toBinary(Object value) {
            LaneMessage message = (LaneMessage) value;
            String replyTo = message instanceof Asked asked
                    ? Serialization.serializedActorPath(Adapter.toClassic(asked.replyTo()))
                    : "";
            return ByteBuffer.allocate(2 * Integer.BYTES + replyTo.length())
                    .putInt(message.number())
                    .putInt(message.micros())
                    .put(replyTo.getBytes(StandardCharsets.US_ASCII))
                    .array();
        }

        @Override
        public Object fromBinary(byte[] bytes, String manifest) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            int number = in.getInt();
            int micros = in.getInt();
            if (!manifest.equals("a")) {
                return manifest.equals("t") ? new Told(number, micros) : new Worked(number, micros);
            }
            String replyTo = new String(bytes, in.position(), in.remaining(), StandardCharsets.US_ASCII);
            return new Asked(number, micros, Adapter.toTyped(system.provider().resolveActorRef(replyTo)));
        }
    }
}
