package io.swell.shared.codec;

import java.io.IOException;
import java.io.NotActiveException;
import java.io.ObjectInputStream;
import java.io.ObjectInputValidation;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the methods by which a {@link Serializable} class takes part in Java's serialization. Swell never reads Java's format: the methods
 * only get an object whose fields have arrived.
 */
final class SerialHooks {

    private static final ClassValue<SerialHooks> OF_CLASS = new ClassValue<>() {
        @Override
        protected SerialHooks computeValue(Class<?> type) {
            return new SerialHooks(type);
        }
    };

    private final Class<?> type;
    private final boolean hasTransient;

    /** Superclasses first. None without transient fields, since the copy is then complete. */
    private final List<Method> readObjects = new ArrayList<>();

    private final @Nullable Method readResolve;
    private final @Nullable Method writeReplace;

    static SerialHooks of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    private SerialHooks(Class<?> type) {
        this.type = type;
        this.hasTransient = SentField.instanceFields(type).anyMatch(it -> Modifier.isTransient(it.getModifiers()));
        this.readResolve = inherited("readResolve");
        this.writeReplace = inherited("writeReplace");
        if (hasTransient) {
            methods("readObject", ObjectInputStream.class).forEach(it -> readObjects.add(0, it));
        }
    }

    private Stream<Method> methods(String name, Class<?>... parameters) {
        return SentField.ownClasses(type)
                .filter(_ -> Serializable.class.isAssignableFrom(type))
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> it.getName().equals(name)
                        && Arrays.equals(it.getParameterTypes(), parameters)
                        && !Modifier.isStatic(it.getModifiers())
                        && it.trySetAccessible());
    }

    private @Nullable Method inherited(String name) {
        return methods(name)
                .findFirst()
                .filter(it -> it.getDeclaringClass() == type || !Modifier.isPrivate(it.getModifiers()))
                .orElse(null);
    }

    boolean hasTransient() {
        return hasTransient;
    }

    /** Whether it has a {@code readObject} to set its transient fields. */
    boolean restoresItself() {
        return writeReplace == null && !readObjects.isEmpty();
    }

    /** Whether its own code completes or replaces the copy. */
    boolean setsTransientFields() {
        return restoresItself() || readResolve != null;
    }

    /** Whether {@code writeReplace} must run at the sender, since it may read transient fields. */
    boolean needsReplacement() {
        return hasTransient && writeReplace != null;
    }

    /** Sends what {@code writeReplace} returns. Its class is usually a nested one, so those become known. */
    Conversion replacement(ValueCodecs codecs) {
        Method method = Objects.requireNonNull(writeReplace);
        Stream.of(method.getDeclaringClass().getDeclaredClasses())
                .filter(Serializable.class::isAssignableFrom)
                .forEach(nested -> codecs.classes().declare(codecs.types().constructType(nested)));
        return new Conversion(type, Object[].class, it -> new Object[] {call(method, it)}, it -> ((Object[]) it)[0]);
    }

    /** @param setFields gives the fields the sender's values again */
    void restore(Object copy, Runnable setFields) throws IOException {
        List<ObjectInputValidation> validations = new ArrayList<>();
        ObjectInputStream onlyFields = new ObjectInputStream() {
            @Override
            public void defaultReadObject() {
                setFields.run();
            }

            @Override
            public void registerValidation(ObjectInputValidation validation, int priority) {
                validations.add(validation);
            }

            @Override
            public GetField readFields() throws IOException {
                throw new NotActiveException("only defaultReadObject is supported; " + Cures.CONVERT);
            }

            @Override
            protected Object readObjectOverride() throws IOException {
                return readFields();
            }
        };
        readObjects.forEach(method -> call(method, copy, onlyFields));
        for (ObjectInputValidation validation : validations) {
            validation.validateObject();
        }
    }

    /** The object that takes the copy's place, such as the only instance with its name. */
    Object resolve(Object copy) {
        if (writeReplace != null && !hasTransient) {
            Object replacement = call(writeReplace, copy);
            Method back = of(replacement.getClass()).readResolve;
            return back == null ? copy : call(back, replacement);
        }
        return readResolve == null ? copy : call(readResolve, copy);
    }

    private static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "copied by its " + method.getName());
        }
    }
}
