package io.swell.service;

import io.swell.replica.ReplicaContext;

/**
 * Creates the object that serves one replica's calls.
 *
 * <pre>{@code
 * Swell swell = Swell.node(system).service("search", Search.class, replica -> new LuceneSearch()).start();
 * Search search = swell.client("search", Search.class);
 * }</pre>
 *
 * <p>The object must be thread-safe. Methods that return a plain value may block, and up to {@code max-ongoing-requests} of them run
 * at once. Methods that return a {@code CompletionStage} or a {@code Mono} run on the replica's thread, and should not block.
 *
 * @param <S> the service's interface
 */
@FunctionalInterface
public interface ServiceFactory<S> {

    /** May block, for instance to load a model. The replica takes requests once it has returned. */
    S create(ReplicaContext replica) throws Exception;

    /** Called once when the replica stops. Closes an {@link AutoCloseable}; override it if replicas share one object. */
    default void close(S service) throws Exception {
        if (service instanceof AutoCloseable closeable) {
            closeable.close();
        }
    }
}
