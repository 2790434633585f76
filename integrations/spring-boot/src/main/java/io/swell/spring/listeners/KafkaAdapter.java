package io.swell.spring.listeners;

import static io.swell.spring.listeners.ListenerMethod.require;

import io.swell.kafka.KafkaQueue;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Deliveries;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.config.KafkaListenerConfigUtils;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistrar;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.event.ConsumerStartedEvent;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ObjectUtils;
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
                    if (!(endpoint instanceof MethodKafkaListenerEndpoint<?, ?> own
                            && listeners.takes(
                                    own.getBean(), own.getMethod(), () -> new KafkaAdapter(own, factory, context)))) {
                        springs.registerListenerContainer(endpoint, factory, starts);
                    }
                }
            });
            listeners.afterRegistration(() -> registrar.setEndpointRegistry(springs));
        }
    }

    private final KafkaListenerEndpoint endpoint;
    private final KafkaListenerContainerFactory<?> factory;
    private final ApplicationContext context;

    /** Never started; it shows the settings. */
    private final ConcurrentMessageListenerContainer<?, ?> sample;

    private final Map<String, Object> settings;

    /** Never started either; it reads the lag, and keeps the group's offsets while there is no replica. */
    private KafkaQueue<?, ?> lag;

    private KafkaAdapter(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory, ApplicationContext context) {
        this.endpoint = endpoint;
        this.factory = factory;
        this.context = context;
        Object container = factory.createListenerContainer(endpoint);
        require(
                container instanceof ConcurrentMessageListenerContainer,
                "its factory must be a ConcurrentKafkaListenerContainerFactory");
        this.sample = (ConcurrentMessageListenerContainer<?, ?>) container;
        ConsumerFactory<?, ?> consumers = Fields.get(sample, "consumerFactory", ConsumerFactory.class);
        this.settings = new HashMap<>(consumers.getConfigurationProperties());
        ContainerProperties properties = sample.getContainerProperties();
        CollectionUtils.mergePropertiesIntoMap(properties.getKafkaConsumerProperties(), settings);

        require(
                properties.getTopicPartitions() == null,
                "it assigns partitions itself, so each replica would get every record");
        require(properties.getTopicPattern() == null, "the lag of a topicPattern is not read; name the topics");
        require(StringUtils.hasText(sample.getGroupId()), "it needs a groupId");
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

    /** With Kafka's own defaults, where those of {@link KafkaQueue} differ. */
    private KafkaQueue<?, ?> newLagReader() {
        Map<String, Object> reader = new HashMap<>(settings);
        reader.put("group.id", sample.getGroupId());
        reader.put("key.deserializer", ByteArrayDeserializer.class);
        reader.put("value.deserializer", ByteArrayDeserializer.class);
        reader.putIfAbsent("auto.offset.reset", "latest");
        if (!"consumer".equalsIgnoreCase(String.valueOf(reader.get("group.protocol")))) {
            reader.putIfAbsent("partition.assignment.strategy", RangeAssignor.class.getName());
        }
        return new KafkaQueue<>(reader, endpoint.getTopics().toArray(String[]::new));
    }

    static int concurrencyOf(ListenerMethod.Attributes listener) {
        return listener.number("concurrency")
                .or(() -> Fields.find(
                        listener.bean("containerFactory", "kafkaListenerContainerFactory"),
                        "concurrency",
                        Integer.class))
                .orElse(1);
    }

    @Override
    public int concurrency() {
        return sample.getConcurrency();
    }

    @Override
    public PrefetchSetting prefetch() {
        boolean isBatchSize = sample.getContainerProperties().getMessageListener() instanceof BatchMessageListener;
        return new PrefetchSetting(
                POLL_RECORDS,
                number(POLL_RECORDS),
                isBatchSize || settings.containsKey(POLL_RECORDS),
                Optional.of(new BrokerTimeout(POLL_INTERVAL, Duration.ofMillis(number(POLL_INTERVAL)))));
    }

    private int number(String key) {
        return Integer.parseInt(
                String.valueOf(settings.getOrDefault(key, DEFAULTS.get(key))).strip());
    }

    @Override
    public SmartLifecycle newContainer(Deliveries deliveries, int pollRecords) {
        var container = (ConcurrentMessageListenerContainer<?, ?>) factory.createListenerContainer(endpoint);
        container.setConcurrency(deliveries.slots());
        ContainerProperties properties = container.getContainerProperties();
        properties.setStopImmediate(true);
        Map<String, Object> shared = new HashMap<>();
        CollectionUtils.mergePropertiesIntoMap(properties.getKafkaConsumerProperties(), shared);
        Properties own = new Properties();
        own.putAll(shared);
        own.setProperty(POLL_RECORDS, String.valueOf(pollRecords));
        properties.setKafkaConsumerProperties(own);
        properties.setAdviceChain(ObjectUtils.addObjectToArray(
                properties.getAdviceChain(), BrokerAdapter.counting(deliveries, "onMessage", 0), 0));
        container.setApplicationEventPublisher(event -> {
            if (event instanceof ConsumerStartedEvent) {
                deliveries.recovered();
            }
            context.publishEvent(event);
        });
        return container;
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
