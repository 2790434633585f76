package io.swell.shared.protocol.payload;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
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
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.typesafe.config.Config;
import io.swell.shared.codec.KnownClasses;
import io.swell.shared.codec.TypeCodec;
import io.swell.shared.codec.ValueCodecs;
import io.swell.shared.codec.ValueRefusal;
import io.swell.shared.codec.modules.LibraryModules;
import io.swell.shared.codec.wire.ValueOutput;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.runs.MessageRun;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.ServiceCall.Returned;
import io.swell.shared.protocol.service.ServiceCall.Threw;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.value.ValueModule;
import java.io.IOException;
import java.io.NotSerializableException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.Some;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Encodes requests and responses of one node. Types that the application has bound to a serializer of Akka use
 * that; all others, such as records and lists of them, are written by {@link ValueCodecs}. Swell's own messages around
 * them are written by Jackson, or by {@link PackedServiceCalls}.
 *
 * <p>A name in a message never loads a class: it is looked up in the {@link KnownClasses} that handles and handlers
 * declare, or that this process sends itself. Only if the application binds an interface or a class that others extend,
 * Akka loads the named class, without running it, to check its type.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class PayloadFormat implements Extension {

    /** Used in place of the id of an Akka serializer. */
    public static final int IDENTIFIER = 7302;

    /** What Jackson says of a class that it cannot create. */
    private static final Pattern NO_CONSTRUCTOR = Pattern.compile(
            "no Creators, like default constructor, exist\\): cannot|no delegate- or property-based Creator");

    private static final String COPY_LOCAL = "swell.values.copy-local";

    private static final String MAX_SIZE = "swell.values.max-size";
    private static final String LARGE_FRAME = "akka.remote.artery.advanced.maximum-large-frame-size";

    private static final String JACKSON = "akka.serialization.jackson.";

    private static final AbstractExtensionId<PayloadFormat> ID = new AbstractExtensionId<>() {
        @Override
        public PayloadFormat createExtension(ExtendedActorSystem system) {
            return LastingNode.get(system)
                    .keep(PayloadFormat.class, () -> new PayloadFormat(system))
                    .movedTo(system);
        }
    };

    /** For whom a value is written. */
    enum Receiver {
        /** Another process, which may know more classes than this one declares. */
        ANY_CODE,
        /** A process with the same code, which knows only the classes that the code declares; or this one in its place. */
        SAME_CODE,
        /** As {@link #ANY_CODE}, for a value that may lose nothing. */
        ANY_CODE_WHOLE,
        /** As {@link #SAME_CODE}, for a value that may lose nothing. */
        SAME_CODE_WHOLE;

        byte[] bytesOf(@Nullable Object value, TypeCodec codec) throws IOException {
            return switch (this) {
                case ANY_CODE, SAME_CODE -> codec.toBytes(value, this == SAME_CODE);
                case ANY_CODE_WHOLE, SAME_CODE_WHOLE -> codec.toWholeBytes(value, this == SAME_CODE_WHOLE);
            };
        }
    }

    /** Apart from the format, so that setting it creates none. */
    private static final class ArrivingRefs {
        volatile UnaryOperator<SourceRef<?>> replace = UnaryOperator.identity();

        static ArrivingRefs of(ClassicActorSystemProvider system) {
            return LastingNode.get(system).keep(ArrivingRefs.class, ArrivingRefs::new);
        }
    }

    private volatile ExtendedActorSystem system;
    private volatile Serialization serialization;
    private final KnownClasses known;
    private final PayloadClasses classes;
    private final ValueCodecs codecs;
    private final TypeCodec ofObject;
    private final List<ValueModule> modules = new CopyOnWriteArrayList<>();
    private final ObjectMapper mapper;
    private final Map<Class<?>, Optional<Serializer>> bound = new ConcurrentHashMap<>();

    /** What each serializer may be given to read, by its id. */
    private final Map<Integer, Predicate<String>> manifests = new ConcurrentHashMap<>();

    private final boolean copiesLocalValues;
    private final DeclaredType any;
    private final DeclaredType text;

    private PayloadFormat(ExtendedActorSystem system) {
        ClassLoader loader = system.dynamicAccess().classLoader();
        this.system = system;
        this.known = new KnownClasses(TypeFactory.defaultInstance(), LibraryModules.present(loader));
        this.classes = new PayloadClasses(known);
        this.serialization = SerializationExtension.get(system);
        this.mapper = mapperOfFields(JacksonParts.cbor())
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
        Config config = system.settings().config();
        this.codecs = new ValueCodecs(mapper, known, maxSize(config));
        codecs.registerModulesOf(loader);
        this.ofObject = codecs.of(Object.class);
        this.copiesLocalValues = config.hasPath(COPY_LOCAL) && config.getBoolean(COPY_LOCAL);
        this.any = declared(Object.class, "a value of a stream");
        this.text = declared(String.class, "an element in JSON");
    }

    /** Declared types and modules stay, and so do the clients that use them. Only Akka's serializers belong to one system. */
    private PayloadFormat movedTo(ExtendedActorSystem next) {
        system = next;
        serialization = SerializationExtension.get(next);
        bound.clear();
        manifests.clear();
        return this;
    }

    /**
     * Of an encoded request or response, in bytes. What fits into one frame is always allowed. It needs no format, which a node with
     * only servers never creates.
     */
    public static int maxSize(Config config) {
        return (int) Math.min(
                1 << 30,
                Stream.of(MAX_SIZE, LARGE_FRAME)
                        .filter(config::hasPath)
                        .mapToLong(config::getBytes)
                        .max()
                        .orElse(Long.MAX_VALUE));
    }

    public ValueCodecs codecs() {
        return codecs;
    }

    /** Call it before the first value of the module's types is sent. */
    public void register(ValueModule module) {
        module.register(codecs);
        modules.add(module);
    }

    /** Those that were registered in code. */
    public List<ValueModule> modules() {
        return List.copyOf(modules);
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
    public static void receiveSourceRefs(ClassicActorSystemProvider system, UnaryOperator<SourceRef<?>> replace) {
        ArrivingRefs.of(system).replace = replace;
    }

    /** Allows only the names of classes that this process knows, where annotations ask for names. */
    public PolymorphicTypeValidator classNames() {
        return classes.validator();
    }

    /** A new mapper that reads and writes the fields of the application's objects. */
    private ObjectMapper mapperOfFields(JsonFactory format) {
        return JacksonObjectMapperProvider.get(system)
                .create("swell-payload", Optional.of(format))
                .registerModule(new SimpleModule("swell-payload") {
                    private static final long serialVersionUID = 1L;

                    @Override
                    public void setupModule(SetupContext context) {
                        super.setupModule(context);
                        context.addValueInstantiators(new PayloadInstantiators());
                    }
                })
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
        codecs.declare(type);
    }

    /**
     * Declares a type that the other side declares too.
     *
     * @param name of its values in failures
     */
    public DeclaredType declared(Type type, String name) {
        declare(type);
        return new DeclaredType(this, mapper.constructType(type), name);
    }

    /** The parts of a type that no other process could read, each as a sentence that begins with the name. */
    public List<String> problemsOf(Type type, String name) {
        JavaType resolved = mapper.constructType(type);
        return !resolved.getRawClass().getName().startsWith("java.") && isBound(resolved.getRawClass())
                ? List.of()
                : codecs.of(resolved).problems(name);
    }

    /** Why a process with the same code would get no message of this class, as a sentence that begins with the name. */
    public Optional<String> problemOfMessages(Class<?> type, String name) {
        return isBound(type) ? Optional.empty() : ofObject.problemOf(type, name);
    }

    /** Accepts messages with the types that this class has as parameters of the {@code generic} one. */
    public void declareParameters(Class<?> type, Class<?> generic) {
        JavaType parent = mapper.constructType(type).findSuperType(generic);
        if (parent != null) {
            parent.getBindings().getTypeParameters().forEach(this::declare);
        }
    }

    /** Whether values are copied even within this process, as in tests. */
    public boolean copiesLocalValues() {
        return copiesLocalValues;
    }

    /** The payload for a receiver in this process: the object itself, or in tests a copy. */
    public Payload local(Object value) throws NotSerializableException {
        return copiesLocalValues
                ? Payload.fromWire(encode(value, Receiver.SAME_CODE, WireFormat.PACKED))
                : Payload.of(value);
    }

    /** The same for a router's message. One whose copy would lose something is not copied, since it would stay in this process. */
    public Payload localMessage(Object message) throws NotSerializableException {
        if (!copiesLocalValues) {
            return Payload.of(message);
        }
        try {
            return Payload.fromWire(encode(message, Receiver.SAME_CODE_WHOLE, WireFormat.PACKED));
        } catch (NotSerializableException stays) {
            local(message); // a test must still find a message that cannot be sent at all
            return Payload.of(message);
        }
    }

    /**
     * As much of a run as fits into one request. Either all of its messages are encoded {@link Payload}s, or none.
     *
     * @param staysHere whether they are objects for a receiver in this process
     * @throws NotSerializableException if the first message cannot be written
     */
    public PackedRun.Front pack(MessageRun run, boolean staysHere) throws NotSerializableException {
        return staysHere && !copiesLocalValues
                ? new PackedRun.Front(Payload.of(run), run.size())
                : PackedRun.write(run, this, staysHere ? Receiver.SAME_CODE_WHOLE : Receiver.ANY_CODE, refs());
    }

    /**
     * As {@link #pack}, for messages that can stay in this process instead. It takes only those that arrive whole at a process which knows
     * the classes that this one declares.
     */
    public PackedRun.Front packDeclared(MessageRun run) throws NotSerializableException {
        return PackedRun.write(run, this, Receiver.SAME_CODE_WHOLE, refs());
    }

    /** The same for one message. */
    public Payload encodeDeclared(Object message) throws NotSerializableException {
        return Payload.packed(encode(message, Receiver.SAME_CODE_WHOLE, WireFormat.PACKED));
    }

    /** For another process, unless the copy would lose something. */
    public Encoded encodeWhole(Object value) throws NotSerializableException {
        return encode(value, Receiver.ANY_CODE_WHOLE);
    }

    private ActorRefResolver refs() {
        return ActorRefResolver.get(Adapter.toTyped(system));
    }

    /** For another process. */
    public Encoded encode(Object value) throws NotSerializableException {
        return encode(value, Receiver.ANY_CODE);
    }

    Encoded encode(Object value, WireFormat format) throws NotSerializableException {
        return encode(value, Receiver.ANY_CODE, format);
    }

    Encoded encode(Object value, Receiver receiver) throws NotSerializableException {
        return encode(value, receiver, WireFormat.CBOR);
    }

    private Encoded encode(Object value, Receiver receiver, WireFormat format) throws NotSerializableException {
        if (value instanceof TypedValue.Holder holder) {
            for (TypedValue typed : holder.typedValues()) {
                typed.encode(receiver);
            }
            Encoded packed =
                    format == WireFormat.PACKED && !hasLargeValue(holder) ? PackedServiceCalls.encode(holder) : null;
            if (packed != null) {
                return packed;
            }
        }
        Optional<Serializer> serializer = serializerOf(value);
        return attempt("write", name(value), () -> {
            if (serializer.isPresent()) {
                Serializer its = serializer.get();
                return new Encoded(its.identifier(), Serializers.manifestFor(its, value), its.toBinary(value));
            } else if (receiver == Receiver.ANY_CODE && (mayHaveFiles(value) || hasLargeValue(value))) {
                List<byte[]> files = new ArrayList<>(0);
                return new Encoded(
                        IDENTIFIER,
                        name(value),
                        Attachments.write(mapper.writerFor(Object.class), value, files),
                        files);
            }
            byte[] bytes = isOwn(value)
                    ? mapper.writerFor(Object.class).writeValueAsBytes(value)
                    : receiver.bytesOf(value, ofObject);
            return new Encoded(IDENTIFIER, name(value), bytes);
        });
    }

    private static boolean hasLargeValue(Object value) {
        if (value instanceof TypedValue.Holder holder) {
            for (TypedValue typed : holder.typedValues()) {
                if (typed.encodedSize() >= Attachments.SHORTEST) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean mayHaveFiles(Object value) {
        Object call = value instanceof JsonMethodCall method ? method.call() : value;
        return (call instanceof JsonCall json && json.upload() != null)
                || (value instanceof JsonCall.Reply reply && reply.value() != null);
    }

    /** Whether it is a message of Swell, and no value of a user. */
    boolean isOwn(Object value) {
        return value instanceof TypedValue.Holder || classes.isMessage(value.getClass());
    }

    public Object decode(Encoded encoded) throws NotSerializableException {
        return attempt("read", encoded.manifest(), () -> {
            if (encoded.serializerId() == PackedServiceCalls.IDENTIFIER) {
                return PackedServiceCalls.decode(encoded);
            } else if (encoded.serializerId() == PackedRun.IDENTIFIER) {
                return new PackedRun(encoded.bytes(), this, refs());
            } else if (encoded.serializerId() == IDENTIFIER && TypeCodec.wrote(encoded.bytes())) {
                return Objects.requireNonNull(ofObject.fromBytes(encoded.bytes()));
            } else if (encoded.serializerId() == IDENTIFIER) {
                try (JsonParser parser =
                        Attachments.read(mapper.createParser(encoded.bytes()), encoded.attachments())) {
                    return mapper.readValue(parser, Object.class);
                }
            }
            if (!mayBeNamed(encoded)) {
                throw new NotSerializableException("the application has not bound it");
            }
            Object value = serialization
                    .deserialize(encoded.bytes(), encoded.serializerId(), encoded.manifest())
                    .get();
            return value instanceof SourceRef<?> ref
                    ? ArrivingRefs.of(system).replace.apply(ref)
                    : value;
        });
    }

    /**
     * Akka's serializer for an option needs one for the content too, so it is used only for a bound content outside the JDK. Its
     * serializer for texts changes what UTF-8 cannot hold.
     */
    Optional<Serializer> serializerOf(Object value) {
        if ((value instanceof Some<?> some && !isLeftToAkka(some.value()))
                || (value instanceof Optional<?> optional && optional.isPresent() && !isLeftToAkka(optional.get()))) {
            return Optional.empty();
        } else if (value instanceof String string && !ValueOutput.isUnicode(string)) {
            return Optional.empty();
        }
        return isBound(value.getClass()) ? bound.computeIfAbsent(value.getClass(), this::boundTo) : Optional.empty();
    }

    private boolean isLeftToAkka(@Nullable Object content) {
        return content != null && serializerOf(content).isPresent() && !KnownClasses.isOfJava(content.getClass());
    }

    /** Whether a plain {@code tell} to another node would find a serializer for this class. */
    public boolean hasAkkaSerializer(Class<?> type) {
        return bound.computeIfAbsent(type, this::boundTo).isPresent();
    }

    /** Whether a serializer of Akka writes this class. A conversion takes precedence over a binding. */
    private boolean isBound(Class<?> type) {
        return bound.computeIfAbsent(type, this::boundTo).isPresent()
                && (!KnownClasses.isOfApplication(type) || !codecs.converts(type));
    }

    private Optional<Serializer> boundTo(Class<?> type) {
        boolean isBound = CollectionConverters.asJava(serialization.bindings()).stream()
                .anyMatch(binding ->
                        binding._1().isAssignableFrom(type) && !(binding._2() instanceof DisabledJavaSerializer));
        try {
            return isBound ? Optional.of(serialization.serializerFor(type)) : Optional.empty();
        } catch (NotSerializableException _) {
            return Optional.empty();
        }
    }

    /** Jackson's serializers load the named class before they check whether it is bound. */
    private boolean mayBeNamed(Encoded encoded) {
        Predicate<String> allowed = manifests.get(encoded.serializerId());
        if (allowed == null) {
            Object serializer = serialization.serializerByIdentity().getOrElse(encoded.serializerId(), () -> null);
            allowed = serializer instanceof JacksonSerializer jackson ? manifestsOf(jackson) : manifest -> true;
            if (serializer != null) {
                manifests.put(encoded.serializerId(), allowed);
            }
        }
        return allowed.test(encoded.manifest());
    }

    private Predicate<String> manifestsOf(JacksonSerializer jackson) {
        Config config = system.settings().config();
        List<Class<?>> types = CollectionConverters.asJava(serialization.bindings()).stream()
                .filter(binding -> binding._2() == jackson)
                .<Class<?>>map(binding -> binding._1())
                .filter(type -> !WireMessage.class.equals(type))
                .toList();
        boolean takesOthers = !config.getConfig(JACKSON + "migrations").isEmpty()
                || !config.getStringList(JACKSON + "allowed-class-prefix").isEmpty()
                || types.stream().anyMatch(type -> !Modifier.isFinal(type.getModifiers()));
        Set<String> names = types.stream().map(Class::getName).collect(Collectors.toSet());
        return manifest -> takesOthers || names.contains(manifest.split("#", 2)[0]);
    }

    /** Refs to actors and streams are encoded and decoded with their actor system. */
    public <T extends @Nullable Object> T attempt(String verb, String name, Callable<T> action)
            throws NotSerializableException {
        try {
            return Serialization$.MODULE$.withTransportInformation(system, () -> {
                try {
                    return action.call();
                } catch (Exception e) {
                    throw new Failed(e);
                }
            });
        } catch (Failed e) {
            throw failure(verb, name, Objects.requireNonNull(e.getCause()));
        } catch (StackOverflowError e) { // for a value that contains itself
            throw failure(verb, name, e);
        }
    }

    private static NotSerializableException failure(String verb, String name, Throwable cause) {
        if (cause instanceof ValueRefusal refusal) {
            NotSerializableException refused = refusal.isTooLarge()
                    ? new ValueTooLarge(refusal.describe(name))
                    : new NotSerializableException(refusal.describe(name));
            refused.initCause(refusal.getCause());
            return refused;
        }
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        String why = NO_CONSTRUCTOR.matcher(message).find()
                ? "it needs a constructor without parameters, or one whose parameters are named as its fields; for the second,"
                        + " compile it with javac -parameters"
                : message;
        NotSerializableException failure = new NotSerializableException("cannot " + verb + " " + name + ": " + why);
        failure.initCause(cause);
        return failure;
    }

    private static String name(Object value) {
        return value.getClass().getName();
    }

    private final class SourceRefs extends StdScalarDeserializer<SourceRef<?>> {
        private static final long serialVersionUID = 1L;

        SourceRefs() {
            super(SourceRef.class);
        }

        @Override
        public SourceRef<?> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return ArrivingRefs.of(system)
                    .replace
                    .apply(StreamRefResolver.get(system).resolveSourceRef(parser.getText()));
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
