package io.swell.shared.protocol;

import akka.actor.ExtendedActorSystem;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.protocol.LargeMessage.WithFiles;
import io.swell.shared.protocol.payload.Attachments;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies the files of an upload or a download straight to and from the transport's buffer. It writes each file and then the rest of
 * the message as CBOR, each after its length in four bytes.
 */
final class WithFilesSerializer extends SerializerWithStringManifest implements ByteBufferSerializer {

    private static final int IDENTIFIER = 7303;

    private static final String REQUEST = "request";
    private static final String RESPONSE = "response";

    private final ExtendedActorSystem system;

    WithFilesSerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return ((WithFiles) message).message() instanceof LargeMessage.Request ? REQUEST : RESPONSE;
    }

    @Override
    public byte[] toBinary(Object message) {
        List<byte[]> parts = partsOf(message);
        ByteBuffer out = ByteBuffer.allocate(
                parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum());
        write(parts, out);
        return out.array();
    }

    @Override
    public void toBinary(Object message, ByteBuffer out) {
        write(partsOf(message), out);
    }

    private List<byte[]> partsOf(Object message) {
        List<byte[]> parts = new ArrayList<>();
        try {
            byte[] rest = Attachments.write(mapper().writer(), ((WithFiles) message).message(), parts);
            parts.add(rest);
            return parts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The byte order is that of the transport's buffers. */
    private static void write(List<byte[]> parts, ByteBuffer out) {
        parts.forEach(
                part -> out.order(ByteOrder.LITTLE_ENDIAN).putInt(part.length).put(part));
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public Object fromBinary(ByteBuffer in, String manifest) throws NotSerializableException {
        List<byte[]> parts = new ArrayList<>();
        do {
            int length = in.remaining() < Integer.BYTES
                    ? -1
                    : in.order(ByteOrder.LITTLE_ENDIAN).getInt();
            if (length < 0 || length > in.remaining()) {
                throw new NotSerializableException("a message with files is cut off");
            }
            byte[] part = new byte[length];
            in.get(part);
            parts.add(part);
        } while (in.hasRemaining());
        byte[] rest = parts.remove(parts.size() - 1);
        Class<? extends LargeMessage> type =
                manifest.equals(REQUEST) ? LargeMessage.Request.class : LargeMessage.Response.class;
        try (JsonParser parser = Attachments.read(mapper().createParser(rest), parts)) {
            return new WithFiles(mapper().readValue(parser, type));
        } catch (IOException e) {
            throw new NotSerializableException("a message with files cannot be read: " + e.getMessage());
        }
    }

    /** That of all other messages. */
    private ObjectMapper mapper() {
        return JacksonObjectMapperProvider.get(system).getOrCreate("swell-cbor", Optional.of(JacksonParts.cbor()));
    }
}
