package io.swell.worker.running;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.swell.shared.id.ReplicaId;
import io.swell.shared.text.Failures;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls methods of workers and scale targets. */
public final class UserCalls {

    static final Logger LOG = LoggerFactory.getLogger("io.swell.worker");

    private UserCalls() {}

    /** The method's stage. It fails if the method throws anything or returns null. */
    public static <T> CompletionStage<T> call(Callable<? extends CompletionStage<T>> method) {
        try {
            return requireNonNull(method.call(), "null was returned instead of a stage");
        } catch (Throwable e) {
            return failedFuture(e);
        }
    }

    /** Completes normally when the stage has completed in any way. */
    public static CompletionStage<Void> logFailure(CompletionStage<Void> stage, String method, ReplicaId replica) {
        return stage.exceptionally(failure -> {
            LOG.warn("Worker's {} failed. replica={} cause={}", method, replica, Failures.rootCause(failure));
            return null;
        });
    }
}
