package io.swell.replica.factory;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandlerFactory;
import java.util.Optional;

/** Makes handlers of a configured class that is neither a handler nor a factory, such as that of a service. */
@FunctionalInterface
public interface ClassAdapter {

    /** For handlers and factories only. */
    ClassAdapter NONE = (type, instances) -> Optional.empty();

    /** Calls the constructor of the class. */
    @FunctionalInterface
    interface Instances {
        Object create(ReplicaContext replica) throws Exception;
    }

    /**
     * The factory of its handlers; empty if the class is of another kind. Creates no instance.
     *
     * @throws IllegalArgumentException if it is of this kind and cannot be used
     */
    Optional<RequestHandlerFactory> adapt(Class<?> type, Instances instances);
}
