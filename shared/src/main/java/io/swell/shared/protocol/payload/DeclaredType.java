package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.swell.shared.protocol.payload.Payload.Encoded;
import java.io.NotSerializableException;
import java.lang.invoke.MethodType;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values by a type that both sides declare, with its type arguments. So a {@code Map<Long, Item>} keeps the class of its
 * keys, and the bytes name a class only where the type leaves a choice. Thread-safe.
 */
public final class DeclaredType {

    /** In place of the name of a class. */
    private static final String AS_DECLARED = "";

    private final PayloadFormat format;
    private final JavaType type;
    private final Class<?> boxed;
    private final String writing;
    private final String reading;
    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final Set<PayloadFormat.Kind> proven = ConcurrentHashMap.newKeySet();

    DeclaredType(PayloadFormat format, ObjectMapper mapper, JavaType type, String name) {
        this.format = format;
        this.type = type;
        this.boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
        this.writing = "write " + name;
        this.reading = "read " + name;
        this.writer = writerOfReference(mapper, type);
        this.reader = mapper.readerFor(type);
    }

    /**
     * Writes an {@link AtomicReference} to a value of this type, which adds nothing to the output. For a value at the root, Jackson
     * would forget the type arguments of a sealed type.
     */
    public static ObjectWriter writerOfReference(ObjectMapper mapper, JavaType type) {
        JavaType content = type.isPrimitive()
                ? mapper.constructType(
                        MethodType.methodType(type.getRawClass()).wrap().returnType())
                : type;
        // With writerFor, Jackson 2.13 would write only the fields of the declared type, and none of a subtype.
        return mapper.writer().forType(mapper.getTypeFactory().constructReferenceType(AtomicReference.class, content));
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

    boolean isSameAs(DeclaredType other) {
        return type.equals(other.type);
    }

    /** As {@link PayloadFormat#prove}. */
    void prove(@Nullable Object value) throws NotSerializableException {
        if (value != null && !proven.contains(PayloadFormat.kindOf(value))) {
            encode(value);
        }
    }

    Encoded encode(@Nullable Object value) throws NotSerializableException {
        Encoded encoded = value != null && needsItsClass(value)
                ? format.encode(value)
                : format.attempt(writing, () -> asDeclared(writer.writeValueAsBytes(new AtomicReference<>(value))));
        if (value != null && !proven.contains(PayloadFormat.kindOf(value))) {
            if (encoded.manifest().equals(AS_DECLARED)) {
                PayloadFormat.requireUnchanged(value, encoded, this::decode);
            }
            proven.add(PayloadFormat.kindOf(value));
        }
        return encoded;
    }

    /** Whether the application has bound it to a serializer, or it is a subclass whose own fields would be lost. */
    private boolean needsItsClass(Object value) {
        Class<?> actual = value.getClass();
        boolean isSubclass = actual != boxed
                && type.isConcrete()
                && !type.isEnumType()
                && !type.isContainerType()
                && PayloadClasses.isOfApplication(boxed);
        return isSubclass || (!actual.getName().startsWith("java.") && !actual.isArray() && format.isBound(actual));
    }

    @Nullable
    Object decode(Encoded encoded) throws NotSerializableException {
        if (isAsDeclared(encoded)) {
            return format.<@Nullable Object>attempt(reading, () -> reader.readValue(encoded.bytes()));
        }
        Object value = format.decode(encoded);
        if (!boxed.isInstance(value)) {
            throw new NotSerializableException(
                    "cannot " + reading + ": it is a " + value.getClass().getName() + ", not a " + boxed.getName());
        }
        return value;
    }
}
