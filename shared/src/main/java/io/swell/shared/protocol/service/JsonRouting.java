package io.swell.shared.protocol.service;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a caller needs in order to route the JSON calls of a method. Replicas send it with their answers, since the caller may
 * not have the interface.
 *
 * @param parameters their names; empty if none is a key
 * @param key index of the parameter that is the key; -1 for none
 * @param elements for a stream whose elements are {@link SplitJson}; null if they are text
 */
public record JsonRouting(
        boolean isIdempotent,
        List<String> parameters,
        int key,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BinaryKind elements) {

    /** For handlers, and for methods without annotations. */
    public static final JsonRouting PLAIN = new JsonRouting(false, List.of(), -1);

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public JsonRouting {}

    public JsonRouting(boolean isIdempotent, List<String> parameters, int key) {
        this(isIdempotent, parameters, key, null);
    }

    public JsonRouting withElements(BinaryKind kind) {
        return new JsonRouting(isIdempotent, parameters, key, kind);
    }
}
