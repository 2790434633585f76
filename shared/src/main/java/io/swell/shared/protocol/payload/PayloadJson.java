package io.swell.shared.protocol.payload;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.swell.shared.input.BadInput;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Requests and responses as JSON that people write and read. It has the same fields as {@link PayloadFormat}, but no full names of
 * classes: a value of a sealed type has its simple name in {@code "@type"}.
 */
public final class PayloadJson implements Extension {

    private static final String TYPE_FIELD = "@type";
    private static final String REQUEST = "request";

    private static final AbstractExtensionId<PayloadJson> ID = new AbstractExtensionId<>() {
        @Override
        public PayloadJson createExtension(ExtendedActorSystem system) {
            return new PayloadJson(PayloadFormat.get(system));
        }
    };

    private final PayloadFormat format;
    private final ObjectMapper mapper;
    private final JsonExamples examples;
    private final Map<JavaType, ObjectWriter> writers = new ConcurrentHashMap<>();

    private PayloadJson(PayloadFormat format) {
        this.format = format;
        this.mapper = format.mapperOfFields(new JsonFactory())
                .registerModule(ExactNumbers.module())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
        // Second, so that the application's own annotations count.
        mapper.setAnnotationIntrospector(AnnotationIntrospector.pair(
                mapper.getDeserializationConfig().getAnnotationIntrospector(), new SealedTypes()));
        this.examples = new JsonExamples(mapper);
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
        JavaType expected = mapper.constructType(type);
        try {
            if (expected.isPrimitive() && json.strip().equals("null")) {
                throw BadInput.of(key, examples.rule(expected), "null");
            }
            return Optional.<Object>ofNullable(mapper.readValue(json, expected))
                    .orElseThrow(() -> BadInput.of(key, examples.rule(expected), "null"));
        } catch (JsonMappingException e) {
            throw new BadInput(List.of(problem(e, json, expected, key)));
        } catch (JsonProcessingException e) {
            throw BadInput.of(key, examples.rule(expected), json);
        }
    }

    /**
     * Splits a request into the text of its members, so that each can be read by its own type with all its digits.
     *
     * @param json an object with some of these names, an array in their order, or null for none
     * @throws BadInput if it is none of these
     */
    public Map<String, String> members(String json, List<String> names) {
        String rule = names.isEmpty()
                ? "must be empty, since the method has no parameters"
                : "must be an object with the fields " + String.join(", ", names) + ", or an array of their values";
        Map<String, String> members = new HashMap<>();
        try (JsonParser parser = mapper.createParser(json.toCharArray())) {
            JsonToken first = parser.nextToken();
            if (first != JsonToken.VALUE_NULL && (first == null || !first.isStructStart())) {
                throw BadInput.of(REQUEST, rule, json);
            }
            while (first.isStructStart() && !parser.nextValue().isStructEnd()) {
                int position = first == JsonToken.START_OBJECT ? names.indexOf(parser.currentName()) : members.size();
                if (position < 0 || position >= names.size() || members.containsKey(names.get(position))) {
                    throw BadInput.of(REQUEST, rule, json);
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
                throw BadInput.of(REQUEST, rule, json);
            }
            return members;
        } catch (IOException e) {
            throw BadInput.of(REQUEST, rule, json);
        }
    }

    /** Writes a response. It needs the declared type, since a generic value does not have its type arguments. */
    public String write(Object response, Type type) throws NotSerializableException {
        JavaType declared = mapper.constructType(type);
        return format.attempt(
                "write " + response.getClass().getName() + " as JSON",
                () -> declared.hasGenericTypes()
                        ? writers.computeIfAbsent(declared, it -> DeclaredType.writerOfReference(mapper, it))
                                .writeValueAsString(new AtomicReference<>(response))
                        : mapper.writeValueAsString(response));
    }

    /** A value of this type, with all its fields. */
    public JsonNode example(Type type) {
        return examples.of(mapper.constructType(type));
    }

    private String problem(JsonMappingException failure, String json, JavaType expected, String root) {
        StringBuilder path = new StringBuilder(root);
        JsonNode value = tree(json);
        for (JsonMappingException.Reference step : failure.getPath()) {
            String field = step.getFieldName();
            path.append(field == null ? "[" + step.getIndex() + "]" : "." + field);
            value = field == null ? value.path(step.getIndex()) : value.path(field);
        }
        String key = path.toString();
        if (failure instanceof UnrecognizedPropertyException unknown) {
            String fields = Objects.requireNonNullElse(unknown.getKnownPropertyIds(), List.of()).stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            return key + " is not known: " + (fields.isEmpty() ? "there are no fields" : "fields are " + fields);
        }
        if (failure instanceof InvalidTypeIdException unknown) {
            return BadInput.describe(key, examples.rule(unknown.getBaseType()), value);
        }
        if (failure instanceof MismatchedInputException wrong && wrong.getTargetType() != null) {
            JavaType type = failure.getPath().isEmpty() ? expected : mapper.constructType(wrong.getTargetType());
            return BadInput.describe(key, examples.rule(type), value.isMissingNode() ? null : value);
        }
        if (failure instanceof ValueInstantiationException && failure.getCause() != null) {
            return key + " was refused by its constructor: " + failure.getCause();
        }
        return key + " cannot be created from JSON: " + failure.getOriginalMessage();
    }

    private JsonNode tree(String json) {
        try {
            return mapper.readTree(json);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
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
