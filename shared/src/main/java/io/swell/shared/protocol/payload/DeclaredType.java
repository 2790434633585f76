package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.databind.JavaType;
import io.swell.shared.codec.Inspection;
import io.swell.shared.codec.TypeCodec;
import io.swell.shared.codec.ValueChanges;
import io.swell.shared.codec.ValueSnapshot;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat.Receiver;
import java.io.NotSerializableException;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values by a type that both sides declare, with its type arguments, so that the bytes name a class only where the type
 * leaves a choice. Thread-safe.
 */
public final class DeclaredType {

    /** In place of the name of a class. */
    private static final String AS_DECLARED = "";

    private final PayloadFormat format;
    private final JavaType type;
    private final Class<?> boxed;
    private final String name;
    private final TypeCodec codec;

    DeclaredType(PayloadFormat format, JavaType type, String name) {
        this.format = format;
        this.type = type;
        this.boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
        this.name = name;
        this.codec = format.codecs().of(type);
    }

    static Encoded asDeclared(byte[] bytes) {
        return new Encoded(PayloadFormat.IDENTIFIER, AS_DECLARED, bytes);
    }

    static boolean isAsDeclared(Encoded encoded) {
        return encoded.serializerId() == PayloadFormat.IDENTIFIER
                && encoded.manifest().equals(AS_DECLARED);
    }

    public TypedValue of(@Nullable Object value) {
        return new TypedValue(value, this);
    }

    String name() {
        return name;
    }

    boolean isSameAs(DeclaredType other) {
        return type.equals(other.type);
    }

    Encoded encode(@Nullable Object value, Receiver receiver) throws NotSerializableException {
        if (value != null && isBound(value)) {
            return format.encode(value, receiver);
        }
        return asDeclared(format.attempt("write", name, () -> receiver.bytesOf(value, codec)));
    }

    Inspection inspect(@Nullable Object value) {
        return codec.inspect(value);
    }

    /** For a copy that a method is about to get. Null if no change of it could be seen. */
    public @Nullable ValueSnapshot snapshot(@Nullable Object copy) {
        ValueSnapshot snapshot = copy == null || isBound(copy) ? null : codec.snapshot(copy);
        return snapshot == null || snapshot.isEmpty() ? null : snapshot;
    }

    /** Null if the method has left its copy as it was. */
    public @Nullable ValueChanges changesSince(ValueSnapshot snapshot) throws NotSerializableException {
        return format.attempt("write", "the changed " + name, snapshot::changes).orElse(null);
    }

    /** Gives the caller's own value the changes of its copy. */
    public void restore(@Nullable Object original, ValueChanges changes) throws NotSerializableException {
        format.attempt("change", name, () -> {
            changes.applyTo(original, codec);
            return changes;
        });
    }

    boolean isBound(Object value) {
        Class<?> actual = value.getClass();
        return !actual.getName().startsWith("java.")
                && !actual.isArray()
                && format.serializerOf(value).isPresent();
    }

    @Nullable
    Object decode(Encoded encoded) throws NotSerializableException {
        if (isAsDeclared(encoded)) {
            byte[] bytes = encoded.bytes();
            return format.<@Nullable Object>attempt("read", name, () -> codec.fromBytes(bytes));
        }
        Object value = format.decode(encoded);
        if (!boxed.isInstance(value)) {
            throw new NotSerializableException(
                    "cannot read " + name + ": it is a " + value.getClass().getName() + ", not a " + boxed.getName());
        }
        return value;
    }
}
