package io.swell.spring.listeners;

import static io.swell.spring.listeners.ListenerMethod.require;

import io.awspring.cloud.sqs.QueueAttributesResolver;
import io.awspring.cloud.sqs.config.AbstractEndpoint;
import io.awspring.cloud.sqs.config.EndpointRegistrar;
import io.awspring.cloud.sqs.config.MessageListenerContainerFactory;
import io.awspring.cloud.sqs.config.SqsListenerConfigurer;
import io.awspring.cloud.sqs.listener.BatchVisibility;
import io.awspring.cloud.sqs.listener.ListenerMode;
import io.awspring.cloud.sqs.listener.QueueAttributes;
import io.awspring.cloud.sqs.listener.SqsContainerOptions;
import io.awspring.cloud.sqs.listener.SqsMessageListenerContainer;
import io.awspring.cloud.sqs.listener.Visibility;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Deliveries;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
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

    /** Spring's default, and the most that SQS returns. */
    private static final int FULL_POLL = 10;

    private static final BrokerTimeout VISIBILITY =
            new BrokerTimeout("the default visibility timeout of SQS", Duration.ofSeconds(30));

    record Configurer(ScaledListeners listeners, ApplicationContext context) implements SqsListenerConfigurer {

        /** This library's registry never sees endpoints, so they are taken from the registrar. */
        @Override
        public void configure(EndpointRegistrar registrar) {
            Collection<?> endpoints = Fields.get(registrar, "endpoints", Collection.class);
            endpoints.removeIf(endpoint -> endpoint instanceof AbstractEndpoint own
                    && listeners.takes(
                            Fields.find(own, "bean", Object.class).orElse(null),
                            Fields.find(own, "method", Method.class).orElse(null),
                            () -> new SqsAdapter(own, factoryOf(own, registrar))));
        }

        private MessageListenerContainerFactory<?> factoryOf(AbstractEndpoint endpoint, EndpointRegistrar registrar) {
            String name = endpoint.getListenerContainerFactoryName();
            return context.getBean(
                    StringUtils.hasText(name)
                            ? name
                            : Fields.get(registrar, "defaultListenerContainerFactoryBeanName", String.class),
                    MessageListenerContainerFactory.class);
        }
    }

    private final AbstractEndpoint endpoint;
    private final MessageListenerContainerFactory<?> factory;
    private final MessageHandlerMethodFactory methods;
    private final SqsContainerOptions options;
    private final SqsAsyncClient client;

    /** Saves a request at each reading. */
    private final Map<String, String> urls = new ConcurrentHashMap<>();

    private SqsAdapter(AbstractEndpoint endpoint, MessageListenerContainerFactory<?> factory) {
        this.endpoint = endpoint;
        this.factory = factory;
        this.methods = Fields.get(endpoint, "handlerMethodFactory", MessageHandlerMethodFactory.class);
        SqsMessageListenerContainer<?> sample = ofSqs(factory.createContainer(endpoint));
        this.options = sample.getContainerOptions();
        this.client = Fields.get(sample, "sqsAsyncClient", SqsAsyncClient.class);
    }

    private static SqsMessageListenerContainer<?> ofSqs(Object container) {
        require(
                container instanceof SqsMessageListenerContainer,
                "its factory must be an SqsMessageListenerContainerFactory");
        return (SqsMessageListenerContainer<?>) container;
    }

    /** A batch has one slot, while {@code maxConcurrentMessages} counts its messages. */
    static int concurrencyOf(ListenerMethod.Attributes listener, Method method) {
        Supplier<SqsContainerOptions> defaults = () -> {
            var factory = (MessageListenerContainerFactory<?>)
                    listener.bean("factory", EndpointRegistrar.DEFAULT_LISTENER_CONTAINER_FACTORY_BEAN_NAME);
            return ofSqs(factory.createContainer("never-started")).getContainerOptions();
        };
        int messages = listener.number("maxConcurrentMessages")
                .orElseGet(() -> defaults.get().getMaxConcurrentMessages());
        return Stream.of(method.getParameterTypes()).anyMatch(List.class::isAssignableFrom)
                ? messages
                        / listener.number("maxMessagesPerPoll")
                                .orElseGet(() -> defaults.get().getMaxMessagesPerPoll())
                : messages;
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

    /** Messages wait in a container only behind others of their FIFO group, and their visibility is not renewed there. */
    @Override
    public PrefetchSetting prefetch() {
        int perPoll = options.getMaxMessagesPerPoll();
        return messagesWait()
                ? new PrefetchSetting(
                        "maxMessagesPerPoll",
                        perPoll,
                        perPoll != FULL_POLL,
                        options.getMessageVisibility() == null && perPoll != FULL_POLL && perPoll > 1
                                ? Optional.of(VISIBILITY)
                                : Optional.empty())
                : new PrefetchSetting("maxMessagesPerPoll", 1, true, Optional.empty());
    }

    private boolean messagesWait() {
        return !takesBatches() && endpoint.getLogicalNames().stream().anyMatch(queue -> queue.endsWith(".fifo"));
    }

    @Override
    public SmartLifecycle newContainer(Deliveries deliveries, int prefetch) throws Exception {
        Map<String, Duration> timeouts = new HashMap<>();
        for (String queue : endpoint.getLogicalNames()) {
            Duration ofQueue = Duration.ofSeconds(read(queue, QueueAttributeName.VISIBILITY_TIMEOUT));
            timeouts.put(urls.get(queue), Objects.requireNonNullElse(options.getMessageVisibility(), ofQueue));
        }
        deliveries.recovered();
        SqsVisibility visibility = new SqsVisibility(timeouts);
        endpoint.setHandlerMethodFactory(
                (bean, method) -> counting(methods.createInvocableHandlerMethod(bean, method), deliveries, visibility));
        SqsMessageListenerContainer<?> container = ofSqs(factory.createContainer(endpoint));
        int messages = deliveries.slots() * messagesPerJob();
        container.configure(own -> own.maxConcurrentMessages(messages)
                .maxMessagesPerPoll(Math.min(messages, messagesWait() ? prefetch : options.getMaxMessagesPerPoll())));
        return container;
    }

    /** The library has no advice, and its interceptors may run on other threads than the method. */
    private InvocableHandlerMethod counting(
            InvocableHandlerMethod method, Deliveries deliveries, SqsVisibility visibility) {
        boolean setsVisibilityItself = Stream.of(method.getMethod().getParameterTypes())
                .anyMatch(type ->
                        Visibility.class.isAssignableFrom(type) || BatchVisibility.class.isAssignableFrom(type));
        return new InvocableHandlerMethod(method) {
            @Override
            public @Nullable Object invoke(Message<?> delivered, Object... given) throws Exception {
                Collection<?> messages = takesBatches() ? (Collection<?>) delivered.getPayload() : List.of(delivered);
                List<Future<?>> renewals = new ArrayList<>();
                if (!setsVisibilityItself) {
                    messages.forEach(message -> renewals.add(visibility.keepHidden((Message<?>) message)));
                }
                try {
                    return deliveries.<@Nullable Object>run(messages.size(), () -> method.invoke(delivered, given));
                } finally {
                    renewals.forEach(renewal -> renewal.cancel(false));
                }
            }
        };
    }

    @Override
    public Backlog backlog(int slots) throws Exception {
        long waiting = 0;
        for (String queue : endpoint.getLogicalNames()) {
            waiting += read(queue, QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES);
        }
        return Backlog.of(waiting);
    }

    /** Finds the queue as a container does: by name, URL or ARN, and creates it if the application's settings say so. */
    private long read(String queue, QueueAttributeName attribute) throws Exception {
        QueueAttributes found = QueueAttributesResolver.builder()
                .sqsAsyncClient(client)
                .queueName(urls.getOrDefault(queue, queue))
                .queueNotFoundStrategy(options.getQueueNotFoundStrategy())
                .queueAttributeNames(List.of(attribute))
                .build()
                .resolveQueueAttributes()
                .get(ANSWER_SECONDS, TimeUnit.SECONDS);
        urls.put(queue, found.getQueueUrl());
        return Long.parseLong(found.getQueueAttribute(attribute));
    }
}
