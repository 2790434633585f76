package io.swell.replica.service;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceFactory;

/** Creates the handlers of a service's replicas. */
public record ServiceHandlers<S>(ServiceDescription<? super S> description, ServiceFactory<S> objects)
        implements RequestHandlerFactory {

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
