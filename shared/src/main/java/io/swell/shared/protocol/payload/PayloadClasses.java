package io.swell.shared.protocol.payload;

import akka.stream.SinkRef;
import akka.stream.SourceRef;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper.DefaultTypeResolverBuilder;
import com.fasterxml.jackson.databind.ObjectMapper.DefaultTyping;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import io.swell.shared.codec.KnownClasses;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The names of classes in what Jackson writes: Swell's own messages, and values that have a serializer of Jackson. A name in a message
 * never loads a class.
 */
final class PayloadClasses extends TypeIdResolverBase {

    /** Classes of the JDK: values, and one collection class for each kind. */
    private static final List<Class<?>> PLATFORM = List.of(
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            Character.class,
            Boolean.class,
            String.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            URI.class,
            Duration.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            byte[].class,
            int[].class,
            long[].class,
            float[].class,
            double[].class,
            boolean[].class,
            char[].class,
            short[].class,
            Object[].class,
            String[].class);

    /** The class that replaces all of its kind, the first that fits; null for the interface itself. */
    private static final Map<Class<?>, Class<?>> KINDS = new LinkedHashMap<>();

    static {
        KINDS.put(SortedSet.class, TreeSet.class);
        KINDS.put(Set.class, LinkedHashSet.class);
        KINDS.put(Collection.class, ArrayList.class);
        KINDS.put(SortedMap.class, TreeMap.class);
        KINDS.put(Map.class, LinkedHashMap.class);
        KINDS.put(akka.actor.typed.ActorRef.class, akka.actor.typed.ActorRef.class);
        KINDS.put(akka.actor.ActorRef.class, akka.actor.ActorRef.class);
        KINDS.put(SourceRef.class, SourceRef.class);
        KINDS.put(SinkRef.class, SinkRef.class);
    }

    private final Map<String, Class<?>> platform = new HashMap<>();
    private final Map<String, Class<?>> messages = new ConcurrentHashMap<>();
    private final KnownClasses ofApplication;

    PayloadClasses(KnownClasses ofApplication) {
        this.ofApplication = ofApplication;
        PLATFORM.forEach(type -> platform.put(type.getName(), type));
        KINDS.values().forEach(type -> platform.put(type.getName(), type));
    }

    /** Adds a message of Swell. */
    void add(Class<?> type) {
        messages.put(type.getName(), type);
    }

    boolean isMessage(Class<?> type) {
        return messages.containsKey(type.getName());
    }

    private @Nullable Class<?> find(String name) {
        Class<?> type = messages.getOrDefault(name, platform.get(name));
        return type == null ? ofApplication.find(name) : type;
    }

    static boolean isOfApplication(Class<?> type) {
        return KnownClasses.isOfApplication(type);
    }

    /** Writes names for fields of type {@link Object} and of abstract types of the application. */
    DefaultTypeResolverBuilder typing() {
        return new DefaultTypeResolverBuilder(DefaultTyping.NON_FINAL, validator()) {
            private static final long serialVersionUID = 1L;

            @Override
            public boolean useForType(JavaType type) {
                return type.isJavaLangObject()
                        || (Modifier.isAbstract(type.getRawClass().getModifiers())
                                && !type.isContainerType()
                                && isOfApplication(type.getRawClass()));
            }
        };
    }

    /** For names that the application's own annotations ask for. */
    PolymorphicTypeValidator validator() {
        return new PolymorphicTypeValidator.Base() {
            private static final long serialVersionUID = 1L;

            @Override
            public Validity validateSubClassName(MapperConfig<?> config, JavaType baseType, String name) {
                return find(name) != null ? Validity.ALLOWED : Validity.DENIED;
            }
        };
    }

    @Override
    public String idFromValue(Object value) {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        if (type.isHidden()) {
            throw new IllegalArgumentException("a lambda has no name by which another process could find it");
        }
        if (isOfApplication(type) && !isCollectionOnlyToRead(value)) {
            ofApplication.sending(type, false);
            return type.getName();
        }
        for (Map.Entry<Class<?>, Class<?>> kind : KINDS.entrySet()) {
            if (kind.getKey().isInstance(value)) {
                return kind.getValue().getName();
            }
        }
        if (!platform.containsKey(type.getName())) {
            throw new IllegalArgumentException("a " + type.getName() + " has no meaning in another process");
        }
        return type.getName();
    }

    /** One that its reader could not create, such as an immutable list of Guava or Kotlin; it arrives as one of the JDK. */
    private static boolean isCollectionOnlyToRead(Object value) {
        return (value instanceof Collection || value instanceof Map)
                && Arrays.stream(value.getClass().getConstructors()).noneMatch(it -> it.getParameterCount() == 0);
    }

    @Override
    public String idFromValueAndType(@Nullable Object value, Class<?> suggested) {
        return value == null ? suggested.getName() : idFromValue(value);
    }

    @Override
    public JavaType typeFromId(DatabindContext context, String name) throws IOException {
        Class<?> type = find(name);
        if (type == null) {
            throw new IOException(
                    "class " + name + " is not known to this process; it is once a handle or a handler names it,"
                            + " or Swell.accept does");
        }
        return context.constructType(type);
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
        return JsonTypeInfo.Id.CUSTOM;
    }
}
