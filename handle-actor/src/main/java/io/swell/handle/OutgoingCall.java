package io.swell.handle;

import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A call that a {@link CallInterceptor} sees. Its baggage can be changed only until the interceptor returns. */
public interface OutgoingCall {

    /** Name of the deployment. */
    String deployment();

    /** Name of the service's method; empty for a handler, and for a call in JSON that names none. */
    String method();

    String requestId();

    /** The entries of the request that this thread works on, of the call's options, and of earlier interceptors; immutable. */
    Map<String, String> baggage();

    /** Adds or replaces an entry, by the rules of {@link CallOptions#withBaggage}. */
    void putBaggage(String key, String value);

    void removeBaggage(String key);

    /**
     * Runs a callback once, when the call has been answered or its stream has ended. For a publisher that is the end of its first
     * subscription, and never if it has none. It should not block; exceptions are logged.
     *
     * @param callback receives why the call failed, a {@code CancellationException} if its caller cancelled it, or null for an
     *     answer, also for an exception that is one
     */
    void onEnd(Consumer<@Nullable Throwable> callback);
}
