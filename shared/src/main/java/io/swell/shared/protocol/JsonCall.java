package io.swell.shared.protocol;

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
     */
    public record Reply(String json, String refusal) {}
}
