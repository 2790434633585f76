package io.swell.shared.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.input.ShortText;
import io.swell.value.Blob;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates examples of JSON from types alone, without running a constructor of the application. */
final class JsonExamples {

    /** Most objects in one example: classes that refer to each other have exponentially many paths. */
    private static final int MOST_OBJECTS = 200;

    private static final int LONGEST_IN_A_RULE = 200;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final Map<Class<?>, Object> VALUES = Map.ofEntries(
            Map.entry(String.class, "text"),
            Map.entry(Character.class, "a"),
            Map.entry(Boolean.class, false),
            Map.entry(Float.class, 1.5),
            Map.entry(Double.class, 1.5),
            Map.entry(BigDecimal.class, 1.5),
            Map.entry(byte[].class, "QmFzZTY0"),
            Map.entry(ByteBuffer.class, "QmFzZTY0"),
            Map.entry(ByteString.class, "QmFzZTY0"),
            Map.entry(Blob.class, Blob.of("Base64".getBytes(UTF_8))),
            Map.entry(Object.class, "text"),
            Map.entry(JsonNode.class, Map.of()),
            Map.entry(UUID.class, "00000000-0000-4000-8000-000000000000"),
            Map.entry(URI.class, "https://example.com/"),
            Map.entry(Duration.class, "PT1S"),
            Map.entry(Instant.class, "2030-01-31T12:00:00Z"),
            Map.entry(OffsetDateTime.class, "2030-01-31T12:00:00Z"),
            Map.entry(ZonedDateTime.class, "2030-01-31T12:00:00Z"),
            Map.entry(LocalDateTime.class, "2030-01-31T12:00:00"),
            Map.entry(LocalDate.class, "2030-01-31"),
            Map.entry(LocalTime.class, "12:00:00"));

    private final ObjectMapper mapper;

    JsonExamples(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** An example of a request. It has null where a type contains itself or has no known form. */
    JsonNode of(JavaType type) {
        return new Walk(true).value(type);
    }

    JsonNode ofResult(JavaType type) {
        return new Walk(false).value(type);
    }

    /** What a value of this type has to be, as in {@code must be one of "RED", "GREEN"}. */
    String rule(JavaType type) {
        if (type.isReferenceType()) {
            return rule(type.getContentType());
        } else if (type.hasRawClass(String.class)) {
            return "must be text in double quotes";
        } else if (type.isJavaLangObject()) {
            return "must be a JSON value";
        } else if (type.isEnumType()) {
            return constants(type).map(JsonNode::toString).collect(Collectors.joining(", ", "must be one of ", ""));
        }
        List<NamedType> subtypes = subtypes(type);
        Optional<String> field = typeField(type);
        if (!subtypes.isEmpty() && field.isPresent()) {
            return "must have \"" + field.get() + "\" with one of "
                    + subtypes.stream().map(NamedType::getName).collect(Collectors.joining(", "));
        }
        JsonNode example = of(type);
        if (example.isNull()) {
            return "must be a valid " + type.getRawClass().getSimpleName();
        }
        if (example.isBoolean()) {
            return "must be true or false";
        }
        if (example.isNumber()) {
            return example.isIntegralNumber() ? "must be a whole number" : "must be a number";
        }
        return "must be such as " + ShortText.of(example.toString(), LONGEST_IN_A_RULE);
    }

    private Stream<JsonNode> constants(JavaType type) {
        return Arrays.stream(type.getRawClass().getEnumConstants()).map(mapper::valueToTree);
    }

    private List<NamedType> subtypes(JavaType type) {
        SerializationConfig config = mapper.getSerializationConfig();
        return mapper
                .getSubtypeResolver()
                .collectAndResolveSubtypesByClass(
                        config, config.introspectClassAnnotations(type).getClassInfo())
                .stream()
                .filter(subtype -> type.isAbstract()
                        && subtype.hasName()
                        && !Modifier.isAbstract(subtype.getType().getModifiers()))
                .sorted(Comparator.comparing(NamedType::getName))
                .toList();
    }

    private Optional<String> typeField(JavaType type) {
        try {
            return Optional.ofNullable(mapper.getSerializerProviderInstance().findTypeSerializer(type))
                    .map(TypeSerializer::getPropertyName);
        } catch (JsonMappingException e) {
            return Optional.empty();
        }
    }

    /** Raw if the type arguments exclude the subclass. */
    JavaType specialized(JavaType type, Class<?> subtype) {
        try {
            return mapper.getTypeFactory().constructSpecializedType(type, subtype);
        } catch (IllegalArgumentException e) {
            return mapper.constructType(subtype);
        }
    }

    /** The creation of one example. */
    private final class Walk {

        private final Set<JavaType> enclosing = new HashSet<>();
        private final boolean isRequest;
        private int objects;

        Walk(boolean isRequest) {
            this.isRequest = isRequest;
        }

        JsonNode value(JavaType type) {
            Class<?> boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
            if (VALUES.containsKey(boxed)) {
                return mapper.valueToTree(VALUES.get(boxed));
            }
            if (Number.class.isAssignableFrom(boxed)) {
                return NODES.numberNode(1);
            }
            if (type.isEnumType()) {
                return constants(type).findFirst().orElse(NODES.nullNode());
            }
            if (++objects > MOST_OBJECTS || !enclosing.add(type)) {
                return NODES.nullNode();
            }
            JsonNode example = type.hasContentType() ? container(type) : object(type);
            enclosing.remove(type);
            return example;
        }

        private JsonNode container(JavaType type) {
            JsonNode content = value(type.getContentType());
            if (type.isReferenceType()) {
                return content;
            }
            if (type.isMapLikeType()) {
                return content.isNull()
                        ? NODES.objectNode()
                        : NODES.objectNode()
                                .set(
                                        value(type.getKeyType()).asText(),
                                        JsonShape.isMultimap(type)
                                                ? NODES.arrayNode().add(content)
                                                : content);
            }
            return content.isNull() ? NODES.arrayNode() : NODES.arrayNode().add(content);
        }

        private JsonNode object(JavaType type) {
            if (type.getRawClass().getName().startsWith("java.")) {
                return NODES.nullNode();
            }
            if (ProtobufJson.isMessage(type)) {
                return NODES.objectNode();
            }
            if (type.isAbstract()) {
                return subtypes(type).stream()
                        .filter(subtype -> !subtype.getType().isEnum())
                        .findFirst()
                        .flatMap(first -> typeField(type)
                                .map(field -> withFields(
                                        NODES.objectNode().put(field, first.getName()),
                                        specialized(type, first.getType()))))
                        .orElse(NODES.nullNode());
            }
            return withFields(NODES.objectNode(), type);
        }

        private JsonNode withFields(ObjectNode example, JavaType type) {
            BeanDescription description = mapper.getSerializationConfig().introspect(type);
            AnnotatedMember onlyValue = description.findJsonValueAccessor();
            if (onlyValue != null) {
                return value(onlyValue.getType());
            }
            (isRequest ? mapper.getDeserializationConfig().introspect(type) : description)
                    .findProperties().stream()
                            .filter(field -> !isRequest || field.couldDeserialize())
                            .forEach(field -> example.putIfAbsent(
                                    field.getName(),
                                    Constraints.of(field.getPrimaryMember()).fit(value(field.getPrimaryType()))));
            return example;
        }
    }
}
