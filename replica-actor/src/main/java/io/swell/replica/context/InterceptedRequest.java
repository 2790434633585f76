package io.swell.replica.context;

import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestInterceptor;
import io.swell.shared.trace.EndCallbacks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the interceptors of one request, and keeps the scopes and callbacks that they add. Thread-safe. */
public final class InterceptedRequest implements IncomingRequest {

    /** The scopes of one request that are open on one thread, innermost first. */
    private record OpenScopes(InterceptedRequest request, Deque<AutoCloseable> scopes) {}

    private static final ThreadLocal<@Nullable OpenScopes> OPEN = new ThreadLocal<>();

    private final List<RequestInterceptor> interceptors;
    private final ActiveRequest context;
    private final List<Callable<? extends AutoCloseable>> scopes = new CopyOnWriteArrayList<>();
    private final EndCallbacks callbacks = new EndCallbacks();
    private volatile String method = "";
    private volatile List<@Nullable Object> arguments = List.of();

    InterceptedRequest(List<RequestInterceptor> interceptors, ActiveRequest context) {
        this.interceptors = interceptors;
        this.context = context;
    }

    /** For one message of its run. */
    InterceptedRequest another() {
        return new InterceptedRequest(interceptors, context);
    }

    /** Null if the process has no interceptor. */
    public static @Nullable InterceptedRequest of(RequestContext context) {
        return context instanceof ActiveRequest request ? request.intercepted() : null;
    }

    /** Calls a handler, after the interceptors if there are any. */
    public static CompletionStage<Object> handle(
            RequestHandler<Object, Object> handler, Object request, RequestContext context) throws Exception {
        InterceptedRequest intercepted = of(context);
        return intercepted == null
                ? handler.handle(request, context)
                : intercepted.run("", new Object[] {request}, () -> handler.handle(request, context));
    }

    /** Runs the interceptors, and then user code within their scopes. */
    public <T extends @Nullable Object> T run(String name, @Nullable Object[] given, Callable<T> userCode)
            throws Exception {
        method = name;
        arguments = Collections.unmodifiableList(Arrays.asList(given));
        return inScopes(() -> {
            for (RequestInterceptor interceptor : interceptors) {
                interceptor.intercept(this);
            }
            return userCode.call();
        });
    }

    /** Scopes are not opened twice on one thread: closing the inner one might clear what the outer one has set. */
    public <T extends @Nullable Object> T inScopes(Callable<T> work) throws Exception {
        OpenScopes before = OPEN.get();
        if (before != null && before.request() == this) {
            return work.call();
        }
        OpenScopes open = new OpenScopes(this, new ArrayDeque<>());
        OPEN.set(open);
        try {
            for (Callable<? extends AutoCloseable> scope : scopes) {
                open.scopes().push(scope.call());
            }
            return work.call();
        } finally {
            OPEN.set(before);
            open.scopes().forEach(this::close);
        }
    }

    /** User code has run, so its outcome stands. */
    private void close(AutoCloseable scope) {
        try {
            scope.close();
        } catch (Throwable e) {
            EndCallbacks.logFailure(e);
        }
    }

    public void end(@Nullable Throwable failure) {
        callbacks.end(failure);
    }

    @Override
    public String deployment() {
        return context.replica().deployment().name();
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public List<@Nullable Object> arguments() {
        return arguments;
    }

    @Override
    public RequestContext context() {
        return context;
    }

    @Override
    public void around(Callable<? extends AutoCloseable> scope) throws Exception {
        OpenScopes open = OPEN.get();
        if (open == null || open.request() != this) {
            throw new IllegalStateException("around must be called by the interceptor, on its thread");
        }
        open.scopes().push(scope.call());
        scopes.add(scope);
    }

    @Override
    public void onEnd(Consumer<@Nullable Throwable> callback) {
        callbacks.add(callback);
    }
}
