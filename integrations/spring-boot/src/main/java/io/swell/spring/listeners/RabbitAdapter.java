package io.swell.spring.listeners;

import static io.swell.spring.listeners.AnnotatedListener.require;
import static io.swell.spring.listeners.SpringField.DIRECT_CONSUMERS;
import static io.swell.spring.listeners.SpringField.DIRECT_FACTORY_CONSUMERS;
import static io.swell.spring.listeners.SpringField.RABBIT_ADVICE;
import static io.swell.spring.listeners.SpringField.RABBIT_EXCLUSIVE;
import static io.swell.spring.listeners.SpringField.RABBIT_FACTORY_PREFETCH;
import static io.swell.spring.listeners.SpringField.RABBIT_PREFETCH;
import static io.swell.spring.listeners.SpringField.SIMPLE_CONSUMERS;
import static io.swell.spring.listeners.SpringField.SIMPLE_FACTORY_CONSUMERS;
import static io.swell.spring.listeners.SpringField.SIMPLE_FACTORY_MAX_CONSUMERS;
import static io.swell.spring.listeners.SpringField.SIMPLE_MAX_CONSUMERS;

import io.swell.spring.listeners.ScaledListener.Started;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Fetched;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.RabbitListenerConfigUtils;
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
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/** A {@code @RabbitListener}. Its backlog is the ready messages of its queues, and each process adds those that it has prefetched. */
final class RabbitAdapter implements BrokerAdapter {

    /** A client cannot read the broker's actual value. */
    private static final BrokerTimeout CONSUMER_TIMEOUT =
            new BrokerTimeout("the default of RabbitMQ's consumer_timeout", Duration.ofMinutes(30));

    /** Waits that are derived from counts are no more exact than this, so less prefetched work is no reason to doubt them. */
    private static final Duration LITTLE_WORK = Duration.ofSeconds(5);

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
                    if (endpoint instanceof MethodRabbitListenerEndpoint own) {
                        Optional<ScaledListener> scaled = listeners.of(own.getBean(), own.getMethod());
                        if (scaled.isPresent()) {
                            listeners
                                    .adopt(
                                            scaled.get(),
                                            containers -> new RabbitAdapter(own, factory, containers, context))
                                    .ifPresent(registered ->
                                            springs.registerListenerContainer(own, factoryOf(registered), starts));
                            return;
                        }
                    }
                    springs.registerListenerContainer(endpoint, factory, starts);
                }
            });
            listeners.afterRegistration(() -> registrar.setEndpointRegistry(springs));
        }

        /** A lambda would not link with Spring AMQP 4.1, where the method has another result type. */
        private static RabbitListenerContainerFactory<?> factoryOf(SmartLifecycle container) {
            return ProxyFactory.getProxy(RabbitListenerContainerFactory.class, (MethodInterceptor)
                    call -> call.getMethod().getName().equals("createListenerContainer") ? container : null);
        }
    }

    private final MethodRabbitListenerEndpoint endpoint;

    /** Not the interface, whose method has another result type in Spring AMQP 4.1. */
    private final AbstractRabbitListenerContainerFactory<?> factory;

    private final ApplicationContext context;
    private final AbstractMessageListenerContainer registered;
    private final RabbitQueues queues;
    private final RabbitDeliveries deliveries = new RabbitDeliveries();
    private final ReplicaContainers containers;

    private final RabbitPrefetch floor;

    private final HeldMessages held = new HeldMessages();

    private RabbitAdapter(
            MethodRabbitListenerEndpoint endpoint,
            RabbitListenerContainerFactory<?> factory,
            ReplicaContainers containers,
            ApplicationContext context) {
        this.endpoint = endpoint;
        require(
                factory instanceof AbstractRabbitListenerContainerFactory,
                "its container must be of the type simple or direct");
        this.factory = (AbstractRabbitListenerContainerFactory<?>) factory;
        this.context = context;
        this.containers = containers;
        this.registered = RegisteredRabbit.inPlaceOf(this.factory.createListenerContainer(endpoint), containers);
        require(!RABBIT_EXCLUSIVE.get(registered, Boolean.class), "an exclusive consumer locks other replicas out");
        require(
                !registered.getAcknowledgeMode().isAutoAck(),
                "with the acknowledge mode NONE, the first replica takes the whole backlog");
        this.queues = new RabbitQueues(registered, endpoint, context);
        this.floor = new RabbitPrefetch(queues, deliveries);
    }

    static int concurrencyOf(AnnotatedListener.Attributes listener) {
        return listener.number("concurrency")
                .orElseGet(() -> firstOf(
                        listener.bean("containerFactory", "rabbitListenerContainerFactory"),
                        DIRECT_FACTORY_CONSUMERS,
                        SIMPLE_FACTORY_MAX_CONSUMERS,
                        SIMPLE_FACTORY_CONSUMERS));
    }

    private static int firstOf(Object owner, SpringField... fields) {
        return Stream.of(fields)
                .flatMap(field -> field.find(owner, Integer.class).stream())
                .findFirst()
                .orElse(1);
    }

    @Override
    public Registered registered() {
        return (Registered) registered;
    }

    @Override
    public int concurrency() {
        return firstOf(registered, DIRECT_CONSUMERS, SIMPLE_MAX_CONSUMERS, SIMPLE_CONSUMERS);
    }

    /** A listener with manual acknowledgements may wait for further messages before it acknowledges one. */
    @Override
    public PrefetchSetting prefetch() {
        int value = RABBIT_PREFETCH.get(registered, Integer.class);
        boolean isSet = value != AbstractMessageListenerContainer.DEFAULT_PREFETCH_COUNT
                || RABBIT_FACTORY_PREFETCH.find(factory, Integer.class).isPresent();
        return new PrefetchSetting("prefetch", value, isSet || isManual(), Optional.of(CONSUMER_TIMEOUT));
    }

    private boolean isManual() {
        return registered.getAcknowledgeMode().isManual();
    }

    @Override
    public List<String> queues() {
        return queues.names();
    }

    @Override
    public boolean mayLoseReturns() {
        return queues.includeQuorum() || deliveries.areCounted() || floor.mayDropReturns();
    }

    @Override
    public void checkPrefetch(Started listener) {
        floor.check(listener);
    }

    @Override
    public Fetched fetched(Started listener) {
        IntSummaryStatistics each = held.byConsumer();
        int prefetch = listener.prefetch().choose();
        boolean hidesMuch =
                registered instanceof DirectMessageListenerContainer && prefetch > 1 && isMuch(prefetch - 1, listener);
        return new Fetched(
                each.getSum(),
                disorder(each.getMax() > 0 && isMuch(each.getMax(), listener)),
                hidesMuch
                        ? "a direct container hides the " + prefetch
                                + " messages that it may prefetch; use a simple one"
                        : "");
    }

    private static boolean isMuch(int messages, Started listener) {
        Duration work = listener.prefetch().timeFor(messages).orElse(Duration.ZERO);
        return work.compareTo(listener.goal().dividedBy(2)) > 0 && work.compareTo(LITTLE_WORK) > 0;
    }

    private String disorder(boolean oneHoldsMuch) {
        if (deliveries.differInPriority() && (deliveries.areCounted() || !queues.ignorePriorities())) {
            return "messages have priorities";
        } else if (deliveries.failing().areFailing()) {
            return "failing messages return to its head";
        } else if (queues.names().size() > 1) {
            return "the listener has several queues";
        }
        return oneHoldsMuch ? "new messages pass those that a consumer has prefetched" : "";
    }

    @Override
    public String needsReplica() {
        if (containers.awaitAcknowledgements()) {
            return "the listener holds messages that it has not acknowledged";
        }
        return RabbitQueues.isShort(deliveries.shortestTtlMillis())
                ? "its messages have an expiration"
                : queues.whyLossy();
    }

    @Override
    public SmartLifecycle newContainer(ReplicaContainer replica) {
        AbstractMessageListenerContainer container = factory.createListenerContainer(endpoint);
        if (container instanceof SimpleMessageListenerContainer simple) {
            simple.setConcurrency(replica.slots() + "-" + replica.slots());
        } else {
            ((DirectMessageListenerContainer) container).setConsumersPerQueue(replica.slots());
        }
        container.setQueueNames(replica.queues().toArray(String[]::new));
        container.setPrefetchCount(replica.prefetch());
        container.addAfterReceivePostProcessors(deliveries.watcher(replica.prefetch()));
        List<Advice> advice = new ArrayList<>();
        if (isManual()) { // a message that it keeps back is no job
            RabbitAcknowledgements late = new RabbitAcknowledgements(this::mayLoseReturns, replica::isToStop);
            replica.watch(late);
            advice.add(late);
        }
        advice.add(counting(replica)); // precedes the application's, so that a job includes its retries
        advice.addAll(List.of(RABBIT_ADVICE.get(container, Advice[].class)));
        container.setAdviceChain(advice.toArray(Advice[]::new));
        container.setApplicationEventPublisher(event -> {
            if (event instanceof ListenerContainerConsumerFailedEvent failed && failed.getThrowable() != null) {
                replica.failed(failed.getThrowable());
                if (failed.isFatal()) {
                    replica.aborted();
                }
            } else if (event instanceof ConsumeOkEvent) {
                replica.recovered();
            }
            held.note(event);
            context.publishEvent(event);
        });
        return container;
    }

    /** An advice for {@code invokeListener(channel, messageOrBatch)}. */
    private MethodInterceptor counting(ReplicaContainer replica) {
        Duration goal = replica.listener().goal();
        return call -> {
            List<Message> messages = BrokerAdapter.messages(call.getArguments()[1], Message.class);
            Object result = replica.<Message, @Nullable Object>run(
                    messages, message -> RabbitDeliveries.dueSince(message, goal), () -> {
                        try {
                            return call.proceed();
                        } catch (Throwable e) {
                            ReflectionUtils.rethrowException(e);
                            throw new AssertionError(e);
                        }
                    });
            messages.forEach(deliveries::succeeded);
            return result;
        };
    }

    @Override
    public Backlog backlog(int slots) {
        return queues.backlog();
    }

    @Override
    public boolean hidesHeldMessages() {
        return true;
    }
}
