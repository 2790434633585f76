package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import io.swell.shared.text.Json;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads a node's answers. Later versions may have additional fields. */
final class NodeAnswers {

    private static final ObjectReader READER = Json.MAPPER
            .reader()
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

    private NodeAnswers() {}

    /** The age of the answer; empty if it is up to date. */
    static OptionalInt secondsOld(String json) throws JsonProcessingException {
        JsonNode seconds = READER.readTree(json).path("secondsOld");
        return seconds.isInt() ? OptionalInt.of(seconds.intValue()) : OptionalInt.empty();
    }

    /** Since when the node has had no controller, and what still works; empty if it does not say. */
    static Optional<String> withoutController(String json) throws JsonProcessingException {
        return Optional.ofNullable(
                READER.readTree(json).path("withoutController").textValue());
    }

    /** Why a command is in force but not saved. Empty for an answer that is no JSON, which its reader reports. */
    static Optional<String> warning(String json) {
        try {
            return Optional.ofNullable(READER.readTree(json).path("warning").textValue());
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    static String write(Object value) throws JsonProcessingException {
        return Json.MAPPER.writeValueAsString(value);
    }

    static <T> T read(String json, Class<T> type) throws JsonProcessingException {
        return READER.forType(type).readValue(json);
    }
}
