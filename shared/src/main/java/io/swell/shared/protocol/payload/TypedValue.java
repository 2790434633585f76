package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat.Receiver;
import java.io.IOException;
import java.io.NotSerializableException;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that sender and receiver both know the {@link DeclaredType} of, such as an argument of a service's method. Within a
 * JVM it is the object itself. Its bytes are read only when the receiver has found the type.
 */
@JsonSerialize(using = TypedValue.ToWire.class)
@JsonDeserialize(using = TypedValue.FromWire.class)
public final class TypedValue {

    /** A request or response with such values. {@link PayloadFormat} encodes them first, so that failures name them. */
    public interface Holder {
        Collection<TypedValue> typedValues();
    }

    private final @Nullable Object value;

    /** Null if it came from another process. */
    private final transient @Nullable DeclaredType type;

    private @Nullable Encoded encoded;

    TypedValue(@Nullable Object value, DeclaredType type) {
        this.value = value;
        this.type = type;
    }

    TypedValue(Encoded encoded) {
        this.value = null;
        this.type = null;
        this.encoded = encoded;
    }

    Encoded toWire() {
        return Objects.requireNonNull(encoded, "a typed value must be in a TypedValue.Holder");
    }

    /** The object; null if it came from another process. */
    public @Nullable Object local() {
        return value;
    }

    /** The value as another process receives it. */
    public TypedValue encoded() throws NotSerializableException {
        return type == null ? this : new TypedValue(type.encode(value, Receiver.ANY_CODE));
    }

    /** In bytes; 0 if it is not encoded. */
    public int encodedSize() {
        return encoded == null ? 0 : encoded.bytes().length + encoded.manifest().length();
    }

    void encode(Receiver receiver) throws NotSerializableException {
        if (type != null) {
            encoded = type.encode(value, receiver);
        }
    }

    @Nullable
    DeclaredType type() {
        return type;
    }

    /**
     * The value, as the receiver declares it.
     *
     * @throws NotSerializableException if it does not fit that type
     */
    public @Nullable Object as(DeclaredType expected) throws NotSerializableException {
        if (type == null) {
            return expected.decode(toWire());
        }
        // Two versions of an interface in one process behave as they do in two.
        return type.isSameAs(expected) ? value : expected.decode(type.encode(value, Receiver.ANY_CODE));
    }

    /** A value of its declared type is only its bytes: the other fields of {@link Encoded} cost more than a small value. */
    static final class ToWire extends JsonSerializer<TypedValue> {
        @Override
        public void serialize(TypedValue value, JsonGenerator out, SerializerProvider provider) throws IOException {
            Encoded encoded = value.toWire();
            if (DeclaredType.isAsDeclared(encoded)) {
                out.writeBinary(encoded.bytes());
            } else {
                provider.defaultSerializeValue(encoded, out);
            }
        }
    }

    static final class FromWire extends JsonDeserializer<TypedValue> {
        @Override
        public TypedValue deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return new TypedValue(
                    in.isExpectedStartObjectToken()
                            ? context.readValue(in, Encoded.class)
                            : DeclaredType.asDeclared(in.getBinaryValue()));
        }
    }
}
