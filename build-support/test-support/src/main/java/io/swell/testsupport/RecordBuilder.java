package io.swell.testsupport;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a record of the components that a test cares about, so that a new component changes no test. */
public final class RecordBuilder<R extends Record> {

    private static final Map<Class<?>, Object> EMPTY = Map.of(
            String.class,
            "",
            List.class,
            List.of(),
            Optional.class,
            Optional.empty(),
            OptionalLong.class,
            OptionalLong.empty());

    private final Class<R> type;
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    private RecordBuilder(Class<R> type) {
        this.type = type;
    }

    /** Begins with components that are empty, zero or null. */
    public static <R extends Record> RecordBuilder<R> of(Class<R> type) {
        RecordBuilder<R> builder = new RecordBuilder<>(type);
        for (RecordComponent each : type.getRecordComponents()) {
            Object zero = Array.get(Array.newInstance(each.getType(), 1), 0);
            builder.values.put(each.getName(), EMPTY.getOrDefault(each.getType(), zero));
        }
        return builder;
    }

    /** Takes all components of another record. */
    public RecordBuilder<R> like(R other) {
        try {
            for (RecordComponent each : type.getRecordComponents()) {
                values.put(each.getName(), each.getAccessor().invoke(other));
            }
            return this;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read " + other, e);
        }
    }

    public RecordBuilder<R> with(String component, @Nullable Object value) {
        if (!values.containsKey(component)) {
            throw new IllegalArgumentException("component must be one of " + values.keySet() + ", was: " + component);
        }
        values.put(component, value);
        return this;
    }

    public R build() {
        Class<?>[] types = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            return type.getConstructor(types).newInstance(values.values().toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot make " + type.getSimpleName() + " of " + values, e);
        }
    }
}
