package io.swell.replica.replies;

import io.swell.shared.codec.Creators;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes shallow copies of one class of message, with other values in some fields. Java creates a record only by its constructor, which
 * may refuse or change what it has taken before. Any other class is copied without running its code. Thread-safe.
 */
final class MessageCopier {

    private final List<Field> fields;
    private final Constructor<?> constructor;
    private final boolean isRecord;
    private final boolean isValue;

    private MessageCopier(Class<?> type, List<Field> fields, Constructor<?> constructor) {
        this.fields = fields;
        this.constructor = constructor;
        this.isRecord = type.isRecord();
        this.isValue = declares(type, "equals", Object.class)
                && fields.stream().allMatch(it -> Modifier.isFinal(it.getModifiers()));
    }

    /**
     * Null for a lambda, an {@code object} of Scala, a class with closed fields, and one whose finalizer would run for each copy.
     *
     * @param fields all of the class and its superclasses, in the order of their declaration
     */
    static @Nullable MessageCopier of(Class<?> type, List<Field> fields) {
        try {
            if (type.isHidden()
                    || type.getName().endsWith("$")
                    || declares(type, "finalize")
                    || !fields.stream().allMatch(Field::trySetAccessible)) {
                return null;
            }
            Constructor<?> constructor = type.isRecord()
                    ? type.getDeclaredConstructor(
                            fields.stream().map(Field::getType).toArray(Class<?>[]::new))
                    : Creators.runningOnly(Object.class.getConstructor(), type);
            return constructor.trySetAccessible() ? new MessageCopier(type, fields, constructor) : null;
        } catch (NoSuchMethodException | LinkageError | IllegalStateException cannotBeCreated) {
            return null;
        }
    }

    private static boolean declares(Class<?> type, String method, Class<?>... parameters) {
        return Stream.<Class<?>>iterate(type, it -> it != Object.class, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .anyMatch(it -> it.getName().equals(method) && Arrays.equals(it.getParameterTypes(), parameters));
    }

    /** Whether it has {@code equals} and only final fields. Otherwise its sender may compare it by identity, or read what the actor sets. */
    boolean isValue() {
        return isValue;
    }

    @Nullable
    Object[] valuesOf(Object message) throws IllegalAccessException {
        @Nullable Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields.get(i).get(message);
        }
        return values;
    }

    /** Throws what a record's constructor does. */
    Object create(@Nullable Object[] values) throws ReflectiveOperationException {
        if (isRecord) {
            return constructor.newInstance(values);
        }
        Object copy = constructor.newInstance();
        for (int i = 0; i < values.length; i++) {
            fields.get(i).set(copy, values[i]);
        }
        return copy;
    }

    /** The same, but null if the constructor refuses or changes the values. A defensive copy is no change. */
    @Nullable
    Object createExactly(@Nullable Object[] values) {
        try {
            Object copy = create(values);
            return !isRecord || Arrays.deepEquals(values, valuesOf(copy)) ? copy : null;
        } catch (ReflectiveOperationException | RuntimeException refused) {
            return null;
        }
    }
}
