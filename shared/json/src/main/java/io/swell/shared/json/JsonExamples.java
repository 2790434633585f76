package io.swell.shared.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorRef;
import akka.util.ByteString;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.swell.shared.text.ShortText;
import io.swell.value.Blob;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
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

    private static final OffsetDateTime NOON = OffsetDateTime.parse("2030-01-31T12:00:00Z");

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
            Map.entry(URL.class, "https://example.com/"),
            Map.entry(Locale.class, Locale.US),
            Map.entry(Currency.class, "EUR"),
            Map.entry(OptionalInt.class, 1),
            Map.entry(OptionalLong.class, 1),
            Map.entry(OptionalDouble.class, 1.5),
            Map.entry(Duration.class, Duration.ofSeconds(1)),
            Map.entry(Period.class, Period.ofDays(1)),
            Map.entry(Date.class, Date.from(NOON.toInstant())),
            Map.entry(Instant.class, NOON.toInstant()),
            Map.entry(OffsetDateTime.class, NOON),
            Map.entry(OffsetTime.class, NOON.toOffsetTime()),
            Map.entry(ZonedDateTime.class, NOON.toZonedDateTime()),
            Map.entry(ZoneId.class, "UTC"),
            Map.entry(ZoneOffset.class, "+01:00"),
            Map.entry(LocalDateTime.class, NOON.toLocalDateTime()),
            Map.entry(LocalDate.class, NOON.toLocalDate()),
            Map.entry(LocalTime.class, NOON.toLocalTime()),
            Map.entry(Year.class, Year.from(NOON)),
            Map.entry(YearMonth.class, YearMonth.from(NOON)),
            Map.entry(MonthDay.class, MonthDay.from(NOON)));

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

    /** The example for a field with {@code JsonFormat}, such as a date with a pattern; empty for other fields. */
    Optional<JsonNode> formatted(BeanPropertyDefinition field) {
        AnnotatedMember member = field.getPrimaryMember();
        JavaType declared = field.getPrimaryType();
        Object value = VALUES.get((declared.isReferenceType() ? declared.getContentType() : declared).getRawClass());
        if (value == null || member == null || !member.hasAnnotation(JsonFormat.class)) {
            return Optional.empty();
        }
        SerializerProvider provider = mapper.getSerializerProviderInstance();
        BeanProperty property = new BeanProperty.Std(field.getFullName(), declared, null, member, field.getMetadata());
        try (TokenBuffer written = new TokenBuffer(mapper, false)) {
            provider.findPrimaryPropertySerializer(value.getClass(), property).serialize(value, written, provider);
            return Optional.of(mapper.readTree(written.asParser()));
        } catch (IOException | DateTimeException _) {
            return Optional.empty(); // the pattern does not fit the type
        }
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
        return typing(type).map(TypeSerializer::getPropertyName);
    }

    private Optional<TypeSerializer> typing(JavaType type) {
        try {
            return Optional.ofNullable(mapper.getSerializerProviderInstance().findTypeSerializer(type));
        } catch (JsonMappingException _) {
            return Optional.empty();
        }
    }

    /** Raw if the type arguments exclude the subclass. */
    JavaType specialized(JavaType type, Class<?> subtype) {
        try {
            return mapper.getTypeFactory().constructSpecializedType(type, subtype);
        } catch (IllegalArgumentException _) {
            return mapper.constructType(subtype);
        }
    }

    /** A caller in JSON has no actor to name. */
    private static boolean isActor(BeanPropertyDefinition field) {
        return field.getRawPrimaryType() == ActorRef.class || field.getRawPrimaryType() == akka.actor.ActorRef.class;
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
                        .flatMap(first -> typing(type).map(typing -> named(first, type, typing)))
                        .orElse(NODES.nullNode());
            }
            return withFields(NODES.objectNode(), type);
        }

        /** A subtype, with its name where the base type wants it. */
        private JsonNode named(NamedType subtype, JavaType base, TypeSerializer typing) {
            JavaType type = specialized(base, subtype.getType());
            if (typing.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_OBJECT) {
                return NODES.objectNode().set(subtype.getName(), withFields(NODES.objectNode(), type));
            } else if (typing.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_ARRAY) {
                return NODES.arrayNode().add(subtype.getName()).add(withFields(NODES.objectNode(), type));
            }
            String field = typing.getPropertyName(); // null if the fields tell the class
            return withFields(
                    field == null ? NODES.objectNode() : NODES.objectNode().put(field, subtype.getName()), type);
        }

        private JsonNode withFields(ObjectNode example, JavaType type) {
            BeanDescription description = mapper.getSerializationConfig().introspect(type);
            AnnotatedMember onlyValue = description.findJsonValueAccessor();
            if (onlyValue != null) {
                return value(onlyValue.getType());
            }
            (isRequest ? mapper.getDeserializationConfig().introspect(type) : description)
                    .findProperties().stream()
                            .filter(field -> !isRequest || (field.couldDeserialize() && !isActor(field)))
                            .forEach(field -> example.putIfAbsent(
                                    field.getName(),
                                    formatted(field)
                                            .orElseGet(() -> Constraints.of(field.getPrimaryMember())
                                                    .fit(value(field.getPrimaryType())))));
            return example;
        }
    }
}
