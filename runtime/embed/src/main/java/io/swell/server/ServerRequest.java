package io.swell.server;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One request that a {@link ServerLoad} counts. Its methods may be called on any thread. */
public interface ServerRequest {

    /**
     * Completes with true when the request may run, or with false if it is refused because {@code max-queued-requests} wait already, or
     * because it has waited for {@code swell.handle.request-timeout}. It is complete from the start unless the deployment has a number
     * for {@code max-ongoing-requests}. Do not block a thread of the server on it; use {@link #awaitTurn} for that.
     */
    CompletionStage<Boolean> turn();

    /**
     * Waits for the {@link #turn} on a thread of the server. Waiting requests leave enough threads for the running ones, which may need one
     * again to end. If they would not, the oldest runs beyond the limit.
     *
     * @param threads that the server has for requests; {@link Integer#MAX_VALUE} if they are unlimited
     */
    default boolean awaitTurn(int threads) {
        return turn().toCompletableFuture().join();
    }

    /** This thread works on the request until {@link #leave} or {@link #ended}, so that its waits for a CPU or a connection count. */
    void enter();

    /** The request goes on without this thread. */
    void leave();

    /** The request is meant to wait, as a long poll is. However long it takes, it is neither stuck nor unexplained. */
    default void waitsOnPurpose() {}

    /** It moves so much data that its caller decides how long it takes, as an upload or an export does. Its time then degrades nothing. */
    default void pacedByCaller() {}

    /** Adds a wait for a connection during which the request had no thread. */
    default void waitedForConnection(long nanos) {}

    /** Its response is complete, so its caller no longer waits. Only needed if the server reports the end much later. */
    default void responded() {}

    /** The request has become a stream or a WebSocket. It is no load from now on, and keeps its node until it ends, or for a written {@code swell.longest-job}. */
    void streams();

    /**
     * The request or its stream has ended. Further calls do nothing.
     *
     * @param failure such as {@code status 500}; null unless the server is at fault
     */
    void ended(@Nullable String failure);
}
