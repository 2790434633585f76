package io.swell.shared.protocol.service;

import io.swell.shared.protocol.payload.TypedValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The payload of a call by a service's client. Messages contain the names of these records, so they must keep their package. */
public record ServiceCall(String method, List<TypedValue> arguments) implements MethodCall, TypedValue.Holder {

    @Override
    public Collection<TypedValue> typedValues() {
        return arguments;
    }

    /** The method returned. */
    public record Returned(TypedValue result) implements TypedValue.Holder {
        @Override
        public Collection<TypedValue> typedValues() {
            return List.of(result);
        }
    }

    /**
     * The method threw an exception of the application that it declares. That is an answer, and no failure of the replica.
     *
     * @param message as it was given to the constructor of {@link Throwable}
     * @param fields by name; only those that the application's classes declare
     */
    public record Threw(Thrown thrown, @Nullable String message, Map<String, TypedValue> fields)
            implements TypedValue.Holder {
        @Override
        public Collection<TypedValue> typedValues() {
            return fields.values();
        }
    }
}
