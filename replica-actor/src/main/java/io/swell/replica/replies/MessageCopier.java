package io.swell.replica.replies;

import io.swell.shared.codec.Creators;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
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

    /** Reads all fields at once. Reflection would take a tenth of a quick ask. */
    private final MethodHandle reader;

    private final boolean isRecord;
    private final boolean isValue;

    private MessageCopier(Class<?> type, List<Field> fields, Constructor<?> constructor) throws IllegalAccessException {
        this.fields = fields;
        this.reader = readerOf(fields);
        this.constructor = constructor;
        this.isRecord = type.isRecord();
        this.isValue = declares(type, "equals", Object.class)
                && fields.stream().allMatch(it -> Modifier.isFinal(it.getModifiers()));
    }

    /**
     * Null for a lambda, an {@code object} of Scala, a class with closed fields or over 250, and one whose finalizer would run for each copy.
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
        } catch (ReflectiveOperationException
                | LinkageError
                | IllegalStateException
                | IllegalArgumentException cannotBeCreated) {
            return null;
        }
    }

    private static MethodHandle readerOf(List<Field> fields) throws IllegalAccessException {
        MethodHandle[] getters = new MethodHandle[fields.size()];
        for (int i = 0; i < getters.length; i++) {
            getters[i] = MethodHandles.lookup().unreflectGetter(fields.get(i)).asType(MethodType.genericMethodType(1));
        }
        MethodHandle toArray = MethodHandles.identity(Object[].class).asCollector(Object[].class, getters.length);
        return MethodHandles.permuteArguments(
                MethodHandles.filterArguments(toArray, 0, getters),
                MethodType.methodType(Object[].class, Object.class),
                new int[getters.length]);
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
    Object[] valuesOf(Object message) {
        try {
            return (Object[]) reader.invokeExact(message);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable neverFromGetters) {
            throw new IllegalStateException(neverFromGetters);
        }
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
