package io.swell.service;

import io.swell.service.returns.ReturnAdapter;
import io.swell.service.running.ExceptionRules;
import io.swell.shared.protocol.payload.GenericTypes;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A method that callers can call. In its types, variables are replaced by what the service's interface binds them to. */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class ServiceMethod {

    /** How a method answers. */
    public enum Kind {
        /** With a plain value or {@code void}. The caller's thread waits. */
        BLOCKING,
        /** With a {@code CompletionStage}, a {@code CompletableFuture} or a {@code Mono}. */
        ASYNC,
        /** With a {@code Stream}, a publisher, a {@code Source} or a {@code Flux}. */
        STREAM
    }

    /**
     * A parameter.
     *
     * @param name {@code arg0}, {@code arg1} and so on, unless the interface was compiled with {@code javac -parameters}
     * @param isOptional whether JSON may leave it out: it is an {@code Optional}, or annotated {@code Nullable}
     */
    public record Parameter(String name, Type type, boolean isOptional) {}

    private final Method method;
    private final ReturnAdapter returns;
    private final ExceptionRules exceptions;
    private final List<Parameter> parameters;
    private final Type resultType;
    private final boolean isIdempotent;
    private final OptionalInt key;

    ServiceMethod(Class<?> service, Method method) {
        GenericTypes types = GenericTypes.of(service);
        Type returned = types.resolve(method.getGenericReturnType());
        this.method = method;
        this.returns = ReturnAdapter.of(GenericTypes.rawClass(returned));
        this.exceptions = new ExceptionRules(service, method);
        this.parameters = Arrays.stream(method.getParameters())
                .map(it -> new Parameter(it.getName(), types.resolve(it.getParameterizedType()), isOptional(it)))
                .toList();
        this.resultType = kind() == Kind.BLOCKING ? returned : contentOf(returned);
        this.key = IntStream.range(0, parameters.size())
                .filter(place -> method.getParameters()[place].isAnnotationPresent(Key.class))
                .findFirst();
        this.isIdempotent = Stream.of(method, method.getDeclaringClass(), service)
                .anyMatch(it -> it.isAnnotationPresent(Idempotent.class));
    }

    private static Type contentOf(Type returned) {
        return returned instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
    }

    private static boolean isOptional(java.lang.reflect.Parameter parameter) {
        return parameter.getType() == Optional.class
                || Stream.of(
                                parameter.getAnnotations(),
                                parameter.getAnnotatedType().getAnnotations())
                        .flatMap(Arrays::stream)
                        .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"));
    }

    /** Unique in its service. */
    public String name() {
        return method.getName();
    }

    /** The method of the interface, for its annotations. */
    public Method method() {
        return method;
    }

    public Kind kind() {
        return returns.kind();
    }

    /**
     * How its return type is called and answered.
     *
     * @hidden
     */
    public ReturnAdapter returns() {
        return returns;
    }

    /**
     * Which of its exceptions are answers.
     *
     * @hidden
     */
    public ExceptionRules exceptionRules() {
        return exceptions;
    }

    public List<Parameter> parameters() {
        return parameters;
    }

    /** The type of the value, of what a stage completes with, or of a stream's elements. {@code Void} for none. */
    public Type resultType() {
        return resultType == void.class ? Void.class : resultType;
    }

    /**
     * The exceptions that reach callers as themselves: all after {@code throws}, except general ones such as {@code Exception}, and
     * those that it or its interface names as {@link Expected}.
     */
    public List<Class<?>> exceptions() {
        return exceptions.declared();
    }

    /** The index of the parameter that is its {@link Key}. */
    public OptionalInt key() {
        return key;
    }

    /** Whether it is {@link Idempotent}. */
    public boolean isIdempotent() {
        return isIdempotent;
    }

    @Override
    public String toString() {
        return method.getDeclaringClass().getSimpleName() + "." + name();
    }
}
