package io.swell.kafka;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the next record of partitions, without joining a group. Markers of transactions and aborted records have offsets too, but
 * reach no consumer, and many consumers commit only past records. Not thread-safe.
 */
final class RecordProbe implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RecordProbe.class);
    private static final Duration POLL = Duration.ofMillis(20);

    /** A search that takes longer continues at the next reading. */
    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(2);

    /**
     * Where a search has got to.
     *
     * @param offset before which there is no record for the group
     * @param timestamp at which the record there arrived, in milliseconds since 1970; negative if it is not known
     */
    record Position(long offset, boolean isRecord, long timestamp) {

        Position(long offset, boolean isRecord) {
            this(offset, isRecord, ConsumerRecord.NO_TIMESTAMP);
        }
    }

    record Range(long from, long end) {}

    private final ConsumerSettings settings;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;

    RecordProbe(ConsumerSettings settings) {
        this.settings = settings;
    }

    /** How far each search got. If a search fails, its start is taken for a record. */
    Map<TopicPartition, Position> search(Map<TopicPartition, Range> ranges) {
        Map<TopicPartition, Position> found = new HashMap<>();
        try {
            if (!ranges.isEmpty()) {
                search(new HashMap<>(ranges), found);
            }
        } catch (KafkaException e) {
            LOG.debug("Cannot look for records; all offsets count as lag. group={}", settings.group(), e);
            ranges.forEach((partition, range) -> found.put(partition, new Position(range.from(), true)));
        }
        return found;
    }

    private void search(Map<TopicPartition, Range> open, Map<TopicPartition, Position> found) {
        if (consumer == null) {
            consumer =
                    new KafkaConsumer<>(settings.forProbe(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        KafkaConsumer<byte[], byte[]> reader = consumer;
        try {
            reader.assign(open.keySet());
            open.forEach((partition, range) -> reader.seek(partition, range.from()));
            long beganNanos = System.nanoTime();
            while (!open.isEmpty() && System.nanoTime() - beganNanos < LONGEST_SEARCH.toNanos()) {
                ConsumerRecords<byte[], byte[]> records = reader.poll(POLL);
                for (TopicPartition partition : List.copyOf(open.keySet())) {
                    var ofPartition = records.records(partition);
                    Position position = ofPartition.isEmpty()
                            ? new Position(reader.position(partition, LONGEST_SEARCH), false)
                            : new Position(ofPartition.getFirst().offset(), true, arrival(ofPartition.getFirst()));
                    found.put(partition, position);
                    if (position.isRecord()
                            || position.offset()
                                    >= requireNonNull(open.get(partition)).end()) {
                        open.remove(partition);
                        reader.pause(List.of(partition));
                    }
                }
            }
        } finally {
            reader.unsubscribe();
        }
    }

    /** A producer's timestamp may be far older: MirrorMaker and Kafka Streams keep that of the original. */
    private static long arrival(ConsumerRecord<?, ?> record) {
        return record.timestampType() == TimestampType.LOG_APPEND_TIME
                ? record.timestamp()
                : ConsumerRecord.NO_TIMESTAMP;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
            consumer = null;
        }
    }
}
