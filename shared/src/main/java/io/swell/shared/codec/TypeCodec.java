package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import io.swell.shared.codec.wire.ValueInput;
import io.swell.shared.codec.wire.ValueOutput;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads whatever a parameter, field or element of one declared type can hold: null, and objects of any subclass. The
 * bytes state the class of all but plain values, so a reader notices if the sender declares another type. Thread-safe.
 */
public final class TypeCodec {

    /** Classes that a token implies: text, boolean, whole number, fraction. They keep loose data small. */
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
     * @param kind null if the value is written without one
     * @param isDeclared whether the application had named the class by then
     * @param isShared whether it is one of the {@link SharedObjects}, and the application has no conversion for it
     */
    private record Variant(
            Class<?> actual, Class<?> sent, @Nullable Kind kind, boolean isDeclared, boolean isShared, Codec codec) {

        Variant(Class<?> actual, Codec codec) {
            this(actual, actual, null, true, false, codec);
        }
    }

    /** How the values of a kind are read. */
    private record Named(Kind kind, Codec codec) {}

    private final ValueCodecs codecs;
    private final JavaType type;
    private final Class<?> boxed;
    private final String impliedName;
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
        this.impliedName = KnownClasses.nameOf(impliedClass());
        this.byToken = BY_TOKEN.getOrDefault(boxed, List.of());
    }

    /**
     * Writes a value for another process.
     *
     * @param onlyDeclared whether to refuse classes that this process does not declare, as another one with the same code would
     * @throws ValueRefusal if it cannot be sent
     */
    public byte[] toBytes(@Nullable Object value, boolean onlyDeclared) throws IOException {
        ValueWriter out = new ValueWriter(codecs, onlyDeclared);
        write(value, out);
        return out.wire().finish();
    }

    /** The same, but it also refuses a value whose copy would lack what a field holds, or has {@link SharedObjects}. */
    public byte[] toWholeBytes(@Nullable Object value, boolean onlyDeclared) throws IOException {
        ValueWriter out = ValueWriter.whole(codecs, onlyDeclared);
        write(value, out);
        return out.wire().finish();
    }

    /** Throws a {@link ValueRefusal} if the value cannot be created whole. */
    public @Nullable Object fromBytes(byte[] bytes) throws IOException {
        if (!wrote(bytes)) {
            throw new ValueRefusal("has a format that this version of Swell does not know");
        }
        return ValueReader.valueOf(new ValueInput(bytes), this);
    }

    /** Whether {@link #toBytes} wrote these. */
    public static boolean wrote(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == ValueOutput.FIRST_BYTE;
    }

    /** The parts of the type of which no value can be sent, each as a sentence that begins with the name. */
    public List<String> problems(String name) {
        return TypeProblems.of(this, name, codecs, _ -> false);
    }

    /** The same without abstract types, whose subclasses a program may still accept when it runs. */
    public List<String> problemsOfClasses(String name) {
        return TypeProblems.of(this, name, codecs, _ -> true);
    }

    /** Why a process with the same code would get no object of this class in this place, as a sentence that begins with the name. */
    public Optional<String> problemOf(Class<?> actual, String name) {
        try {
            Variant variant = variantOf(actual);
            if (!variant.isDeclared) {
                codecs.classes().sending(variant.sent, true);
            }
            return TypeProblems.of(variant.codec, name, codecs, codecs.classes()::hasDeclaredBelow).stream()
                    .findFirst();
        } catch (ValueRefusal e) {
            return Optional.of(e.describe(name));
        }
    }

    /** Looks at a value that stays in this process. */
    public Inspection inspect(@Nullable Object value) {
        return Inspection.of(value, this, codecs);
    }

    /** Notes what a value holds now, to tell its changes later. */
    public ValueSnapshot snapshot(@Nullable Object value) {
        return new ValueSnapshot(value, this);
    }

    /** The value, or the entity in place of Hibernate's proxy. Null if Hibernate has not loaded it. */
    @Nullable
    Object loaded(Object value) {
        try {
            Codec codec = variantOf(value.getClass()).codec;
            if (codec instanceof CollectionCodec) {
                HibernateProxies.requireLoaded(value);
            }
            return codec instanceof HibernateProxies ? HibernateProxies.entityOf(value) : value;
        } catch (ValueRefusal isNotLoaded) {
            return null;
        }
    }

    /** Null if a {@link ValueSnapshot} does not look into the value. */
    @Nullable
    Contents contentsOf(Object value) {
        Class<?> actual = value.getClass();
        if (actual.isArray() && actual.getComponentType().isPrimitive()) {
            return Contents.OF_PRIMITIVES;
        }
        return switch (variantOf(actual).codec) {
            case Conversion.Converting converting -> converting.isWatched() ? converting : null;
            case Contents contents -> contents;
            default -> null;
        };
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
                out.wire().writeNull();
                return;
            }
            Variant variant = variantOf(value.getClass());
            if (variant.isShared && out.onlyWhole()) {
                throw SharedObjects.refusal(variant.actual);
            } else if (variant.kind == null) {
                writeContent(value, variant.codec, out);
                return;
            } else if (!variant.isDeclared) {
                codecs.classes().sending(variant.sent, out.onlyDeclared());
            }
            out.beginKind(variant.kind);
            writeContent(value, variant.codec, out);
            out.endKind(variant.kind);
        } catch (IOException | RuntimeException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    private static void writeContent(Object value, Codec codec, ValueWriter out) throws IOException {
        if (out.isInspecting()) {
            codec.inspect(value, out);
        } else if (codec instanceof Scalars.Item item) { // a direct call
            item.write(value, out);
        } else {
            codec.write(value, out);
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
        boolean isImplied = sent == impliedClass();
        boolean isShared = SharedObjects.isOne(actual) && !codecs.isConvertedByApplication(actual);
        if (byToken.contains(sent) || codec instanceof Codec.Refusing || (isImplied && codec.shape() == Shape.PLAIN)) {
            return new Variant(actual, actual, null, true, isShared, codec);
        }
        Kind kind = new Kind(codec.shape(), isImplied, KnownClasses.nameOf(sent), codec.fieldNames());
        return new Variant(actual, sent, kind, isImplied || codecs.classes().isDeclared(sent), isShared, codec);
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
            Token token = in.wire().token();
            if (token == Token.NULL && !type.isPrimitive()) {
                return null;
            } else if (token != Token.WRAPPED
                    && implied instanceof Scalars.Item item
                    && item.shape() == Shape.PLAIN) { // a direct call
                return item.read(in);
            }
            Kind kind = in.wire().kind();
            in.descend();
            Codec codec = kind == null ? codecFor(token, in) : codecFor(kind);
            Object value;
            if (codec == null) {
                value = ChangedTypes.read(Objects.requireNonNull(kind), codecs.classes(), this, in);
            } else if (token == Token.WRAPPED) {
                in.wire().next();
                value = codec.read(in);
            } else {
                value = codec.read(in);
            }
            in.ascend();
            if (!boxed.isInstance(value)) {
                throw in.mismatch(boxed);
            }
            return value;
        } catch (Exception e) { // code in Scala throws checked exceptions without declaring them
            throw ValueRefusal.because(e, "read");
        }
    }

    private Codec codecFor(Token token, ValueReader in) {
        if (!byToken.isEmpty()) {
            return codecOf(byToken.get(
                    switch (token) {
                        case TRUE, FALSE -> 1;
                        case WHOLE -> 2;
                        case FRACTION -> 3;
                        default -> 0;
                    }));
        } else if (implied().shape() == Shape.OPAQUE) {
            throw in.mismatch(boxed);
        }
        return implied();
    }

    /** Null if this place cannot hold the sender's class. */
    private @Nullable Codec codecFor(Kind kind) {
        Named known = firstNamed;
        if (known != null && known.kind.equals(kind)) {
            return known.codec;
        }
        Class<?> sent = kind.name().equals(impliedName)
                ? impliedClass()
                : codecs.classes().named(kind.name());
        if (sent == null
                || !(boxed.isAssignableFrom(sent)
                        || (sent.isAssignableFrom(boxed)
                                && (kind.shape() == Shape.OPAQUE || sent == codecs.classSent(boxed, boxed))))) {
            return null;
        }
        Codec codec = codecOf(sent);
        if (codec.shape() != kind.shape() && !(codec instanceof Codec.Refusing)) {
            return null;
        } else if (known == null) {
            firstNamed = new Named(kind, codec);
        }
        return codec;
    }

    /** That of the declared class itself. */
    Codec implied() {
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
