package io.swell.kafka;

import io.swell.worker.Backlog;
import io.swell.worker.Backoff;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One consumer in a group of Kafka. Records of a partition run one at a time and in order, and an offset is committed when its
 * record is done. A record that fails or cannot be deserialized is tried again, and holds up its partition until it succeeds or
 * goes to a {@linkplain #withDeadLetters dead-letter topic}.
 *
 * @param <K> class of the keys
 * @param <V> class of the values
 */
public final class KafkaQueue<K, V> implements JobQueue<ConsumerRecord<K, V>> {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaQueue.class);

    /** For records, and for consumers that fail. */
    private static final Backoff USUAL_BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private record GivingUp(String topic, int attempts) {}

    private final ConsumerSettings settings;
    private final Backoff backoff;
    private final @Nullable GivingUp givingUp;
    private final @Nullable DeadLetters deadLetters;
    private final FetchedRecords<K, V> records;
    private final BacklogReader reader;

    private QueueListener<ConsumerRecord<K, V>> listener = QueueListener.none();
    private @Nullable GroupMember<K, V> member;
    private int failedMembers;
    private long memberBegunNanos;
    private boolean isClosed;

    /**
     * Opens no connection yet, and does not change the map.
     *
     * @param consumerConfig with servers, group and deserializers. {@code enable.auto.commit} is turned off and {@code
     *     group.instance.id} left out. Unless they are set, {@code auto.offset.reset} is {@code earliest} and the assignor is
     *     {@link LagAssignor}
     */
    public KafkaQueue(Map<String, ?> consumerConfig, String... topics) {
        this(new ConsumerSettings(consumerConfig, List.of(topics)), USUAL_BACKOFF, null);
    }

    private KafkaQueue(ConsumerSettings settings, Backoff backoff, @Nullable GivingUp givingUp) {
        this.settings = settings;
        this.backoff = backoff;
        this.givingUp = givingUp;
        this.deadLetters = givingUp == null ? null : new DeadLetters(settings, givingUp.topic());
        this.records = new FetchedRecords<>(
                settings, new FetchedRecords.Retries(backoff, givingUp == null ? 0 : givingUp.attempts(), deadLetters));
        this.reader = new BacklogReader(settings, givingUp == null ? null : settings.forDeadLetters(givingUp.topic()));
    }

    /** A new queue that waits so long before a record runs again. By default that is 1 s, doubling up to a minute. */
    public KafkaQueue<K, V> withBackoff(Backoff between) {
        return new KafkaQueue<>(settings, between, givingUp);
    }

    /**
     * A new queue that gives a record up after so many attempts in one replica. It copies the record's bytes and headers to a
     * topic, adds the headers {@code swell-origin} and {@code swell-error}, and goes on with the partition.
     *
     * @param topic must exist; its records count as dead until {@link #deadRecords} has run them
     */
    public KafkaQueue<K, V> withDeadLetters(String topic, int attempts) {
        if (attempts < 1 || settings.topics().contains(topic)) {
            throw new IllegalArgumentException("dead letters need at least one attempt and a topic that the queue does"
                    + " not read, was: " + attempts + " attempts, topic " + topic);
        }
        return new KafkaQueue<>(settings, backoff, new GivingUp(topic, attempts));
    }

    /** A queue of the records in the dead-letter topic, for a worker that runs them again. Its group is {@code GROUP.dead}. */
    public KafkaQueue<K, V> deadRecords() {
        if (givingUp == null) {
            throw new IllegalStateException("this queue has no dead-letter topic; call withDeadLetters first");
        }
        return new KafkaQueue<>(settings.forDeadLetters(givingUp.topic()), backoff, null);
    }

    /** Joins the group. */
    @Override
    public synchronized void start(QueueListener<ConsumerRecord<K, V>> replica) {
        listener = replica;
        if (settings.hadInstanceId()) {
            LOG.warn(
                    "group.instance.id is not used: replicas come and go, and those with one id would fence each other. group={}",
                    settings.group());
        }
        join(null);
    }

    @Override
    public Backlog backlog() throws ExecutionException, InterruptedException {
        return reader.read();
    }

    @Override
    public List<ConsumerRecord<K, V>> take(int most) {
        requireMember();
        List<ConsumerRecord<K, V>> taken = new ArrayList<>();
        ConsumerRecord<K, V> record;
        while (taken.size() < most && (record = records.take(System.nanoTime())) != null) {
            taken.add(record);
        }
        return taken;
    }

    /** Replaces a consumer that has failed. Each new one is a rebalance of the whole group, hence the back-off. */
    private synchronized void requireMember() {
        if (records.isOver()) {
            return;
        }
        Throwable failure = member == null ? null : member.failure();
        if (member == null) {
            join(null);
        } else if (member.hasLeft()) {
            Duration age = Duration.ofNanos(System.nanoTime() - memberBegunNanos);
            if (age.compareTo(USUAL_BACKOFF.after(failedMembers + 1L)) >= 0) {
                failedMembers = age.compareTo(USUAL_BACKOFF.longest().multipliedBy(2)) > 0 ? 0 : failedMembers + 1;
                join(failure);
            }
        }
        if (failure != null) {
            throw new KafkaException("the consumer of group " + settings.group() + " gets no records", failure);
        }
    }

    private void join(@Nullable Throwable lastFailure) {
        memberBegunNanos = System.nanoTime();
        GroupMember<K, V> next = new GroupMember<>(settings, records, listener, lastFailure);
        next.start();
        member = next;
    }

    @Override
    public Optional<ConsumerRecord<K, V>> next(ConsumerRecord<K, V> done) {
        return Optional.ofNullable(records.take(System.nanoTime()));
    }

    @Override
    public String nameOf(ConsumerRecord<K, V> job) {
        return job.topic() + "-" + job.partition() + "@" + job.offset();
    }

    @Override
    public Optional<Instant> dueSince(ConsumerRecord<K, V> job) {
        return job.timestamp() <= 0 || records.hasFailed(job)
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(job.timestamp()));
    }

    /** Leaves the group as soon as the running records are done. */
    @Override
    public void finish() {
        records.takeNoMore();
    }

    /** The consumer's thread renews. This finds a record whose partition was lost before its job had begun. */
    @Override
    public List<ConsumerRecord<K, V>> renewLeases(List<ConsumerRecord<K, V>> running) {
        return running.stream().filter(record -> !records.isRunning(record)).toList();
    }

    @Override
    public void done(ConsumerRecord<K, V> job) {
        records.done(job);
    }

    @Override
    public void failed(ConsumerRecord<K, V> job, Throwable cause) {
        records.failed(job, cause, System.nanoTime());
    }

    @Override
    public void release(ConsumerRecord<K, V> job) {
        records.release(job);
    }

    /** Commits what is done and leaves the group. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        records.close();
        if (member != null) {
            member.awaitLeft();
        }
        if (deadLetters != null) {
            deadLetters.close();
        }
        reader.close();
    }
}
