package io.swell.shared.codec;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the constructors and other means by which a receiver can create an object of a class. */
public final class Creators {

    /** A constructor or static method, with the place of the field that each of its parameters gets. */
    record Creator(Executable code, SentFields fields, int[] places) {

        boolean isStatic() {
            return code instanceof Method;
        }

        Object create(@Nullable Object[] values) {
            Object[] arguments = Arrays.stream(places)
                    .mapToObj(place -> fields.argument(values, place))
                    .toArray();
            try {
                return code instanceof Method method
                        ? method.invoke(null, arguments)
                        : ((Constructor<?>) code).newInstance(arguments);
            } catch (ReflectiveOperationException e) {
                throw fields.notCreated(e, values);
            }
        }
    }

    /** Where Kotlin and Scala keep the instance of an {@code object}. */
    private static final List<String> ONLY_INSTANCE = List.of("INSTANCE", "MODULE$");

    private Creators() {}

    static Stream<Executable> annotated(Class<?> type) {
        return Stream.<Executable>concat(
                        Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .filter(it -> it.isAnnotationPresent(JsonCreator.class) && !isDisabled(it));
    }

    private static boolean isDisabled(Executable code) {
        JsonCreator annotation = code.getAnnotation(JsonCreator.class);
        return annotation != null && annotation.mode() == JsonCreator.Mode.DISABLED;
    }

    /** The one with {@code JsonCreator}, if its parameters are fields. */
    static Optional<Creator> explicit(Class<?> type, SentFields fields) {
        return longest(
                annotated(type).filter(it -> it instanceof Constructor || Modifier.isStatic(it.getModifiers())),
                fields);
    }

    static Optional<Creator> withNamedParameters(Class<?> type, SentFields fields) {
        return longest(Stream.<Executable>of(type.getDeclaredConstructors()).filter(it -> !isDisabled(it)), fields);
    }

    private static Optional<Creator> longest(Stream<Executable> candidates, SentFields fields) {
        return candidates
                .map(code -> new Creator(
                        code,
                        fields,
                        Stream.of(code.getParameters())
                                .mapToInt(it -> placeOf(it, fields))
                                .toArray()))
                .filter(it -> Arrays.stream(it.places).allMatch(place -> place >= 0) && it.code.trySetAccessible())
                .max(Comparator.comparingInt(it -> it.places.length));
    }

    private static int placeOf(Parameter parameter, SentFields fields) {
        JsonProperty named = parameter.getAnnotation(JsonProperty.class);
        int place = named == null ? -1 : fields.placeOf(named.value());
        place = place < 0 ? fields.placeOf(parameter.getName()) : place;
        return place >= 0
                        && parameter
                                .getType()
                                .isAssignableFrom(fields.all().get(place).rawType())
                ? place
                : -1;
    }

    static Optional<Constructor<?>> withoutParameters(Class<?> type) {
        return Stream.<Constructor<?>>of(type.getDeclaredConstructors())
                .filter(it -> it.getParameterCount() == 0 && it.trySetAccessible())
                .findAny();
    }

    static Object createEmpty(Constructor<?> constructor) {
        try {
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(
                    e,
                    "created by the constructor of "
                            + constructor.getDeclaringClass().getSimpleName());
        }
    }

    /** The instance of a class that has only one, and no fields. */
    public static Optional<Object> onlyInstance(Class<?> type) {
        return SentField.instanceFields(type).findAny().isPresent() ? Optional.empty() : instanceOf(type);
    }

    /** The same, or an {@code object} of Kotlin or Scala with fields: programs compare it by identity, like a constant of an enum. */
    static Optional<Object> constant(Class<?> type) {
        boolean isObject = type.getName().endsWith("$")
                || Arrays.stream(type.getAnnotations())
                        .anyMatch(it -> it.annotationType().getName().equals("kotlin.Metadata"));
        return isObject && Arrays.stream(type.getDeclaredConstructors()).allMatch(it -> it.getParameterCount() == 0)
                ? instanceOf(type)
                : onlyInstance(type);
    }

    private static Optional<Object> instanceOf(Class<?> type) {
        if (!Arrays.stream(type.getDeclaredConstructors())
                .allMatch(it ->
                        Modifier.isPrivate(it.getModifiers()) || type.getName().endsWith("$"))) {
            return Optional.empty();
        }
        try {
            for (Field field : type.getDeclaredFields()) {
                if (ONLY_INSTANCE.contains(field.getName())
                        && Modifier.isFinal(field.getModifiers())
                        && field.getType() == type
                        && field.trySetAccessible()) {
                    return Optional.ofNullable(field.get(null));
                }
            }
            return Optional.empty();
        } catch (IllegalAccessException _) {
            return Optional.empty();
        }
    }

    /**
     * Creates objects of a class by running only a constructor of a superclass, as Java's own deserialization does. Called by name,
     * since the compiler warns of its package.
     */
    public static Constructor<?> runningOnly(Constructor<?> ofSuperclass, Class<?> type) {
        try {
            Class<?> factories = Class.forName("sun.reflect.ReflectionFactory");
            Method create = factories.getMethod("newConstructorForSerialization", Class.class, Constructor.class);
            return (Constructor<?>)
                    create.invoke(factories.getMethod("getReflectionFactory").invoke(null), type, ofSuperclass);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java cannot create objects without their constructor", e);
        }
    }
}
