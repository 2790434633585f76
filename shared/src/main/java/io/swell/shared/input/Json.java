package io.swell.shared.input;

import com.fasterxml.jackson.databind.json.JsonMapper;

/** Jackson with its defaults. A mapper is costly to create and caches what it learns about classes, so it is shared. */
public final class Json {

    /** Never configure it: derive a reader or writer instead. */
    public static final JsonMapper MAPPER = new JsonMapper();

    private Json() {}
}
