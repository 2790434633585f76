package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.swell.shared.protocol.payload.Payload.Encoded;
import java.io.NotSerializableException;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that sender and receiver both know the {@link DeclaredType} of, such as an argument of a service's method. Within a
 * JVM it is the object itself. Its bytes are read only when the receiver has found the type.
 */
@JsonAutoDetect(fieldVisibility = Visibility.NONE, creatorVisibility = Visibility.NONE)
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

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    TypedValue(Encoded encoded) {
        this.value = null;
        this.type = null;
        this.encoded = encoded;
    }

    @JsonValue
    Encoded toWire() {
        return Objects.requireNonNull(encoded, "a typed value must be in a TypedValue.Holder");
    }

    /** The object; null if it came from another process. */
    public @Nullable Object local() {
        return value;
    }

    /** The value as another process receives it. */
    public TypedValue encoded() throws NotSerializableException {
        return type == null ? this : new TypedValue(type.encode(value));
    }

    /** In bytes; 0 if it is not encoded. */
    public int encodedSize() {
        return encoded == null ? 0 : encoded.bytes().length + encoded.manifest().length();
    }

    void encode() throws NotSerializableException {
        if (type != null) {
            encoded = type.encode(value);
        }
    }

    void prove() throws NotSerializableException {
        if (type != null) {
            type.prove(value);
        }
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
        return type.isSameAs(expected) ? value : expected.decode(type.encode(value));
    }
}
