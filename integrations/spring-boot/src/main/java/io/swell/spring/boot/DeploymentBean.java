package io.swell.spring.boot;

import io.swell.NodeBuilder;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceFactory;
import io.swell.worker.QueueWorker;
import java.util.Optional;

/**
 * A bean that is a deployment.
 *
 * @param type the bean's class, or the result type of its method
 * @param service empty for a handler or a worker
 */
record DeploymentBean(String deployment, String bean, Class<?> type, Optional<Class<?>> service) {

    /** @throws StartRefused if the type can be no deployment */
    static DeploymentBean of(String deployment, String bean, Class<?> type) {
        if (RequestHandler.class.isAssignableFrom(type) || QueueWorker.class.isAssignableFrom(type)) {
            return new DeploymentBean(deployment, bean, type, Optional.empty());
        }
        try {
            ServiceDescription<?> service = type.isInterface()
                    ? ServiceDescription.of(type)
                    : ServiceDescription.ofImplementation(type)
                            .orElseThrow(() -> new IllegalArgumentException(type.getName()
                                    + " must implement the interface of a service, RequestHandler or QueueWorker"));
            return new DeploymentBean(deployment, bean, type, Optional.of(service.type()));
        } catch (IllegalArgumentException e) {
            throw new StartRefused("@SwellDeployment(\"" + deployment + "\"): " + e.getMessage(), e);
        }
    }

    void addTo(NodeBuilder node, ReplicaInstances instances) {
        if (service.isPresent()) {
            addService(node, service.get(), instances);
        } else if (QueueWorker.class.isAssignableFrom(type)) {
            addWorker(node, instances);
        } else {
            addHandler(node, instances);
        }
    }

    private <S> void addService(NodeBuilder node, Class<S> called, ReplicaInstances instances) {
        node.service(deployment, called, new ServiceFactory<S>() {
            @Override
            public S create(ReplicaContext replica) {
                return called.cast(instances.create(bean, replica));
            }

            @Override
            public void close(S instance) {
                instances.destroy(instance);
            }
        });
    }

    private void addWorker(NodeBuilder node, ReplicaInstances instances) {
        node.worker(deployment, new QueueWorker.Factory() {
            @Override
            public QueueWorker<?> create(ReplicaContext replica) {
                return (QueueWorker<?>) instances.create(bean, replica);
            }

            @Override
            public void close(QueueWorker<?> instance) {
                instances.destroy(instance);
            }
        });
    }

    private void addHandler(NodeBuilder node, ReplicaInstances instances) {
        node.handler(deployment, new RequestHandlerFactory() {
            @Override
            public RequestHandler<?, ?> create(ReplicaContext replica) {
                return (RequestHandler<?, ?>) instances.create(bean, replica);
            }

            @Override
            public void close(RequestHandler<?, ?> instance) {
                instances.destroy(instance);
            }
        });
    }
}
