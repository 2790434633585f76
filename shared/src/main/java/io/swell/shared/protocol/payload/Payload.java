package io.swell.shared.protocol.payload;

import akka.serialization.Serialization;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.NotSerializableException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's request or response. Within a JVM it is the object itself; for another JVM the sender encodes it with {@link
 * PayloadFormat}. So a value that cannot be encoded fails at the sender, with an answer for the caller, and not in the
 * transport.
 */
public final class Payload {

    /**
     * The bytes of a value, and their serializer.
     *
     * @param attachments files and large values, to which the bytes refer
     */
    public record Encoded(
            int serializerId,
            String manifest,
            byte[] bytes,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<byte[]> attachments) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Encoded {}

        public Encoded(int serializerId, String manifest, byte[] bytes) {
            this(serializerId, manifest, bytes, List.of());
        }
    }

    private final @Nullable Object value;
    private final @Nullable Encoded encoded;
    private final WireFormat format;

    private Payload(@Nullable Object value, @Nullable Encoded encoded, WireFormat format) {
        this.value = value;
        this.encoded = encoded;
        this.format = format;
    }

    public static Payload of(Object value) {
        return new Payload(value, null, WireFormat.CBOR);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Payload fromWire(Encoded encoded) {
        return new Payload(null, encoded, WireFormat.CBOR);
    }

    static Payload packed(Encoded encoded) {
        return new Payload(null, encoded, WireFormat.PACKED);
    }

    @JsonValue
    public Encoded toWire() {
        if (encoded == null) {
            throw new IllegalStateException("a payload must be encoded before it leaves its JVM");
        }
        return encoded;
    }

    /**
     * The payload encoded for another JVM, in a message of any kind.
     *
     * @throws NotSerializableException if the value cannot be written
     */
    public Payload encode(Serialization serialization) throws NotSerializableException {
        return encode(serialization, WireFormat.CBOR);
    }

    /** The same for a message of this format. */
    public Payload encode(Serialization serialization, WireFormat format) throws NotSerializableException {
        return value == null
                ? this
                : new Payload(null, PayloadFormat.get(serialization.system()).encode(value, format), format);
    }

    /** The format of the message that it was encoded for. */
    public WireFormat format() {
        return format;
    }

    /** The object, if it was passed within this process; null if it is encoded. */
    public @Nullable Object local() {
        return value;
    }

    /** Size in a message, in bytes; 0 if it is not encoded. */
    public int encodedSize() {
        if (encoded == null) {
            return 0;
        }
        int size = encoded.bytes().length;
        for (byte[] attachment : encoded.attachments()) {
            size += attachment.length;
        }
        return size;
    }

    /** The encoded bytes, and then the attachments. */
    public List<byte[]> arrays() {
        return Stream.concat(Stream.of(toWire().bytes()), toWire().attachments().stream())
                .toList();
    }

    /** The encoded payload with other {@link #arrays}. */
    public Payload withArrays(List<byte[]> arrays) {
        Encoded old = toWire();
        return fromWire(
                new Encoded(old.serializerId(), old.manifest(), arrays.getFirst(), arrays.subList(1, arrays.size())));
    }

    /** Whether it is encoded with {@link Attachments}. */
    public boolean hasAttachments() {
        return encoded != null && !encoded.attachments().isEmpty();
    }

    /**
     * The value.
     *
     * @throws NotSerializableException if its bytes cannot be read here
     */
    public Object decode(Serialization serialization) throws NotSerializableException {
        if (encoded == null) {
            return java.util.Objects.requireNonNull(value);
        }
        return PayloadFormat.get(serialization.system()).decode(encoded);
    }
}
