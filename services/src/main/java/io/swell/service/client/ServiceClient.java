package io.swell.service.client;

import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RequestFailure;
import io.swell.handle.StreamFormat;
import io.swell.service.ServiceMethod;
import io.swell.service.running.MethodFormat;
import io.swell.service.running.ServiceFormat;
import io.swell.shared.input.Failures;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.Thrown;
import java.io.NotSerializableException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns calls of an interface's methods into calls of a handle. Thread-safe. */
public final class ServiceClient implements InvocationHandler {

    private static final Object[] NO_ARGUMENTS = {};

    private final Class<?> type;
    private final ServiceFormat format;
    private final DeploymentHandle<Object, Object> handle;
    private final CallOptions options;

    public ServiceClient(
            Class<?> type, ServiceFormat format, DeploymentHandle<Object, Object> handle, CallOptions options) {
        this.type = type;
        this.format = format;
        this.handle = handle;
        this.options = options;
    }

    /** The handler of a proxy; throws an {@link IllegalArgumentException} for any other object. */
    public static ServiceClient behind(Object client) {
        if (Proxy.isProxyClass(client.getClass()) && Proxy.getInvocationHandler(client) instanceof ServiceClient it) {
            return it;
        }
        throw new IllegalArgumentException(
                "must be a client from Swell.client, was a " + client.getClass().getName());
    }

    public Object newProxy() {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
    }

    /** A client with the same handle. */
    public ServiceClient with(CallOptions other) {
        return new ServiceClient(type, format, handle, other);
    }

    public void close() {
        handle.close();
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method called, @Nullable Object @Nullable [] given) throws Throwable {
        @Nullable Object[] arguments = given == null ? NO_ARGUMENTS : given;
        MethodFormat method = format.method(called.getName());
        if (method == null
                || called.getDeclaringClass() == Object.class
                || (called.isDefault() && !called.equals(method.method().method()))
                || arguments.length != method.method().parameters().size()) {
            return runHere(proxy, called, arguments);
        }
        CallOptions ofMethod = method.method().isIdempotent() ? options.asIdempotent() : options;
        OptionalInt place = method.method().key();
        Object key = place.isPresent() ? arguments[place.getAsInt()] : null;
        if (key != null) {
            ofMethod = ofMethod.withKey(key.toString());
        }
        if (method.method().kind() == ServiceMethod.Kind.STREAM) {
            Flow.Publisher<Object> stream = handle.stream(ofMethod, method.call(arguments), contentOf(method));
            return called.getReturnType() == Source.class ? JavaFlowSupport.Source.fromPublisher(stream) : stream;
        }
        CompletableFuture<Object> call =
                handle.call(ofMethod, method.call(arguments)).toCompletableFuture();
        return method.method().kind() == ServiceMethod.Kind.BLOCKING ? await(call, method) : later(call, method);
    }

    private @Nullable Object runHere(Object proxy, Method called, @Nullable Object[] arguments) throws Throwable {
        if (called.isDefault()) {
            Class<?> declaring = called.getDeclaringClass(); // invokeDefault would refuse one that is not public
            return Modifier.isPublic(declaring.getModifiers())
                    ? InvocationHandler.invokeDefault(proxy, called, arguments)
                    : MethodHandles.privateLookupIn(declaring, MethodHandles.lookup())
                            .unreflectSpecial(called, declaring)
                            .asFixedArity()
                            .bindTo(proxy)
                            .invokeWithArguments(arguments);
        }
        return switch (called.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> type.getSimpleName() + " of deployment " + handle.deployment();
            case "close" -> {
                close();
                yield null;
            }
            default -> throw new UnsupportedOperationException(called.getName() + " is for replicas, not for callers");
        };
    }

    private @Nullable Object await(CompletableFuture<Object> call, MethodFormat method) throws Throwable {
        Object response = null;
        Throwable failure = null;
        try {
            response = call.get();
        } catch (ExecutionException e) {
            failure = e.getCause();
        } catch (InterruptedException e) {
            call.cancel(false);
            if (method.method().exceptions().contains(InterruptedException.class)) {
                throw e;
            }
            Thread.currentThread().interrupt();
            failure = new RequestFailure(new RequestOutcome.Cancelled(handle.deployment(), true));
        }
        try {
            return result(method, response, failure);
        } catch (RequestFailure e) {
            throw e.thrownHere();
        } catch (Throwable declared) {
            declared.setStackTrace(Stream.of(declared.getStackTrace(), new Throwable().getStackTrace())
                    .flatMap(Arrays::stream)
                    .toArray(StackTraceElement[]::new));
            throw declared;
        }
    }

    /** Completing the future cancels the call, as with a handle. */
    private CompletableFuture<@Nullable Object> later(CompletableFuture<Object> call, MethodFormat method) {
        CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
        var unused = call.whenComplete((response, failure) -> {
            try {
                result.complete(result(method, response, failure == null ? null : Failures.unwrap(failure)));
            } catch (Throwable e) {
                result.completeExceptionally(new CompletionException(e));
            }
        });
        unused = result.whenComplete((value, failure) -> call.cancel(false));
        return result;
    }

    private StreamFormat.Content<Object> contentOf(MethodFormat method) {
        return new StreamFormat.Content<>() {
            @Override
            public Object element(TypedValue element) throws NotSerializableException {
                return Objects.requireNonNull(method.result(new ServiceCall.Returned(element)));
            }

            @Override
            public Throwable error(@Nullable Object response, @Nullable Throwable failure) {
                try {
                    result(method, response, failure);
                } catch (Throwable thrown) {
                    return thrown;
                }
                return new RequestFailure(new HandlerFailed(
                        handle.deployment(),
                        HandlerFailed.RESPONSE_UNREADABLE,
                        "the replica's method returns no stream"));
            }
        };
    }

    /** Returns or throws what the method did. */
    private @Nullable Object result(MethodFormat method, @Nullable Object response, @Nullable Throwable failure)
            throws Throwable {
        try {
            if (failure != null) {
                throw declaredIn(failure, method).orElse(failure);
            } else if (response instanceof ServiceCall.Threw threw) {
                throw method.exceptions().putTogether(threw).orElseGet(() -> undeclared(threw.thrown()));
            } else if (response instanceof ServiceCall.Returned returned) {
                return method.result(returned);
            }
            throw new NotSerializableException("it is not the answer of a service");
        } catch (NotSerializableException e) {
            throw new RequestFailure(
                    new HandlerFailed(handle.deployment(), HandlerFailed.RESPONSE_UNREADABLE, Failures.message(e)));
        }
    }

    /** An exception of Java that the method declares has failed the request at the replica. */
    private static Optional<Throwable> declaredIn(Throwable failure, MethodFormat method)
            throws NotSerializableException {
        return failure.getCause() instanceof Thrown.StandIn cause
                ? method.exceptions().putTogether(new ServiceCall.Threw(cause.thrown(), cause.getMessage(), Map.of()))
                : Optional.empty();
    }

    /** Only the replica's version of the interface declares it. */
    private RequestFailure undeclared(Thrown thrown) {
        return new RequestFailure(new HandlerFailed(
                handle.deployment(),
                thrown.classes().get(0),
                thrown.message().orElse("no message"),
                Optional.of(thrown.standIn())));
    }
}
