package io.swell.kafka;

import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One consumer in a group of Kafka. Records of a partition run one at a time and in order, and an offset is committed when its
 * record is done. A record that fails is tried again every second and holds up its partition.
 *
 * @param <K> class of the keys
 * @param <V> class of the values
 */
public final class KafkaQueue<K, V> implements JobQueue<ConsumerRecord<K, V>> {

    private final Map<String, Object> config;
    private final List<String> topics;
    private final GroupLag lag;
    private final FetchedRecords<K, V> records = new FetchedRecords<>();
    private @Nullable GroupMember<K, V> member;
    private boolean isClosed;

    /**
     * Opens no connection yet, and joins the group only when jobs are taken.
     *
     * @param consumerConfig with servers, group and deserializers. {@code enable.auto.commit} is turned off, and {@code
     *     auto.offset.reset} is {@code earliest} unless it is set
     */
    public KafkaQueue(Map<String, ?> consumerConfig, String... topics) {
        this.config = new HashMap<>(consumerConfig);
        this.topics = List.of(topics);
        if (!(config.get(ConsumerConfig.GROUP_ID_CONFIG) instanceof String group)
                || group.isBlank()
                || topics.length == 0) {
            throw new IllegalArgumentException("a Kafka queue needs a group.id and a topic");
        }
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.putIfAbsent(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        ConsumerConfig.configDef().parse(config); // so that a wrong setting fails the start, where the status shows it
        this.lag = new GroupLag(config, group, this.topics);
    }

    @Override
    public Backlog backlog() throws ExecutionException, InterruptedException {
        return lag.read();
    }

    @Override
    public synchronized List<ConsumerRecord<K, V>> take(int most) {
        if (member == null && !isClosed) {
            member = GroupMember.start(new KafkaConsumer<>(config), topics, records);
        }
        return records.take(most, System.nanoTime());
    }

    /** Leaves the group as soon as the running records are done. */
    @Override
    public void finish() {
        records.takeNoMore();
    }

    @Override
    public void done(ConsumerRecord<K, V> job) {
        records.done(job);
    }

    @Override
    public void failed(ConsumerRecord<K, V> job, Throwable cause) {
        records.repeat(job, System.nanoTime() + TimeUnit.SECONDS.toNanos(1));
    }

    @Override
    public void release(ConsumerRecord<K, V> job) {
        records.repeat(job, System.nanoTime());
    }

    /** Commits what is done and leaves the group. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (member != null) {
            member.leave();
        }
        lag.close();
    }
}
