package io.swell.shared.codec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the copy of an exception in another process. No constructor of the application runs, since it might change the message. */
public final class ExceptionCopies {

    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            for (Class<?> parent = type; ; parent = parent.getSuperclass()) {
                for (Constructor<?> constructor : parent.getConstructors()) {
                    if (isOfJava(parent)
                            && Arrays.equals(constructor.getParameterTypes(), new Class<?>[] {String.class})) {
                        return parent == type ? constructor : Creators.runningOnly(constructor, type);
                    }
                }
            }
        }
    };

    private ExceptionCopies() {}

    /** Whether its fields are closed to Swell. */
    public static boolean isOfJava(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("javax.");
    }

    /** The class and its superclasses, as far as they are the application's. */
    public static Stream<Class<?>> ownClasses(Class<?> type) {
        return Stream.<Class<?>>iterate(type, it -> !isOfJava(it), Class::getSuperclass);
    }

    /** The message for a copy of this class: without what its {@code getMessage} adds, since that will add it again. */
    public static @Nullable String messageFor(Class<?> type, Throwable failure) {
        try {
            if (isOfJava(type.getMethod("getMessage").getDeclaringClass())) {
                return failure.getMessage();
            }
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
     * Creates an object of the class.
     *
     * @param inherited what a subclass of {@code SQLException} or the like has besides its message
     */
    public static Throwable withoutFields(
            Class<?> type, @Nullable String message, JdkExceptions.@Nullable Arguments inherited)
            throws ReflectiveOperationException {
        JdkExceptions.Base base = JdkExceptions.baseOf(type).orElse(null);
        return base != null && inherited != null
                ? base.create(type, message, inherited)
                : (Throwable) CONSTRUCTORS.get(type).newInstance(message);
    }

    /** False if its methods need a field that was left out. */
    public static boolean canBePrinted(Throwable copy) {
        try {
            var _ = copy.getCause();
            return copy.toString() != null;
        } catch (RuntimeException needsWhatWasLeftOut) {
            return false;
        }
    }

    /** Some classes take no cause after their constructor, or only one of a certain class; theirs is shown as suppressed. */
    public static void addCause(Throwable copy, Throwable cause) {
        try {
            if (copy instanceof UncheckedIOException && !(cause instanceof IOException)) {
                copy.initCause(new IOException(cause.getMessage(), cause));
            } else if (copy.getCause() == null) {
                copy.initCause(cause);
            }
        } catch (RuntimeException refused) {
            copy.addSuppressed(cause);
        }
    }
}
