package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * The payload of a call from the HTTP endpoint. The replica converts it, since no other process needs to have the classes of
 * the handler. Messages contain the names of these records, so they must keep their package.
 *
 * @param request as JSON; empty to get examples, without running the handler
 */
public record JsonCall(String request) {

    public static final JsonCall EXAMPLES = new JsonCall("");

    /** Largest request, as nginx allows by default. */
    public static final int MOST_BYTES = 1 << 20;

    /**
     * The payload of the replica's answer.
     *
     * @param json the handler's response, or an object with an example of {@code request} and {@code response}
     * @param refusal why the handler could not be given the request; empty if it was
     * @param thrown simple name of a declared exception; {@code refusal} is then its message, and {@code json} its fields
     */
    public record Reply(
            String json,
            String refusal,
            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY) String thrown,
            @JsonInclude(Include.NON_DEFAULT) boolean isUnknownMethod) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Reply {}

        public Reply(String json, String refusal) {
            this(json, refusal, "", false);
        }

        public static Reply unknownMethod(String why) {
            return new Reply("", why, "", true);
        }

        public static Reply threw(String type, String message, String fields) {
            return new Reply(fields, message, type, false);
        }
    }
}
