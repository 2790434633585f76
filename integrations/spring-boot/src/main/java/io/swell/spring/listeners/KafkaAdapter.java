package io.swell.spring.listeners;

import static io.swell.spring.listeners.AnnotatedListener.require;

import io.swell.kafka.KafkaQueue;
import io.swell.worker.Backlog;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.config.KafkaListenerConfigUtils;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistrar;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.event.ConsumerStartedEvent;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.ConsumerSeekAware.ConsumerSeekCallback;
import org.springframework.kafka.listener.ContainerGroupSequencer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.KafkaBackoffAwareMessageListenerAdapter;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.ClassUtils;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A {@code @KafkaListener}. Its backlog is the lag of its group. {@code max.poll.records} acts as a prefetch, since commits and
 * rebalances wait until the records of a poll are done.
 */
final class KafkaAdapter implements BrokerAdapter {

    private static final String POLL_RECORDS = "max.poll.records";
    private static final String POLL_INTERVAL = "max.poll.interval.ms";
    private static final Map<String, Object> DEFAULTS =
            ConsumerConfig.configDef().defaultValues();

    /** Reasons for which a consumer stops. The second, of Spring Kafka 4, is that of an error handler. */
    private static final Set<String> ON_PURPOSE = Set.of("NORMAL", "ABNORMAL");

    record Configurer(ScaledListeners listeners, ApplicationContext context) implements KafkaListenerConfigurer {

        @Override
        public void configureKafkaListeners(KafkaListenerEndpointRegistrar registrar) {
            KafkaListenerEndpointRegistry given = registrar.getEndpointRegistry();
            KafkaListenerEndpointRegistry springs = given != null
                    ? given
                    : context.getBean(
                            KafkaListenerConfigUtils.KAFKA_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME,
                            KafkaListenerEndpointRegistry.class);
            registrar.setEndpointRegistry(new KafkaListenerEndpointRegistry() {
                @Override
                public void registerListenerContainer(
                        KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory, boolean starts) {
                    if (endpoint instanceof MethodKafkaListenerEndpoint<?, ?> own) {
                        Optional<ScaledListener> scaled = listeners.of(own.getBean(), own.getMethod());
                        if (scaled.isPresent()) {
                            listeners
                                    .adopt(
                                            scaled.get(),
                                            containers -> new KafkaAdapter(own, factory, containers, context)
                                                    .checkSeeks(scaled.get().annotated()))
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

        private static KafkaListenerContainerFactory<?> factoryOf(SmartLifecycle container) {
            return ProxyFactory.getProxy(KafkaListenerContainerFactory.class, (MethodInterceptor) call -> container);
        }
    }

    private final MethodKafkaListenerEndpoint<?, ?> endpoint;
    private final KafkaListenerContainerFactory<?> factory;
    private final ApplicationContext context;
    private final ReplicaContainers containers;
    private final RegisteredKafka<?, ?> registered;
    private final Map<String, Object> settings;

    /** Never started; it reads the lag, and keeps the group's offsets while there is no replica. */
    private KafkaQueue<?, ?> lag;

    private KafkaAdapter(
            MethodKafkaListenerEndpoint<?, ?> endpoint,
            KafkaListenerContainerFactory<?> factory,
            ReplicaContainers containers,
            ApplicationContext context) {
        this.endpoint = endpoint;
        this.factory = factory;
        this.context = context;
        this.containers = containers;
        Object plain = factory.createListenerContainer(endpoint);
        require(
                plain instanceof ConcurrentMessageListenerContainer,
                "its factory must be a ConcurrentKafkaListenerContainerFactory");
        this.registered = new RegisteredKafka<>((ConcurrentMessageListenerContainer<?, ?>) plain, containers);
        this.settings = new HashMap<>(registered.consumerSettings());
        ContainerProperties properties = registered.getContainerProperties();
        CollectionUtils.mergePropertiesIntoMap(properties.getKafkaConsumerProperties(), settings);

        require(
                endpoint.getMainListenerId() == null
                        && !(properties.getMessageListener() instanceof KafkaBackoffAwareMessageListenerAdapter),
                "a RetryTopicConfiguration for its topic" + AnnotatedListener.HAS_RETRY_TOPICS);
        require(
                !StringUtils.hasText(endpoint.getGroup())
                        || context.getBeanNamesForType(ContainerGroupSequencer.class).length == 0,
                "a ContainerGroupSequencer waits for idle events of its container, which replicas do not publish");
        require(
                properties.getTopicPartitions() == null,
                "it assigns partitions itself, so each replica would get every record");
        require(properties.getTopicPattern() == null, "the lag of a topicPattern is not read; name the topics");
        require(StringUtils.hasText(registered.getGroupId()), "it needs a groupId");
        require(
                settings.get("group.instance.id") == null,
                "replicas with the same group.instance.id would fence each other");
        require(
                !Boolean.parseBoolean(
                        String.valueOf(settings.get("enable.auto.commit")).strip()),
                "with enable.auto.commit, a replica that stops would commit records that it has not run");
        require(!properties.isAsyncAcks(), "with asyncAcks, its job goes on after it has returned");
        this.lag = newLagReader();
    }

    /** A listener that seeks whenever it gets partitions would repeat or skip records at each change of the number of replicas. */
    private KafkaAdapter checkSeeks(AnnotatedListener annotated) {
        boolean hasCallback =
                overrides(endpoint.getBean(), ConsumerSeekAware.class, Map.class, ConsumerSeekCallback.class)
                        || overrides(
                                registered.getContainerProperties().getConsumerRebalanceListener(),
                                ConsumerAwareRebalanceListener.class,
                                Consumer.class,
                                Collection.class);
        require(
                !hasCallback || annotated.perReplicaCallbacks(),
                "its onPartitionsAssigned would run at each change of the number of replicas, where a seek repeats or"
                        + " skips records; if it does not seek, or only to the offsets that it has stored, set"
                        + " @SwellDeployment(perReplicaCallbacks = true)");
        return this;
    }

    private static boolean overrides(@Nullable Object callback, Class<?> role, Class<?>... parameters) {
        if (callback == null || !role.isInstance(callback)) {
            return false;
        }
        Method method =
                ClassUtils.getMethod(AopProxyUtils.ultimateTargetClass(callback), "onPartitionsAssigned", parameters);
        return !method.getDeclaringClass().getPackageName().equals(role.getPackageName());
    }

    /** With Kafka's own defaults, where those of {@link KafkaQueue} differ. */
    private KafkaQueue<?, ?> newLagReader() {
        Map<String, Object> reader = new HashMap<>(settings);
        reader.put("group.id", registered.getGroupId());
        reader.put("key.deserializer", ByteArrayDeserializer.class);
        reader.put("value.deserializer", ByteArrayDeserializer.class);
        reader.putIfAbsent("auto.offset.reset", "latest");
        if (!"consumer".equalsIgnoreCase(String.valueOf(reader.get("group.protocol")))) {
            reader.putIfAbsent("partition.assignment.strategy", RangeAssignor.class.getName());
        }
        return new KafkaQueue<>(reader, endpoint.getTopics().toArray(String[]::new));
    }

    static int concurrencyOf(AnnotatedListener.Attributes listener) {
        return listener.number("concurrency")
                .or(() -> SpringField.KAFKA_FACTORY_CONCURRENCY.find(
                        listener.bean("containerFactory", "kafkaListenerContainerFactory"), Integer.class))
                .orElse(1);
    }

    @Override
    public Registered registered() {
        return registered;
    }

    @Override
    public int concurrency() {
        return registered.getConcurrency();
    }

    /** Smaller polls would shrink batches and multiply pauses, and each change is a rebalance, at which a listener may seek. */
    @Override
    public PrefetchSetting prefetch() {
        ContainerProperties properties = registered.getContainerProperties();
        boolean isFixed = settings.containsKey(POLL_RECORDS)
                || properties.getMessageListener() instanceof BatchMessageListener
                || properties.getIdleBetweenPolls() > 0
                || isManual()
                || maySeek();
        return new PrefetchSetting(
                POLL_RECORDS,
                number(POLL_RECORDS),
                isFixed,
                Optional.of(new BrokerTimeout(POLL_INTERVAL, Duration.ofMillis(number(POLL_INTERVAL)))));
    }

    private boolean isManual() {
        AckMode mode = registered.getContainerProperties().getAckMode();
        return mode == AckMode.MANUAL || mode == AckMode.MANUAL_IMMEDIATE;
    }

    private boolean maySeek() {
        return endpoint.getBean() instanceof ConsumerSeekAware
                || registered.getContainerProperties().getConsumerRebalanceListener()
                        instanceof ConsumerAwareRebalanceListener;
    }

    @Override
    public String needsReplica() {
        return maySeek()
                ? "the listener may seek, which needs a consumer and could skip the records that wake one"
                : "";
    }

    @Override
    public boolean isPaused() {
        return registered.isPauseRequested();
    }

    @Override
    public void applyPauses(SmartLifecycle container) {
        registered.applyPauses((MessageListenerContainer) container);
    }

    @Override
    public boolean isStopping(SmartLifecycle container) {
        return ((MessageListenerContainer) container).isChildRunning();
    }

    private int number(String key) {
        return Integer.parseInt(
                String.valueOf(settings.getOrDefault(key, DEFAULTS.get(key))).strip());
    }

    @Override
    public SmartLifecycle newContainer(ReplicaContainer replica) {
        var container = (ConcurrentMessageListenerContainer<?, ?>) factory.createListenerContainer(endpoint);
        container.setConcurrency(replica.slots());
        container.setApplicationContext(LastingTimers.in(context));
        ContainerProperties properties = container.getContainerProperties();
        properties.setStopImmediate(true);
        properties.setRestartAfterAuthExceptions(false); // the replica starts a new container instead
        Map<String, Object> shared = new HashMap<>();
        CollectionUtils.mergePropertiesIntoMap(properties.getKafkaConsumerProperties(), shared);
        Properties own = new Properties();
        own.putAll(shared);
        own.setProperty(POLL_RECORDS, String.valueOf(replica.prefetch()));
        properties.setKafkaConsumerProperties(own);
        Object clientId =
                StringUtils.hasText(properties.getClientId()) ? properties.getClientId() : settings.get("client.id");
        if (clientId != null && replica.number() > 0) {
            properties.setClientId(clientId + "-r" + replica.number()); // the id names a consumer's metrics
        }
        KafkaAcknowledgements late = new KafkaAcknowledgements(
                properties.getConsumerRebalanceListener(),
                Duration.ofMillis(number(POLL_INTERVAL) / 2),
                containers::isClosing);
        if (isManual()) {
            properties.setConsumerRebalanceListener(late);
        }
        properties.setMessageListener(counting(Objects.requireNonNull(properties.getMessageListener()), replica, late));
        container.setApplicationEventPublisher(event -> {
            if (event instanceof ConsumerStartedEvent) {
                replica.recovered();
            } else if (event instanceof ConsumerStoppedEvent stopped
                    && !ON_PURPOSE.contains(stopped.getReason().name())) {
                replica.aborted();
            }
            context.publishEvent(event);
        });
        return container;
    }

    /** Not an advice, which would hide the listener's class from the container, and so change or lose its observations. */
    private static Object counting(Object listener, ReplicaContainer replica, KafkaAcknowledgements late) {
        Set<Class<?>> interfaces = new LinkedHashSet<>(ClassUtils.getAllInterfacesAsSet(listener));
        interfaces.add(DelegatingMessageListener.class);
        Map<TopicPartition, Long> begun = new ConcurrentHashMap<>();
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "getDelegate" -> listener;
            case "onMessage" -> {
                List<Object> records = BrokerAdapter.messages(arguments[0], Object.class);
                if (arguments.length > 1 && arguments[1] instanceof Acknowledgment springs) {
                    arguments[1] = late.watch(springs, records);
                }
                yield replica.<Object, @Nullable Object>run(
                        records,
                        record -> dueSince((ConsumerRecord<?, ?>) record, begun),
                        () -> invoke(listener, method, arguments));
            }
            default -> invoke(listener, method, arguments);
        };
        return Proxy.newProxyInstance(
                listener.getClass().getClassLoader(), ClassUtils.toClassArray(interfaces), handler);
    }

    /** Empty for a record that runs again. {@code begun} has the highest offset of each partition. */
    private static Optional<Instant> dueSince(ConsumerRecord<?, ?> record, Map<TopicPartition, Long> begun) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        if (record.timestamp() <= 0 || record.offset() <= begun.getOrDefault(partition, -1L)) {
            return Optional.empty();
        }
        begun.put(partition, record.offset());
        return Optional.of(Instant.ofEpochMilli(record.timestamp()));
    }

    private static @Nullable Object invoke(Object listener, Method method, Object[] arguments) throws Exception {
        try {
            return method.invoke(listener, arguments);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw new AssertionError(e);
        }
    }

    @Override
    public Backlog backlog(int slots) throws ExecutionException, InterruptedException {
        Backlog ofConsumers = lag.backlog();
        if (ofConsumers.waiting() == 0 && !ofConsumers.problem().isEmpty()) {
            throw new IllegalStateException(ofConsumers.problem()); // a missing topic is not an empty one
        }
        return ofConsumers.usefulReplicas((ofConsumers.usefulReplicas() + slots - 1) / slots);
    }

    @Override
    public void closeBacklog() {
        lag.close();
        lag = newLagReader();
    }
}
