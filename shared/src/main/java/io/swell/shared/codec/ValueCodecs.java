package io.swell.shared.codec;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.stream.SinkRef;
import akka.stream.SourceRef;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.shared.codec.JacksonForms.Support;
import io.swell.shared.codec.wire.ValueOutput;
import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses how each class is sent: {@link #classSent} says as which class, and {@link #codecOf} by what. Thread-safe. */
public final class ValueCodecs implements ValueTypes {

    /** Akka's modules for Jackson write them. */
    private static final List<Class<?>> REFS =
            List.of(ActorRef.class, akka.actor.ActorRef.class, SourceRef.class, SinkRef.class);

    private static final List<Class<?>> SINGLETONS =
            List.of(Done.getInstance().getClass(), NotUsed.getInstance().getClass());

    /** The subclasses that CGLIB, Javassist, Byte Buddy, Weld and Mockito generate. */
    private static final Pattern GENERATED =
            Pattern.compile("CGLIB\\$\\$|\\$\\$EnhancerBy|_\\$\\$_|\\$ByteBuddy\\$|\\$MockitoMock\\$|_ClientProxy$");

    private final List<LibraryModule> modules;
    private final List<Class<?>> ofModules = new ArrayList<>();
    private final int mostBytes;
    private final TypeFactory types;
    private final JacksonForms jackson;
    private final KnownClasses classes;
    private final Map<Class<?>, Conversion> conversions = new ConcurrentHashMap<>();
    private final List<Class<?>> convertedWithSubclasses = new CopyOnWriteArrayList<>();

    /** Swell's own conversions cover only the subclasses that a library hides, so that an application's class is kept. */
    private final Set<Conversion> builtIn;

    private final Map<Class<?>, Boolean> converted = new ConcurrentHashMap<>();
    private final Map<JavaType, TypeCodec> byType = new ConcurrentHashMap<>();

    /** Collections that are sent as the JDK's for as long as the application does not name them. */
    private final Set<Class<?>> replaced = ConcurrentHashMap.newKeySet();

    /**
     * Begins with the built-in conversions.
     *
     * @param mapper for the classes that have a serializer of Jackson
     * @param classes which the mapper may use too
     * @param mostBytes of a value
     */
    public ValueCodecs(ObjectMapper mapper, KnownClasses classes, int mostBytes) {
        this.mostBytes = mostBytes;
        this.types = mapper.getTypeFactory();
        this.jackson = new JacksonForms(mapper, this::replacesJackson);
        this.modules = classes.modules();
        this.classes = classes;
        for (LibraryModule module : modules) {
            ofModules.addAll(module.classes());
            module.conversions().forEach(it -> ofModules.add(it.type()));
        }
        ownForms().forEach(classes::add);
        BuiltInConversions.register(this);
        this.builtIn = Set.copyOf(conversions.values());
        modules.forEach(module -> module.register(this));
    }

    public ValueCodecs(ObjectMapper mapper, KnownClasses classes) {
        this(mapper, classes, Integer.MAX_VALUE);
    }

    /** Jackson's own forms for the JDK lose data, so a class of the JDK is converted or refused. */
    private boolean replacesJackson(Class<?> type, Class<?> deserializer) {
        return (KnownClasses.isOfJava(type) && deserializer.getName().startsWith(ObjectMapper.class.getPackageName()))
                || modules.stream().anyMatch(it -> it.replacesJackson(type, deserializer));
    }

    /** Adds the modules that the class path names. */
    public void registerModulesOf(ClassLoader loader) {
        ServiceLoader.load(ValueModule.class, loader).forEach(module -> module.register(this));
    }

    ValueOutput newOutput() {
        return new ValueOutput(mostBytes);
    }

    @Override
    public <T, F> ValueTypes convert(
            Class<T> type,
            Class<F> form,
            Function<? super T, ? extends F> toForm,
            Function<? super F, ? extends T> fromForm) {
        if (type.isAssignableFrom(form) && (type == form || isAbstract(type))) {
            throw new IllegalArgumentException(
                    "the form of " + type.getName() + " must be another type, was " + form.getName());
        }
        conversions.put(type, Conversion.of(type, form, toForm, fromForm));
        if (isAbstract(type)) {
            convertedWithSubclasses.add(type);
        }
        classes.add(type);
        classes.declare(types.constructType(form));
        converted.clear();
        byType.values().forEach(TypeCodec::forgetCodecs);
        return this;
    }

    @Override
    public ValueTypes accept(Class<?>... accepted) {
        Stream.of(accepted).forEach(classes::accept);
        keepNamedCollections();
        return this;
    }

    /** Lets messages name the classes that this type names. */
    public void declare(Type type) {
        classes.declare(types.constructType(type));
        keepNamedCollections();
    }

    /** Whether the test accepts each class that declaring this one would add, other than those with a form of their own. */
    public boolean addsOnly(Class<?> type, Predicate<Class<?>> test) {
        Set<Class<?>> seen = new HashSet<>();
        Set<Class<?>> refused = new HashSet<>();
        classes.walk(types.constructType(type), it -> {
            if (!refused.isEmpty() || classes.isDeclared(it) || !seen.add(it) || converts(it)) {
                return false;
            }
            boolean isAccepted = test.test(it);
            if (!isAccepted && jackson.supportOf(it) != Support.BOTH_WAYS) {
                refused.add(it);
            }
            return isAccepted;
        });
        return refused.isEmpty();
    }

    private void keepNamedCollections() {
        if (replaced.removeIf(classes::isDeclared)) {
            byType.values().forEach(TypeCodec::forgetCodecs);
        }
    }

    public TypeCodec of(Type type) {
        return byType.computeIfAbsent(types.constructType(type), it -> new TypeCodec(this, it));
    }

    public KnownClasses classes() {
        return classes;
    }

    TypeFactory types() {
        return types;
    }

    JacksonForms jackson() {
        return jackson;
    }

    /** Whether {@link #conversionOf} finds one; fast. */
    public boolean converts(Class<?> type) {
        return converted.computeIfAbsent(type, it -> conversionOf(it).isPresent());
    }

    /** Whether the application has said how this class is copied. */
    boolean isConvertedByApplication(Class<?> type) {
        return conversionOf(type)
                .filter(it -> conversions.containsValue(it) && !builtIn.contains(it))
                .isPresent();
    }

    /** That of the class, or else of its nearest abstract supertype. */
    public Optional<Conversion> conversionOf(Class<?> type) {
        return Optional.ofNullable(conversions.get(type))
                .or(() -> convertedWithSubclasses.stream()
                        .filter(parent -> parent.isAssignableFrom(type))
                        .map(conversions::get)
                        .filter(it -> !builtIn.contains(it) || OtherCollections.isInternal(type))
                        .reduce((one, other) -> one.type().isAssignableFrom(other.type()) ? other : one))
                .or(() -> BuiltInConversions.ofMessage(type))
                .or(() -> modules.stream()
                        .flatMap(it -> it.conversionOf(type).stream())
                        .findFirst());
    }

    /** The classes that Swell writes other than by their fields. */
    private Stream<Class<?>> ownForms() {
        return Stream.of(
                        Scalars.all().keySet(),
                        CollectionKind.classes(),
                        conversions.keySet(),
                        ofModules,
                        REFS,
                        SINGLETONS,
                        List.<Class<?>>of(Throwable.class))
                .flatMap(it -> it.stream());
    }

    /** Whether some subclass of this type can be sent without having been declared, as for {@code Number} or {@code Queue}. */
    boolean hasOwnFormBelow(Class<?> type) {
        return ownForms().anyMatch(type::isAssignableFrom);
    }

    /** The class by which an object is named and written. It differs from the object's own only if that is a detail of a library. */
    Class<?> classSent(Class<?> actual, Class<?> declared) {
        Optional<Conversion> conversion = conversionOf(actual);
        if (conversion.isPresent()) {
            return conversion.get().type();
        } else if (CollectionKind.of(actual) != null || Scalars.all().containsKey(actual)) {
            return actual;
        } else if (Enum.class.isAssignableFrom(actual) && actual != Enum.class) {
            return actual.isEnum() ? actual : actual.getSuperclass();
        } else if (Throwable.class.isAssignableFrom(actual)
                && jackson.supportOf(actual) == Support.NONE
                && Creators.constant(actual).isEmpty()) {
            return Throwable.class;
        }
        Class<?> collection = modules.stream()
                .flatMap(it -> it.sentAs(actual).stream())
                .findFirst()
                .orElseGet(() -> collectionInPlaceOf(actual, declared));
        if (collection != null && declared.isAssignableFrom(collection)) {
            return collection;
        } else if (actual != declared && isWrittenByJacksonAs(declared, actual)) {
            return declared;
        }
        return REFS.stream()
                .filter(it -> it.isAssignableFrom(actual))
                .findFirst()
                .orElse(actual);
    }

    /**
     * The JDK's class for a collection that is only its elements, unless the application names its class. Where nothing is declared,
     * the receiver may expect that class, as a handle does from a handler written as a lambda; so it is kept if it can be created.
     */
    private @Nullable Class<?> collectionInPlaceOf(Class<?> actual, Class<?> declared) {
        if (!OtherCollections.isCollection(actual)) {
            boolean isView = actual.isHidden() || OtherCollections.isInternal(actual);
            return declared == Iterable.class && isView ? ArrayList.class : null;
        } else if (OtherCollections.isInternal(actual)) {
            return OtherCollections.inPlaceOf(actual);
        }
        boolean mayBeExpected = classes.isDeclared(actual)
                || (declared == Object.class
                        && Stream.of(actual.getConstructors()).anyMatch(it -> it.getParameterCount() == 0));
        if (mayBeExpected || !OtherCollections.isOnlyElements(actual)) {
            return null;
        }
        replaced.add(actual);
        return OtherCollections.inPlaceOf(actual);
    }

    /** As for a generated subclass whose builder Jackson knows. */
    private boolean isWrittenByJacksonAs(Class<?> declared, Class<?> actual) {
        if (hasOwnFormBelow(declared) || classes.subclassesOf(declared).contains(actual)) {
            return false;
        }
        Support support = jackson.supportOf(declared);
        return KnownClasses.isOfApplication(actual)
                ? support != Support.NONE && isAbstract(declared) && !declared.isSealed()
                : support == Support.BOTH_WAYS;
    }

    /** For a class from {@link #classSent}, which gets its type arguments from the declared type. */
    Codec codecOf(JavaType declared, Class<?> sent) {
        JavaType type = asType(declared, sent);
        Optional<Conversion> conversion = conversionOf(sent);
        Codec scalar = Scalars.all().get(sent);
        CollectionKind collection = CollectionKind.of(sent);
        if (conversion.isPresent()) {
            return conversion.get().codec(asType(type, conversion.get().type()), this);
        } else if (scalar != null) {
            return scalar;
        } else if (collection != null) {
            return new CollectionCodec(collection, type.hasGenericTypes() ? type : declared, this);
        } else if (sent.isEnum()) {
            return Scalars.ofEnum(sent);
        } else if (sent == Throwable.class) {
            return new ExceptionCodec(declared.getRawClass(), this);
        } else if (sent.isArray()) {
            return new ArrayCodec(sent, of(type.getContentType()));
        } else if (sent == Class.class || Type.class.isAssignableFrom(sent)) {
            return new Codec.Refusing(sent, "a message would load a class; send a name or an enum");
        } else if (sent.isHidden()) {
            return new Codec.Refusing(
                    sent, "a lambda has no name by which another process could find it; use an enum or a record");
        } else if (Proxy.isProxyClass(sent) || GENERATED.matcher(sent.getName()).find()) {
            return new Codec.Refusing(
                    sent, "it is a proxy, whose fields are not its content; send a record with the values");
        }
        boolean onlySubclasses = isAbstract(sent) && !REFS.contains(sent) && hasOwnFormBelow(sent);
        return switch (onlySubclasses || sent == Object.class ? Support.NONE : jackson.supportOf(sent)) {
            case BOTH_WAYS -> jackson.codecOf(type);
            case ONE_WAY -> jackson.fieldsOrElse(byFields(type), type, this);
            case NONE -> byFields(type);
        };
    }

    private JavaType asType(JavaType declared, Class<?> sent) {
        JavaType same = declared.findSuperType(sent);
        if (same != null) {
            return same;
        }
        return (declared.hasGenericTypes() && !sent.isArray()
                        ? classes.specialized(declared, sent)
                        : Optional.<JavaType>empty())
                .orElseGet(() -> types.constructType(sent));
    }

    private Codec byFields(JavaType type) {
        Class<?> raw = type.getRawClass();
        if (KnownClasses.isOfJava(raw)) {
            return new Codec.Refusing(
                    raw,
                    "the JDK does not open its fields; send its data, make the field transient, or " + Cures.CONVERT);
        } else if (isAbstract(raw)) {
            return new Codec.Refusing(raw, "its classes are not known; " + Cures.nameSubclasses(raw));
        } else if (raw.isAnonymousClass()) {
            return new Codec.Refusing(raw, "it is an anonymous class; use a record or a static class");
        } else if ((raw.isMemberClass() && !Modifier.isStatic(raw.getModifiers()))
                || (raw.isLocalClass() && SentField.instanceFields(raw).anyMatch(it -> it.isSynthetic()))) {
            return new Codec.Refusing(raw, "it is an inner class; " + Cures.changeOrConvert(raw, "make it static"));
        }
        try {
            Optional<Object> only = raw.isRecord() ? Optional.empty() : Creators.constant(raw);
            if (only.isPresent()) {
                return Scalars.ofOnly(only.get());
            }
            return raw.isRecord() ? new RecordCodec(type, this) : ObjectCodec.of(type, this);
        } catch (InaccessibleObjectException _) {
            return new Codec.Refusing(raw, "its module does not open its package; open it, or " + Cures.CONVERT);
        } catch (NoSuchMethodException | LinkageError e) {
            return new Codec.Refusing(
                    raw, "it cannot be inspected (" + e + "); add the missing jar, or " + Cures.CONVERT);
        }
    }

    private static boolean isAbstract(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers()) && !type.isArray() && !type.isPrimitive();
    }
}
