package io.swell;

import io.swell.handle.CallOptions;
import io.swell.replica.streams.StreamLoop;
import io.swell.service.client.ServiceClient;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/** Helpers for the clients that {@link Swell#client} returns, such as setting the options of their calls. */
public final class Clients {

    private Clients() {}

    /**
     * A client whose calls have these options in place of the given client's. It shares that client's handle, so it is cheap enough
     * for one call, and need not be closed.
     *
     * <pre>{@code
     * Clients.withOptions(search, CallOptions.priority(Priority.HIGH)).find(tenant, query);
     * }</pre>
     *
     * @throws IllegalArgumentException if it is not a client
     */
    @SuppressWarnings("unchecked") // both proxies have the same interface
    public static <S> S withOptions(S client, CallOptions options) {
        return (S) ServiceClient.behind(client).with(options).newProxy();
    }

    /**
     * Subscribes to a publisher, such as that of a client or a handle, so that this thread can read it in a loop. Closing the stream
     * cancels the subscription. A checked exception arrives as the cause of a {@link java.util.concurrent.CompletionException}.
     *
     * <pre>{@code
     * try (Stream<Token> tokens = Clients.read(writer.stream(prompt))) {
     *     tokens.forEach(System.out::print);
     * }
     * }</pre>
     */
    public static <T> Stream<T> read(Flow.Publisher<? extends T> publisher) {
        return StreamLoop.read(publisher);
    }

    /**
     * Closes a client's handle: calls under way are answered, and later ones fail. If the interface extends {@link AutoCloseable},
     * its {@code close} does the same.
     *
     * @throws IllegalArgumentException if it is not a client
     */
    public static void close(Object client) {
        ServiceClient.behind(client).close();
    }
}
