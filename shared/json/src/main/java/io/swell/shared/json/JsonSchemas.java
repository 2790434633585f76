package io.swell.shared.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import io.swell.shared.protocol.service.BinaryKind;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * JSON Schemas (2020-12) of types, as {@link PayloadJson} reads and writes them. Objects, enums and sealed types are {@linkplain
 * #definitions defined} once, and a {@code $ref} has their Java name. Not thread-safe.
 *
 * <p>It runs at replicas, which alone may have the classes. A schema library would thus be on every class path, and would not know
 * the mapper's settings.
 */
public final class JsonSchemas {

    /** Ends types that grow with each level, such as {@code Nest<T>} with a field {@code Nest<List<T>>}. */
    private static final int LONGEST_ID = 1_000;

    private static final int MOST_DEFINITIONS = 5_000;
    private static final int DEEPEST = 200;

    /** Other times have no offset, or the name of a zone, which the formats of JSON Schema do not allow. */
    private static final Map<Class<?>, String> TEXT_FORMATS = Map.of(
            Instant.class, "date-time",
            OffsetDateTime.class, "date-time",
            Date.class, "date-time",
            LocalDate.class, "date",
            UUID.class, "uuid");

    private static final Map<NumberType, String> NUMBER_FORMATS = Map.of(
            NumberType.INT, "int32", NumberType.LONG, "int64", NumberType.FLOAT, "float", NumberType.DOUBLE, "double");

    private interface Definition {
        ObjectNode schema() throws JsonMappingException;
    }

    private final ObjectMapper mapper;
    private final JsonExamples examples;
    private final SerializerProvider provider;
    private final ObjectNode definitions = any();
    private int depth;

    JsonSchemas(ObjectMapper mapper, JsonExamples examples) {
        this.mapper = mapper;
        this.examples = examples;
        this.provider = mapper.getSerializerProviderInstance();
    }

    /** The schemas that those so far refer to. */
    public ObjectNode definitions() {
        return definitions;
    }

    /** The schema of a type; one that allows anything if its form is not known. */
    public ObjectNode of(Type type) {
        return of(mapper.constructType(type), null);
    }

    /** A schema that allows null too. */
    public static ObjectNode orNull(ObjectNode schema) {
        JsonNode type = schema.path("type");
        if (type.isTextual() && !type.asText().equals("null")) {
            schema.putArray("type").add(type).add("null");
        } else if (schema.has("$ref")) {
            ObjectNode either = any();
            either.putArray("anyOf").add(schema).add(typed("null"));
            return either;
        }
        return schema;
    }

    /** Adds a field to the schema of an object. */
    public static void addField(ObjectNode object, String name, ObjectNode schema, boolean isRequired) {
        ObjectNode fields =
                object.has("properties") ? (ObjectNode) object.get("properties") : object.putObject("properties");
        fields.set(name, schema);
        if (isRequired) {
            object.withArray("required").add(name);
        }
    }

    public static ObjectNode typed(String type) {
        return any().put("type", type);
    }

    /** The schema of one text. */
    public static ObjectNode constant(String text) {
        ObjectNode schema = typed("string");
        schema.putArray("enum").add(text);
        return schema;
    }

    private static ObjectNode any() {
        return JsonNodeFactory.instance.objectNode();
    }

    private ObjectNode of(JavaType type, @Nullable BeanProperty field) {
        try {
            if (++depth > DEEPEST || (field != null && hasFormOfItsOwn(field))) {
                return any();
            } else if (type.hasRawClass(Void.class)) {
                return typed("null");
            } else if (type.isJavaLangObject()) {
                return any();
            } else if (type.isReferenceType()) {
                return orNull(of(type.getContentType(), field));
            }
            TypeSerializer typing = provider.findTypeSerializer(type);
            ObjectNode schema = typing == null ? untyped(type, field) : polymorphic(type, typing);
            return type.getRawClass().getName().startsWith("java.util.Optional") ? orNull(schema) : schema;
        } catch (JsonMappingException | IllegalArgumentException _) {
            return any(); // calls fail with the reason
        } finally {
            depth--;
        }
    }

    private static boolean hasFormOfItsOwn(BeanProperty field) {
        return field.getAnnotation(JsonRawValue.class) != null || field.getAnnotation(JsonTypeInfo.class) != null;
    }

    private ObjectNode untyped(JavaType type, @Nullable BeanProperty field) throws JsonMappingException {
        JsonShape shape = shapeOf(type, field);
        JavaType written = shape.written;
        if (type.isEnumType() && shape.kind != JsonShape.Kind.OBJECT && !hasFormat(field)) {
            return define(type.toCanonical(), () -> constants(type));
        } else if (BinaryKind.of(written.getRawClass()) == BinaryKind.BYTES) {
            return typed("string").put("format", "byte").put("contentEncoding", "base64");
        } else if (shape.kind == JsonShape.Kind.OBJECT && shape.fields.isEmpty() && type.isAbstract()) {
            return any(); // such as Serializable: the value's own class decides
        } else if (written.hasRawClass(char[].class)) {
            return typed("string");
        }
        return switch (shape.kind) {
            case ANY -> any();
            case BOOLEAN -> typed("boolean");
            case INTEGER -> number("integer", shape);
            case NUMBER -> number("number", shape);
            case STRING -> hasFormat(field) ? typed("string") : text(written);
            case ARRAY -> typed("array").set("items", contentOf(written, field));
            case MAP ->
                typed("object")
                        .set(
                                "additionalProperties",
                                JsonShape.isMultimap(written)
                                        ? typed("array").set("items", contentOf(written, field))
                                        : contentOf(written, field));
            case OBJECT -> define(type.toCanonical(), () -> withFields(typed("object"), shape));
        };
    }

    private JsonShape shapeOf(JavaType type, @Nullable BeanProperty field) throws JsonMappingException {
        JsonSerializer<?> serializer = field instanceof BeanPropertyWriter writer
                        && writer.hasSerializer()
                        && writer.getType().equals(type)
                ? writer.getSerializer()
                : provider.findPrimaryPropertySerializer(type, field);
        return JsonShape.of(serializer, type, provider);
    }

    private static boolean hasFormat(@Nullable BeanProperty field) {
        return field != null && field.getAnnotation(JsonFormat.class) != null;
    }

    private ObjectNode contentOf(JavaType container, @Nullable BeanProperty field) {
        return container.hasContentType() ? of(container.getContentType(), field) : any();
    }

    private static ObjectNode number(String type, JsonShape shape) {
        String format = shape.number == null ? null : NUMBER_FORMATS.get(shape.number);
        return format == null ? typed(type) : typed(type).put("format", format);
    }

    private ObjectNode text(JavaType type) {
        ObjectNode schema = typed("string");
        Optional.ofNullable(TEXT_FORMATS.get(type.getRawClass())).ifPresent(format -> schema.put("format", format));
        if (!schema.has("format") && type.getRawClass().getName().startsWith("java.time.")) {
            Optional.of(examples.of(type))
                    .filter(JsonNode::isTextual)
                    .ifPresent(example -> schema.putArray("examples").add(example));
        }
        return schema;
    }

    private ObjectNode constants(JavaType type) {
        List<JsonNode> values = Arrays.stream(type.getRawClass().getEnumConstants())
                .<JsonNode>map(mapper::valueToTree)
                .toList();
        ObjectNode schema = values.stream().allMatch(JsonNode::isTextual)
                ? typed("string")
                : values.stream().allMatch(JsonNode::isIntegralNumber) ? typed("integer") : any();
        schema.putArray("enum").addAll(values);
        return schema;
    }

    private ObjectNode withFields(ObjectNode object, JsonShape shape) {
        DeserializationConfig config = mapper.getDeserializationConfig();
        BeanDescription description = config.introspect(shape.written);
        List<BeanPropertyDefinition> read = description.findProperties();
        Set<String> ignored = Optional.ofNullable(
                        config.getDefaultPropertyIgnorals(description.getBeanClass(), description.getClassInfo()))
                .map(JsonIgnoreProperties.Value::findIgnoredForDeserialization)
                .orElse(Set.of());
        for (BeanProperty field : shape.fields) {
            if (!object.path("properties").has(field.getName())) {
                Optional<BeanPropertyDefinition> input = read.stream()
                        .filter(it -> it.getName().equals(field.getName()) && it.couldDeserialize())
                        .findAny();
                Constraints constraints = Constraints.of(field.getMember());
                boolean isNeverNull = field.isRequired() || constraints.forbidsNull();
                boolean isRequired = RequiredFields.isRequired(field.getMember())
                        || constraints.forbidsNull()
                        || input.filter(BeanPropertyDefinition::isRequired).isPresent();
                ObjectNode schema = constraints.addTo(of(field.getType(), field));
                schema = isRequired || isNeverNull || field.getType().isPrimitive() ? schema : orNull(schema);
                if (input.isEmpty() && !shape.written.isAbstract()) {
                    schema.put("readOnly", true);
                }
                if (field.getMetadata().getDescription() != null) {
                    schema.put("description", field.getMetadata().getDescription());
                }
                addField(object, field.getName(), schema, isRequired);
            }
        }
        for (BeanPropertyDefinition field : read) {
            boolean isInputOnly = (field.hasSetter() || field.hasConstructorParameter())
                    && !object.path("properties").has(field.getName())
                    && !ignored.contains(field.getName());
            if (isInputOnly || RequiredFields.isWriteOnly(field.getPrimaryMember())) {
                addField(
                        object,
                        field.getName(),
                        of(field.getPrimaryType(), null).put("writeOnly", true),
                        false);
            }
        }
        return object;
    }

    /** A type whose values carry the name of their class. */
    private ObjectNode polymorphic(JavaType type, TypeSerializer typing) throws JsonMappingException {
        List<JavaType> subtypes = mapper
                .getSubtypeResolver()
                .collectAndResolveSubtypesByClass(
                        provider.getConfig(),
                        provider.getConfig().introspectClassAnnotations(type).getClassInfo())
                .stream()
                .map(NamedType::getType)
                .filter(it -> type.isTypeOrSuperTypeOf(it) && (it.isEnum() || !Modifier.isAbstract(it.getModifiers())))
                .sorted(Comparator.comparing(Class::getName))
                .map(it -> examples.specialized(type, it))
                .toList();
        if (subtypes.isEmpty()) {
            return any();
        } else if (subtypes.equals(List.of(type))) {
            return named(type, typing);
        }
        return define((subtypes.contains(type) ? "Any " : "") + type.toCanonical(), () -> {
            ObjectNode union = any();
            ArrayNode choices = union.putArray(typing.getTypeIdResolver() == null ? "anyOf" : "oneOf");
            ObjectNode byName = any();
            for (JavaType subtype : subtypes) {
                ObjectNode choice = named(subtype, typing);
                choices.add(choice);
                if (hasNameInField(subtype, typing)) {
                    byName.set(nameOf(subtype, typing), choice.get("$ref"));
                }
            }
            if (byName.size() == subtypes.size()) {
                union.putObject("discriminator")
                        .put("propertyName", typing.getPropertyName())
                        .set("mapping", byName);
            }
            return union;
        });
    }

    /** One class with its name. */
    private ObjectNode named(JavaType type, TypeSerializer typing) throws JsonMappingException {
        if (typing.getTypeIdResolver() == null) { // the fields tell the class
            return untyped(type, null);
        }
        String name = nameOf(type, typing);
        if (hasNameInField(type, typing)) {
            return define(type.toCanonical(), () -> {
                ObjectNode object = typed("object");
                addField(object, typing.getPropertyName(), constant(name).put("default", name), true);
                return withFields(object, shapeOf(type, null));
            });
        } else if (typing.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_OBJECT) {
            ObjectNode wrapper = typed("object");
            addField(wrapper, name, untyped(type, null), true);
            return wrapper;
        }
        ObjectNode pair = typed("array").put("minItems", 2).put("maxItems", 2);
        pair.putArray("prefixItems").add(constant(name)).add(untyped(type, null));
        return pair;
    }

    private boolean hasNameInField(JavaType type, TypeSerializer typing) throws JsonMappingException {
        return typing.getTypeIdResolver() != null
                && typing.getPropertyName() != null
                && shapeOf(type, null).kind == JsonShape.Kind.OBJECT;
    }

    private static String nameOf(JavaType type, TypeSerializer typing) {
        return typing.getTypeIdResolver().idFromValueAndType(null, type.getRawClass());
    }

    private ObjectNode define(String id, Definition definition) throws JsonMappingException {
        if (!definitions.has(id)) {
            if (id.length() > LONGEST_ID || definitions.size() >= MOST_DEFINITIONS) {
                return any();
            }
            definitions.set(id, any()); // a type may contain itself
            definitions.set(id, definition.schema());
        }
        return any().put("$ref", id);
    }
}
