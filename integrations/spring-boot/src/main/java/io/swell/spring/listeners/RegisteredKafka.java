package io.swell.spring.listeners;

import io.swell.spring.listeners.BrokerAdapter.Registered;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * The container that stands for a scaled {@code @KafkaListener} in Spring's registry. It has the plain container's settings, and its
 * children are the consumers of all replicas in this JVM.
 */
final class RegisteredKafka<K, V> extends ConcurrentMessageListenerContainer<K, V> implements Registered {

    private final ReplicaContainers containers;
    private final Set<TopicPartition> pausedPartitions = ConcurrentHashMap.newKeySet();

    @SuppressWarnings("unchecked")
    RegisteredKafka(ConcurrentMessageListenerContainer<K, V> plain, ReplicaContainers containers) {
        super(SpringField.KAFKA_CONSUMER_FACTORY.get(plain, ConsumerFactory.class), plain.getContainerProperties());
        this.containers = containers;
        SpringField.copyAll(ConcurrentMessageListenerContainer.class, plain, this);
    }

    Map<String, Object> consumerSettings() {
        return consumerFactory.getConfigurationProperties();
    }

    @SuppressWarnings("unchecked")
    private Stream<ConcurrentMessageListenerContainer<K, V>> replicas() {
        return containers.stream(Object.class).map(each -> (ConcurrentMessageListenerContainer<K, V>) each);
    }

    @Override
    protected void doStart() {
        setRunning(true);
        containers.start();
    }

    @Override
    protected void doStop(Runnable callback, boolean isNormal) {
        setRunning(false);
        setStoppedNormally(isNormal);
        var _ = containers.stop().thenRun(callback);
    }

    @Override
    public synchronized void pause() {
        super.pause();
        replicas().forEach(MessageListenerContainer::pause);
    }

    @Override
    public synchronized void resume() {
        super.resume();
        replicas().forEach(MessageListenerContainer::resume);
    }

    @Override
    public synchronized void pausePartition(TopicPartition partition) {
        pausedPartitions.add(partition);
        replicas().forEach(replica -> replica.pausePartition(partition));
    }

    @Override
    public synchronized void resumePartition(TopicPartition partition) {
        pausedPartitions.remove(partition);
        replicas().forEach(replica -> replica.resumePartition(partition));
    }

    /** A container pauses only partitions that it has, so this must be repeated after a rebalance. */
    synchronized void applyPauses(MessageListenerContainer replica) {
        if (isPauseRequested() && !replica.isPauseRequested()) {
            replica.pause();
        }
        pausedPartitions.forEach(replica::pausePartition);
    }

    @Override
    public boolean isContainerPaused() {
        return isPauseRequested() && replicas().allMatch(MessageListenerContainer::isContainerPaused);
    }

    @Override
    public boolean isPartitionPauseRequested(TopicPartition partition) {
        return pausedPartitions.contains(partition);
    }

    @Override
    public boolean isPartitionPaused(TopicPartition partition) {
        return replicas().anyMatch(replica -> replica.isPartitionPaused(partition));
    }

    @Override
    public List<KafkaMessageListenerContainer<K, V>> getContainers() {
        return replicas().flatMap(replica -> replica.getContainers().stream()).toList();
    }

    @Override
    public MessageListenerContainer getContainerFor(String topic, int partition) {
        return replicas()
                .filter(replica -> replica.getAssignedPartitions().contains(new TopicPartition(topic, partition)))
                .map(replica -> replica.getContainerFor(topic, partition))
                .findAny()
                .orElse(this);
    }

    @Override
    public Collection<TopicPartition> getAssignedPartitions() {
        return replicas()
                .flatMap(replica -> replica.getAssignedPartitions().stream())
                .toList();
    }

    @Override
    public Map<String, Collection<TopicPartition>> getAssignmentsByClientId() {
        Map<String, Collection<TopicPartition>> all = new HashMap<>();
        replicas().forEach(replica -> all.putAll(replica.getAssignmentsByClientId()));
        return all;
    }

    @Override
    public Map<String, Map<MetricName, ? extends Metric>> metrics() {
        Map<String, Map<MetricName, ? extends Metric>> all = new HashMap<>();
        replicas().forEach(replica -> all.putAll(replica.metrics()));
        return all;
    }

    @Override
    public boolean isChildRunning() {
        return replicas().anyMatch(MessageListenerContainer::isChildRunning);
    }

    @Override
    public boolean isInExpectedState() {
        return super.isInExpectedState() && replicas().allMatch(MessageListenerContainer::isInExpectedState);
    }

    @Override
    public void enforceRebalance() {
        getContainers().stream().findFirst().ifPresent(MessageListenerContainer::enforceRebalance);
    }
}
