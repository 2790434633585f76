package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A request that a handler works on. Calls that the handler makes for it share its deadline and its cancellation. Thread-safe. */
public abstract class ParentRequest {

    private static final ThreadLocal<@Nullable ParentRequest> CURRENT = new ThreadLocal<>();

    /** The request that this thread works on; null for none, or if it is over. */
    public static @Nullable ParentRequest current() {
        return unlessOver(CURRENT.get());
    }

    /** The same, or else the given request, for which another thread has prepared a call. */
    public static @Nullable ParentRequest currentOr(@Nullable ParentRequest other) {
        ParentRequest request = current();
        return request != null ? request : unlessOver(other);
    }

    private static @Nullable ParentRequest unlessOver(@Nullable ParentRequest request) {
        return request == null || request.isOver() ? null : request;
    }

    /** Runs work whose calls on this thread belong to this request. */
    protected final <T extends @Nullable Object> T asParentOf(Callable<T> work) throws Exception {
        ParentRequest before = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.call();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Whether it has been answered, and writes no stream. */
    protected abstract boolean isOver();

    /** Time until its caller's timeout; zero afterwards. */
    public abstract Duration remaining();

    /** Whether its caller has given up. */
    public abstract boolean isAbandoned();

    /** The chain of a call to this deployment. */
    public abstract CallChain chainTo(DeploymentId called);

    /** Runs {@code cancel} if the caller has given up, or does so before the call has ended. */
    public abstract void adopt(CompletionStage<?> call, Runnable cancel);
}
