package io.swell.server;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One request that a {@link ServerLoad} counts. Its methods may be called on any thread. */
public interface ServerRequest {

    /**
     * Completes with true when the request may run, or with false if it is refused because {@code max-queued-requests} wait already. It
     * is complete from the start unless the deployment has a number for {@code max-ongoing-requests}.
     */
    CompletionStage<Boolean> turn();

    /** This thread works on the request until {@link #leave} or {@link #ended}, so that its waits for a CPU or a connection count. */
    void enter();

    /** The request goes on without this thread. */
    void leave();

    /** The request has become a stream or a WebSocket. It is no load from now on, and keeps its node for at most {@code swell.longest-job}. */
    void streams();

    /**
     * The request or its stream has ended. Further calls do nothing.
     *
     * @param failure such as {@code status 500}; null unless the server is at fault
     */
    void ended(@Nullable String failure);
}
