package io.swell.handle.calls;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The future that a call returns to its caller. If the caller completes it itself, it no longer waits for the answer. */
public final class Answer<T> extends CompletableFuture<T> {

    private final String requestId;

    /** Dropped at the answer: it refers to the request, and callers may keep their futures. */
    private volatile Runnable givenUp;

    private volatile boolean arrived;
    private volatile @Nullable InterceptedCall intercepted;

    /** @param givenUp cancels the call; runs when the caller completes the future before an answer has arrived */
    public Answer(String requestId, Runnable givenUp) {
        this.requestId = requestId;
        this.givenUp = givenUp;
        CompletionStage<T> completed = this;
        completed.whenComplete((response, error) -> {
            if (!arrived) {
                cancelAtHandle();
            }
        });
    }

    public String requestId() {
        return requestId;
    }

    /** Cancels the call, but leaves the answer to the handle, which knows whether the request has begun. */
    public void cancelAtHandle() {
        givenUp.run();
    }

    void belongsTo(InterceptedCall call) {
        intercepted = call;
    }

    /** Null if the process has no interceptor. */
    public @Nullable InterceptedCall intercepted() {
        return intercepted;
    }

    /** Completes with what this supplies or throws. Returns a response that the caller no longer takes. */
    public @Nullable T arrive(Supplier<T> response) {
        arrived = true;
        givenUp = () -> {};
        try {
            T value = response.get();
            return complete(value) ? null : value;
        } catch (Throwable e) {
            completeExceptionally(
                    new CompletionException(e)); // the form in which stages report failures to dependent ones
            return null;
        }
    }
}
