package io.swell.service.running;

import io.swell.service.ExceptionPolicy;
import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.Cures;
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
 * Serializes the exceptions that a method declares, and rebuilds them at the caller with message, stack trace, causes, and the
 * fields of the application's classes. Thread-safe.
 */
public final class ExceptionFormat {

    private static final Logger LOG = LoggerFactory.getLogger(ExceptionFormat.class);

    /** In place of the name of a field, for the form of an exception that has a conversion. */
    private static final String FORM = "";

    /** The same for what a subclass of {@code SQLException} or the like has inherited. */
    private static final String INHERITED = "(super)";

    private final List<ExceptionPolicy> policies;
    private final PayloadFormat format;
    private final DeclaredType inherited;
    private final Map<String, Class<?>> known = new LinkedHashMap<>();
    private final Map<Class<?>, DeclaredType> forms = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<Field, DeclaredType>> fields = new ConcurrentHashMap<>();
    private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

    ExceptionFormat(List<Class<?>> declared, List<ExceptionPolicy> policies, PayloadFormat format) {
        this.policies = policies;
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
        } else if (Modifier.isAbstract(type.getModifiers())
                && format.codecs().classes().subclassesOf(type).isEmpty()) {
            return Stream.of(
                    type.getName() + " is abstract, so a caller cannot create it, and its classes are not known; "
                            + Cures.nameSubclasses(type));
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

    /** For an exception of a class that the method declares. The fields of unknown subclasses are left out. */
    Threw takeApart(Throwable failure, Class<?> declared) {
        Thrown thrown = Thrown.of(failure);
        Class<?> type = nearestKnown(thrown).orElse(declared);
        Map<String, TypedValue> values = new LinkedHashMap<>();
        Optional<Conversion> conversion = conversionOf(type);
        if (conversion.isPresent()) {
            values.put(
                    FORM, formOf(conversion.get()).of(conversion.get().toForm().apply(failure)));
        } else {
            warnOfLostFields(type);
            typedFields(type)
                    .forEach((field, itsType) -> values.putIfAbsent(field.getName(), itsType.of(read(field, failure))));
            JdkExceptions.baseOf(type)
                    .ifPresent(base -> values.put(INHERITED, inherited.of(base.argumentsOf(failure))));
        }
        return new Threw(thrown, ExceptionCopies.messageFor(type, failure), values);
    }

    /** A declared exception with such fields stops the start. One that a policy names is seen only when it is thrown. */
    private void warnOfLostFields(Class<?> type) {
        if (known.containsValue(type) || !checked.add(type)) {
            return;
        }
        List<String> problems = problemsOfClass(type, format).toList();
        if (!problems.isEmpty()) {
            LOG.warn(
                    "An exception reaches callers without some fields, or as a RequestFailure if its message needs them;"
                            + " make them transient, or convert the exception in a ValueModule. exception={} problems={}",
                    type.getName(),
                    problems);
        }
    }

    /** The class as which a client gets the exception: one that the method declares, or that a policy names. */
    Optional<Class<?>> nearestKnown(Thrown thrown) {
        return thrown.classes().stream()
                .flatMap(name -> known.containsKey(name) ? Stream.of(known.get(name)) : rethrown(name, thrown))
                .filter(type -> !Modifier.isAbstract(type.getModifiers())
                        || format.codecs().converts(type))
                .findFirst();
    }

    private Stream<Class<?>> rethrown(String name, Thrown thrown) {
        return policies.stream()
                .<Class<?>>flatMap(policy -> policy.rethrown(name).stream())
                .filter(type -> name.equals(thrown.classes().getFirst()) || !ExceptionRules.TOO_GENERAL.contains(type));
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
     * The exception as the nearest of its classes that the interface names. A name in the message only chooses among these.
     *
     * @return empty if the method declares none of its classes, or if the exception could not be printed without what was left out
     */
    public Optional<Throwable> putTogether(Threw threw) throws NotSerializableException {
        Class<?> type = nearestKnown(threw.thrown()).orElse(null);
        if (type == null) {
            return Optional.empty();
        }
        try {
            Optional<Throwable> failure = create(type, threw);
            failure.ifPresent(it -> addTrace(it, threw.thrown().standIn()));
            return failure.filter(ExceptionCopies::canBePrinted);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new NotSerializableException("cannot create " + type.getName() + ": " + e);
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
        } else if (Modifier.isAbstract(type.getModifiers())) {
            return Optional.empty();
        }
        Optional<String> original = threw.thrown().message();
        Throwable first = withFields(type, threw.message(), threw);
        if (hasMessage(first, original)) {
            return Optional.of(first);
        }
        Throwable second = withFields(type, original.orElse(null), threw);
        return Optional.of(hasMessage(second, original) ? second : first);
    }

    private Throwable withFields(Class<?> type, @Nullable String message, Threw threw)
            throws ReflectiveOperationException, NotSerializableException {
        Throwable failure = withoutFields(type, message, threw.fields().get(INHERITED));
        for (Map.Entry<Field, DeclaredType> field : typedFields(type).entrySet()) {
            TypedValue value = threw.fields().get(field.getKey().getName());
            if (value != null) {
                field.getKey().set(failure, value.as(field.getValue()));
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

    private static void addTrace(Throwable failure, Throwable original) {
        failure.setStackTrace(original.getStackTrace());
        Throwable cause = original.getCause();
        if (cause != null) {
            ExceptionCopies.addCause(failure, cause);
        }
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
