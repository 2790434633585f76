package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.service.Declinable;
import io.swell.shared.protocol.service.JsonDescription;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.shared.protocol.service.Upload;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a call in JSON. The replica converts it, since no other process needs to have the classes of
 * the handler. Messages contain the names of these records, so they must keep their package.
 *
 * @param request as JSON; empty to get examples, without running the handler
 * @param isStrict whether records must have all their fields; the operators' route fills in null and 0
 * @param readsStreams whether the answer may open a stream, whose elements are JSON
 * @param readsBytes whether the answer may have {@link SplitJson}
 * @param upload takes the place of the request; null for none
 */
@InternalApi
public record JsonCall(
        String request,
        @JsonInclude(Include.NON_DEFAULT) boolean isStrict,
        @JsonInclude(Include.NON_DEFAULT) boolean readsStreams,
        @JsonInclude(Include.NON_DEFAULT) boolean readsBytes,
        @JsonInclude(Include.NON_NULL) @Nullable Upload upload)
        implements Declinable {

    /** The request beside an upload; an empty one would ask for examples. */
    private static final String NO_JSON = "?";

    /** A strict call that reads all kinds of answers. A blank text stands for no arguments. */
    public static JsonCall of(String json) {
        return new JsonCall(json.isBlank() ? "null" : json, true, true, true, null);
    }

    public static JsonCall of(Upload upload) {
        return new JsonCall(NO_JSON, true, true, true, upload);
    }

    /** The same call for the operators' route. */
    public JsonCall lenient(boolean withStreams) {
        return new JsonCall(request, false, withStreams, readsBytes, upload);
    }

    @Override
    public boolean isDeclinedBy(Object response) {
        return response instanceof Reply reply && reply.isUnknownMethod();
    }

    public static final JsonCall EXAMPLES = new JsonCall("", false, false, false, null);

    /** Asks for a {@link JsonDescription}. */
    public static final JsonCall DESCRIPTION = new JsonCall("", true, true, false, null);

    /** Ends the refusal for a caller that reads no streams. */
    public static final String NO_STREAMS = "which this route does not send; use a client, or HTTP for services";

    /** Largest request, as nginx allows by default. */
    public static final int MOST_BYTES = 1 << 20;

    /**
     * The payload of the replica's answer.
     *
     * @param json the handler's response, or an object with an example of {@code request} and {@code response}
     * @param refusal why the handler could not be given the request; empty if it was
     * @param thrown simple name of a declared exception; {@code refusal} is then its message, and {@code json} its fields
     * @param routing null for {@link JsonRouting#PLAIN}
     * @param status of HTTP for an exception or a refusal; otherwise 0
     * @param value in place of {@code json} if the response has binary parts
     */
    public record Reply(
            String json,
            String refusal,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String thrown,

            @JsonInclude(Include.NON_DEFAULT) boolean isUnknownMethod,
            @JsonInclude(Include.NON_NULL) @Nullable JsonRouting routing,
            @JsonInclude(Include.NON_DEFAULT) int status,
            @JsonInclude(Include.NON_NULL) @Nullable SplitJson value) {

        /** For an exception that names no status. */
        public static final int DEFAULT_STATUS = 422;

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Reply {}

        public static Reply of(String json) {
            return new Reply(json, "", "", false, null, 0, null);
        }

        public static Reply of(SplitJson value) {
            return value.binaries().isEmpty() ? of(value.text()) : new Reply("", "", "", false, null, 0, value);
        }

        public static Reply refused(int status, String why) {
            return new Reply("", why, "", false, null, status, null);
        }

        /** All problems in one line. */
        public static Reply refused(BadInput input) {
            return refused(400, String.join("; ", input.problems()));
        }

        public Reply with(@Nullable JsonRouting other) {
            return new Reply(json, refusal, thrown, isUnknownMethod, other, status, value);
        }

        public static Reply unknownMethod(String why) {
            return new Reply("", why, "", true, null, 0, null);
        }

        public static Reply threw(String type, String message, String fields, int status) {
            return new Reply(fields, message, type, false, null, status, null);
        }
    }
}
