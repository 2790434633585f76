package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The code of a deployment that makes a call: one of its requests, or just one of its replicas. Only a {@link ParentRequest} also passes on
 * its deadline and its cancellation. Thread-safe.
 */
public abstract class CallOrigin {

    private static final ThreadLocal<@Nullable CallOrigin> CURRENT = new ThreadLocal<>();

    /** That of the code which this thread runs; null for none. */
    public static @Nullable CallOrigin ofThread() {
        return CURRENT.get();
    }

    /** Runs work whose calls on this thread come from here. */
    public final <T extends @Nullable Object> T asOriginOf(Callable<T> work) throws Exception {
        CallOrigin before = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.call();
        } finally {
            CURRENT.set(before);
        }
    }

    /** The deployment that calls. */
    public abstract DeploymentId caller();

    /** Whether a request that holds a slot may wait for a call that is made now. */
    public abstract boolean awaitsCalls();

    /** The chain of such a call. */
    public abstract CallChain chainTo(DeploymentId called);

    /** Such a call has ended. It has waited so long, at its deployment or further down. */
    public abstract void callHasWaited(long beganNanos, long waitedNanos, long nowNanos);
}
