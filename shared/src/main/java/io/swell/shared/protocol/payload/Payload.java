package io.swell.shared.protocol.payload;

import akka.serialization.Serialization;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * A user's request or response. Within a JVM it is the object itself; for another JVM the sender encodes it with {@link
 * PayloadFormat}. So a value that cannot be encoded fails at the sender, with an answer for the caller, and not in the
 * transport.
 */
public final class Payload {

    /** The bytes of a value, and their serializer. */
    public record Encoded(int serializerId, String manifest, byte[] bytes) {}

    private final @Nullable Object value;
    private final @Nullable Encoded encoded;

    private Payload(@Nullable Object value, @Nullable Encoded encoded) {
        this.value = value;
        this.encoded = encoded;
    }

    public static Payload of(Object value) {
        return new Payload(value, null);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Payload fromWire(Encoded encoded) {
        return new Payload(null, encoded);
    }

    @JsonValue
    public Encoded toWire() {
        if (encoded == null) {
            throw new IllegalStateException("a payload must be encoded before it leaves its JVM");
        }
        return encoded;
    }

    /**
     * The payload encoded for another JVM.
     *
     * @throws NotSerializableException if the value cannot be written
     */
    public Payload encode(Serialization serialization) throws NotSerializableException {
        if (value == null) {
            return this;
        }
        return new Payload(null, PayloadFormat.get(serialization.system()).encode(value));
    }

    /** Size in a message, in bytes; 0 if it is not encoded. */
    public int encodedSize() {
        return encoded == null ? 0 : encoded.bytes().length;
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
