package io.swell.replica;

/**
 * Creates the handler of each replica. A public class with a public constructor without parameters can be a
 * deployment's {@code handler}.
 */
@FunctionalInterface
public interface RequestHandlerFactory {

    RequestHandler<?, ?> create(ReplicaContext context) throws Exception;

    /**
     * Called once for each handler, after its {@link RequestHandler#stop}: for a factory that takes its handlers from a container.
     * Only a factory that is registered in code is called.
     */
    default void close(RequestHandler<?, ?> handler) throws Exception {}
}
