package io.swell.kafka;

import io.swell.shared.input.LoggedFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of a consumer. It keeps polling while jobs run, so that a long job does not cost its place in the group. */
final class GroupMember<K, V> implements ConsumerRebalanceListener {

    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final KafkaConsumer<K, V> consumer;
    private final FetchedRecords<K, V> records;
    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private boolean isClosing;

    private GroupMember(KafkaConsumer<K, V> consumer, FetchedRecords<K, V> records) {
        this.consumer = consumer;
        this.records = records;
    }

    static <K, V> GroupMember<K, V> start(
            KafkaConsumer<K, V> consumer, List<String> topics, FetchedRecords<K, V> records) {
        GroupMember<K, V> member = new GroupMember<>(consumer, records);
        consumer.subscribe(topics, member);
        Thread thread = new Thread(member::run, "swell-kafka-consumer");
        thread.setDaemon(true);
        thread.start();
        return member;
    }

    private void run() {
        boolean hasWarned = false;
        try (consumer) {
            while (!records.isOver()) {
                try {
                    fetch();
                    commit(consumer.assignment());
                    hasWarned = false;
                } catch (WakeupException e) {
                    break; // from onPartitionsRevoked
                } catch (RuntimeException e) {
                    if (!hasWarned) {
                        LOG.warn("Cannot fetch records or commit offsets; trying again.", LoggedFailure.of(e));
                    }
                    hasWarned = true;
                    LockSupport.parkNanos(AFTER_FAILURE.toNanos());
                }
            }
            isClosing = true;
        } finally {
            left.complete(null);
        }
    }

    /** A partition is paused while it has records, which limits them to {@code max.poll.records} each. */
    private void fetch() {
        consumer.resume(consumer.paused());
        consumer.pause(records.firstOffsets().keySet());
        consumer.poll(POLL).forEach(records::add);
    }

    /** Without unfinished records the position is committed: it is also past the markers of transactions, which would stay as lag. */
    private void commit(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> unfinished = records.firstOffsets();
        Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Optional.ofNullable(unfinished.get(partition))
                    .or(() -> position(partition))
                    .map(OffsetAndMetadata::new)
                    .filter(offset -> !offset.equals(committed.get(partition)))
                    .ifPresent(offset -> changed.put(partition, offset));
        }
        if (!changed.isEmpty()) {
            consumer.commitSync(changed, COMMIT_TIMEOUT);
            committed.putAll(changed);
        }
    }

    private Optional<Long> position(TopicPartition partition) {
        try {
            return Optional.of(consumer.position(partition, Duration.ZERO));
        } catch (TimeoutException e) {
            return Optional.empty(); // nothing has been fetched yet
        }
    }

    /** The rebalance waits for running jobs, or the next owner would run them again. */
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        try {
            records.finish(partitions);
            commit(partitions);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (KafkaException e) {
            LOG.warn("Cannot commit offsets before a rebalance; some records will run again.", LoggedFailure.of(e));
        }
        if (!isClosing && records.isOver()) {
            // Ends the poll before it joins again: leaving after that would be a second rebalance. The records are
            // kept, since closing
            // may commit once more.
            throw new WakeupException();
        }
        onPartitionsLost(partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        records.drop(partitions);
        partitions.forEach(committed::remove);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    void leave() {
        records.close();
        left.join();
    }
}
