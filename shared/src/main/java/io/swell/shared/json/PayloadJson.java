package io.swell.shared.json;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import io.swell.shared.codec.JacksonForms;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.LogText;
import io.swell.shared.input.ShortText;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.io.IOException;
import java.io.NotSerializableException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Requests and responses as JSON that people write and read. It has a mapper of its own, which hides what annotations hide, and no full names of
 * classes: a value of a sealed type has its simple name in {@code "@type"}.
 */
public final class PayloadJson implements Extension {

    private static final String TYPE_FIELD = "@type";
    private static final String REQUEST = "request";
    private static final int LONGEST_NAME = 60;
    private static final int LONGEST_SHOWN = 100;

    private static final AbstractExtensionId<PayloadJson> ID = new AbstractExtensionId<>() {
        @Override
        public PayloadJson createExtension(ExtendedActorSystem system) {
            return new PayloadJson(PayloadFormat.get(system), false);
        }
    };

    private final PayloadFormat format;
    private final ObjectMapper mapper;
    private final JsonExamples examples;
    private final JsonProblems problems;
    private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();
    private final Map<Type, Optional<ObjectWriter>> writers = new ConcurrentHashMap<>();
    private volatile @Nullable PayloadJson strict;

    private PayloadJson(PayloadFormat format, boolean isStrict) {
        this.format = format;
        this.mapper = format.mapperOfFields(new JsonFactory())
                .registerModule(ExactNumbers.module())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(SerializationFeature.INDENT_OUTPUT);
        // Second, so that the application's own annotations count.
        mapper.setAnnotationIntrospector(AnnotationIntrospector.pair(
                mapper.getDeserializationConfig().getAnnotationIntrospector(), new SealedTypes()));
        if (isStrict) {
            mapper.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                    .setAnnotationIntrospector(AnnotationIntrospector.pair(
                            new RequiredFields(),
                            mapper.getDeserializationConfig().getAnnotationIntrospector()));
            this.strict = this;
        }
        this.examples = new JsonExamples(mapper);
        this.problems = new JsonProblems(mapper, examples);
    }

    /** The same, but it refuses a field that is given twice, and a record without one of its {@link RequiredFields}. */
    public PayloadJson strict() {
        PayloadJson known = strict;
        if (known == null) {
            known = new PayloadJson(format, true);
            strict = known;
        }
        return known;
    }

    public static PayloadJson get(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /**
     * Reads a request.
     *
     * @throws BadInput with the field that does not fit the type, and what would fit
     */
    public Object read(String json, Type type) {
        return read(json, type, REQUEST);
    }

    /** The same with the value's name in problems. */
    public Object read(String json, Type type, String key) {
        JsonProblems.requireWithinLimits(json, key);
        ObjectReader reader = readers.computeIfAbsent(type, it -> mapper.readerFor(mapper.constructType(it)));
        JavaType expected = reader.getValueType();
        Object value;
        try {
            value = expected.isPrimitive() && json.strip().equals("null") ? null : reader.readValue(json);
        } catch (IOException | RuntimeException e) {
            throw new BadInput(List.of(problems.of(e, json, expected, key)));
        }
        if (value == null) {
            throw missing(type, key);
        }
        return value;
    }

    /** The problem of a value that is null or absent. */
    public BadInput missing(Type type, String key) {
        return BadInput.of(key, examples.rule(mapper.constructType(type)), null);
    }

    /** The text of a string, and the JSON of any other value without spaces; empty for null. */
    public Optional<String> textOf(String json) {
        try (JsonParser parser = mapper.createParser(json)) {
            return parser.nextToken() == JsonToken.VALUE_STRING
                    ? Optional.of(parser.getText())
                    : Optional.of(json.replaceAll("\\s", "")).filter(text -> !text.equals("null"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Splits a request into the text of its members, so that each can be read by its own type with all its digits.
     *
     * @param json an object with some of these names, an array in their order, or null for none
     * @throws BadInput if it is none of these
     */
    public Map<String, String> members(String json, List<String> names) {
        JsonProblems.requireWithinLimits(json, REQUEST);
        Map<String, String> members = new HashMap<>();
        try (JsonParser parser = mapper.createParser(json.toCharArray())) {
            JsonToken first = parser.nextToken();
            if (first != JsonToken.VALUE_NULL && (first == null || !first.isStructStart())) {
                throw notMembers(json, names);
            }
            while (first.isStructStart() && !parser.nextValue().isStructEnd()) {
                int position = first == JsonToken.START_OBJECT ? names.indexOf(parser.currentName()) : members.size();
                if (position < 0 && !names.isEmpty()) {
                    throw unknown(parser.currentName(), names);
                } else if (position < 0 || position >= names.size() || members.containsKey(names.get(position))) {
                    throw notMembers(json, names);
                }
                int begin = (int) parser.currentTokenLocation().getCharOffset();
                boolean isText = parser.currentToken() == JsonToken.VALUE_STRING;
                boolean isLiteral = parser.currentToken().isScalarValue() && !isText;
                parser.skipChildren().finishToken();
                members.put(
                        names.get(position),
                        isLiteral
                                ? parser.getText()
                                : json.substring(
                                        begin, (int) parser.currentLocation().getCharOffset()));
            }
            if (parser.nextToken() != null) {
                throw notMembers(json, names);
            }
            return members;
        } catch (IOException e) {
            throw notMembers(json, names);
        }
    }

    private BadInput notMembers(String json, List<String> names) {
        String rule = names.isEmpty()
                ? "must be empty, since the method has no parameters"
                : "must be an object with the fields " + String.join(", ", names) + ", or an array of their values";
        return new BadInput(List.of(problems.malformed(json, REQUEST)
                .orElseGet(() -> BadInput.describe(REQUEST, rule, ShortText.of(json, LONGEST_SHOWN)))));
    }

    private static BadInput unknown(String name, List<String> names) {
        return new BadInput(List.of(REQUEST + "." + LogText.oneLine(ShortText.of(name, LONGEST_NAME))
                + " is not known: fields are " + String.join(", ", names)));
    }

    /** Writes a response. It needs the declared type, since a generic value does not have its type arguments. */
    public String write(Object response, Type type) throws NotSerializableException {
        Optional<ObjectWriter> generic = writers.computeIfAbsent(type, it -> Optional.of(mapper.constructType(it))
                .filter(declared ->
                        declared.hasGenericTypes() || declared.getRawClass().isSealed())
                .map(declared -> JacksonForms.writerOfReference(mapper, declared)));
        return format.attempt(
                "write",
                response.getClass().getName() + " as JSON",
                () -> generic.isPresent()
                        ? generic.get().writeValueAsString(new AtomicReference<>(response))
                        : mapper.writeValueAsString(response));
    }

    /** A new set of schemas. */
    public JsonSchemas schemas() {
        return new JsonSchemas(mapper, examples);
    }

    /** A value of this type, with all its fields. */
    public JsonNode example(Type type) {
        return examples.of(mapper.constructType(type));
    }

    /** Treats sealed types as if they had {@code JsonTypeInfo} and {@code JsonSubTypes} with the simple names of their classes. */
    private static final class SealedTypes extends NopAnnotationIntrospector {

        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable TypeResolverBuilder<?> findTypeResolver(
                MapperConfig<?> config, AnnotatedClass annotated, JavaType type) {
            if (type.isEnumType() || !isInSealedHierarchy(type.getRawClass())) {
                return null;
            }
            StdTypeResolverBuilder byName = new StdTypeResolverBuilder()
                    .init(JsonTypeInfo.Id.NAME, null)
                    .inclusion(JsonTypeInfo.As.PROPERTY)
                    .typeProperty(TYPE_FIELD);
            return type.isAbstract() ? byName : byName.defaultImpl(type.getRawClass());
        }

        @Override
        public List<NamedType> findSubtypes(Annotated annotated) {
            return annotated instanceof AnnotatedClass && annotated.getRawType().isSealed()
                    ? Arrays.stream(annotated.getRawType().getPermittedSubclasses())
                            .map(NamedType::new)
                            .toList()
                    : List.of();
        }

        @Override
        public @Nullable String findTypeName(AnnotatedClass annotated) {
            Class<?> type = annotated.getRawType();
            if (!isInSealedHierarchy(type)) {
                return null;
            }
            List<Class<?>> others = sealedParents(type)
                    .flatMap(SealedTypes::withPermitted)
                    .filter(it -> it != type && !Modifier.isAbstract(it.getModifiers()))
                    .toList();
            return IntStream.rangeClosed(1, nameParts(type).size())
                    .filter(parts ->
                            others.stream().noneMatch(it -> name(it, parts).equals(name(type, parts))))
                    .mapToObj(parts -> name(type, parts))
                    .findFirst()
                    .orElse(type.getName());
        }

        /** The last parts of its name: classes that share a simple name need two or more, as in {@code OfDraft.Delete}. */
        private static String name(Class<?> type, int parts) {
            List<String> all = nameParts(type);
            return String.join(".", all.subList(Math.max(0, all.size() - parts), all.size()));
        }

        private static List<String> nameParts(Class<?> type) {
            return List.of(Objects.requireNonNullElse(type.getCanonicalName(), type.getSimpleName())
                    .split("\\.", -1));
        }

        private static Stream<Class<?>> sealedParents(Class<?> type) {
            return Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                    .filter(SealedTypes::isInSealedHierarchy)
                    .flatMap(parent -> Stream.concat(Stream.of(parent), sealedParents(parent)));
        }

        private static Stream<Class<?>> withPermitted(Class<?> type) {
            return Stream.concat(
                    Stream.of(type),
                    Stream.ofNullable(type.getPermittedSubclasses())
                            .flatMap(Arrays::stream)
                            .flatMap(SealedTypes::withPermitted));
        }

        /** Not for types of the JDK, where even {@code String} has a sealed interface. */
        private static boolean isInSealedHierarchy(@Nullable Class<?> type) {
            return type != null
                    && !type.getName().startsWith("java.")
                    && (type.isSealed()
                            || isInSealedHierarchy(type.getSuperclass())
                            || Arrays.stream(type.getInterfaces()).anyMatch(SealedTypes::isInSealedHierarchy));
        }
    }
}
