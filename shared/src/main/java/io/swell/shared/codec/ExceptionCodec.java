package io.swell.shared.codec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.SocketException;
import java.time.DateTimeException;
import java.util.ConcurrentModificationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an exception within a value: its message, stack trace, causes, and the fields that can be sent. It arrives as the nearest of
 * its classes that the receiver knows, since no program can list all that its libraries throw.
 */
final class ExceptionCodec implements Codec {

    /** Every process knows them, besides the {@link JdkExceptions}. */
    private static final Map<String, Class<?>> COMMON = Stream.of(
                    Throwable.class,
                    Exception.class,
                    RuntimeException.class,
                    Error.class,
                    ArithmeticException.class,
                    ArrayIndexOutOfBoundsException.class,
                    AssertionError.class,
                    CancellationException.class,
                    ClassCastException.class,
                    CompletionException.class,
                    ConcurrentModificationException.class,
                    DateTimeException.class,
                    ExecutionException.class,
                    IllegalArgumentException.class,
                    IllegalStateException.class,
                    IndexOutOfBoundsException.class,
                    InterruptedException.class,
                    IOException.class,
                    NoSuchElementException.class,
                    NullPointerException.class,
                    RejectedExecutionException.class,
                    SecurityException.class,
                    SocketException.class,
                    StringIndexOutOfBoundsException.class,
                    TimeoutException.class,
                    UncheckedIOException.class,
                    UnsupportedOperationException.class)
            .collect(Collectors.toUnmodifiableMap(KnownClasses::nameOf, it -> it));

    /** Causes may form a circle. */
    private static final int MOST_CAUSES = 8;

    private static final int MOST_FRAMES = 48;

    private record Frame(
            String type, String method, @Nullable String file, int line) {}

    /**
     * @param classes its class, and then each superclass
     * @param given the message of its constructor, to which its class may add
     * @param fields each encoded by itself, so that a receiver without their class can pass over them
     */
    private record Form(
            List<String> classes,
            @Nullable String message,
            @Nullable String given,
            JdkExceptions.@Nullable Arguments inherited,
            Map<String, byte[]> fields,
            List<Frame> frames,
            @Nullable Form cause) {}

    private final Class<?> declared;
    private final ValueCodecs codecs;

    ExceptionCodec(Class<?> declared, ValueCodecs codecs) {
        this.declared = declared;
        this.codecs = codecs;
    }

    @Override
    public void write(Object value, ValueWriter out) {
        if (out.isTrial()) { // a field with JsonIgnore, which is left out
            throw ValueRefusal.of(value.getClass(), "it is optional here");
        }
        out.enter(value, ValueWriter.Created.FROM_PARTS);
        // One failure among the replies must not tie all later messages to their node.
        boolean onlyWhole = out.onlyWhole() && out.onlyDeclared();
        codecs.of(Form.class).write(formOf((Throwable) value, MOST_CAUSES, !out.isInException(), onlyWhole), out);
        out.leave();
    }

    /** One within the fields of another goes without its own, which may lead back. */
    private Form formOf(Throwable failure, int causes, boolean withFields, boolean onlyWhole) {
        Class<?> type = failure.getClass();
        if (onlyWhole && !COMMON.containsValue(type)) {
            codecs.classes().sending(type, true);
        }
        Throwable cause = causes == 0 ? null : failure.getCause();
        return new Form(
                Stream.<Class<?>>iterate(type, it -> it != Object.class, Class::getSuperclass)
                        .map(KnownClasses::nameOf)
                        .toList(),
                failure.getMessage(),
                ExceptionCopies.messageFor(type, failure),
                JdkExceptions.baseOf(type).map(it -> it.argumentsOf(failure)).orElse(null),
                withFields ? encodedFields(failure, onlyWhole) : Map.of(),
                Stream.of(failure.getStackTrace())
                        .limit(MOST_FRAMES)
                        .map(at ->
                                new Frame(at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber()))
                        .toList(),
                cause == null ? null : formOf(cause, causes - 1, withFields, onlyWhole));
    }

    private Map<String, byte[]> encodedFields(Throwable failure, boolean onlyWhole) {
        Map<String, byte[]> encoded = new LinkedHashMap<>();
        for (Field field : fieldsOf(failure.getClass())) {
            try {
                ValueWriter out = ValueWriter.inException(codecs, onlyWhole);
                codecs.of(field.getGenericType()).write(field.get(failure), out);
                encoded.put(keyOf(field), out.wire().finish());
            } catch (IllegalAccessException | IOException | ValueRefusal leftOut) {
                // Otherwise the receiver must learn of the failure, not of a field.
                if (onlyWhole) {
                    throw ValueRefusal.because(leftOut, "written").in("." + field.getName());
                }
            }
        }
        return encoded;
    }

    private static List<Field> fieldsOf(Class<?> type) {
        return SentField.fieldsOf(type).stream().filter(Field::trySetAccessible).toList();
    }

    private static String keyOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    @Override
    public Object read(ValueReader in) {
        if (codecs.of(Form.class).read(in) instanceof Form form) {
            return create(form, declared);
        }
        throw in.mismatch(declared);
    }

    private Throwable create(Form form, Class<?> expected) {
        for (String name : form.classes) {
            Class<?> type = COMMON.getOrDefault(name, codecs.classes().find(name));
            Throwable copy = type != null
                            && Throwable.class.isAssignableFrom(type)
                            && expected.isAssignableFrom(type)
                            && !Modifier.isAbstract(type.getModifiers())
                    ? copyAs(type, form)
                    : null;
            if (copy != null) {
                copy.setStackTrace(form.frames.stream()
                        .map(at -> new StackTraceElement(at.type, at.method, at.file, at.line))
                        .toArray(StackTraceElement[]::new));
                if (form.cause != null) {
                    ExceptionCopies.addCause(copy, create(form.cause, Throwable.class));
                }
                return copy;
            }
        }
        throw KnownClasses.unknown(form.classes.getFirst());
    }

    /** A class may add to the message that it was given, or ignore it. Null if it cannot do without a field. */
    private @Nullable Throwable copyAs(Class<?> type, Form form) {
        try {
            Throwable copy = withFields(type, form.given, form);
            if (ExceptionCopies.canBePrinted(copy) && !Objects.equals(copy.getMessage(), form.message)) {
                Throwable second = withFields(type, form.message, form);
                return Objects.equals(second.getMessage(), form.message) ? second : copy;
            }
            return ExceptionCopies.canBePrinted(copy) ? copy : null;
        } catch (ReflectiveOperationException | IOException | RuntimeException unreadableField) {
            return null;
        }
    }

    private Throwable withFields(Class<?> type, @Nullable String message, Form form)
            throws ReflectiveOperationException, IOException {
        Throwable copy = ExceptionCopies.withoutFields(type, message, form.inherited);
        for (Field field : fieldsOf(type)) {
            byte[] bytes = form.fields.get(keyOf(field));
            if (bytes != null) {
                field.set(copy, codecs.of(field.getGenericType()).fromBytes(bytes));
            }
        }
        return copy;
    }
}
