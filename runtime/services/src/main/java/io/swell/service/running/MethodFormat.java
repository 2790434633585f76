package io.swell.service.running;

import io.swell.service.ExceptionPolicy;
import io.swell.service.Key;
import io.swell.service.ServiceMethod;
import io.swell.shared.codec.ValueChanges;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Converts between the arguments, result and exceptions of one method and the payloads of its calls. Thread-safe. */
public final class MethodFormat {

    private final List<ExceptionPolicy> policies;
    private final PayloadFormat format;
    private final ServiceMethod method;
    private final List<DeclaredType> parameters;
    private final DeclaredType result;
    private final DeclaredType ofChanges;
    private final ExceptionFormat exceptions;

    MethodFormat(
            ServiceMethod method, List<ExceptionPolicy> policies, List<ClassLoader> loaders, PayloadFormat format) {
        this.policies = policies;
        this.format = format;
        this.method = method;
        this.parameters = method.parameters().stream()
                .map(it -> format.declared(it.type(), nameOf(method, it)))
                .toList();
        this.result = format.declared(method.resultType(), nameOfResult(method));
        this.ofChanges = format.declared(ValueChanges.class, method + ": the changed arguments");
        this.exceptions = new ExceptionFormat(method, loaders, format);
        method.method().trySetAccessible(); // the interface need not be public
    }

    static List<String> problemsOf(ServiceMethod method, PayloadFormat format) {
        List<String> problems = new ArrayList<>();
        method.parameters().forEach(it -> problems.addAll(format.problemsOf(it.type(), nameOf(method, it))));
        problems.addAll(format.problemsOf(method.resultType(), nameOfResult(method)));
        // Users cannot change the exception of a library, so it arrives without the fields that cannot be sent.
        method.exceptions().stream()
                .filter(method.exceptionRules()::isOwn)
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

    ArgumentCopies copiesIn(ServiceCall call, @Nullable Object[] arguments) {
        return ArgumentCopies.of(call, arguments, parameters);
    }

    ServiceCall.Returned returned(@Nullable Object value, ArgumentCopies copies) throws NotSerializableException {
        return new ServiceCall.Returned(result.of(value), copies.changes(ofChanges));
    }

    ServiceCall.Threw threw(Throwable thrown, ArgumentCopies copies) throws NotSerializableException {
        ServiceCall.Threw threw = threw(thrown);
        return new ServiceCall.Threw(threw.thrown(), threw.message(), threw.fields(), copies.changes(ofChanges));
    }

    /** Changes the caller's arguments as the method has changed their copies. */
    public void restore(ServiceCall call, List<TypedValue> changes) throws NotSerializableException {
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i).as(ofChanges) instanceof ValueChanges ofArgument) {
                parameters.get(i).restore(call.arguments().get(i).local(), ofArgument);
            }
        }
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

    ServiceCall.Threw threw(Throwable thrown) {
        try {
            return exceptions.takeApart(thrown);
        } catch (RuntimeException _) { // the caller must learn of the exception, not of a field
            return new ServiceCall.Threw(Thrown.of(thrown), Failures.message(thrown), Map.of());
        }
    }

    /** An exception that is no answer. It keeps its fields, if they can be sent. */
    Thrown failed(Throwable thrown) {
        ServiceCall.Threw whole = threw(thrown);
        Thrown withoutTrace = new Thrown(whole.thrown().classes(), Optional.empty(), List.of(), Optional.empty());
        return whole.thrown()
                .withDeclared(Payload.of(new ServiceCall.Threw(withoutTrace, whole.message(), whole.fields())));
    }

    /** The exception that has failed a call; empty if the client cannot throw any of its classes. */
    public Optional<Throwable> failure(Thrown thrown) {
        return exceptions.putTogether(fieldsOf(thrown)
                .map(whole -> new ServiceCall.Threw(thrown, whole.message(), whole.fields()))
                .orElseGet(() -> new ServiceCall.Threw(thrown, thrown.message().orElse(null), Map.of())));
    }

    private Optional<ServiceCall.Threw> fieldsOf(Thrown thrown) {
        try {
            return thrown.declared().isPresent()
                            && format.decode(thrown.declared().get().toWire()) instanceof ServiceCall.Threw whole
                    ? Optional.of(whole)
                    : Optional.empty();
        } catch (NotSerializableException _) {
            return Optional.empty();
        }
    }

    public @Nullable Object result(ServiceCall.Returned returned) throws NotSerializableException {
        return method.resultType() == Void.class ? null : returned.result().as(result);
    }
}
