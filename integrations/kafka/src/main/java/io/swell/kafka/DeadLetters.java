package io.swell.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.text.ShortText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies records that have used all their attempts to a dead-letter topic. It fetches each once more, since the member keeps only what
 * was deserialized.
 */
final class DeadLetters implements FetchedRecords.DeadLetterSink {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int LONGEST_CAUSE = 1_000;

    /** The producer's whole buffer, so that the topic's limit decides. */
    private static final int LARGEST_REQUEST_BYTES = 32 << 20;

    private final ConsumerSettings settings;
    private final String topic;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(work -> {
        Thread copier = new Thread(work, "swell-kafka-dead-letters");
        copier.setDaemon(true);
        return copier;
    });

    // Created for the first record, and used by that thread only.
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private @Nullable KafkaProducer<byte[], byte[]> producer;

    DeadLetters(ConsumerSettings settings, String topic) {
        this.settings = settings;
        this.topic = topic;
    }

    @Override
    public CompletionStage<?> keep(TopicPartition partition, long offset, String cause) {
        CompletableFuture<Void> kept = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                copy(partition, offset, cause);
                kept.complete(null);
            } catch (Throwable e) { // the partition waits for the outcome
                kept.completeExceptionally(e);
            }
        });
        return kept;
    }

    private void copy(TopicPartition partition, long offset, String cause) throws Exception {
        String origin = partition + "@" + offset;
        ConsumerRecord<byte[], byte[]> record = fetch(partition, offset);
        if (record == null) {
            LOG.warn("A record is given up, and Kafka has deleted it. record={} cause={}", origin, cause);
            return;
        }
        var dead = new ProducerRecord<>(
                topic,
                null,
                record.key(),
                record.value(),
                List.of(record.headers().toArray()));
        dead.headers()
                .add("swell-origin", origin.getBytes(UTF_8))
                .add("swell-error", ShortText.of(cause, LONGEST_CAUSE).getBytes(UTF_8));
        producer().send(dead).get();
        LOG.warn(
                "A record is given up. Remove the cause, then run it again from the dead letter topic. record={} deadLetterTopic={} cause={}",
                origin,
                topic,
                cause);
    }

    /** Null if retention or compaction has removed it. */
    private @Nullable ConsumerRecord<byte[], byte[]> fetch(TopicPartition partition, long offset) {
        KafkaConsumer<byte[], byte[]> reader = consumer();
        reader.assign(List.of(partition));
        reader.seek(partition, offset);
        long endNanos = System.nanoTime() + Duration.ofMillis(TIMEOUT_MILLIS).toNanos();
        while (System.nanoTime() - endNanos < 0) {
            try {
                List<ConsumerRecord<byte[], byte[]>> first =
                        reader.poll(Duration.ofMillis(100)).records(partition);
                if (!first.isEmpty()) {
                    return first.getFirst().offset() == offset ? first.getFirst() : null;
                }
            } catch (OffsetOutOfRangeException _) {
                return null;
            }
        }
        throw new TimeoutException("no answer from the leader of " + partition);
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            Map<String, Object> config = settings.forConnection();
            config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
            config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1);
            config.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 1); // a broker always sends the first batch
            config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 0);
            consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        return consumer;
    }

    private KafkaProducer<byte[], byte[]> producer() {
        if (producer == null) {
            Map<String, Object> config = settings.forConnection();
            config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
            config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MILLIS);
            config.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
            config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
            config.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LARGEST_REQUEST_BYTES);
            producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        }
        return producer;
    }

    void close() {
        thread.execute(() -> {
            if (producer != null) {
                producer.close();
            }
            if (consumer != null) {
                consumer.close();
            }
        });
        thread.shutdown();
    }
}
