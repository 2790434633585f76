package io.swell.shared.protocol.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.protocol.JsonCall;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON that a deployment takes and returns, in schemas. Replicas answer {@link JsonCall#DESCRIPTION} with it.
 *
 * @param definitions the schemas that others refer to, by their Java names
 */
public record JsonDescription(List<Method> methods, ObjectNode definitions) {

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * A method, or a handler.
     *
     * @param name empty for a handler
     * @param request null if it has no parameters
     * @param needsRequest false if all parameters may be missing
     * @param response the elements of a stream
     * @param forms how it takes and returns files
     */
    public record Method(
            String name,
            @Nullable ObjectNode request,
            boolean needsRequest,
            ObjectNode response,
            boolean streams,
            boolean idempotent,
            List<Declared> exceptions,
            Forms forms) {}

    /**
     * The other forms of a method's request and response.
     *
     * @param example a request that fits; null if the method has no parameters
     * @param fields of a form; empty unless one of them is a file
     * @param result whether the result or an element is a file
     */
    public record Forms(@Nullable JsonNode example, List<FormField> fields, BinaryKind result) {

        /** No example and no files. */
        public static final Forms NONE = new Forms(null, List.of(), BinaryKind.NONE);
    }

    /** A field of a form, with an example of its JSON. For a file, schema and example do not apply. */
    public record FormField(
            String name, boolean isFile, boolean isList, boolean isRequired, ObjectNode schema, JsonNode example) {}

    /**
     * An exception that a method declares, and that is an answer.
     *
     * @param name as replies have it
     * @param status of HTTP
     */
    public record Declared(String className, String name, ObjectNode fields, int status) {}

    public JsonCall.Reply asReply() {
        return JsonCall.Reply.of(JSON.valueToTree(this).toString());
    }

    /** Empty for a refusal. */
    public static Optional<JsonDescription> in(JsonCall.Reply reply) {
        try {
            JsonNode tree = JSON.readTree(reply.json());
            return tree.has("methods") ? Optional.of(JSON.treeToValue(tree, JsonDescription.class)) : Optional.empty();
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }
}
