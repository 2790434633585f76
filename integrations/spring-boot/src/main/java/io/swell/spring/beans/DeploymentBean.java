package io.swell.spring.beans;

import io.swell.NodeBuilder;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceFactory;
import io.swell.spring.SwellDeployment;
import io.swell.worker.QueueWorker;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * A bean that is a deployment.
 *
 * @param name of the bean, which its client takes over
 * @param type the bean's class, or the result type of its method
 * @param source the class or the {@code @Bean} method, whichever has the bean's annotations
 * @param service empty for a handler or a worker
 */
public record DeploymentBean(
        SwellDeployment annotation, String name, Class<?> type, AnnotatedElement source, Optional<Class<?>> service) {

    private static final String CLOUD_STREAM = "org.springframework.cloud.stream.function.StreamBridge";
    private static final Set<String> LISTENERS = Set.of("RabbitListener", "KafkaListener", "SqsListener");

    /** Whether the class is a message listener. Its bean stays a singleton, and each replica is a container. */
    public static boolean isListener(@Nullable Class<?> type) {
        return type != null
                && MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY).stream()
                        .anyMatch(each -> LISTENERS.contains(each.getType().getSimpleName()));
    }

    /** @throws IllegalArgumentException if the type can be no deployment */
    static Optional<Class<?>> serviceOf(Class<?> type, @Nullable ClassLoader classes) {
        if (RequestHandler.class.isAssignableFrom(type) || QueueWorker.class.isAssignableFrom(type)) {
            return Optional.empty();
        } else if (isFunction(type) && ClassUtils.isPresent(CLOUD_STREAM, classes)) {
            throw new IllegalArgumentException(
                    "a function of Spring Cloud Stream cannot be scaled, since its binder creates the containers;"
                            + " use @RabbitListener, @KafkaListener or @SqsListener, or give a service an interface of its own");
        } else if (type.isInterface()) {
            return Optional.of(type);
        }
        return Optional.of(ServiceDescription.interfaceOf(type).orElseThrow(() -> {
            List<String> others = ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                    .map(Class::getName)
                    .toList();
            return new IllegalArgumentException(type.getName()
                    + " must implement the interface of a service, RequestHandler or QueueWorker"
                    + (others.isEmpty()
                            ? ""
                            : "; interfaces of Java and Spring and those without methods do not count: " + others));
        }));
    }

    private static boolean isFunction(Class<?> type) {
        return Stream.of(Consumer.class, Function.class, BiConsumer.class, BiFunction.class, Supplier.class)
                        .anyMatch(function -> function.isAssignableFrom(type))
                && (type.isInterface()
                        ? type.getName().startsWith("java.")
                        : ServiceDescription.interfaceOf(type).isEmpty());
    }

    public String deployment() {
        return annotation.value();
    }

    /** The name of the definition from which instances are created. Spring's own scanners skip names with this prefix. */
    public String template() {
        return ScopedProxyUtils.getTargetBeanName(name);
    }

    public boolean isWorker() {
        return QueueWorker.class.isAssignableFrom(type);
    }

    public void addTo(NodeBuilder node, ReplicaInstances instances) {
        if (service.isPresent()) {
            addService(node, service.get(), instances);
        } else if (isWorker()) {
            addWorker(node, instances);
        } else {
            addHandler(node, instances);
        }
    }

    private <S> void addService(NodeBuilder node, Class<S> called, ReplicaInstances instances) {
        ServiceDescription<S> description;
        try {
            description = ServiceDescription.of(called);
        } catch (IllegalArgumentException _) {
            node.checkService(called); // the start reports it, together with the problems of all other services
            return;
        }
        node.handler(deployment(), description.handlers(new ServiceFactory<S>() {
            @Override
            public S create(ReplicaContext replica) {
                return called.cast(instances.create(DeploymentBean.this, replica));
            }

            @Override
            public void close(S instance) {
                instances.destroy(instance);
            }
        }));
    }

    private void addWorker(NodeBuilder node, ReplicaInstances instances) {
        node.worker(deployment(), new QueueWorker.Factory() {
            @Override
            public QueueWorker<?> create(ReplicaContext replica) {
                return (QueueWorker<?>) instances.create(DeploymentBean.this, replica);
            }

            @Override
            public void close(QueueWorker<?> instance) {
                instances.destroy(instance);
            }
        });
    }

    private void addHandler(NodeBuilder node, ReplicaInstances instances) {
        node.handler(deployment(), new RequestHandlerFactory() {
            @Override
            public RequestHandler<?, ?> create(ReplicaContext replica) {
                return (RequestHandler<?, ?>) instances.create(DeploymentBean.this, replica);
            }

            @Override
            public void close(RequestHandler<?, ?> instance) {
                instances.destroy(instance);
            }
        });
    }
}
