package io.swell.shared.trace;

import java.util.Map;

/**
 * The client of an HTTP port that has caused a call. Only the port sets it; unlike baggage, no option or interceptor can change it.
 *
 * @param name of its token; empty if the port needs none
 * @param headers those that the port passes on, by their names in lower case
 */
public record OutsideCaller(String name, Map<String, String> headers) {

    public static final OutsideCaller NONE = new OutsideCaller("", Map.of());

    public OutsideCaller {
        headers = Map.copyOf(headers);
    }
}
