package io.swell.spring.listeners;

import static io.swell.spring.listeners.ListenerMethod.require;
import static java.util.Objects.requireNonNull;

import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Deliveries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.RabbitListenerConfigUtils;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.ConsumeOkEvent;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.ListenerContainerConsumerFailedEvent;
import org.springframework.amqp.rabbit.listener.MethodRabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.RabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistrar;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** A {@code @RabbitListener}. Its backlog is the ready messages of its queues, which leave out the prefetched ones. */
final class RabbitAdapter implements BrokerAdapter {

    /** A client cannot read the broker's actual value. */
    private static final BrokerTimeout CONSUMER_TIMEOUT =
            new BrokerTimeout("the default of RabbitMQ's consumer_timeout", Duration.ofMinutes(30));

    record Configurer(ScaledListeners listeners, ApplicationContext context) implements RabbitListenerConfigurer {

        @Override
        public void configureRabbitListeners(RabbitListenerEndpointRegistrar registrar) {
            RabbitListenerEndpointRegistry given = registrar.getEndpointRegistry();
            RabbitListenerEndpointRegistry springs = given != null
                    ? given
                    : context.getBean(
                            RabbitListenerConfigUtils.RABBIT_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME,
                            RabbitListenerEndpointRegistry.class);
            registrar.setEndpointRegistry(new RabbitListenerEndpointRegistry() {
                @Override
                public void registerListenerContainer(
                        RabbitListenerEndpoint endpoint, RabbitListenerContainerFactory<?> factory, boolean starts) {
                    if (!(endpoint instanceof MethodRabbitListenerEndpoint own
                            && listeners.takes(
                                    own.getBean(), own.getMethod(), () -> new RabbitAdapter(own, factory, context)))) {
                        springs.registerListenerContainer(endpoint, factory, starts);
                    }
                }
            });
            listeners.afterRegistration(() -> registrar.setEndpointRegistry(springs));
        }
    }

    private final MethodRabbitListenerEndpoint endpoint;

    /** Not the interface, whose method has another result type in Spring AMQP 4.1. */
    private final AbstractRabbitListenerContainerFactory<?> factory;

    private final ApplicationContext context;

    /** Never started; it shows the settings. */
    private final AbstractMessageListenerContainer sample;

    private final PrefetchSetting prefetch;
    private final RabbitTemplate broker;

    private RabbitAdapter(
            MethodRabbitListenerEndpoint endpoint,
            RabbitListenerContainerFactory<?> factory,
            ApplicationContext context) {
        this.endpoint = endpoint;
        require(
                factory instanceof AbstractRabbitListenerContainerFactory,
                "its container must be of the type simple or direct");
        this.factory = (AbstractRabbitListenerContainerFactory<?>) factory;
        this.context = context;
        this.sample = this.factory.createListenerContainer(endpoint);
        this.broker = new RabbitTemplate(sample.getConnectionFactory());
        int value = Fields.get(sample, "prefetchCount", Integer.class);
        boolean isSet = value != AbstractMessageListenerContainer.DEFAULT_PREFETCH_COUNT
                || Fields.find(factory, "prefetchCount", Integer.class).isPresent();
        this.prefetch = new PrefetchSetting("prefetch", value, isSet, Optional.of(CONSUMER_TIMEOUT));

        List<String> queues = List.of(sample.getQueueNames());
        require(!queues.isEmpty(), "it names no queue");
        require(!Fields.get(sample, "exclusive", Boolean.class), "an exclusive consumer locks other replicas out");
        require(
                !sample.getAcknowledgeMode().isAutoAck(),
                "with the acknowledge mode NONE, the first replica takes the whole backlog");
        Stream.of(
                        endpoint.getQueues().stream(),
                        context.getBeanProvider(Queue.class).stream(),
                        context.getBeanProvider(Declarables.class).stream()
                                .flatMap(all -> all.getDeclarablesByType(Queue.class).stream()))
                .flatMap(some -> some)
                .filter(queue -> queues.contains(queue.getActualName()))
                .forEach(RabbitAdapter::requireShared);
    }

    private static void requireShared(Queue queue) {
        String name = "the queue " + queue.getName();
        require(
                !queue.isExclusive()
                        && !queue.isAutoDelete()
                        && !queue.getName().isEmpty(),
                name + " is anonymous, exclusive or auto-delete, so it does not outlast a replica");
        require(
                !"stream".equals(queue.getArguments().get("x-queue-type")),
                name + " is a stream, so each replica would get every message");
        require(
                !Boolean.parseBoolean(String.valueOf(queue.getArguments().get("x-single-active-consumer"))),
                name + " has a single active consumer");
    }

    static int concurrencyOf(ListenerMethod.Attributes listener) {
        return listener.number("concurrency")
                .orElseGet(() -> consumersOf(listener.bean("containerFactory", "rabbitListenerContainerFactory")));
    }

    /** Of a factory or a container, which have the same fields. */
    private static int consumersOf(Object owner) {
        return Stream.of("consumersPerQueue", "maxConcurrentConsumers", "concurrentConsumers")
                .filter(name -> ReflectionUtils.findField(owner.getClass(), name) != null)
                .flatMap(name -> Fields.find(owner, name, Integer.class).stream())
                .findFirst()
                .orElse(1);
    }

    @Override
    public int concurrency() {
        return consumersOf(sample);
    }

    @Override
    public PrefetchSetting prefetch() {
        return prefetch;
    }

    @Override
    public SmartLifecycle newContainer(Deliveries deliveries, int prefetchCount) {
        AbstractMessageListenerContainer container = factory.createListenerContainer(endpoint);
        if (container instanceof SimpleMessageListenerContainer simple) {
            simple.setConcurrency(deliveries.slots() + "-" + deliveries.slots());
        } else {
            ((DirectMessageListenerContainer) container).setConsumersPerQueue(deliveries.slots());
        }
        container.setPrefetchCount(prefetchCount);
        // Comes first, so that a job includes its retries.
        container.setAdviceChain(ObjectUtils.addObjectToArray(
                Fields.get(container, "adviceChain", Advice[].class),
                BrokerAdapter.counting(deliveries, "invokeListener", 1),
                0));
        container.setApplicationEventPublisher(event -> {
            if (event instanceof ListenerContainerConsumerFailedEvent failed && failed.getThrowable() != null) {
                deliveries.failed(failed.getThrowable());
            } else if (event instanceof ConsumeOkEvent) {
                deliveries.recovered();
            }
            context.publishEvent(event);
        });
        return container;
    }

    @Override
    public Backlog backlog(int slots) {
        return Backlog.of(Stream.of(sample.getQueueNames())
                .mapToLong(queue -> requireNonNull(broker.execute(channel -> channel.messageCount(queue))))
                .sum());
    }
}
