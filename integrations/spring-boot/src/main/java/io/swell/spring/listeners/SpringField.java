package io.swell.spring.listeners;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Every private field of Spring's libraries that Swell uses. They are listed, so that the start finds one that a release has dropped. */
enum SpringField {
    RABBIT_ADVICE(Library.RABBIT, "listener.AbstractMessageListenerContainer", "adviceChain"),
    RABBIT_AUTO_DECLARE(Library.RABBIT, "listener.AbstractMessageListenerContainer", "autoDeclare"),
    RABBIT_EXCLUSIVE(Library.RABBIT, "listener.AbstractMessageListenerContainer", "exclusive"),
    RABBIT_PREFETCH(Library.RABBIT, "listener.AbstractMessageListenerContainer", "prefetchCount"),
    RABBIT_RUNNING(Library.RABBIT, "listener.AbstractMessageListenerContainer", "running"),
    RABBIT_HELD(Library.RABBIT, "listener.BlockingQueueConsumer", "queue"),
    RABBIT_FACTORY_PREFETCH(Library.RABBIT, "config.AbstractRabbitListenerContainerFactory", "prefetchCount"),
    SIMPLE_CONSUMERS(Library.RABBIT, "listener.SimpleMessageListenerContainer", "concurrentConsumers"),
    SIMPLE_MAX_CONSUMERS(Library.RABBIT, "listener.SimpleMessageListenerContainer", "maxConcurrentConsumers"),
    SIMPLE_FACTORY_CONSUMERS(Library.RABBIT, "config.SimpleRabbitListenerContainerFactory", "concurrentConsumers"),
    SIMPLE_FACTORY_MAX_CONSUMERS(
            Library.RABBIT, "config.SimpleRabbitListenerContainerFactory", "maxConcurrentConsumers"),
    DIRECT_CONSUMERS(Library.RABBIT, "listener.DirectMessageListenerContainer", "consumersPerQueue"),
    DIRECT_STARTED(Library.RABBIT, "listener.DirectMessageListenerContainer", "started"),
    DIRECT_FACTORY_CONSUMERS(Library.RABBIT, "config.DirectRabbitListenerContainerFactory", "consumersPerQueue"),

    KAFKA_CONSUMER_FACTORY(Library.KAFKA, "listener.AbstractMessageListenerContainer", "consumerFactory"),
    KAFKA_FACTORY_CONCURRENCY(Library.KAFKA, "config.ConcurrentKafkaListenerContainerFactory", "concurrency"),

    SQS_ENDPOINTS(Library.SQS, "config.EndpointRegistrar", "endpoints"),
    SQS_DEFAULT_FACTORY(Library.SQS, "config.EndpointRegistrar", "defaultListenerContainerFactoryBeanName"),
    SQS_REGISTRY(Library.SQS, "config.EndpointRegistrar", "listenerContainerRegistry"),
    SQS_REGISTRY_NAME(Library.SQS, "config.EndpointRegistrar", "messageListenerContainerRegistryBeanName"),
    SQS_BEAN(Library.SQS, "config.AbstractEndpoint", "bean"),
    SQS_METHOD(Library.SQS, "config.AbstractEndpoint", "method"),
    SQS_METHOD_FACTORY(Library.SQS, "config.AbstractEndpoint", "handlerMethodFactory"),
    SQS_CLIENT(Library.SQS, "listener.SqsMessageListenerContainer", "sqsAsyncClient"),
    SQS_INTERCEPTORS(Library.SQS, "listener.AbstractMessageListenerContainer", "messageInterceptors"),
    SQS_SOURCES(Library.SQS, "listener.AbstractPipelineMessageListenerContainer", "messageSources"),
    SQS_SOURCE_TIMEOUT(Library.SQS, "listener.source.AbstractPollingMessageSource", "shutdownTimeout");

    /** {@link Containers} needs these for listeners that are not scaled, too. */
    static final List<SpringField> FOR_STOPPING = List.of(DIRECT_STARTED, SQS_SOURCES, SQS_SOURCE_TIMEOUT);

    private final Library library;
    private final String owner;
    private final String field;

    SpringField(Library library, String owner, String field) {
        this.library = library;
        this.owner = library.inPackage(owner);
        this.field = field;
    }

    static List<SpringField> missingIn(Library library, @Nullable ClassLoader classes) {
        return Stream.of(values())
                .filter(each -> each.library == library && !each.exists(classes))
                .toList();
    }

    private boolean exists(@Nullable ClassLoader classes) {
        try {
            return ReflectionUtils.findField(ClassUtils.forName(owner, classes), field) != null;
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    /** Empty if it is null, or if the object is of another class. */
    <T> Optional<T> find(Object object, Class<T> type) {
        return in(object).map(found -> ReflectionUtils.getField(found, object)).map(type::cast);
    }

    <T> T get(Object object, Class<T> type) {
        return find(object, type).orElseThrow(() -> new IllegalArgumentException(this + " is not set"));
    }

    /** Does nothing if the object is of another class. */
    void set(Object object, Object value) {
        in(object).ifPresent(found -> ReflectionUtils.setField(found, object, value));
    }

    private Optional<Field> in(Object object) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            Field found = type.getName().equals(owner) ? ReflectionUtils.findField(type, field) : null;
            if (found != null) {
                ReflectionUtils.makeAccessible(found);
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    /** Gives a container all settings of another, whatever their names. The original must not be used afterwards. */
    static <T> void copyAll(Class<? super T> type, T original, T copy) {
        ReflectionUtils.doWithFields(
                type,
                each -> {
                    ReflectionUtils.makeAccessible(each);
                    each.set(copy, each.get(original));
                },
                each -> !Modifier.isStatic(each.getModifiers()));
    }

    @Override
    public String toString() {
        return ClassUtils.getShortName(owner) + "." + field;
    }
}
