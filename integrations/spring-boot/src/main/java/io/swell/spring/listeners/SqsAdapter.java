package io.swell.spring.listeners;

import static io.swell.spring.listeners.AnnotatedListener.require;
import static io.swell.spring.listeners.SpringField.SQS_BEAN;
import static io.swell.spring.listeners.SpringField.SQS_CLIENT;
import static io.swell.spring.listeners.SpringField.SQS_DEFAULT_FACTORY;
import static io.swell.spring.listeners.SpringField.SQS_ENDPOINTS;
import static io.swell.spring.listeners.SpringField.SQS_INTERCEPTORS;
import static io.swell.spring.listeners.SpringField.SQS_METHOD;
import static io.swell.spring.listeners.SpringField.SQS_METHOD_FACTORY;
import static io.swell.spring.listeners.SpringField.SQS_REGISTRY;
import static io.swell.spring.listeners.SpringField.SQS_REGISTRY_NAME;

import io.awspring.cloud.sqs.QueueAttributesResolver;
import io.awspring.cloud.sqs.config.AbstractEndpoint;
import io.awspring.cloud.sqs.config.EndpointRegistrar;
import io.awspring.cloud.sqs.config.MessageListenerContainerFactory;
import io.awspring.cloud.sqs.config.SqsListenerConfigurer;
import io.awspring.cloud.sqs.listener.DefaultListenerContainerRegistry;
import io.awspring.cloud.sqs.listener.ListenerMode;
import io.awspring.cloud.sqs.listener.MessageListenerContainer;
import io.awspring.cloud.sqs.listener.MessageListenerContainerRegistry;
import io.awspring.cloud.sqs.listener.QueueAttributes;
import io.awspring.cloud.sqs.listener.SqsContainerOptions;
import io.awspring.cloud.sqs.listener.SqsHeaders.MessageSystemAttributes;
import io.awspring.cloud.sqs.listener.SqsMessageListenerContainer;
import io.awspring.cloud.sqs.listener.acknowledgement.handler.AcknowledgementMode;
import io.swell.worker.Backlog;
import io.swell.worker.Backlog.Trait;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.support.MessageHandlerMethodFactory;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;
import org.springframework.util.StringUtils;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** An {@code @SqsListener}. Its backlog is the visible messages of its queues. */
final class SqsAdapter implements BrokerAdapter {

    private static final long ANSWER_SECONDS = 8;
    private static final QueueAttributeName VISIBLE = QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES;
    private static final QueueAttributeName DELAYED = QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED;

    record Configurer(ScaledListeners listeners, ApplicationContext context) implements SqsListenerConfigurer {

        /** This library's registry gets containers instead of endpoints, so the two are matched by their ids. */
        @Override
        public void configure(EndpointRegistrar registrar) {
            if (!listeners.uses(Library.SQS)) {
                return;
            }
            MessageListenerContainerRegistry springs = SQS_REGISTRY
                    .find(registrar, MessageListenerContainerRegistry.class)
                    .orElseGet(() -> context.getBean(
                            SQS_REGISTRY_NAME.get(registrar, String.class), MessageListenerContainerRegistry.class));
            registrar.setListenerContainerRegistry(new DefaultListenerContainerRegistry() {
                @Override
                public void registerListenerContainer(MessageListenerContainer<?> plain) {
                    inPlaceOf(plain, registrar)
                            .ifPresent(container ->
                                    springs.registerListenerContainer((MessageListenerContainer<?>) container));
                }
            });
            listeners.afterRegistration(() -> registrar.setListenerContainerRegistry(springs));
        }

        private Optional<SmartLifecycle> inPlaceOf(MessageListenerContainer<?> plain, EndpointRegistrar registrar) {
            for (Object endpoint : SQS_ENDPOINTS.get(registrar, Collection.class)) {
                if (endpoint instanceof AbstractEndpoint own && own.getId().equals(plain.getId())) {
                    Optional<ScaledListener> scaled = listeners.of(
                            SQS_BEAN.find(own, Object.class).orElse(null),
                            SQS_METHOD.find(own, Method.class).orElse(null));
                    if (scaled.isPresent()) {
                        return listeners.adopt(
                                scaled.get(),
                                containers -> new SqsAdapter(own, factoryOf(own, registrar), ofSqs(plain), containers));
                    }
                }
            }
            return Optional.of(plain);
        }

        private MessageListenerContainerFactory<?> factoryOf(AbstractEndpoint endpoint, EndpointRegistrar registrar) {
            String name = endpoint.getListenerContainerFactoryName();
            return context.getBean(
                    StringUtils.hasText(name) ? name : SQS_DEFAULT_FACTORY.get(registrar, String.class),
                    MessageListenerContainerFactory.class);
        }
    }

    /** Stands for the listener in Spring's registry, with the plain container's settings. */
    private static final class RegisteredSqs<T> extends SqsMessageListenerContainer<T> implements Registered {

        private final ReplicaContainers containers;

        RegisteredSqs(SqsMessageListenerContainer<T> plain, ReplicaContainers containers) {
            super(SQS_CLIENT.get(plain, SqsAsyncClient.class), plain.getContainerOptions());
            this.containers = containers;
            SpringField.copyAll(SqsMessageListenerContainer.class, plain, this);
        }

        @Override
        protected void doStart() {
            containers.start();
        }

        @Override
        protected void doStop() {
            containers.stopWithin(getContainerOptions().getListenerShutdownTimeout(), false);
        }

        @Override
        public void stop(Runnable callback) {
            stop();
            var _ = containers.stop().thenRun(callback);
        }
    }

    private final AbstractEndpoint endpoint;
    private final MessageListenerContainerFactory<?> factory;
    private final MessageHandlerMethodFactory methods;
    private final RegisteredSqs<?> registered;
    private final SqsContainerOptions options;
    private final SqsAsyncClient client;

    /** Saves a request at each reading. */
    private final Map<String, String> urls = new ConcurrentHashMap<>();

    /** A message does not tell its planned delay, so its {@code SentTimestamp} may then be too early. */
    private volatile boolean hasDelays;

    private SqsAdapter(
            AbstractEndpoint endpoint,
            MessageListenerContainerFactory<?> factory,
            SqsMessageListenerContainer<?> plain,
            ReplicaContainers containers) {
        this.endpoint = endpoint;
        this.factory = factory;
        this.methods = SQS_METHOD_FACTORY.get(endpoint, MessageHandlerMethodFactory.class);
        this.registered = new RegisteredSqs<>(plain, containers);
        this.options = registered.getContainerOptions();
        this.client = SQS_CLIENT.get(registered, SqsAsyncClient.class);
    }

    private static SqsMessageListenerContainer<?> ofSqs(Object container) {
        require(
                container instanceof SqsMessageListenerContainer,
                "its factory must be an SqsMessageListenerContainerFactory");
        return (SqsMessageListenerContainer<?>) container;
    }

    /** A batch has one slot, while {@code maxConcurrentMessages} counts its messages. */
    static int concurrencyOf(AnnotatedListener.Attributes listener, Collection<Method> methods) {
        Supplier<SqsContainerOptions> defaults = () -> {
            var factory = (MessageListenerContainerFactory<?>)
                    listener.bean("factory", EndpointRegistrar.DEFAULT_LISTENER_CONTAINER_FACTORY_BEAN_NAME);
            return ofSqs(factory.createContainer("never-started")).getContainerOptions();
        };
        int messages = listener.number("maxConcurrentMessages")
                .orElseGet(() -> defaults.get().getMaxConcurrentMessages());
        return methods.stream()
                        .flatMap(method -> Stream.of(method.getParameterTypes()))
                        .anyMatch(List.class::isAssignableFrom)
                ? messages
                        / listener.number("maxMessagesPerPoll")
                                .orElseGet(() -> defaults.get().getMaxMessagesPerPoll())
                : messages;
    }

    @Override
    public Registered registered() {
        return registered;
    }

    @Override
    public int concurrency() {
        return options.getMaxConcurrentMessages() / messagesPerJob();
    }

    private int messagesPerJob() {
        return takesBatches() ? options.getMaxMessagesPerPoll() : 1;
    }

    private boolean takesBatches() {
        return options.getListenerMode() == ListenerMode.BATCH;
    }

    /** A container holds only messages that it can run, or that wait behind their FIFO group, which no other replica could take. */
    @Override
    public PrefetchSetting prefetch() {
        return new PrefetchSetting("maxMessagesPerPoll", 1, true, Optional.empty());
    }

    @Override
    public SmartLifecycle newContainer(ReplicaContainer replica) throws Exception {
        Map<String, Duration> timeouts = new HashMap<>();
        for (String queue : endpoint.getLogicalNames()) {
            QueueAttributes found = read(queue, QueueAttributeName.VISIBILITY_TIMEOUT);
            Duration ofQueue =
                    Duration.ofSeconds(Long.parseLong(found.getQueueAttribute(QueueAttributeName.VISIBILITY_TIMEOUT)));
            timeouts.put(found.getQueueUrl(), Objects.requireNonNullElse(options.getMessageVisibility(), ofQueue));
        }
        replica.recovered();
        SqsVisibility visibility = new SqsVisibility(client, timeouts, replica.longestJob());
        endpoint.setHandlerMethodFactory(
                (bean, method) -> counting(methods.createInvocableHandlerMethod(bean, method), replica, visibility));
        SqsMessageListenerContainer<?> container = ofSqs(factory.createContainer(endpoint));
        @SuppressWarnings("unchecked")
        List<Object> interceptors = SQS_INTERCEPTORS.get(container, List.class);
        interceptors.add(0, visibility); // before the application's, which may change the visibility
        if (options.getAcknowledgementMode() == AcknowledgementMode.MANUAL) {
            SqsAcknowledgements late =
                    new SqsAcknowledgements(client, Collections.max(timeouts.values()), replica::isToStop);
            replica.watch(late);
            interceptors.add(0, late);
        }
        int messages = replica.slots() * messagesPerJob();
        container.configure(own -> own.maxConcurrentMessages(messages)
                .maxMessagesPerPoll(Math.min(messages, options.getMaxMessagesPerPoll())));
        return container;
    }

    /** The library has no advice, and its interceptors may run on other threads than the method. */
    private InvocableHandlerMethod counting(
            InvocableHandlerMethod method, ReplicaContainer replica, SqsVisibility visibility) {
        return new InvocableHandlerMethod(method) {
            @Override
            public @Nullable Object invoke(Message<?> delivered, Object... given) throws Exception {
                Collection<?> messages = takesBatches() ? (Collection<?>) delivered.getPayload() : List.of(delivered);
                List<Runnable> ends = messages.stream()
                        .map(message -> visibility.keepHidden((Message<?>) message))
                        .toList();
                try {
                    return replica.<Object, @Nullable Object>run(
                            List.copyOf(messages), SqsAdapter::dueSince, () -> method.invoke(delivered, given));
                } finally {
                    ends.forEach(Runnable::run);
                }
            }
        };
    }

    /** A message that was received before became due at an unknown time. */
    private static Optional<Instant> dueSince(Object message) {
        Map<String, Object> headers = ((Message<?>) message).getHeaders();
        return Optional.ofNullable(headers.get(MessageSystemAttributes.SQS_SENT_TIMESTAMP))
                .filter(_ -> "1".equals(headers.get(MessageSystemAttributes.SQS_APPROXIMATE_RECEIVE_COUNT)))
                .map(millis -> Instant.ofEpochMilli(Long.parseLong(millis.toString())));
    }

    /** A container does not start while one of its queues is missing, so a part of the backlog would be of no use. */
    @Override
    public Backlog backlog(int slots) throws Exception {
        long waiting = 0;
        for (String queue : endpoint.getLogicalNames()) {
            QueueAttributes found = read(queue, VISIBLE, DELAYED);
            waiting += Long.parseLong(found.getQueueAttribute(VISIBLE));
            if (!"0".equals(found.getQueueAttribute(DELAYED))) {
                hasDelays = true;
            }
        }
        return Backlog.of(waiting)
                .traits(hasDelays ? Set.of(Trait.KEEPS_JOBS) : Set.of(Trait.KEEPS_JOBS, Trait.TRUE_TIMESTAMPS));
    }

    /** Finds the queue as a container does: by name, URL or ARN, and creates it if the application's settings say so. */
    private QueueAttributes read(String queue, QueueAttributeName... attributes) throws Exception {
        String url = urls.remove(queue); // after a failure, the queue is looked up by its name again
        QueueAttributes found = QueueAttributesResolver.builder()
                .sqsAsyncClient(client)
                .queueName(Objects.requireNonNullElse(url, queue))
                .queueNotFoundStrategy(options.getQueueNotFoundStrategy())
                .queueAttributeNames(List.of(attributes))
                .build()
                .resolveQueueAttributes()
                .get(ANSWER_SECONDS, TimeUnit.SECONDS);
        urls.put(queue, found.getQueueUrl());
        return found;
    }
}
