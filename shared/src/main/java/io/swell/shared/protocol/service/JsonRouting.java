package io.swell.shared.protocol.service;

import java.util.List;

/**
 * What a caller needs in order to route the JSON calls of a method. Replicas send it with their answers, since the caller may
 * not have the interface.
 *
 * @param parameters their names; empty if none is a key
 * @param key index of the parameter that is the key; -1 for none
 */
public record JsonRouting(boolean isIdempotent, List<String> parameters, int key) {

    /** For handlers, and for methods without annotations. */
    public static final JsonRouting PLAIN = new JsonRouting(false, List.of(), -1);
}
