package io.swell.service.running;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.factory.ClassAdapter;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceFactory;
import java.util.Optional;

/** Creates the handlers of a service's replicas. */
public record ServiceHandlers<S>(ServiceDescription<? super S> description, ServiceFactory<S> objects)
        implements RequestHandlerFactory {

    /** A {@link ClassAdapter} for classes that implement the interface of a service. */
    public static Optional<RequestHandlerFactory> ofClass(Class<?> type, ClassAdapter.Instances instances) {
        return ServiceDescription.ofImplementation(type).map(service -> of(service, instances));
    }

    private static <S> RequestHandlerFactory of(ServiceDescription<S> service, ClassAdapter.Instances instances) {
        return service.handlers(replica -> service.type().cast(instances.create(replica)));
    }

    @Override
    public RequestHandler<?, ?> create(ReplicaContext replica) throws Exception {
        ServiceFormat format = new ServiceFormat(description, replica.system());
        S service = objects.create(replica);
        if (!description.type().isInstance(service)) {
            throw new IllegalStateException("the factory created "
                    + (service == null ? "null" : "a " + service.getClass().getName()) + " instead of a "
                    + description.type().getName());
        }
        return new ServiceHandler(format, service, () -> objects.close(service), replica);
    }
}
