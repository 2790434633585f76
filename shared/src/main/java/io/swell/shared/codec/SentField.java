package io.swell.shared.codec;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import io.swell.shared.codec.wire.ValueInput;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One field of a class or record that is serialized. Jackson's annotations on it count only if they are a serializer with its
 * deserializer, or if the field could not be sent without them.
 */
final class SentField {

    private enum Way {
        BY_TYPE,
        /** By type, if the value can be sent. */
        IF_POSSIBLE,
        BY_JACKSON,
        LEFT_OUT
    }

    private final Field field;
    private final String name;
    private final Kind ofJackson;
    private final String step;
    private final TypeCodec codec;
    private final JavaType owner;
    private final ValueCodecs codecs;
    private final List<Annotation> annotations;
    private final boolean isCache;
    private volatile @Nullable Way way;
    private volatile @Nullable Callable<@Nullable Object> empty;
    private volatile JacksonForms.@Nullable Property byJackson;

    /** The name differs from the field's if a subclass hides the field. */
    SentField(Field field, String name, JavaType owner, ValueCodecs codecs) {
        this.field = field;
        this.name = name;
        this.ofJackson = new Kind(Shape.OPAQUE, true, "@" + field.getType().getSimpleName(), List.of());
        this.step = owner.hasRawClass(Conversion.Content.class) ? "" : "." + field.getName();
        this.codec = codecs.of(typeOf(field, genericTypeOf(field), owner, codecs.types()));
        this.owner = owner;
        this.codecs = codecs;
        this.annotations = annotationsOf(field);
        this.isCache = isIgnoredInJson() && Caches.isOne(field);
    }

    /** All that are not transient, of the class and then of its superclasses outside the JDK. */
    static List<Field> fieldsOf(Class<?> type) {
        return instanceFields(type)
                .filter(field -> !Modifier.isTransient(field.getModifiers()) && !field.isSynthetic())
                .toList();
    }

    static Stream<Field> instanceFields(Class<?> type) {
        return ownClasses(type)
                .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    static Stream<Class<?>> ownClasses(Class<?> type) {
        return Stream.<Class<?>>iterate(type, it -> it != null && !KnownClasses.isOfJava(it), Class::getSuperclass);
    }

    /** The nearest class of the JDK among the class and its superclasses. */
    static Class<?> baseOfJava(Class<?> type) {
        Class<?> base = type;
        while (!KnownClasses.isOfJava(base) && base.getSuperclass() != null) {
            base = base.getSuperclass();
        }
        return base;
    }

    /** Scala 3 gives type arguments only to a field's accessor and to the constructor. */
    static Type genericTypeOf(Field field) {
        Class<?> raw = field.getType();
        if (field.getGenericType() != raw
                || (raw != Object.class && !raw.isArray() && raw.getTypeParameters().length == 0)) {
            return field.getGenericType();
        }
        try {
            Stream<Type> ofAccessor = Stream.of(field.getDeclaringClass().getDeclaredMethods())
                    .filter(it -> it.getName().equals(field.getName())
                            && it.getParameterCount() == 0
                            && it.getReturnType() == raw)
                    .map(Method::getGenericReturnType);
            Stream<Type> ofParameter = Stream.of(field.getDeclaringClass().getDeclaredConstructors())
                    .flatMap(it -> Stream.of(it.getParameters()))
                    .filter(it -> Modifier.isFinal(field.getModifiers())
                            && it.getName().equals(field.getName())
                            && it.getType() == raw)
                    .map(Parameter::getParameterizedType);
            return Stream.concat(ofAccessor, ofParameter).findFirst().orElse(raw);
        } catch (LinkageError aSignatureNeedsAMissingJar) {
            return raw;
        }
    }

    static JavaType typeOf(Field field, Type generic, JavaType owner, TypeFactory types) {
        JavaType declaring = owner.findSuperType(field.getDeclaringClass());
        return types.resolveMemberType(generic, (declaring == null ? owner : declaring).getBindings());
    }

    /** Also those of its getter and setter, as Jackson sees them. */
    private static List<Annotation> annotationsOf(Field field) {
        List<String> accessors = Stream.of("", "get", "is", "set")
                .map(it -> it + field.getName())
                .toList();
        List<AnnotatedElement> members = new ArrayList<>(List.of(field));
        Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                .filter(method -> accessors.stream().anyMatch(method.getName()::equalsIgnoreCase))
                .forEach(members::add);
        return members.stream()
                .flatMap(it -> Arrays.stream(it.getAnnotations()))
                .toList();
    }

    private <A extends Annotation> Stream<A> annotations(Class<A> type) {
        return annotations.stream().filter(type::isInstance).map(type::cast);
    }

    String name() {
        return name;
    }

    Class<?> rawType() {
        return field.getType();
    }

    TypeCodec codec() {
        return codec;
    }

    /** By which a sender with another version of the class, or a creator's parameter, may call it. */
    Stream<String> otherNames() {
        return Stream.concat(
                annotations(JsonProperty.class).map(JsonProperty::value),
                annotations(JsonAlias.class).flatMap(it -> Arrays.stream(it.value())));
    }

    boolean isIgnoredInJson() {
        JsonIgnoreProperties ofClass = owner.getRawClass().getAnnotation(JsonIgnoreProperties.class);
        return annotations(JsonIgnore.class).anyMatch(JsonIgnore::value)
                || annotations(JsonBackReference.class).findAny().isPresent()
                || field.getType().isAnnotationPresent(JsonIgnoreType.class)
                || (ofClass != null && List.of(ofClass.value()).contains(field.getName()));
    }

    private boolean hasSerializer() {
        return annotations(JsonSerialize.class).anyMatch(JacksonForms::namesSerializer);
    }

    private boolean hasDeserializer() {
        return annotations(JsonDeserialize.class).anyMatch(JacksonForms::namesDeserializer);
    }

    /** Empty if an annotation may make up for a type that cannot be sent. */
    Optional<Codec.Part> asPart() {
        return isIgnoredInJson()
                        || hasDeserializer()
                        || KnownClasses.listedIn(field).findAny().isPresent()
                ? Optional.empty()
                : Optional.of(new Codec.Part(step, codec));
    }

    /** Decided at the first use, since the field's type may contain its owner. */
    private Way way() {
        Way known = way;
        if (known == null) {
            if (isIgnoredInJson()) {
                known = codec.problems("").isEmpty() ? Way.IF_POSSIBLE : Way.LEFT_OUT;
            } else {
                known = hasDeserializer()
                                && (hasSerializer() || !codec.problems("").isEmpty())
                        ? Way.BY_JACKSON
                        : Way.BY_TYPE;
            }
            way = known;
        }
        return known;
    }

    private JacksonForms.Property byJackson() throws IOException {
        JacksonForms.Property known = byJackson;
        if (known == null) {
            known = codecs.jackson().propertyOf(owner, field.getName());
            byJackson = known;
        }
        return known;
    }

    /** Whether a {@link ValueSnapshot} sees its changes. */
    boolean isWatched() {
        Way chosen = way();
        return !isCache && (chosen == Way.BY_TYPE || chosen == Way.IF_POSSIBLE);
    }

    /** Returns false if it has left out a value that the receiver may miss. */
    boolean write(Object of, ValueWriter out) {
        try {
            Way chosen = way();
            Object value = get(of);
            if (chosen == Way.LEFT_OUT || (chosen == Way.IF_POSSIBLE && value != null && !out.canWrite(value, codec))) {
                out.wire().omitField();
                return value == null || isCache;
            }
            if (chosen == Way.BY_JACKSON && value != null && out.isInspecting()) {
                out.passOver(value);
            } else if (chosen == Way.BY_JACKSON && value != null) {
                out.beginKind(ofJackson);
                out.wire().writeBytes(byJackson().write(of));
                out.endKind(ofJackson);
            } else {
                codec.write(value, out);
            }
            return true;
        } catch (Exception e) {
            throw ValueRefusal.because(e, "written").in(step);
        }
    }

    /** Its value as a receiver would get it. */
    @Nullable
    Object copyFrom(Object of) throws IOException {
        return codec.fromBytes(codec.toBytes(get(of), false));
    }

    /** Begins before the value. Returns {@link SentFields#ABSENT} if the sender has left it out. */
    @Nullable
    Object read(ValueReader in) {
        try {
            ValueInput wire = in.wire();
            if (wire.next() == Token.ABSENT) {
                return SentFields.ABSENT;
            }
            boolean isByJackson =
                    way() == Way.BY_JACKSON && ofJackson.equals(wire.kind()) && wire.next() == Token.BYTES;
            return isByJackson ? byJackson().read(wire.bytes()) : codec.read(in);
        } catch (IOException | RuntimeException e) {
            throw ValueRefusal.because(e, "read").in(step);
        }
    }

    /** Its value, unless it has a default, if the sender's version of the class does not have the field. */
    @Nullable
    Object absent() {
        Callable<@Nullable Object> known = empty;
        if (known == null) {
            known = EmptyValues.of(codec.type(), codecs);
            empty = known;
        }
        try {
            return known.call();
        } catch (Exception e) {
            throw ValueRefusal.because(e, "created empty").in(step);
        }
    }

    @Nullable
    Object get(Object of) {
        try {
            return field.get(of);
        } catch (IllegalAccessException e) {
            throw ValueRefusal.because(e, "written").in(step);
        }
    }

    void set(Object of, @Nullable Object value) {
        try {
            field.set(of, value);
        } catch (IllegalAccessException e) {
            throw ValueRefusal.because(e, "read").in(step);
        }
    }

    ValueRefusal refusal(String predicate) {
        return new ValueRefusal(predicate).in(step);
    }
}
