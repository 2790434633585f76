package io.swell.shared.json;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.swell.shared.codec.JacksonForms;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.payload.Attachments;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.io.NotSerializableException;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests and writes the responses of callers outside the cluster, with the mappers of {@link JsonMappers}. Thread-safe.
 */
public final class PayloadJson implements Extension {

    private static final String REQUEST = "request";
    private static final int LONGEST_NAME = 60;
    private static final int LONGEST_SHOWN = 100;

    private static final AbstractExtensionId<PayloadJson> ID = new AbstractExtensionId<>() {
        @Override
        public PayloadJson createExtension(ExtendedActorSystem system) {
            return new PayloadJson(PayloadFormat.get(system), JsonMappers.get(system), false);
        }
    };

    private final PayloadFormat format;
    private final JsonMappers mappers;
    private final ObjectMapper mapper;
    private final ObjectWriter writer;
    private final JsonExamples examples;
    private final JsonProblems problems;
    private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();
    private final Map<Type, Optional<ObjectWriter>> writers = new ConcurrentHashMap<>();
    private volatile @Nullable PayloadJson strict;

    private PayloadJson(PayloadFormat format, JsonMappers mappers, boolean isStrict) {
        this.format = format;
        this.mappers = mappers;
        this.mapper = mappers.create(isStrict);
        this.strict = isStrict ? this : null;
        this.writer = mapper.writer();
        this.examples = new JsonExamples(mapper);
        this.problems = new JsonProblems(mapper, examples);
    }

    /** The same, but it refuses a field that is given twice, and a record without one of its {@link RequiredFields}. */
    public PayloadJson strict() {
        PayloadJson known = strict;
        if (known == null) {
            known = new PayloadJson(format, mappers, true);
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
        return read(json, type, key, List.of());
    }

    /** The same for a text that {@link FormJson} has made, with its files. */
    Object read(String json, Type type, String key, List<byte[]> files) {
        JsonProblems.requireWithinLimits(json, key);
        ObjectReader reader = readers.computeIfAbsent(type, it -> mapper.readerFor(mapper.constructType(it)));
        JavaType expected = reader.getValueType();
        Object value;
        try (JsonParser parser = Attachments.read(reader.createParser(json), files)) {
            value = expected.isPrimitive() && json.strip().equals("null") ? null : reader.readValue(parser);
        } catch (IOException | RuntimeException e) {
            throw new BadInput(List.of(problems.of(e, json, expected, key)));
        }
        if (value == null) {
            throw missing(type, key);
        }
        return value;
    }

    ObjectMapper mapper() {
        return mapper;
    }

    ArgumentValidation validation() {
        return mappers.validation(mapper);
    }

    /** Why the text is not one JSON value within the limits; empty if it is. */
    public Optional<String> whyNotJson(String json) {
        try {
            JsonProblems.requireWithinLimits(json, REQUEST);
            return problems.malformed(json, REQUEST);
        } catch (BadInput e) {
            return Optional.of(e.problems().getFirst());
        }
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
        } catch (IOException _) {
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
        } catch (IOException _) {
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
        return split(response, type).json();
    }

    /** The same, with its binary parts beside the text. */
    public SplitJson split(Object response, Type type) throws NotSerializableException {
        Optional<ObjectWriter> generic = writers.computeIfAbsent(
                type,
                it -> Optional.of(mapper.constructType(it))
                        .filter(declared -> declared.hasGenericTypes()
                                || declared.getRawClass().isSealed())
                        .map(declared -> JacksonForms.writerOfReference(mapper, declared)));
        return format.attempt(
                "write",
                response.getClass().getName() + " as JSON",
                () -> generic.isPresent()
                        ? BinaryJson.split(generic.get(), new AtomicReference<>(response), BinaryKind.NONE)
                        : BinaryJson.split(writer, response, BinaryKind.of(GenericTypes.rawClass(type))));
    }

    /** A new set of schemas. */
    public JsonSchemas schemas() {
        return new JsonSchemas(mapper, examples);
    }

    /** A request of this type, with all its fields. */
    public JsonNode example(Type type) {
        return examples.of(mapper.constructType(type));
    }

    /** The same for a response, which may have other fields. */
    public JsonNode exampleOfResult(Type type) {
        return examples.ofResult(mapper.constructType(type));
    }
}
