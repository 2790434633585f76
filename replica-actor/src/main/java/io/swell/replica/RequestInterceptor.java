package io.swell.replica;

/**
 * Runs at a replica before each method of a service and each {@code handle} of a handler, on the same thread. It must be thread-safe.
 * Register it with {@code NodeBuilder.interceptRequests}.
 *
 * <pre>{@code
 * node.interceptRequests(request -> request.around(() -> MDC.putCloseable("request", request.context().requestId())));
 * }</pre>
 */
@FunctionalInterface
public interface RequestInterceptor {

    /** What it throws counts as thrown by the method or handler, which then does not run. */
    void intercept(IncomingRequest request) throws Exception;
}
