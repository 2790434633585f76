package io.swell.service.client;

import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.service.running.MethodFormat;
import io.swell.service.running.ServiceFormat;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Turns calls of an interface's methods into calls of a handle. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // identity is meant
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
        return method.method()
                .returns()
                .atCaller()
                .call(new ClientCall(handle, method, ofMethod, method.call(arguments)));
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
}
