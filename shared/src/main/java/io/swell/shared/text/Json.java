package io.swell.shared.text;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.shared.jackson.JacksonParts;

/** Jackson with its defaults. A mapper is costly to create and caches what it learns about classes, so it is shared. */
public final class Json {

    /** Never configure it: derive a reader or writer instead. */
    public static final JsonMapper MAPPER =
            JsonMapper.builder().addModule(new JacksonParts.Optionals()).build();

    private Json() {}
}
