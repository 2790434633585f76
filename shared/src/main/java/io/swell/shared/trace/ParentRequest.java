package io.swell.shared.trace;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request that a handler works on. Calls that the handler makes for it share its deadline and its cancellation. Thread-safe. */
public abstract class ParentRequest extends CallOrigin {

    /** The request that this thread works on; null for none, or if it is over. */
    public static @Nullable ParentRequest current() {
        return of(ofThread());
    }

    /** Null unless the origin is a request that is not over. */
    public static @Nullable ParentRequest of(@Nullable CallOrigin origin) {
        return origin instanceof ParentRequest request && request.awaitsCalls() ? request : null;
    }

    /** Runs work on this thread with the request's id, baggage and trace. */
    public abstract <T extends @Nullable Object> T within(Supplier<T> work);

    /** Time until its caller's timeout; zero afterwards. */
    public abstract Duration remaining();

    /** Whether its caller has given up. */
    public abstract boolean isAbandoned();

    /** Runs {@code cancel} if the caller has given up, or does so before the call has ended. */
    public abstract void adopt(CompletionStage<?> call, Runnable cancel);
}
