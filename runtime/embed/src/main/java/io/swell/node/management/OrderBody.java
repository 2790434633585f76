package io.swell.node.management;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.OrderLimits;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.text.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Parses the fields of an operator's command strictly, from a JSON object in the body, parameters of the URL, or both.
 *
 * @param replicas {@code "replicas": 8}; 0 if the order has no such field
 * @param duration {@code "for": "30m"}; empty for until it is resumed
 * @param reason {@code "reason": "sale"}; empty for none
 */
record OrderBody(int replicas, Optional<Duration> duration, String reason) {

    private static final int DEEPEST = 8;
    private static final int LONGEST_REASON = 200;

    private static final ObjectReader READER = Json.MAPPER.reader();

    /**
     * Reads the body and adds the parameters of the URL.
     *
     * @param parameters as {@link QueryString} read them
     * @param known the fields it may have
     * @throws Refusal if the body is no JSON object
     * @throws BadInput with everything that is wrong with its fields
     */
    static OrderBody read(String text, ObjectNode parameters, Set<String> known) {
        ObjectNode fields = text.isBlank() ? JsonNodeFactory.instance.objectNode() : object(text);
        List<String> problems = new ArrayList<>();
        for (Entry<String, JsonNode> field : entries(fields)) {
            if (!known.contains(field.getKey())) {
                String rule = "is not known: fields are " + String.join(", ", new TreeSet<>(known));
                problems.add(BadInput.describe(field.getKey(), rule, field.getValue()));
            }
        }
        boolean isMisspelt = !problems.isEmpty(); // then a missing field is probably the misspelt one
        for (Entry<String, JsonNode> parameter : entries(parameters)) {
            if (fields.has(parameter.getKey())) {
                problems.add(BadInput.describe(
                        parameter.getKey(),
                        "must be given in the body or in the URL, not in both",
                        parameter.getValue()));
            } else {
                fields.set(parameter.getKey(), parameter.getValue());
            }
        }
        boolean needsReplicas = known.contains("replicas") && (fields.has("replicas") || !isMisspelt);
        OrderBody order = new OrderBody(
                needsReplicas ? replicas(fields.get("replicas"), problems) : 0,
                known.contains("for") ? duration(fields.get("for"), problems) : Optional.empty(),
                reason(fields.get("reason"), problems));
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        return order;
    }

    /** As {@code properties()}, which Jackson has only from version 2.15 on. */
    private static List<Entry<String, JsonNode>> entries(ObjectNode object) {
        List<Entry<String, JsonNode>> entries = new ArrayList<>();
        object.fieldNames().forEachRemaining(name -> entries.add(Map.entry(name, object.get(name))));
        return entries;
    }

    static ObjectNode object(String text) {
        RequestBody.requireJson(text, DEEPEST, "must be one JSON object");
        try {
            if (READER.readTree(text) instanceof ObjectNode fields) {
                return fields;
            }
        } catch (JsonProcessingException _) {
            // refused below
        }
        throw Refusal.badRequest("body", "must be one JSON object", text);
    }

    private static int replicas(@Nullable JsonNode value, List<String> problems) {
        if (value == null
                || !value.canConvertToExactIntegral()
                || !value.canConvertToInt()
                || value.intValue() < 0
                || value.intValue() > OrderLimits.MOST_REPLICAS) {
            problems.add(BadInput.describe(
                    "replicas", "must be a whole number from 0 to " + OrderLimits.MOST_REPLICAS, value));
            return 0;
        }
        return value.intValue();
    }

    private static Optional<Duration> duration(@Nullable JsonNode value, List<String> problems) {
        if (value == null || value.isNull()) {
            return Optional.empty();
        }
        Optional<Duration> duration = (value.isTextual()
                        ? WrittenDuration.parse(value.textValue())
                        : Optional.<Duration>empty())
                .filter(OrderLimits::permits);
        if (duration.isEmpty()) {
            problems.add(BadInput.describe("for", "must be a duration from 1s to 366d, such as \"30m\"", value));
        }
        return duration;
    }

    /** Adds to the problems if it is too long. */
    static String reason(@Nullable JsonNode value, List<String> problems) {
        if (value == null || value.isNull()) {
            return "";
        }
        String text = value.asText();
        if (!value.isValueNode() || text.length() > LONGEST_REASON) {
            problems.add(
                    BadInput.describe("reason", "must be text of at most " + LONGEST_REASON + " characters", value));
        }
        return text;
    }
}
