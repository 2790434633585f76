package io.swell.kafka;

import io.swell.worker.Backlog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the lag of a consumer group without joining it. */
final class GroupLag {

    /** Each change is a rebalance. This leaves a minute between two, even if one takes half a minute. */
    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(90);

    private static final int TIMEOUT_MILLIS = 5_000;

    private final Map<String, Object> config;
    private final String group;
    private final List<String> topics;
    private final Map<TopicPartition, Long> lastEnds = new HashMap<>();
    private @Nullable Admin admin;

    GroupLag(Map<String, Object> consumerConfig, String group, List<String> topics) {
        this.config = new HashMap<>(consumerConfig);
        this.group = group;
        this.topics = topics;
        config.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
        config.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
    }

    synchronized Backlog read() throws ExecutionException, InterruptedException {
        if (admin == null) {
            admin = Admin.create(config);
        }
        List<TopicPartition> partitions = admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition())))
                .toList();
        var committed = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
        var starts = admin.listOffsets(each(partitions, OffsetSpec.earliest()));
        var ends = admin.listOffsets(each(partitions, OffsetSpec.latest()));
        long lag = 0;
        int lagging = 0;
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata commit = committed.get(partition);
            long next =
                    Math.max(starts.partitionResult(partition).get().offset(), commit == null ? 0 : commit.offset());
            long end = ends.partitionResult(partition).get().offset();
            lag += Math.max(0, end - next);
            // A partition that got records since the last reading had lag meanwhile, even if its consumer keeps up.
            if (end > next || end > lastEnds.getOrDefault(partition, end)) {
                lagging++;
            }
            lastEnds.put(partition, end);
        }
        return Backlog.of(lag).usefulReplicas(lagging).minTimeBetweenChanges(BETWEEN_CHANGES);
    }

    private static Map<TopicPartition, OffsetSpec> each(List<TopicPartition> partitions, OffsetSpec spec) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec));
    }

    synchronized void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
