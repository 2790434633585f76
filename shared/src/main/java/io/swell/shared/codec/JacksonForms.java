package io.swell.shared.codec;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BuilderBasedDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.UnsupportedTypeDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.Converter;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Leaves a class or a field to Jackson if a module or an annotation gives it a serializer of its own. What such a serializer keeps
 * is up to its author. Thread-safe.
 */
public final class JacksonForms {

    /** What Jackson has been told about a class. */
    enum Support {
        NONE,
        /** How to create it, or how to present it. Its fields take precedence if they can be sent. */
        ONE_WAY,
        BOTH_WAYS
    }

    /** A field with a serializer or deserializer. */
    interface Property {
        byte[] write(Object owner) throws Exception;

        @Nullable
        Object read(byte[] bytes) throws IOException;
    }

    private final ObjectMapper mapper;
    private final BiPredicate<Class<?>, Class<?>> isReplaced;
    private final Map<Class<?>, Support> supports = new ConcurrentHashMap<>();

    /** @param isReplaced whether to ignore, for a class, the class of a deserializer that the application has not asked for */
    JacksonForms(ObjectMapper mapper, BiPredicate<Class<?>, Class<?>> isReplaced) {
        this.isReplaced = isReplaced;
        this.mapper = mapper;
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

    static boolean namesSerializer(JsonSerialize it) {
        return Stream.of(it.using(), it.contentUsing(), it.keyUsing(), it.converter(), it.contentConverter())
                .anyMatch(named -> named != JsonSerializer.None.class && named != Converter.None.class);
    }

    static boolean namesDeserializer(JsonDeserialize it) {
        return Stream.of(it.using(), it.contentUsing(), it.keyUsing(), it.converter(), it.contentConverter())
                .anyMatch(named -> named != JsonDeserializer.None.class
                        && named != KeyDeserializer.None.class
                        && named != Converter.None.class);
    }

    Support supportOf(Class<?> type) {
        return supports.computeIfAbsent(type, it -> {
            try {
                return find(mapper.constructType(it));
            } catch (JsonMappingException | RuntimeException cannotIntrospect) {
                return Support.NONE;
            }
        });
    }

    private Support find(JavaType type) throws JsonMappingException {
        Class<?> raw = type.getRawClass();
        JsonDeserializer<?> reader = deserializerOf(type);
        if (!(reader instanceof StdDelegatingDeserializer) && isReplaced.test(raw, reader.getClass())) {
            return Support.NONE;
        } else if (reader instanceof BuilderBasedDeserializer) {
            return Support.ONE_WAY;
        } else if (reader instanceof BeanDeserializerBase || reader instanceof AbstractDeserializer) {
            boolean hasValue = hasJsonValue(raw);
            boolean hasCreator = Creators.annotated(raw).findAny().isPresent();
            if (KnownClasses.isOfJava(raw) || (!hasValue && !hasCreator)) {
                return Support.NONE;
            }
            return hasValue && hasCreator ? Support.BOTH_WAYS : Support.ONE_WAY;
        }
        boolean isOwn = reader instanceof StdDelegatingDeserializer
                || !reader.getClass().getName().startsWith(ObjectMapper.class.getPackageName());
        boolean isValueOfJava = KnownClasses.isOfJava(raw)
                && !type.isContainerType()
                && !(reader instanceof UnsupportedTypeDeserializer);
        if (!isOwn) {
            return isValueOfJava ? Support.BOTH_WAYS : Support.NONE;
        }
        return serializerOf(type) instanceof BeanSerializerBase && !type.isAbstract()
                ? Support.ONE_WAY
                : Support.BOTH_WAYS;
    }

    private static boolean hasJsonValue(Class<?> type) {
        return Stream.<AnnotatedElement>concat(
                        SentField.instanceFields(type),
                        SentField.ownClasses(type).flatMap(it -> Stream.of(it.getDeclaredMethods())))
                .anyMatch(it -> it.isAnnotationPresent(JsonValue.class));
    }

    private JsonDeserializer<?> deserializerOf(JavaType type) throws JsonMappingException {
        return contexts()
                .createDummyInstance(mapper.getDeserializationConfig())
                .findContextualValueDeserializer(type, null);
    }

    private JsonSerializer<?> serializerOf(JavaType type) throws JsonMappingException {
        return mapper.getSerializerProviderInstance().findValueSerializer(type);
    }

    private DefaultDeserializationContext contexts() {
        return (DefaultDeserializationContext) mapper.getDeserializationContext();
    }

    /** The value is one item of bytes. */
    Codec codecOf(JavaType type) {
        ObjectWriter writer = writerOfReference(mapper, type);
        ObjectReader reader = mapper.readerFor(type);
        return new Codec() {
            @Override
            public void write(Object value, ValueWriter out) throws IOException {
                out.wire().writeBytes(writer.writeValueAsBytes(new AtomicReference<>(value)));
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                in.expect(Token.BYTES, type.getRawClass());
                return reader.readValue(in.wire().bytes());
            }
        };
    }

    /** Uses the fields if they can be sent. That is decided at the first use, since they may contain this type. */
    Codec fieldsOrElse(Codec byFields, JavaType type, ValueCodecs codecs) {
        return new Codec() {
            private volatile @Nullable Codec chosen;

            private Codec chosen() {
                Codec known = chosen;
                if (known == null) {
                    known = TypeProblems.hasNone(byFields, codecs) ? byFields : codecOf(type);
                    chosen = known;
                }
                return known;
            }

            @Override
            public void write(Object value, ValueWriter out) throws IOException {
                chosen().write(value, out);
            }

            @Override
            public void inspect(Object value, ValueWriter out) throws IOException {
                chosen().inspect(value, out);
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                return chosen().read(in);
            }

            @Override
            public Shape shape() {
                return chosen().shape();
            }

            @Override
            public List<String> fieldNames() {
                return chosen().fieldNames();
            }
        };
    }

    Property propertyOf(JavaType owner, String field) throws JsonMappingException {
        String name = mapper.getSerializationConfig().introspect(owner).findProperties().stream()
                .filter(it -> it.getInternalName().equals(field))
                .map(it -> it.getName())
                .findAny()
                .orElse(field);
        Iterator<PropertyWriter> writers = serializerOf(owner).properties();
        SettableBeanProperty reader =
                deserializerOf(owner) instanceof BeanDeserializerBase bean ? bean.findProperty(name) : null;
        while (reader != null && writers.hasNext()) {
            if (writers.next() instanceof BeanPropertyWriter writer
                    && writer.getName().equals(name)) {
                return property(writer, reader);
            }
        }
        throw new ValueRefusal("has a deserializer, but Jackson does not both write and read it; " + Cures.CONVERT);
    }

    private Property property(BeanPropertyWriter writer, SettableBeanProperty reader) {
        return new Property() {
            @Override
            public byte[] write(Object owner) throws Exception {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                try (JsonGenerator out = mapper.createGenerator(bytes)) {
                    writer.serializeAsElement(owner, out, mapper.getSerializerProviderInstance());
                }
                return bytes.toByteArray();
            }

            @Override
            public @Nullable Object read(byte[] bytes) throws IOException {
                try (JsonParser in = mapper.createParser(bytes)) {
                    in.nextToken();
                    return reader.deserialize(
                            in, contexts().createInstance(mapper.getDeserializationConfig(), in, null));
                }
            }
        };
    }
}
