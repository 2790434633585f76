package io.swell.service.running;

import io.swell.service.ExceptionPolicy;
import io.swell.service.Key;
import io.swell.service.ServiceMethod;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.text.LogText;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts between the arguments, result and exceptions of one method and the payloads of its calls. Thread-safe. */
public final class MethodFormat {

    private static final Logger LOG = LoggerFactory.getLogger(MethodFormat.class);

    /** For each method; the names come from other processes. */
    private static final int MOST_WARNINGS = 32;

    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final List<ExceptionPolicy> policies;
    private final PayloadFormat format;
    private final ServiceMethod method;
    private final List<DeclaredType> parameters;
    private final DeclaredType result;
    private final ExceptionFormat exceptions;

    MethodFormat(ServiceMethod method, List<ExceptionPolicy> policies, PayloadFormat format) {
        this.policies = policies;
        this.format = format;
        this.method = method;
        this.parameters = method.parameters().stream()
                .map(it -> format.declared(it.type(), nameOf(method, it)))
                .toList();
        this.result = format.declared(method.resultType(), nameOfResult(method));
        this.exceptions = new ExceptionFormat(method.exceptions(), policies, format);
        method.method().trySetAccessible(); // the interface need not be public
    }

    static List<String> problemsOf(ServiceMethod method, List<ExceptionPolicy> policies, PayloadFormat format) {
        List<String> problems = new ArrayList<>();
        method.parameters().forEach(it -> problems.addAll(format.problemsOf(it.type(), nameOf(method, it))));
        problems.addAll(format.problemsOf(method.resultType(), nameOfResult(method)));
        // Users cannot change the exception of a library, so it arrives without the fields that cannot be sent.
        method.exceptions().stream()
                .filter(method.exceptionRules()::isOwn)
                // A policy that knows an abstract class supplies its subclasses.
                .filter(type -> !Modifier.isAbstract(type.getModifiers())
                        || policies.stream()
                                .allMatch(it -> it.rethrown(type.getName()).isEmpty()))
                .forEach(type -> problems.addAll(ExceptionFormat.problemsOf(type, format)));
        if (Arrays.stream(method.method().getParameters())
                        .filter(it -> it.isAnnotationPresent(Key.class))
                        .count()
                > 1) {
            problems.add(method + " has more than one @Key; make them one record");
        }
        method.key().stream()
                .mapToObj(method.parameters()::get)
                .filter(key -> !hasOwnText(GenericTypes.rawClass(key.type())))
                .forEach(key -> problems.add(nameOf(method, key) + " is a @Key, so its class needs a toString()"));
        return problems;
    }

    /** How calls of the method in JSON are routed. */
    public static JsonRouting routingOf(ServiceMethod method) {
        List<String> names =
                method.parameters().stream().map(ServiceMethod.Parameter::name).toList();
        return new JsonRouting(
                method.isIdempotent(),
                method.key().isPresent() ? names : List.of(),
                method.key().orElse(-1));
    }

    private static boolean hasOwnText(Class<?> type) {
        return type.isPrimitive()
                || type.isInterface()
                || Arrays.stream(type.getMethods())
                        .anyMatch(it -> it.getName().equals("toString")
                                && it.getParameterCount() == 0
                                && it.getDeclaringClass() != Object.class);
    }

    private static String nameOf(ServiceMethod method, ServiceMethod.Parameter parameter) {
        return method + ": " + parameter.name();
    }

    private static String nameOfResult(ServiceMethod method) {
        return method + ": result";
    }

    public ServiceMethod method() {
        return method;
    }

    public ExceptionFormat exceptions() {
        return exceptions;
    }

    public ServiceCall call(@Nullable Object[] arguments) {
        List<TypedValue> values = new ArrayList<>(arguments.length);
        for (int i = 0; i < arguments.length; i++) {
            values.add(parameters.get(i).of(arguments[i]));
        }
        return new ServiceCall(method.name(), values);
    }

    @Nullable
    Object[] arguments(ServiceCall call) throws NotSerializableException {
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = call.arguments().get(i).as(parameters.get(i));
        }
        return arguments;
    }

    ServiceCall.Returned returned(@Nullable Object value) {
        return new ServiceCall.Returned(result.of(value));
    }

    OutgoingStream stream(Flow.Publisher<?> publisher) {
        return new OutgoingStream(
                publisher, result, thrown -> asAnswer(thrown).isPresent() ? threw(thrown) : failed(thrown));
    }

    /** Empty if the exception is a failure. */
    Optional<ExceptionRules.Answered> asAnswer(Throwable thrown) {
        return method.exceptionRules()
                .asAnswer(thrown.getClass())
                .or(() -> policies.stream()
                        .flatMapToInt(policy -> policy.statusOf(thrown).stream())
                        .filter(ExceptionRules::isStatusOfAnswer)
                        .mapToObj(status -> new ExceptionRules.Answered(thrown.getClass(), status, false))
                        .findFirst());
    }

    private Optional<Class<?>> arrivesAs(Throwable thrown) {
        return method.exceptionRules()
                .nearestDeclared(thrown.getClass())
                .or(() -> exceptions.nearestKnown(Thrown.of(thrown)));
    }

    ServiceCall.Threw threw(Throwable thrown) {
        return arrivesAs(thrown)
                .map(type -> exceptions.takeApart(thrown, type))
                .orElseGet(() -> new ServiceCall.Threw(Thrown.of(thrown), Failures.message(thrown), Map.of()));
    }

    /** An exception that is no answer. One that the method declares keeps its fields, if they can be sent. */
    Thrown failed(Throwable thrown) {
        Thrown plain = Thrown.of(thrown);
        if (arrivesAs(thrown).isEmpty()) {
            return plain;
        }
        try {
            return plain.withDeclared(Payload.of(threw(thrown)));
        } catch (RuntimeException _) {
            return plain; // the caller must learn of the failure, not of a field
        }
    }

    /** The exception that has failed a call, as the class that the method declares; empty for none. */
    public Optional<Throwable> declaredFailure(Thrown thrown) {
        try {
            return exceptions.putTogether(
                    thrown.declared().isPresent()
                                    && format.decode(thrown.declared().get().toWire())
                                            instanceof ServiceCall.Threw whole
                            ? whole
                            : new ServiceCall.Threw(thrown, thrown.message().orElse(null), Map.of()));
        } catch (NotSerializableException _) {
            return Optional.empty(); // the RequestFailure has its message and stack trace
        }
    }

    /** Returns the exception that the client throws. Warns once if the method has thrown another class, since that skips a {@code catch}. */
    public Throwable inPlaceOf(Thrown original, Throwable arriving) {
        String thrown = original.classes().getFirst();
        if (!thrown.equals(arriving.getClass().getName()) && warned.size() < MOST_WARNINGS && warned.add(thrown)) {
            LOG.warn(
                    "An exception reaches its caller as another class, so a catch of its own class is skipped; add it to the"
                            + " method's throws clause, or if it is there, convert it in a ValueModule. method={} thrown={} arrivesAs={}",
                    method,
                    LogText.oneLine(thrown),
                    arriving.getClass().getName());
        }
        return arriving;
    }

    public @Nullable Object result(ServiceCall.Returned returned) throws NotSerializableException {
        return method.resultType() == Void.class ? null : returned.result().as(result);
    }
}
