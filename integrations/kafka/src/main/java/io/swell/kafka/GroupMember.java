package io.swell.kafka;

import io.swell.shared.text.Failures;
import io.swell.shared.text.LoggedFailure;
import io.swell.worker.QueueListener;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Kafka consumer of the group, with the thread that polls it. It keeps polling while jobs run, so that a long job does not cost
 * its place in the group. Only a member can commit, so each commit also renews the lease under which records begin. After an
 * unexpected failure it leaves the group: its position may then be ahead of the records that it has passed on.
 */
final class GroupMember<K, V> implements ConsumerRebalanceListener {

    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);
    private static final Duration POLL = Duration.ofMillis(100);

    /** While a partition is paused, since a poll does not end when that needs records again. */
    private static final Duration SHORT_POLL = Duration.ofMillis(10);

    /** A crash repeats the records of about this time. */
    private static final long COMMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int RENEWALS_PER_LEASE = 4;

    private final ConsumerSettings settings;
    private final KafkaConsumer<K, V> consumer;
    private final FetchedRecords<K, V> records;
    private final QueueListener<ConsumerRecord<K, V>> listener;
    private final Duration lease;
    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    /**
     * With {@code group.protocol=consumer}, a revoked partition stays in the consumer's assignment until a later poll. Its position is
     * then beyond records that were dropped, and must not be committed. Older clients may even return its records.
     */
    private final Set<TopicPartition> owned = new HashSet<>();

    private long checkedNanos = System.nanoTime();
    private long renewedNanos = checkedNanos;
    private long joinByNanos;
    private boolean hasJoined;
    private boolean isClosing;
    private volatile @Nullable Throwable failure;

    /** @param failure of the member before this one; it counts until this one works */
    GroupMember(
            ConsumerSettings settings,
            FetchedRecords<K, V> records,
            QueueListener<ConsumerRecord<K, V>> listener,
            @Nullable Throwable failure) {
        this.settings = settings;
        this.records = records;
        this.listener = listener;
        this.failure = failure;
        this.lease = settings.lease();
        this.consumer = new KafkaConsumer<>(settings.forConsumer());
    }

    void start() {
        Thread thread = new Thread(this::run, "swell-kafka-consumer");
        thread.setDaemon(true);
        thread.start();
    }

    /** Why it gets no records, or null. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    boolean hasLeft() {
        return left.isDone();
    }

    void awaitLeft() {
        left.join();
    }

    private void run() {
        try (consumer) {
            consume();
        } catch (RuntimeException e) {
            LOG.warn("Cannot close a consumer. group={} cause={}", settings.group(), Failures.rootCause(e));
        } finally {
            try {
                onPartitionsLost(records.partitions());
            } finally {
                left.complete(null);
            }
        }
    }

    private void consume() {
        try {
            extendTimeToJoin();
            consumer.subscribe(settings.topics(), this);
            while (!records.isOver()) {
                fetch();
                long now = System.nanoTime();
                if (records.endBackoffs(now)) {
                    listener.jobsAvailable();
                }
                if (now - checkedNanos >= COMMIT_NANOS || !records.hasLease(now)) {
                    checkedNanos = now;
                    notePositions();
                    commit();
                    checkMembership(now);
                }
            }
            commit(); // closing does not commit during a rebalance
        } catch (WakeupException _) {
            // from onPartitionsRevoked
        } catch (Throwable e) { // also an Error of a deserializer
            failure = e;
            LOG.warn("The consumer failed; a new one follows. group={}", settings.group(), LoggedFailure.of(e));
        } finally {
            isClosing = true;
        }
    }

    private void fetch() throws InterruptedException {
        boolean pausesAny = pauseFullPartitions();
        try {
            ConsumerRecords<K, V> fetched = consumer.poll(pausesAny ? SHORT_POLL : POLL);
            for (TopicPartition partition : fetched.partitions()) {
                if (owned.contains(partition) && records.add(partition, fetched.records(partition))) {
                    listener.jobsAvailable();
                }
            }
        } catch (RecordDeserializationException e) {
            if (owned.contains(e.topicPartition())
                    && records.unreadable(e.topicPartition(), e.offset(), e, System.nanoTime())) {
                consumer.seek(e.topicPartition(), e.offset() + 1);
            }
        }
    }

    /**
     * A fetch without a paused partition may wait {@code fetch.max.wait.ms} for the others, and holds up the next fetch from that
     * broker. So quick jobs get a moment to make room before the first partition is paused.
     */
    private boolean pauseFullPartitions() throws InterruptedException {
        Set<TopicPartition> paused = consumer.paused();
        Set<TopicPartition> full = records.full();
        boolean areAllFull = full.size() == consumer.assignment().size();
        if (!full.isEmpty() && (areAllFull || paused.isEmpty())) {
            records.awaitRoom(full.size(), (areAllFull ? POLL : SHORT_POLL).toMillis());
            full = records.full();
        }
        if (!full.equals(paused)) {
            consumer.resume(paused);
            consumer.pause(full);
        }
        return !full.isEmpty();
    }

    private void notePositions() {
        List<TopicPartition> assigned =
                consumer.assignment().stream().filter(owned::contains).toList();
        for (TopicPartition partition : assigned) {
            try {
                records.fetchedUpTo(partition, consumer.position(partition, Duration.ZERO));
            } catch (TimeoutException _) {
                // not known yet
            }
        }
    }

    /** Commits the offsets that have changed, or any one if the lease is due. */
    private void commit() {
        long now = System.nanoTime();
        boolean hadLease = records.hasLease(now);
        Map<TopicPartition, OffsetAndMetadata> offsets = records.offsets(now);
        try {
            Map<TopicPartition, OffsetAndMetadata> changed = changed(offsets);
            if (changed.isEmpty() && (!hadLease || now - renewedNanos >= lease.toNanos() / RENEWALS_PER_LEASE)) {
                offsets.keySet().stream().limit(1).forEach(any -> changed.put(any, committed.get(any)));
            }
            if (changed.isEmpty()) {
                return;
            }
            consumer.commitSync(changed, lease);
            committed.putAll(changed);
            renewedNanos = now;
            extendTimeToJoin();
            records.leaseUntil(now + lease.toNanos());
            if (!isClosing) {
                failure = null;
                listener.jobsAvailable();
            }
        } catch (RebalanceInProgressException _) {
            // the next commit includes these offsets
        } catch (CommitFailedException _) {
            records.endLease(); // the next poll reports the partitions as lost
        } catch (RetriableException _) {
            extendTimeToJoin();
            if (failure == null) {
                failure = new KafkaException("the broker does not confirm commits of group " + settings.group());
            }
        }
    }

    /** The note on a stuck record stays until the record is done, also if it is from the partition's last owner. */
    private Map<TopicPartition, OffsetAndMetadata> changed(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Set<TopicPartition> unknown = new HashSet<>(offsets.keySet());
        unknown.removeAll(committed.keySet());
        if (!unknown.isEmpty()) {
            committed.putAll(consumer.committed(unknown, lease)); // null where there is none
        }
        Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>(offsets);
        changed.entrySet().removeIf(entry -> {
            OffsetAndMetadata now = entry.getValue();
            OffsetAndMetadata before = committed.get(entry.getKey());
            return before != null
                    && before.offset() == now.offset()
                    && (now.metadata().isEmpty() || now.metadata().equals(before.metadata()));
        });
        return changed;
    }

    /**
     * A consumer that does not get into its group only logs that, so it is replaced after the longest time that a rebalance can take.
     * One that waits for a broker to confirm its commits stays, with the offsets of its finished records.
     */
    private void checkMembership(long nowNanos) {
        if (hasJoined && consumer.assignment().isEmpty()) {
            extendTimeToJoin();
            failure = null;
        } else if (nowNanos - joinByNanos > 0) {
            throw new KafkaException("no place in group " + settings.group() + " within max.poll.interval.ms");
        }
    }

    private void extendTimeToJoin() {
        joinByNanos = System.nanoTime() + settings.longestJoin().toNanos();
    }

    /** The rebalance waits for running jobs, or the next owner would run them again. They are interrupted before the group gives up. */
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        Duration limit = settings.rebalanceWait();
        try {
            records.finish(partitions, limit.toNanos());
            commit();
            if (drop(partitions)) {
                Thread.sleep(Math.min(1_000, limit.dividedBy(20).toMillis())); // for the interrupted jobs to end
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        hasJoined = false;
        if (!isClosing && records.isOver()) {
            throw new WakeupException(); // ends the poll before it joins again, since leaving would be a second
            // rebalance
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        records.endLease();
        hasJoined = false;
        drop(partitions);
    }

    /** Returns whether any job still ran. */
    private boolean drop(Collection<TopicPartition> partitions) {
        partitions.forEach(owned::remove);
        partitions.forEach(committed::remove);
        List<ConsumerRecord<K, V>> running = records.drop(partitions);
        running.forEach(listener::leaseLost);
        return !running.isEmpty();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        hasJoined = true;
        owned.addAll(partitions);
    }
}
