package io.swell.service.running;

import io.swell.handle.RequestFailure;
import io.swell.service.ServiceMethod;
import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.ExceptionCopies;
import io.swell.shared.codec.JdkExceptions;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.ServiceCall.Threw;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.text.ShortText;
import java.io.NotSerializableException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serializes the exceptions of a method, and rebuilds them at the caller with class, message, stack trace, fields and causes. A class that
 * a message names is loaded, but it is initialized only if it is an exception. Thread-safe.
 */
public final class ExceptionFormat {

    private static final Logger LOG = LoggerFactory.getLogger(ExceptionFormat.class);

    /** In place of the name of a field, for the form of an exception that has a conversion. */
    private static final String FORM = "";

    /** The same for what a subclass of {@code SQLException} or the like has inherited. */
    private static final String INHERITED = "(super)";

    /** The same for the message that a cause was given. */
    private static final String MESSAGE = "(message)";

    /** In bytes, for a field of an exception that the method does not declare. A failure has little room in its message. */
    private static final int LARGEST_FIELD = 16 * 1_024;

    /** Precedes the names of a cause's fields, once for each step down the chain. */
    private static final String OF_CAUSE = "<";

    /** They describe one call or thread, so those of the method's own calls must not be mistaken for the caller's. */
    private static final Set<Class<?>> OF_ONE_CALL =
            Set.of(RequestFailure.class, Thrown.StandIn.class, InterruptedException.class);

    private final ServiceMethod method;
    private final List<ClassLoader> loaders;
    private final DeclaredType text;
    private final PayloadFormat format;
    private final DeclaredType inherited;
    private final Map<String, Class<?>> known = new LinkedHashMap<>();
    private final Map<Class<?>, DeclaredType> forms = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<Field, DeclaredType>> fields = new ConcurrentHashMap<>();
    private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

    /** @param loaders where the caller's classes are looked up, in order */
    ExceptionFormat(ServiceMethod method, List<ClassLoader> loaders, PayloadFormat format) {
        List<Class<?>> declared = method.exceptions();
        this.method = method;
        this.loaders = loaders;
        this.text = format.declared(String.class, "the message of an exception");
        this.format = format;
        this.inherited = format.declared(JdkExceptions.Arguments.class, "an exception");
        declared.stream().flatMap(ExceptionFormat::withPermitted).forEach(type -> known.put(type.getName(), type));
        declared.stream()
                .flatMap(type -> format.codecs().classes().subclassesOf(type).stream())
                .forEach(type -> known.put(type.getName(), type));
        known.values().stream().filter(type -> !format.codecs().converts(type)).forEach(this::typedFields);
    }

    static List<String> problemsOf(Class<?> declared, PayloadFormat format) {
        return withPermitted(declared)
                .flatMap(type -> problemsOfClass(type, format))
                .distinct()
                .toList();
    }

    private static Stream<String> problemsOfClass(Class<?> type, PayloadFormat format) {
        if (format.codecs().converts(type)) {
            return format.problemsOf(type, type.getSimpleName()).stream();
        }
        return fieldsOf(type).flatMap(field -> format.problemsOf(field.getGenericType(), nameOf(field)).stream());
    }

    static Stream<Class<?>> withPermitted(Class<?> type) {
        return type.isSealed()
                ? Stream.concat(
                        Stream.of(type),
                        Arrays.stream(type.getPermittedSubclasses()).flatMap(ExceptionFormat::withPermitted))
                : Stream.of(type);
    }

    Threw takeApart(Throwable failure) {
        Thrown thrown = Thrown.of(failure);
        Map<String, TypedValue> values = new LinkedHashMap<>();
        addValues(failure, "", values);
        Throwable cause = failure;
        String prefix = OF_CAUSE;
        for (Optional<Thrown> next = thrown.cause();
                next.isPresent();
                next = next.get().cause()) {
            cause = Objects.requireNonNull(cause.getCause());
            addValues(cause, prefix, values);
            values.put(prefix + MESSAGE, text.of(ExceptionCopies.messageFor(cause.getClass(), cause)));
            prefix += OF_CAUSE;
        }
        return new Threw(thrown, ExceptionCopies.messageFor(failure.getClass(), failure), values);
    }

    private void addValues(Throwable failure, String prefix, Map<String, TypedValue> values) {
        Class<?> type = failure.getClass();
        if (OF_ONE_CALL.contains(type)) {
            return;
        }
        Optional<Conversion> conversion = conversionOf(type).or(() -> neededConversion(type));
        if (conversion.isPresent()) {
            values.put(
                    prefix + FORM,
                    formOf(conversion.get()).of(conversion.get().toForm().apply(failure)));
            return;
        }
        warnOfLostFields(type);
        typedFields(type).forEach((field, itsType) -> {
            TypedValue value = itsType.of(read(field, failure));
            if (known.containsValue(type) || canBeSent(value)) {
                values.putIfAbsent(prefix + field.getName(), value);
            }
        });
        JdkExceptions.baseOf(type)
                .ifPresent(base -> values.put(prefix + INHERITED, inherited.of(base.argumentsOf(failure))));
    }

    /** That of a declared superclass whose fields cannot be sent without it. */
    private Optional<Conversion> neededConversion(Class<?> type) {
        return ExceptionCopies.ownClasses(type)
                .filter(parent -> known.containsValue(parent)
                        && typedFields(parent).size() < fieldsOf(parent).count())
                .flatMap(parent -> conversionOf(parent).stream())
                .findFirst();
    }

    /** The caller must learn of the exception, not of a field that it may never read. */
    private static boolean canBeSent(TypedValue value) {
        try {
            return value.encoded().encodedSize() <= LARGEST_FIELD;
        } catch (NotSerializableException | RuntimeException _) {
            return false;
        }
    }

    /** A declared exception of the application with such fields stops the start. Any other is seen only when it is thrown. */
    private void warnOfLostFields(Class<?> type) {
        if (known.containsValue(type) || !checked.add(type)) {
            return;
        }
        List<String> problems = problemsOfClass(type, format).toList();
        if (!problems.isEmpty()) {
            LOG.warn(
                    "An exception reaches callers without some fields, or as a superclass if its message needs them;"
                            + " make them transient, or convert the exception in a ValueModule. exception={} problems={}",
                    type.getName(),
                    problems);
        }
    }

    /** The classes of the exception that this process has, nearest first. General classes do not stand for their subclasses. */
    private Stream<Class<?>> classesOf(Thrown thrown) {
        return thrown.classes().stream()
                .<Class<?>>flatMap(name -> known.containsKey(name) ? Stream.of(known.get(name)) : load(name).stream())
                .filter(type -> type.getName().equals(thrown.classes().getFirst())
                        || !ExceptionRules.TOO_GENERAL.contains(type));
    }

    private Optional<Class<?>> load(String name) {
        for (ClassLoader loader : loaders) {
            try {
                return Optional.<Class<?>>of(Class.forName(name, false, loader))
                        .filter(type -> Throwable.class.isAssignableFrom(type) && !OF_ONE_CALL.contains(type));
            } catch (ClassNotFoundException | LinkageError _) {
                LOG.trace("A class loader lacks the class of an exception. loader={}", loader);
            }
        }
        return Optional.empty();
    }

    /** An error is about the replica's JVM. Java's proxies throw no checked exception that their method does not declare. */
    private boolean mayThrow(Class<?> type) {
        return known.containsValue(type)
                || RuntimeException.class.isAssignableFrom(type)
                || (Exception.class.isAssignableFrom(type)
                        && (method.kind() == ServiceMethod.Kind.ASYNC
                                || Stream.of(method.method().getExceptionTypes())
                                        .anyMatch(declared -> declared.isAssignableFrom(type))));
    }

    private Optional<Conversion> conversionOf(Class<?> type) {
        return format.codecs().converts(type) ? format.codecs().conversionOf(type) : Optional.empty();
    }

    private DeclaredType formOf(Conversion conversion) {
        return forms.computeIfAbsent(
                conversion.type(), type -> format.declared(conversion.form(), type.getSimpleName()));
    }

    static Stream<Field> fieldsOf(Class<?> type) {
        return ExceptionCopies.ownClasses(type)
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

    /**
     * The exception as the nearest of its classes that can be created here.
     *
     * @return empty if there is none that the method may throw
     */
    public Optional<Throwable> putTogether(Threw threw) {
        return copy(threw, classesOf(threw.thrown()).filter(this::mayThrow));
    }

    private Optional<Throwable> copy(Threw threw, Stream<Class<?>> classes) {
        return classes.flatMap(type -> tryAs(type, threw).stream()).findFirst();
    }

    /** Empty if it cannot be created, or cannot be printed without what was left out. */
    private Optional<Throwable> tryAs(Class<?> type, Threw threw) {
        try {
            Optional<Throwable> failure = create(type, threw);
            failure.ifPresent(it -> addTrace(it, threw));
            return failure.filter(ExceptionCopies::canBePrinted);
        } catch (ReflectiveOperationException | NotSerializableException | RuntimeException | LinkageError e) {
            LOG.debug("Cannot create an exception. class={}", type.getName(), e);
            return Optional.empty();
        }
    }

    private Throwable causeOf(Threw threw, Thrown cause) {
        Map<String, TypedValue> values = new LinkedHashMap<>();
        threw.fields().forEach((name, value) -> {
            if (name.startsWith(OF_CAUSE)) {
                values.put(name.substring(OF_CAUSE.length()), value);
            }
        });
        String message = Optional.ofNullable(values.get(MESSAGE))
                .flatMap(value -> valueOf(value, text))
                .map(String.class::cast)
                .or(cause::message)
                .orElse(null);
        return copy(new Threw(cause, message, values), classesOf(cause)).orElseGet(cause::standIn);
    }

    /** Empty for null, and for a value that this process cannot read. */
    private static Optional<Object> valueOf(TypedValue value, DeclaredType type) {
        try {
            return Optional.ofNullable(value.as(type));
        } catch (NotSerializableException _) {
            return Optional.empty();
        }
    }

    /** A class may add to the message that it was given, or ignore it. The copy that has the original's message is the best. */
    private Optional<Throwable> create(Class<?> type, Threw threw)
            throws ReflectiveOperationException, NotSerializableException {
        Optional<Conversion> conversion = conversionOf(type);
        TypedValue form = threw.fields().get(FORM);
        if (conversion.isPresent() && form != null) {
            return Optional.of((Throwable)
                    conversion.get().fromForm().apply(Objects.requireNonNull(form.as(formOf(conversion.get())))));
        } else if (Modifier.isAbstract(type.getModifiers())
                || (form != null && fieldsOf(type).findAny().isPresent())) {
            return Optional.empty();
        }
        Optional<String> original = threw.thrown().message();
        Throwable first = withFields(type, threw.message(), threw);
        if (hasMessage(first, original)) {
            return Optional.of(first);
        }
        Throwable second = withFields(type, original.orElse(null), threw);
        if (hasMessage(second, original)) {
            return Optional.of(second);
        }
        first.addSuppressed(threw.thrown().standIn()); // it has the original's message
        return Optional.of(first);
    }

    private Throwable withFields(Class<?> type, @Nullable String message, Threw threw)
            throws ReflectiveOperationException, NotSerializableException {
        Throwable failure = withoutFields(type, message, threw.fields().get(INHERITED));
        for (Map.Entry<Field, DeclaredType> field : typedFields(type).entrySet()) {
            TypedValue value = threw.fields().get(field.getKey().getName());
            Object read =
                    value == null ? null : valueOf(value, field.getValue()).orElse(null);
            if (read != null) {
                field.getKey().set(failure, read);
            }
        }
        return failure;
    }

    private Throwable withoutFields(Class<?> type, @Nullable String message, @Nullable TypedValue arguments)
            throws ReflectiveOperationException, NotSerializableException {
        return ExceptionCopies.withoutFields(
                type, message, arguments == null ? null : (JdkExceptions.Arguments) arguments.as(inherited));
    }

    private static boolean hasMessage(Throwable failure, Optional<String> original) {
        return ExceptionCopies.canBePrinted(failure)
                && original.equals(Optional.ofNullable(failure.getMessage())
                        .map(it -> ShortText.of(it, Failures.LONGEST_MESSAGE)));
    }

    private void addTrace(Throwable failure, Threw threw) {
        failure.setStackTrace(threw.thrown().standIn().getStackTrace());
        threw.thrown().cause().ifPresent(cause -> ExceptionCopies.addCause(failure, causeOf(threw, cause)));
    }

    private Map<Field, DeclaredType> typedFields(Class<?> type) {
        return fields.computeIfAbsent(type, it -> {
            Map<Field, DeclaredType> typed = new LinkedHashMap<>();
            fieldsOf(it)
                    .filter(field -> format.problemsOf(field.getGenericType(), nameOf(field))
                            .isEmpty())
                    .forEach(field -> typed.put(field, format.declared(field.getGenericType(), nameOf(field))));
            return typed;
        });
    }

    private static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
