package io.swell.kafka;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Records that are fetched and not done, by partition. Only the first of a partition can run. Thread-safe. */
final class FetchedRecords<K, V> {

    private final class Partition {
        final Queue<ConsumerRecord<K, V>> records = new ArrayDeque<>();
        OptionalLong repeatNanos = OptionalLong.empty();
        boolean isRunning;
        boolean isRevoked;

        boolean isReady(long nowNanos) {
            return !isRunning && !isRevoked && nowNanos - repeatNanos.orElse(nowNanos) >= 0;
        }
    }

    /** Those with records. One whose job has ended moves to the end, so that all get their turn. */
    private final Map<TopicPartition, Partition> partitions = new LinkedHashMap<>();

    private boolean isClosed;
    private boolean takesNoMore;

    synchronized void add(ConsumerRecord<K, V> record) {
        partitions
                .computeIfAbsent(partitionOf(record), first -> new Partition())
                .records
                .add(record);
    }

    synchronized List<ConsumerRecord<K, V>> take(int most, long nowNanos) {
        List<ConsumerRecord<K, V>> taken = new ArrayList<>();
        for (Partition partition : partitions.values()) {
            if (taken.size() < most && partition.isReady(nowNanos)) {
                partition.isRunning = true;
                taken.add(partition.records.element());
            }
        }
        return taken;
    }

    void done(ConsumerRecord<K, V> record) {
        end(record, partition -> partition.records.remove());
    }

    void repeat(ConsumerRecord<K, V> record, long atNanos) {
        end(record, partition -> partition.repeatNanos = OptionalLong.of(atNanos));
    }

    private synchronized void end(ConsumerRecord<K, V> record, Consumer<Partition> outcome) {
        TopicPartition id = partitionOf(record);
        Partition partition = partitions.get(id);
        if (partition == null || !record.equals(partition.records.peek())) {
            return; // the partition was lost while the job ran
        }
        outcome.accept(partition);
        partition.isRunning = false;
        partitions.remove(id);
        if (!partition.records.isEmpty()) {
            partitions.put(id, partition);
        }
        notifyAll();
    }

    /** For each partition with records, the offset of the first one. */
    synchronized Map<TopicPartition, Long> firstOffsets() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        partitions.forEach(
                (id, partition) -> offsets.put(id, partition.records.element().offset()));
        return offsets;
    }

    /** Begins no more jobs of these partitions, and waits until the running ones have ended or it is closed. */
    synchronized void finish(Collection<TopicPartition> revoked) throws InterruptedException {
        List<Partition> affected =
                revoked.stream().map(partitions::get).filter(Objects::nonNull).toList();
        affected.forEach(partition -> partition.isRevoked = true);
        while (!isClosed && affected.stream().anyMatch(partition -> partition.isRunning)) {
            wait();
        }
    }

    synchronized void drop(Collection<TopicPartition> lost) {
        lost.forEach(partitions::remove);
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    synchronized void takeNoMore() {
        takesNoMore = true;
    }

    /** Whether the consumer is no longer needed. */
    synchronized boolean isOver() {
        return isClosed || (takesNoMore && partitions.values().stream().noneMatch(partition -> partition.isRunning));
    }

    private static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
