package io.swell.shared.protocol.service;

import io.swell.shared.protocol.payload.TypedValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The payload of a call by a service's client. Messages contain the names of these records, so they must keep their package. */
public record ServiceCall(String method, List<TypedValue> arguments) implements MethodCall, TypedValue.Holder {

    @Override
    public Collection<TypedValue> typedValues() {
        return arguments;
    }

    /**
     * The method returned.
     *
     * @param changes for each argument its {@link io.swell.shared.codec.ValueChanges} or null; empty if the method has changed no copy
     */
    public record Returned(TypedValue result, List<TypedValue> changes) implements TypedValue.Holder {

        public Returned(TypedValue result) {
            this(result, List.of());
        }

        @Override
        public Collection<TypedValue> typedValues() {
            return changes.isEmpty()
                    ? List.of(result)
                    : Stream.concat(Stream.of(result), changes.stream()).toList();
        }
    }

    /**
     * The method threw an exception of the application that it declares. That is an answer, and no failure of the replica.
     *
     * @param message as it was given to the constructor of {@link Throwable}
     * @param fields by name; only those that the application's classes declare
     * @param changes as in {@link Returned}
     */
    public record Threw(
            Thrown thrown, @Nullable String message, Map<String, TypedValue> fields, List<TypedValue> changes)
            implements TypedValue.Holder {

        public Threw(Thrown thrown, @Nullable String message, Map<String, TypedValue> fields) {
            this(thrown, message, fields, List.of());
        }

        @Override
        public Collection<TypedValue> typedValues() {
            return Stream.concat(fields.values().stream(), changes.stream()).toList();
        }
    }
}
