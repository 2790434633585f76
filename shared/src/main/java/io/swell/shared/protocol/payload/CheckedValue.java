package io.swell.shared.protocol.payload;

import io.swell.shared.codec.Inspection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A value of a call within this process, with an {@link Inspection} of whether another process could receive it. */
public final class CheckedValue {

    private final @Nullable Object value;
    private final DeclaredType type;
    private final Inspection before;

    private CheckedValue(@Nullable Object value, DeclaredType type) {
        this.value = value;
        this.type = type;
        this.before = type.inspect(value);
    }

    /**
     * Inspects the users' values in a request or response.
     *
     * @param name of the message, if it is a value itself
     */
    public static List<CheckedValue> allIn(Object message, String name, PayloadFormat format) {
        if (!(message instanceof TypedValue.Holder holder)) {
            return format.isOwn(message)
                    ? List.of()
                    : List.of(new CheckedValue(message, format.declared(Object.class, name)));
        }
        List<CheckedValue> all = new ArrayList<>();
        for (TypedValue typed : holder.typedValues()) {
            DeclaredType type = typed.type();
            if (type != null) {
                all.add(new CheckedValue(typed.local(), type));
            }
        }
        return all;
    }

    public String name() {
        return type.name();
    }

    /** Why another process would not get it whole. What an Akka serializer can write is up to that. */
    public Optional<String> problem() {
        return value != null && type.isBound(value) ? Optional.empty() : before.problem(name());
    }

    /** The value as it is now. */
    public CheckedValue again() {
        return new CheckedValue(value, type);
    }

    /** Whether it is no longer as it was inspected. */
    public boolean hasChanged() {
        return type.inspect(value).differsFrom(before);
    }
}
