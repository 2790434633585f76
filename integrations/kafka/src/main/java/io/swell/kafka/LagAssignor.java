package io.swell.kafka;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import io.swell.shared.text.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deals out the partitions of all topics in turn, those with the most lag first, so that a replica that was started for a backlog
 * gets a part of it. It is the default of a {@link KafkaQueue}, and public only because Kafka creates it.
 */
public final class LagAssignor implements ConsumerPartitionAssignor, Configurable {

    private static final Logger LOG = LoggerFactory.getLogger(LagAssignor.class);

    private Map<String, ?> consumerConfig = Map.of();

    /** Called by Kafka. */
    public LagAssignor() {}

    @Override
    public void configure(Map<String, ?> config) {
        consumerConfig = config;
    }

    @Override
    public String name() {
        return "swell-lag";
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
        Map<String, List<String>> members = new TreeMap<>();
        group.groupSubscription().forEach((member, subscription) -> members.put(member, subscription.topics()));
        List<String> topics =
                members.values().stream().flatMap(List::stream).distinct().toList();
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic -> cluster.partitionsForTopic(topic).stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        Map<String, Assignment> assignments = new HashMap<>();
        deal(partitions, members.size() > 1 ? lags(topics) : Map.of(), members)
                .forEach((member, share) -> assignments.put(member, new Assignment(share)));
        return new GroupAssignment(assignments);
    }

    private Map<TopicPartition, Long> lags(List<String> topics) {
        ConsumerSettings settings = new ConsumerSettings(consumerConfig, topics);
        Admin admin = settings.newAdmin();
        try {
            return new GroupLag(settings, admin).byPartition();
        } catch (ExecutionException | KafkaException e) {
            LOG.warn(
                    "Cannot read the lag; partitions are assigned without it. Check the consumer's access to the broker. cause={}",
                    Failures.rootCause(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            admin.close(Duration.ZERO);
        }
        return Map.of();
    }

    /** Gives each partition to the member of its topic that has the fewest so far. */
    static Map<String, List<TopicPartition>> deal(
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> lags,
            Map<String, List<String>> topicsOfMembers) {
        Map<String, List<TopicPartition>> shares = new TreeMap<>();
        topicsOfMembers.keySet().forEach(member -> shares.put(member, new ArrayList<>()));
        Comparator<TopicPartition> mostLagFirst = comparingLong(partition -> -lags.getOrDefault(partition, 0L));
        partitions.stream()
                .sorted(mostLagFirst.thenComparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .forEachOrdered(partition -> shares.entrySet().stream()
                        .filter(share -> topicsOfMembers
                                .getOrDefault(share.getKey(), List.of())
                                .contains(partition.topic()))
                        .map(Map.Entry::getValue)
                        .min(comparingInt(List::size))
                        .ifPresent(share -> share.add(partition)));
        return shares;
    }
}
