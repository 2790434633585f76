package io.swell.service.running;

import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.PayloadInstantiators;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.ServiceCall.Threw;
import io.swell.shared.protocol.service.Thrown;
import java.io.NotSerializableException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes apart the exceptions that a method declares, and puts them together at the caller: message, stack trace, causes, and the
 * fields of the application's classes. No constructor of the application runs, since it might change the message. Thread-safe.
 */
public final class DeclaredExceptions {

    private final PayloadFormat format;
    private final Map<String, Class<?>> known = new LinkedHashMap<>();
    private final Map<Class<?>, Map<Field, DeclaredType>> fields = new ConcurrentHashMap<>();
    private final Map<Class<?>, Constructor<?>> constructors = new ConcurrentHashMap<>();

    DeclaredExceptions(List<Class<?>> declared, PayloadFormat format) {
        this.format = format;
        declared.stream().flatMap(DeclaredExceptions::withPermitted).forEach(type -> known.put(type.getName(), type));
        known.values().forEach(this::typedFields);
    }

    static List<String> problemsOf(Class<?> declared, PayloadFormat format) {
        return withPermitted(declared)
                .flatMap(type -> Modifier.isAbstract(type.getModifiers()) && !type.isSealed()
                        ? Stream.of(type.getName() + " is abstract, so a caller cannot create it; make it sealed")
                        : fieldsOf(type)
                                .flatMap(field -> format.problemsOf(field.getGenericType(), nameOf(field)).stream()))
                .distinct()
                .toList();
    }

    static Stream<Class<?>> withPermitted(Class<?> type) {
        return type.isSealed()
                ? Stream.concat(
                        Stream.of(type),
                        Arrays.stream(type.getPermittedSubclasses()).flatMap(DeclaredExceptions::withPermitted))
                : Stream.of(type);
    }

    /** @param type its nearest class that the method declares; the fields of further subclasses are left out */
    Threw takeApart(Throwable failure, Class<?> type) {
        Map<String, TypedValue> values = new LinkedHashMap<>();
        typedFields(type)
                .forEach((field, itsType) -> values.putIfAbsent(field.getName(), itsType.of(read(field, failure))));
        return new Threw(
                Thrown.of(failure), failure.getClass() == type ? givenMessage(failure) : failure.getMessage(), values);
    }

    static Stream<Field> fieldsOf(Class<?> type) {
        return ownClasses(type)
                .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .filter(field -> !field.isSynthetic() && field.trySetAccessible());
    }

    static @Nullable Object read(Field field, Throwable failure) {
        try {
            return field.get(failure);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("it was made accessible", e);
        }
    }

    /** Without what the application's {@code getMessage} adds, since it will add that again at the caller. */
    private static @Nullable String givenMessage(Throwable failure) {
        try {
            Class<?> topmost = ownClasses(failure.getClass())
                    .reduce((sub, parent) -> parent)
                    .orElseThrow();
            return (String) MethodHandles.privateLookupIn(topmost, MethodHandles.lookup())
                    .findSpecial(Throwable.class, "getMessage", MethodType.methodType(String.class), topmost)
                    .invoke(failure);
        } catch (Throwable closedModule) {
            return failure.getMessage();
        }
    }

    /**
     * The exception as the nearest of its classes that the interface names. A name in the message only chooses among these.
     *
     * @return empty if the method declares none of its classes
     */
    public Optional<Throwable> putTogether(Threw threw) throws NotSerializableException {
        Class<?> type = threw.thrown().classes().stream()
                .filter(known::containsKey)
                .<Class<?>>map(known::get)
                .findFirst()
                .orElse(null);
        if (type == null) {
            return Optional.empty();
        }
        try {
            Throwable failure = (Throwable) constructors
                    .computeIfAbsent(type, DeclaredExceptions::constructorOf)
                    .newInstance(threw.message());
            for (Map.Entry<Field, DeclaredType> field : typedFields(type).entrySet()) {
                TypedValue value = threw.fields().get(field.getKey().getName());
                if (value != null) {
                    field.getKey().set(failure, value.as(field.getValue()));
                }
            }
            Throwable original = threw.thrown().standIn();
            failure.setStackTrace(original.getStackTrace());
            return Optional.of(original.getCause() == null ? failure : failure.initCause(original.getCause()));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new NotSerializableException("cannot create " + type.getName() + ": " + e);
        }
    }

    private static Constructor<?> constructorOf(Class<?> type) {
        for (Class<?> parent = type; ; parent = parent.getSuperclass()) {
            for (Constructor<?> constructor : parent.getConstructors()) {
                if (isOfJava(parent) && Arrays.equals(constructor.getParameterTypes(), new Class<?>[] {String.class})) {
                    return parent == type ? constructor : PayloadInstantiators.constructorOf(type, constructor);
                }
            }
        }
    }

    private Map<Field, DeclaredType> typedFields(Class<?> type) {
        return fields.computeIfAbsent(type, it -> {
            Map<Field, DeclaredType> typed = new LinkedHashMap<>();
            fieldsOf(it).forEach(field -> typed.put(field, format.declared(field.getGenericType(), nameOf(field))));
            return typed;
        });
    }

    /** The class and its superclasses, as far as they are the application's. */
    private static Stream<Class<?>> ownClasses(Class<?> type) {
        return Stream.<Class<?>>iterate(type, it -> !isOfJava(it), Class::getSuperclass);
    }

    static boolean isOfJava(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("javax.");
    }

    private static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
