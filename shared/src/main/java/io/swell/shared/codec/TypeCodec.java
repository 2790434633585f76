package io.swell.shared.codec;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads whatever a parameter, field or element of one declared type can hold: null, and objects of any subclass. The
 * name of an object's class is written unless the type implies it. Thread-safe.
 */
public final class TypeCodec {

    /** Classes that the kind of a CBOR item implies: text, boolean, whole number, fraction. They keep loose data small. */
    private static final Map<Class<?>, List<Class<?>>> BY_TOKEN = Map.of(
            Object.class, List.of(String.class, Boolean.class, Integer.class, Double.class),
            JsonNode.class, List.of(TextNode.class, BooleanNode.class, IntNode.class, DoubleNode.class));

    private static final Map<Class<?>, Class<?>> USUAL = Map.of(
            Iterable.class, ArrayList.class,
            Collection.class, ArrayList.class,
            List.class, ArrayList.class,
            Set.class, HashSet.class,
            Map.class, HashMap.class);

    /**
     * How the objects of one class are sent in this place.
     *
     * @param sent the class that arrives, or whose conversion applies
     * @param name null if the place implies it
     * @param isDeclared whether the application had named the class by then
     */
    private record Variant(
            Class<?> actual, Class<?> sent, @Nullable SerializedString name, boolean isDeclared, Codec codec) {

        Variant(Class<?> actual, Codec codec) {
            this(actual, actual, null, true, codec);
        }
    }

    /** How the objects are read that a message gives this name. */
    private record Named(String name, Class<?> sent, Codec codec) {}

    private final ValueCodecs codecs;
    private final JavaType type;
    private final Class<?> boxed;
    private final List<Class<?>> byToken;
    private final Map<Class<?>, Variant> written = new ConcurrentHashMap<>();
    private final Map<Class<?>, Codec> bySentClass = new ConcurrentHashMap<>();

    /** Most places only ever hold one class. */
    private volatile @Nullable Variant first;

    private volatile @Nullable Named firstNamed;
    private volatile @Nullable Codec implied;

    TypeCodec(ValueCodecs codecs, JavaType type) {
        this.codecs = codecs;
        this.type = type;
        this.boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
        this.byToken = BY_TOKEN.getOrDefault(boxed, List.of());
    }

    /**
     * Writes a value for another process.
     *
     * @param onlyDeclared whether to refuse classes that this process does not declare, as another one with the same code would
     * @throws ValueRefusal if it would not arrive whole
     */
    public byte[] toBytes(@Nullable Object value, boolean onlyDeclared) throws IOException {
        return ValueWriter.bytesOf(value, this, onlyDeclared);
    }

    /** Throws a {@link ValueRefusal} if the value cannot be created whole. */
    public @Nullable Object fromBytes(byte[] bytes) throws IOException {
        return ValueReader.valueOf(bytes, this);
    }

    /** Whether {@link #toBytes} wrote these. */
    public static boolean wrote(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == ValueWriter.FIRST_BYTE;
    }

    /** The parts of the type of which no value can be sent, each as a sentence that begins with the name. */
    public List<String> problems(String name) {
        return TypeProblems.of(this, name, codecs, false);
    }

    /** The same without abstract types, whose subclasses a program may still accept when it runs. */
    public List<String> problemsOfClasses(String name) {
        return TypeProblems.of(this, name, codecs, true);
    }

    JavaType type() {
        return type;
    }

    Class<?> boxed() {
        return boxed;
    }

    void write(@Nullable Object value, ValueWriter out) {
        try {
            if (value == null) {
                out.cbor().writeNull();
                return;
            }
            Variant variant = variantOf(value.getClass());
            if (variant.name == null) {
                if (variant.codec instanceof Scalars.Item item) { // a direct call
                    item.write(value, out);
                } else {
                    variant.codec.write(value, out);
                }
                return;
            } else if (!variant.isDeclared) {
                codecs.classes().sending(variant.sent, out.onlyDeclared());
            }
            out.beginNamed(variant.name);
            variant.codec.write(value, out);
            out.endNamed();
        } catch (IOException | RuntimeException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    private Variant variantOf(Class<?> actual) {
        Variant variant = first;
        if (variant != null && variant.actual == actual) {
            return variant;
        }
        variant = written.get(actual);
        if (variant == null) {
            variant = written.computeIfAbsent(actual, this::newVariant);
        }
        if (first == null) {
            first = variant;
        }
        return variant;
    }

    private Variant newVariant(Class<?> actual) {
        if (!boxed.isAssignableFrom(actual)) {
            return new Variant(actual, new Codec.Refusing(actual, "a " + boxed.getTypeName() + " is declared"));
        } else if (HibernateProxies.isOne(actual)) {
            return new Variant(actual, new HibernateProxies(this));
        }
        Class<?> sent = codecs.classSent(actual, boxed);
        Codec codec = codecOf(sent);
        boolean isImplied = sent == impliedClass() || byToken.contains(sent) || codec instanceof Codec.Refusing;
        return new Variant(
                actual,
                sent,
                isImplied ? null : new SerializedString(KnownClasses.nameOf(sent)),
                codecs.classes().isDeclared(sent),
                codec);
    }

    Class<?> impliedClass() {
        return USUAL.getOrDefault(boxed, boxed);
    }

    /** For a subclass, or for a superclass that has a conversion. */
    Codec codecOf(Class<?> sent) {
        Codec known = bySentClass.get(sent);
        return known != null ? known : bySentClass.computeIfAbsent(sent, it -> codecs.codecOf(type, it));
    }

    @Nullable
    Object read(ValueReader in) {
        try {
            JsonToken token = in.cbor().currentToken();
            if (token == JsonToken.VALUE_NULL && !type.isPrimitive()) {
                return null;
            } else if (implied instanceof Scalars.Item item) { // their classes are final
                return item.read(in);
            }
            Object value = token == JsonToken.START_ARRAY && in.cbor().getCurrentTag() == ValueWriter.NAMED
                    ? readNamed(in)
                    : impliedBy(token).read(in);
            if (!boxed.isInstance(value)) {
                throw in.mismatch(boxed);
            }
            return value;
        } catch (IOException | RuntimeException e) {
            throw ValueRefusal.because(e, "read");
        }
    }

    private Object readNamed(ValueReader in) throws IOException {
        Named named = named(String.valueOf(in.cbor().nextTextValue()));
        in.cbor().nextToken();
        Object value = named.codec.read(in);
        if (in.hasElement()) {
            throw in.mismatch(named.sent);
        }
        return value;
    }

    private Named named(String name) {
        Named known = firstNamed;
        if (known != null && known.name.equals(name)) {
            return known;
        }
        Class<?> sent = codecs.classes().named(name);
        if (!boxed.isAssignableFrom(sent) && !sent.isAssignableFrom(boxed)) {
            throw new ValueRefusal("is a " + sent.getTypeName() + ", not a " + boxed.getTypeName());
        }
        Named named = new Named(name, sent, codecOf(sent));
        if (known == null) {
            firstNamed = named;
        }
        return named;
    }

    private Codec impliedBy(@Nullable JsonToken token) {
        if (!byToken.isEmpty() && token != null && token.isScalarValue()) {
            return codecOf(byToken.get(
                    switch (token) {
                        case VALUE_TRUE, VALUE_FALSE -> 1;
                        case VALUE_NUMBER_INT -> 2;
                        case VALUE_NUMBER_FLOAT -> 3;
                        default -> 0;
                    }));
        }
        Codec codec = implied;
        if (codec == null) {
            codec = codecOf(impliedClass());
            implied = codec;
        }
        return codec;
    }

    /** After a change of how some class is sent. */
    void forgetCodecs() {
        written.clear();
        bySentClass.clear();
        first = null;
        firstNamed = null;
        implied = null;
    }
}
