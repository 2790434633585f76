package io.swell.shared.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The common constraints of Bean Validation on one field or parameter, for schemas and examples. They are found by their names. */
final class Constraints {

    static final Constraints NONE = new Constraints(List.of());

    private static final String PACKAGE = "jakarta.validation.constraints";

    /** Of a text or a list in an example. */
    private static final int LONGEST_EXAMPLE = 200;

    private final Map<String, Annotation> byName = new HashMap<>();

    /** Constraints of a group are left out, since calls are validated with the default group. */
    Constraints(Iterable<Annotation> annotations) {
        for (Annotation annotation : annotations) {
            if (annotation.annotationType().getPackageName().equals(PACKAGE)
                    && attribute(annotation, "groups")
                            .filter(it -> ((Class<?>[]) it).length == 0)
                            .isPresent()) {
                byName.put(annotation.annotationType().getSimpleName(), annotation);
            }
        }
    }

    /** Jackson has merged the annotations of field, getter and parameter. */
    static Constraints of(@Nullable AnnotatedMember member) {
        return member == null || member.getAllAnnotations() == null
                ? NONE
                : new Constraints(member.getAllAnnotations().annotations());
    }

    boolean forbidsNull() {
        return has("NotNull") || has("NotEmpty") || has("NotBlank");
    }

    /** Adds them to the schema of a value that is not null. */
    ObjectNode addTo(ObjectNode schema) {
        String type = schema.path("type").asText();
        if (type.equals("integer") || type.equals("number")) {
            least().ifPresent(it -> schema.put("minimum", it));
            most().ifPresent(it -> schema.put("maximum", it));
            if (has("Positive")) {
                schema.put("exclusiveMinimum", 0);
            } else if (has("Negative")) {
                schema.put("exclusiveMaximum", 0);
            }
        } else if ((type.equals("string") && !schema.has("contentEncoding")) || type.equals("array")) {
            String unit = type.equals("array") ? "Items" : "Length";
            if (shortest() > 0) {
                schema.put("min" + unit, shortest());
            }
            if (longest() < Integer.MAX_VALUE) {
                schema.put("max" + unit, longest());
            }
        }
        return schema;
    }

    /** The example, changed so that it meets them. A pattern or a constraint of the application may still refuse it. */
    JsonNode fit(JsonNode example) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (byName.isEmpty()) {
            return example;
        } else if (example.isNumber()) {
            BigDecimal wanted = has("Negative") ? BigDecimal.ONE.negate() : example.decimalValue();
            BigDecimal raised = least().map(wanted::max).orElse(wanted);
            return nodes.numberNode(
                    most().map(raised::min).orElse(raised).stripTrailingZeros().add(BigDecimal.ZERO));
        } else if (example.asText().equals("text")) {
            String text = has("Email") ? "name@example.com" : "text";
            int length = Math.min(longest(), Math.max(text.length(), Math.min(shortest(), LONGEST_EXAMPLE)));
            return nodes.textNode(("x".repeat(length) + text).substring(text.length()));
        } else if (example instanceof ArrayNode list && !list.isEmpty()) {
            while (list.size() < Math.min(shortest(), LONGEST_EXAMPLE)) {
                list.add(list.get(0));
            }
        }
        return has("AssertTrue") ? nodes.booleanNode(true) : example;
    }

    private Optional<BigDecimal> least() {
        return bound("Min", "DecimalMin", "PositiveOrZero");
    }

    private Optional<BigDecimal> most() {
        return bound("Max", "DecimalMax", "NegativeOrZero");
    }

    private Optional<BigDecimal> bound(String whole, String decimal, String zero) {
        return value(whole, "value")
                .or(() -> value(decimal, "value"))
                .map(it -> new BigDecimal(it.toString()))
                .or(() -> has(zero) ? Optional.of(BigDecimal.ZERO) : Optional.empty());
    }

    private int shortest() {
        return Math.max((Integer) value("Size", "min").orElse(0), has("NotEmpty") || has("NotBlank") ? 1 : 0);
    }

    private int longest() {
        return (Integer) value("Size", "max").orElse(Integer.MAX_VALUE);
    }

    private boolean has(String constraint) {
        return byName.containsKey(constraint);
    }

    private Optional<Object> value(String constraint, String name) {
        return Optional.ofNullable(byName.get(constraint)).flatMap(it -> attribute(it, name));
    }

    private static Optional<Object> attribute(Annotation annotation, String name) {
        try {
            return Optional.of(annotation.annotationType().getMethod(name).invoke(annotation));
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }
}
