package io.swell.handle;

/**
 * Runs before each call of a client or a handle, on the caller's thread; once for all its attempts. It must be thread-safe. Register it
 * with {@code NodeBuilder.interceptCalls}.
 *
 * <pre>{@code
 * node.interceptCalls(call -> Tenants.current().ifPresent(tenant -> call.putBaggage("tenant", tenant)));
 * }</pre>
 */
@FunctionalInterface
public interface CallInterceptor {

    /** If it throws, the call fails with that exception and is not sent. */
    void intercept(OutgoingCall call);
}
