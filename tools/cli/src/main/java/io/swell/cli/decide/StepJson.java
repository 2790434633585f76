package io.swell.cli.decide;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.controller.decision.DecisionDryRun.Step;
import io.swell.shared.input.InputLines;
import java.util.Map.Entry;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses one step in JSON. It accepts NaN and the like first, so that the error message can contain them. */
final class StepJson {

    private static final ObjectReader READER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build()
            .reader();

    private static final String OBJECT = "must be one JSON object";
    private static final String LIST = "must be one JSON object, not a list of them";

    private static final Set<String> FIELDS = Set.of("at", "ongoing", "load", "queued", "running", "target");

    /** Larger values cannot be added exactly. */
    private static final double LARGEST = 1e10;

    private final InputLines lines;
    private final ObjectNode fields;

    private StepJson(InputLines lines, ObjectNode fields) {
        this.lines = lines;
        this.fields = fields;
    }

    /**
     * Parses a line.
     *
     * @param lines source, for messages
     * @throws io.swell.shared.input.BadInput if it is not a JSON object with known fields
     */
    static StepJson parse(InputLines lines, String line) {
        JsonNode node;
        try {
            node = READER.readTree(line);
        } catch (JsonProcessingException e) {
            throw lines.refuse("line", (line.strip().startsWith("[") ? LIST : OBJECT) + place(e), line);
        }
        if (!(node instanceof ObjectNode fields)) {
            throw lines.refuse("line", line.strip().startsWith("[") ? LIST : OBJECT, line);
        }
        for (Entry<String, JsonNode> field : fields.properties()) {
            if (!FIELDS.contains(field.getKey())) {
                throw lines.refuse(
                        field.getKey(), "must be one of at, ongoing, load, queued, running, target", field.getValue());
            }
        }
        return new StepJson(lines, fields);
    }

    private static String place(JsonProcessingException failure) {
        return failure.getLocation() == null
                ? ""
                : " (wrong at character " + failure.getLocation().getColumnNr() + ")";
    }

    /** The time as it was written, for the answer. */
    JsonNode at() {
        return fields.get("at");
    }

    Step step() {
        OptionalDouble at = number("at");
        if (at.isEmpty()) {
            throw lines.refuse("at", "must be given, in seconds", fields);
        }
        OptionalDouble ongoing = number("ongoing");
        OptionalDouble load = number("load");
        if (ongoing.isPresent() == load.isPresent()) {
            throw lines.refuse("ongoing", "or load must be given, and only one of them", fields);
        }
        return new Step(at.getAsDouble(), ongoing, load, number("queued").orElse(0), count("running"), count("target"));
    }

    private OptionalDouble number(String key) {
        @Nullable JsonNode value = fields.get(key);
        if (value == null || value.isNull()) {
            return OptionalDouble.empty();
        }
        if (!value.isNumber() || !(value.doubleValue() >= 0 && value.doubleValue() <= LARGEST)) {
            throw lines.refuse(key, "must be a number from 0 to 1e10", written(value));
        }
        return OptionalDouble.of(value.doubleValue());
    }

    private OptionalInt count(String key) {
        @Nullable JsonNode value = fields.get(key);
        if (value == null || value.isNull()) {
            return OptionalInt.empty();
        }
        double number = value.doubleValue();
        if (!value.isNumber() || number != Math.rint(number) || number < 0 || number > Integer.MAX_VALUE) {
            throw lines.refuse(key, "must be a whole number, at least 0", written(value));
        }
        return OptionalInt.of((int) number);
    }

    /** The value as the user wrote it. */
    private static String written(JsonNode value) {
        return value.isNumber() ? value.asText() : value.toString();
    }
}
