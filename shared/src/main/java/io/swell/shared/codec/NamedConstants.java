package io.swell.shared.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects of an immutable class that it, or the class around it, keeps in constants. Programs compare such a singleton by identity, so
 * it is sent with the constant's name, and arrives as the receiver's own.
 */
record NamedConstants(List<Field> constants) {

    /** Follows the fields. A receiver that lacks the constant gets a copy. */
    static final String FIELD = "(constant)";

    /** Null if there are none. It initializes no class. */
    static @Nullable NamedConstants of(Class<?> type) {
        if (!SentField.instanceFields(type).allMatch(NamedConstants::isImmutable)) {
            return null;
        }
        List<Field> constants = Stream.concat(Stream.of(type), Stream.ofNullable(type.getEnclosingClass()))
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(it -> Modifier.isStatic(it.getModifiers()) && Modifier.isFinal(it.getModifiers()))
                .filter(it -> it.getType().isAssignableFrom(type)
                        && (it.getDeclaringClass() == type || !KnownClasses.isOfJava(it.getType())))
                .filter(Field::trySetAccessible)
                .toList();
        return constants.isEmpty() ? null : new NamedConstants(constants);
    }

    private static boolean isImmutable(Field field) {
        Class<?> type = field.getType();
        return Modifier.isFinal(field.getModifiers()) && (type.isPrimitive() || type.isEnum() || type == String.class);
    }

    /** Null if it is none of them. */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // an equal object is no constant
    String nameOf(Object value) {
        for (Field constant : constants) {
            if (valueOf(constant) == value) {
                return constant.getName();
            }
        }
        return null;
    }

    /** The constant with this name and the copy's class, or else the copy. */
    Object resolve(String name, Object copy) {
        for (Field constant : constants) {
            Object own = constant.getName().equals(name) ? valueOf(constant) : null;
            if (own != null && own.getClass() == copy.getClass()) {
                return own;
            }
        }
        return copy;
    }

    private static @Nullable Object valueOf(Field accessible) {
        try {
            return accessible.get(null);
        } catch (IllegalAccessException e) {
            throw ValueRefusal.because(e, "read");
        }
    }
}
