package io.swell.shared.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.PropertyBindingException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.TextNode;
import io.swell.shared.input.BadInput;
import io.swell.shared.text.Failures;
import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says in one line where JSON does not fit its type. Jackson's own messages name classes and features, which callers do not know. */
final class JsonProblems {

    /** Levels of arrays and objects. Each takes some frames of the reader's stack. */
    static final int DEEPEST = 200;

    /** Characters of a number. The time to read one grows with their square, and older versions of Jackson have no limit. */
    static final int LONGEST_NUMBER = 1_000;

    private static final int LONGEST_NAME = 60;
    private static final int LONGEST_PART = 300;
    private static final int LONGEST_VALUE = 100;

    private final ObjectMapper mapper;
    private final JsonExamples examples;

    JsonProblems(ObjectMapper mapper, JsonExamples examples) {
        this.mapper = mapper;
        this.examples = examples;
    }

    /** Throws a {@link BadInput} if the text is nested too deeply or has a number that is too long. It need not be JSON. */
    static void requireWithinLimits(String json, String key) {
        int depth = 0;
        int digits = 0;
        boolean isInText = false;
        for (int i = 0; i < json.length(); i++) {
            char next = json.charAt(i);
            digits = isInText || !(next == '.' || (next >= '0' && next <= '9')) ? 0 : digits + 1;
            if (next == '"') {
                isInText = !isInText;
            } else if (isInText) {
                i += next == '\\' ? 1 : 0;
            } else if (next == '[' || next == '{') {
                depth++;
            } else if (next == ']' || next == '}') {
                depth--;
            }
            if (depth > DEEPEST || digits >= LONGEST_NUMBER) {
                String what = depth > DEEPEST
                        ? " is nested more than " + DEEPEST + " levels deep"
                        : " has a number of " + LONGEST_NUMBER + " digits or more";
                throw new BadInput(List.of(key + what + ", at character " + (i + 1)));
            }
        }
    }

    /** Why the text is not one JSON value; empty if it is. */
    Optional<String> malformed(String json, String key) {
        try (JsonParser parser = mapper.createParser(json)) {
            if (parser.nextToken() == null) {
                return Optional.of(key + " is empty and must be JSON");
            }
            parser.skipChildren().finishToken();
            return parser.nextToken() == null
                    ? Optional.empty()
                    : Optional.of(
                            key + " must be one JSON value, but another begins" + at(parser.currentTokenLocation()));
        } catch (JsonProcessingException e) {
            String message = String.valueOf(e.getOriginalMessage());
            if (message.startsWith("Duplicate field")) {
                return Optional.of(key + " has a field twice" + at(e.getLocation()));
            } else if (e.getLocation() == null) { // one of Jackson's limits
                return Optional.of(key + " has a name, text or number that is too long");
            }
            return Optional.of(key
                    + (message.contains("end-of-input") ? " is not JSON: it ends too early" : " is not JSON")
                    + at(e.getLocation()));
        } catch (IOException _) {
            return Optional.of(key + " is not JSON");
        }
    }

    private static String at(JsonLocation place) {
        return ", at line " + place.getLineNr() + ", column " + place.getColumnNr();
    }

    /** The problem of a text that could not be read as this type. */
    String of(Exception failure, String json, JavaType expected, String root) {
        Optional<String> malformed = malformed(json, root);
        if (malformed.isPresent()) {
            return malformed.get();
        }
        List<JsonMappingException.Reference> steps =
                failure instanceof JsonMappingException mapping ? mapping.getPath() : List.of();
        StringBuilder path = new StringBuilder(root);
        Optional<JavaType> type = Optional.of(expected);
        Optional<BeanPropertyDefinition> last = Optional.empty();
        for (JsonMappingException.Reference step : steps) {
            String field = step.getFieldName();
            path.append(field == null ? "[" + step.getIndex() + "]" : "." + ShortText.of(field, LONGEST_NAME));
            last = type.flatMap(it -> fieldOf(it, step));
            type = type.flatMap(it -> partOf(it, step));
        }
        String key = ShortText.of(path.toString(), LONGEST_PART);
        String shown = valueAt(json, steps);
        Optional<JsonNode> formatted =
                failure instanceof InvalidFormatException ? last.flatMap(examples::formatted) : Optional.empty();
        return LogText.oneLine(
                formatted.isPresent()
                        ? BadInput.describe(key, "must be such as " + formatted.get(), shown)
                        : describe(failure, key, shown, type));
    }

    private String describe(Exception failure, String key, @Nullable String shown, Optional<JavaType> declared) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        if (failure instanceof PropertyBindingException unknown) {
            String fields = Objects.requireNonNullElse(unknown.getKnownPropertyIds(), List.of()).stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            return key + " is not known: " + (fields.isEmpty() ? "there are no fields" : "fields are " + fields);
        } else if (failure instanceof InvalidTypeIdException unknown) {
            return BadInput.describe(key, examples.rule(unknown.getBaseType()), shown);
        } else if (failure instanceof InvalidNullException) {
            return key + " must not be null";
        } else if (failure instanceof ExactNumbers.DoesNotFit number) {
            return key + " is out of range: " + number.getOriginalMessage();
        } else if (cause instanceof InputCoercionException) {
            return BadInput.describe(key, "is out of range", shown);
        } else if (failure instanceof RealConstructors.CannotCreate cannot) {
            return key + " cannot be created from JSON: " + cannot.getOriginalMessage();
        } else if (failure instanceof ValueInstantiationException || isFromSetter(failure)) {
            // The JVM's messages for a null describe code.
            boolean isTold = cause.getMessage() != null && !(cause instanceof NullPointerException);
            return key + " is not valid" + (isTold ? ": " + ShortText.of(Failures.message(cause), LONGEST_PART) : "");
        } else if (failure instanceof InvalidDefinitionException invalid) {
            return key + " has a type that cannot be created from JSON; "
                    + (invalid.getType() != null && invalid.getType().isConcrete()
                            ? "give it a constructor without parameters, or one with @JsonCreator"
                            : "declare a record, or a sealed interface");
        } else if (failure instanceof MismatchedInputException wrong && wrong.getTargetType() != null) {
            JavaType target = mapper.constructType(wrong.getTargetType());
            if (declared.filter(it -> it.isMapLikeType() && shown != null && shown.startsWith("{"))
                    .isPresent()) {
                return "each name in " + key + " " + examples.rule(target);
            }
            return BadInput.describe(key, examples.rule(declared.orElse(target)), shown);
        }
        return BadInput.describe(key, declared.map(examples::rule).orElse("does not fit its type"), shown);
    }

    /** Jackson wraps what a setter throws in its most general exception, as it does with some of its own. */
    private static boolean isFromSetter(Exception failure) {
        return failure.getClass() == JsonMappingException.class
                && failure.getCause() instanceof IllegalArgumentException cause
                && Stream.of(cause.getStackTrace())
                        .filter(frame -> !"java.base".equals(frame.getModuleName()))
                        .findFirst()
                        .filter(frame -> !frame.getClassName().startsWith("com.fasterxml."))
                        .isPresent();
    }

    /** The declared type of a field or element; empty within a subtype. */
    private Optional<JavaType> partOf(JavaType type, JsonMappingException.Reference step) {
        if (type.isReferenceType()) {
            return partOf(type.getContentType(), step);
        } else if (type.isContainerType()) {
            return Optional.of(type.getContentType());
        }
        return fieldOf(type, step).map(BeanPropertyDefinition::getPrimaryType);
    }

    private Optional<BeanPropertyDefinition> fieldOf(JavaType type, JsonMappingException.Reference step) {
        try {
            return mapper.getSerializationConfig().introspect(type).findProperties().stream()
                    .filter(field -> field.getName().equals(step.getFieldName()))
                    .findFirst();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The beginning of the value at this place; null if there is none. A tree of the text would take 30 times its memory. */
    private @Nullable String valueAt(String json, List<JsonMappingException.Reference> steps) {
        try (JsonParser parser = mapper.createParser(json)) {
            parser.nextToken();
            for (JsonMappingException.Reference step : steps) {
                if (!enter(parser, step)) {
                    return null;
                }
            }
            if (parser.currentToken().isScalarValue()) {
                String text = ShortText.of(parser.getText(), LONGEST_VALUE);
                return parser.hasToken(JsonToken.VALUE_STRING)
                        ? TextNode.valueOf(text).toString()
                        : text;
            }
            int begin = (int) parser.currentLocation().getCharOffset() - 1;
            int end = (int) parser.skipChildren().currentLocation().getCharOffset();
            return json.substring(begin, Math.min(end, begin + LONGEST_VALUE)).replaceAll("\\s+", " ");
        } catch (IOException _) {
            return null;
        }
    }

    /** Moves from the start of an object or array to one of its values, if it has that. */
    private static boolean enter(JsonParser parser, JsonMappingException.Reference step) throws IOException {
        String field = step.getFieldName();
        if (!parser.hasToken(field == null ? JsonToken.START_ARRAY : JsonToken.START_OBJECT)) {
            return false;
        }
        for (int index = 0; !parser.nextValue().isStructEnd(); index++) {
            if (field == null ? index == step.getIndex() : field.equals(parser.currentName())) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }
}
