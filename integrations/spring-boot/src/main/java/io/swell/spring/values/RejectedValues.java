package io.swell.spring.values;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Makes the rejected value of a validation error safe to send. It may be any object, and must not keep the error from arriving. */
final class RejectedValues {

    private static final Set<String> SIMPLE_PACKAGES = Set.of("java.lang", "java.math", "java.time");

    private RejectedValues() {}

    /** Numbers, texts and times stay what they are; anything else becomes its text. */
    static @Nullable Object simplify(@Nullable Object value) {
        if (value == null || value instanceof UUID) {
            return value;
        }
        boolean isSimple = SIMPLE_PACKAGES.contains(value.getClass().getPackageName())
                && value instanceof Comparable
                && !(value instanceof StringBuilder || value instanceof StringBuffer || value instanceof Enum);
        return isSimple ? value : value.toString();
    }
}
