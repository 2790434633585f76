package io.swell.shared.protocol.payload;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.serialization.DisabledJavaSerializer;
import akka.serialization.Serialization;
import akka.serialization.Serialization$;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import akka.serialization.jackson.JacksonSerializer;
import akka.stream.SourceRef;
import akka.stream.StreamRefResolver;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.typesafe.config.Config;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.ServiceCall.Returned;
import io.swell.shared.protocol.service.ServiceCall.Threw;
import io.swell.shared.protocol.service.StreamCall;
import java.io.IOException;
import java.io.NotSerializableException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Encodes requests and responses of one actor system. Types that the application has bound to a serializer of Akka use
 * that; all others, such as records and lists of them, are written as CBOR with the names of their classes.
 *
 * <p>A name in a message never loads a class: it is looked up in the {@link PayloadClasses} that handles and handlers
 * declare, or that this process sends itself. Only if the application binds an interface or a class that others extend,
 * Akka loads the named class, without running it, to check its type.
 */
public final class PayloadFormat implements Extension {

    /** Used in place of the id of an Akka serializer. Must never change, since each message contains it. */
    public static final int IDENTIFIER = 7302;

    /** Largest value, in bytes, that is checked: larger ones take too long. */
    private static final int LARGEST_READ_AGAIN = 1 << 20;

    /** Jackson writes only its content. */
    private static final String OPTIONAL = Optional.class.getName();

    /** What Jackson says of a class that it cannot create. */
    private static final Pattern NO_CONSTRUCTOR = Pattern.compile(
            "no Creators, like default constructor, exist\\): cannot|no delegate- or property-based Creator");

    private static final String JACKSON = "akka.serialization.jackson.";

    private static final AbstractExtensionId<PayloadFormat> ID = new AbstractExtensionId<>() {
        @Override
        public PayloadFormat createExtension(ExtendedActorSystem system) {
            return new PayloadFormat(system);
        }
    };

    /** Classes whose values were checked successfully, including elements of collections. */
    record Kind(Class<?> type, Class<?> element) {}

    interface Decoder {
        @Nullable
        Object decode(Encoded encoded) throws NotSerializableException;
    }

    private final ExtendedActorSystem system;
    private final Serialization serialization;
    private final PayloadClasses classes = new PayloadClasses();
    private final ObjectMapper mapper;
    private final Map<Class<?>, Optional<Serializer>> bound = new ConcurrentHashMap<>();
    private final Set<Kind> proven = ConcurrentHashMap.newKeySet();

    private volatile boolean copiesLocalValues;
    private final DeclaredType any;
    private final DeclaredType text;
    private volatile UnaryOperator<SourceRef<?>> arrivingRefs = UnaryOperator.identity();

    private PayloadFormat(ExtendedActorSystem system) {
        this.system = system;
        this.serialization = SerializationExtension.get(system);
        this.mapper = mapperOfFields(new CBORFactory())
                .setDefaultTyping(classes.typing()
                        .init(JsonTypeInfo.Id.CUSTOM, classes)
                        .inclusion(JsonTypeInfo.As.WRAPPER_ARRAY));
        List.of(JsonCall.class, JsonMethodCall.class, ServiceCall.class, Returned.class, Threw.class)
                .forEach(classes::add);
        List.of(
                        JsonCall.Reply.class,
                        JsonRouting.class,
                        StreamCall.class,
                        StreamCall.Opened.class,
                        StreamCall.Part.class)
                .forEach(classes::add);
        mapper.registerModule(new SimpleModule("swell-source-refs").addDeserializer(SourceRef.class, new SourceRefs()));
        this.any = declared(Object.class, "a value of a stream");
        this.text = declared(String.class, "an element in JSON");
    }

    /** For the elements of a stream in JSON. */
    public DeclaredType text() {
        return text;
    }

    /** For values that are sent with the names of their classes. */
    public DeclaredType any() {
        return any;
    }

    /** Sets what replaces each {@link SourceRef} that is decoded. */
    public void receiveSourceRefs(UnaryOperator<SourceRef<?>> replace) {
        arrivingRefs = replace;
    }

    /** A new mapper that reads and writes the fields of the application's objects. */
    public ObjectMapper mapperOfFields(JsonFactory format) {
        return JacksonObjectMapperProvider.get(system)
                .create("swell-payload", Optional.of(format))
                .registerModule(
                        new SimpleModule("swell-payload") {
                            private static final long serialVersionUID = 1L;

                            @Override
                            public void setupModule(SetupContext context) {
                                super.setupModule(context);
                                context.addValueInstantiators(new PayloadInstantiators());
                            }
                        }.addDeserializer(byte[].class, new Bytes()))
                .setVisibility(PropertyAccessor.GETTER, Visibility.NONE) // may do anything
                .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .setPolymorphicTypeValidator(classes.validator());
    }

    public static PayloadFormat get(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /** Accepts messages with objects of this type, and of the types of its fields. */
    public void declare(Type type) {
        declare(mapper.constructType(type));
    }

    /**
     * Declares a type that the other side declares too.
     *
     * @param name of its values in failures
     */
    public DeclaredType declared(Type type, String name) {
        declare(type);
        return new DeclaredType(this, mapper, mapper.constructType(type), name);
    }

    /** The parts of a type that no other process could read, each as a sentence that begins with the name. */
    public List<String> problemsOf(Type type, String name) {
        JavaType resolved = mapper.constructType(type);
        return !resolved.getRawClass().getName().startsWith("java.") && isBound(resolved.getRawClass())
                ? List.of()
                : new SendableTypes(mapper).problemsOf(resolved, name);
    }

    /** Accepts messages with the types that this class has as parameters of the {@code generic} one. */
    public void declareParameters(Class<?> type, Class<?> generic) {
        JavaType parent = mapper.constructType(type).findSuperType(generic);
        if (parent != null) {
            parent.getBindings().getTypeParameters().forEach(this::declare);
        }
    }

    private void declare(JavaType type) {
        type.getBindings().getTypeParameters().forEach(this::declare);
        Class<?> raw = type.getRawClass();
        if (type.isArrayType()) {
            classes.add(raw);
            declare(type.getContentType());
        } else if (PayloadClasses.isOfApplication(raw) && classes.add(raw)) {
            if (raw.isSealed()) {
                for (Class<?> permitted : raw.getPermittedSubclasses()) {
                    declare(mapper.constructType(permitted));
                }
            }
            for (BeanPropertyDefinition property :
                    mapper.getSerializationConfig().introspect(type).findProperties()) {
                declare(property.getPrimaryType());
            }
        }
    }

    /**
     * Checks once for each class whether its values can be sent, so that one that cannot fails at the first call, even
     * within the JVM.
     *
     * @throws NotSerializableException if they cannot, or would be changed
     */
    public void prove(Object value) throws NotSerializableException {
        if (value instanceof TypedValue.Holder holder) {
            for (TypedValue typed : holder.typedValues()) {
                typed.prove();
            }
        } else if (!proven.contains(kindOf(value))) {
            encode(value);
        }
    }

    /** From now on receivers in this process get copies, as they do in other processes. For tests. */
    public void copyLocalValues() {
        copiesLocalValues = true;
    }

    /** The payload for a receiver in this process. */
    public Payload local(Object value) throws NotSerializableException {
        if (copiesLocalValues) {
            return Payload.fromWire(encode(value));
        }
        prove(value);
        return Payload.of(value);
    }

    public Encoded encode(Object value) throws NotSerializableException {
        if (value instanceof TypedValue.Holder holder) {
            for (TypedValue typed : holder.typedValues()) {
                typed.encode();
            }
            return write(value);
        }
        Encoded encoded = write(value);
        Kind kind = kindOf(value);
        if (!proven.contains(kind)) {
            requireUnchanged(value, encoded, this::decode);
            proven.add(kind);
        }
        return encoded;
    }

    static Kind kindOf(Object value) {
        Object element = value instanceof Collection<?> some && !some.isEmpty()
                ? some.iterator().next()
                : null;
        return new Kind(value.getClass(), element == null ? Void.class : element.getClass());
    }

    /** Compares a value with its copy, if its class compares by value. */
    static void requireUnchanged(Object value, Encoded encoded, Decoder decoder) throws NotSerializableException {
        if (encoded.serializerId() != IDENTIFIER || encoded.bytes().length > LARGEST_READ_AGAIN) {
            return;
        }
        Object arrived = decoder.decode(encoded);
        if (arrived != null && arrived.equals(decoder.decode(encoded)) && !arrived.equals(value)) {
            throw new NotSerializableException("cannot write " + name(value)
                    + ": it would arrive changed; bind it to a serializer of Akka that writes all of it");
        }
    }

    private Encoded write(Object value) throws NotSerializableException {
        Optional<Serializer> serializer = serializerOf(value);
        return attempt("write " + name(value), () -> {
            if (serializer.isEmpty()) {
                byte[] bytes = mapper.writerFor(Object.class).writeValueAsBytes(value);
                return new Encoded(IDENTIFIER, name(value), bytes);
            }
            Serializer its = serializer.get();
            return new Encoded(its.identifier(), Serializers.manifestFor(its, value), its.toBinary(value));
        });
    }

    public Object decode(Encoded encoded) throws NotSerializableException {
        return attempt("read " + encoded.manifest(), () -> {
            if (encoded.serializerId() == IDENTIFIER) {
                Object value = mapper.readValue(encoded.bytes(), Object.class);
                return encoded.manifest().equals(OPTIONAL) ? Optional.of(value) : value;
            }
            if (!mayBeNamed(encoded)) {
                throw new NotSerializableException("the application has not bound it");
            }
            Object value = serialization
                    .deserialize(encoded.bytes(), encoded.serializerId(), encoded.manifest())
                    .get();
            return value instanceof SourceRef<?> ref ? arrivingRefs.apply(ref) : value;
        });
    }

    /** Akka's serializer for an {@code Optional} needs one for the content too. */
    private Optional<Serializer> serializerOf(Object value) {
        return value instanceof Optional<?> some
                        && some.isPresent()
                        && serializerOf(some.get()).isEmpty()
                ? Optional.empty()
                : bound.computeIfAbsent(value.getClass(), this::boundTo);
    }

    /** Whether a serializer of Akka is bound to this class. */
    boolean isBound(Class<?> type) {
        return bound.computeIfAbsent(type, this::boundTo).isPresent();
    }

    private Optional<Serializer> boundTo(Class<?> type) {
        boolean isBound = CollectionConverters.asJava(serialization.bindings()).stream()
                .anyMatch(binding ->
                        binding._1().isAssignableFrom(type) && !(binding._2() instanceof DisabledJavaSerializer));
        try {
            return isBound ? Optional.of(serialization.serializerFor(type)) : Optional.empty();
        } catch (NotSerializableException e) {
            return Optional.empty();
        }
    }

    /** Jackson's serializers load the named class before they check whether it is bound. */
    private boolean mayBeNamed(Encoded encoded) {
        Object serializer = serialization.serializerByIdentity().getOrElse(encoded.serializerId(), () -> null);
        if (!(serializer instanceof JacksonSerializer jackson)) {
            return true;
        }
        Config config = system.settings().config();
        String name = encoded.manifest().split("#", 2)[0];
        return !config.getConfig(JACKSON + "migrations").isEmpty()
                || !config.getStringList(JACKSON + "allowed-class-prefix").isEmpty()
                || CollectionConverters.asJava(serialization.bindings()).stream()
                        .filter(binding -> binding._2() == jackson)
                        .map(binding -> binding._1())
                        .filter(type -> !WireMessage.class.equals(type))
                        .anyMatch(type -> type.getName().equals(name) || !Modifier.isFinal(type.getModifiers()));
    }

    /** Refs to actors and streams are encoded and decoded with their actor system. */
    public <T extends @Nullable Object> T attempt(String what, Callable<T> action) throws NotSerializableException {
        try {
            return Serialization$.MODULE$.withTransportInformation(system, () -> {
                try {
                    return action.call();
                } catch (Exception e) {
                    throw new Failed(e);
                }
            });
        } catch (Failed e) {
            throw failure(what, Objects.requireNonNull(e.getCause()));
        } catch (StackOverflowError e) { // for a value that contains itself
            throw failure(what, e);
        }
    }

    private static NotSerializableException failure(String what, Throwable cause) {
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        String why = NO_CONSTRUCTOR.matcher(message).find()
                ? "it needs a constructor without parameters, or one whose parameters are named as its fields; for the second,"
                        + " compile it with javac -parameters"
                : message;
        NotSerializableException failure = new NotSerializableException("cannot " + what + ": " + why);
        failure.initCause(cause);
        return failure;
    }

    private static String name(Object value) {
        return value.getClass().getName();
    }

    /**
     * Jackson reads all empty arrays as the same object, which equals itself, so that {@link #requireUnchanged} would take a
     * record with one for a value that compares by content.
     */
    private static final class Bytes extends StdScalarDeserializer<byte[]> {
        private static final long serialVersionUID = 1L;

        Bytes() {
            super(byte[].class);
        }

        @Override
        public byte[] deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            byte[] bytes = parser.getBinaryValue();
            return bytes.length == 0 ? new byte[0] : bytes;
        }
    }

    private final class SourceRefs extends StdScalarDeserializer<SourceRef<?>> {
        private static final long serialVersionUID = 1L;

        SourceRefs() {
            super(SourceRef.class);
        }

        @Override
        public SourceRef<?> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return arrivingRefs.apply(StreamRefResolver.get(system).resolveSourceRef(parser.getText()));
        }
    }

    /** Wraps a checked exception in Akka's function. */
    private static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failed(Exception cause) {
            super(null, cause, false, false);
        }
    }
}
