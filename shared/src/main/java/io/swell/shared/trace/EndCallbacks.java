package io.swell.shared.trace;

import io.swell.shared.input.TraceLimit;
import io.swell.shared.text.Failures;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The callbacks that interceptors have added for the end of one call. Each runs once, the latest first. Thread-safe. */
public final class EndCallbacks {

    private static final TraceLimit TRACES = new TraceLimit();

    private final Deque<Consumer<@Nullable Throwable>> callbacks = new ArrayDeque<>(2);
    private boolean hasEnded;
    private @Nullable Throwable failure;

    /** Runs it immediately if the call has ended. */
    public void add(Consumer<@Nullable Throwable> callback) {
        Objects.requireNonNull(callback, "a callback must not be null");
        ThreadContext thread = ThreadContext.current();
        Throwable known;
        synchronized (this) {
            if (!hasEnded) {
                callbacks.push(cause -> thread.run(() -> callback.accept(cause)));
                return;
            }
            known = failure;
        }
        run(callback, known);
    }

    /** Only the first end counts. */
    public void end(@Nullable Throwable thrown) {
        Throwable cause = thrown == null ? null : Failures.unwrap(thrown);
        List<Consumer<@Nullable Throwable>> due;
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
            failure = cause;
            due = List.copyOf(callbacks);
            callbacks.clear();
        }
        due.forEach(callback -> run(callback, cause));
    }

    private static void run(Consumer<@Nullable Throwable> callback, @Nullable Throwable cause) {
        try {
            callback.accept(cause);
        } catch (Throwable e) {
            logFailure(e);
        }
    }

    /** For what an interceptor throws when the outcome of its call is decided. */
    public static void logFailure(Throwable thrown) {
        synchronized (TRACES) {
            TRACES.next(System.nanoTime())
                    .ifPresent(leftOut -> LoggerFactory.getLogger(EndCallbacks.class)
                            .warn("An interceptor failed after its call. failuresNotLogged={}", leftOut, thrown));
        }
    }
}
