package io.swell.replica;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request that a {@link RequestInterceptor} sees. Only the interceptor may call {@link #around}. */
public interface IncomingRequest {

    /** Name of the deployment. */
    String deployment();

    /** Name of the service's method; empty for a handler. */
    String method();

    /** The arguments of the method, or the request of the handler; unmodifiable. */
    List<@Nullable Object> arguments();

    RequestContext context();

    /** As {@link RequestContext#baggage}. */
    default Map<String, String> baggage() {
        return context().baggage();
    }

    /**
     * Sets up each thread that works on the request, for instance with a thread-local value. That is this thread from now until the
     * method returns, the threads that write its stream, and those in {@link RequestContext#within}.
     *
     * @param scope runs when a thread begins; its result is closed when the thread leaves, in reverse order
     * @throws Exception what the scope throws on this thread
     */
    void around(Callable<? extends AutoCloseable> scope) throws Exception;

    /**
     * Runs a callback once, when the method has answered or its stream has ended. It should not block; exceptions are logged.
     *
     * @param callback receives why the request failed, a {@code CancellationException} for a cancelled stream, or null for an answer,
     *     also for an exception that is one
     */
    void onEnd(Consumer<@Nullable Throwable> callback);
}
