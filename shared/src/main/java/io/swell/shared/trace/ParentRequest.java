package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A request that a handler works on. Calls that the handler makes for it share its deadline and its cancellation. Thread-safe. */
public abstract class ParentRequest {

    private static final ThreadLocal<@Nullable ParentRequest> CURRENT = new ThreadLocal<>();

    /** The request that this thread works on; null for none, or if it has been answered. */
    public static @Nullable ParentRequest current() {
        ParentRequest request = CURRENT.get();
        return request == null || request.isAnswered() ? null : request;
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

    protected abstract boolean isAnswered();

    /** Time until its caller's timeout; zero afterwards. */
    public abstract Duration remaining();

    /** Whether its caller has given up. */
    public abstract boolean isAbandoned();

    /** The chain of a call to this deployment. */
    public abstract CallChain chainTo(DeploymentId called);

    /** Runs {@code cancel} if the caller has given up, or does so before the call has ended. */
    public abstract void adopt(CompletionStage<?> call, Runnable cancel);
}
