package io.swell.kafka;

import io.swell.shared.text.Failures;
import io.swell.worker.Backoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The records that one consumer has fetched and not finished, by partition. Only the first of each can run. Thread-safe. */
final class FetchedRecords<K, V> {

    /** One failure may be chance. */
    private static final int STUCK_AFTER_ATTEMPTS = 2;

    private static final long NO_OFFSET = -1;

    /** What becomes of a record that fails: it runs again after the back-off, or goes to the sink after its last attempt. */
    record Retries(Backoff backoff, int attempts, @Nullable DeadLetterSink sink) {}

    interface DeadLetterSink {
        /** Keeps a record that is given up. Must not block. */
        CompletionStage<?> keep(TopicPartition partition, long offset, String cause);
    }

    private enum State {
        /** Has no record. */
        EMPTY,
        /** Is in {@code ready}. */
        READY,
        RUNNING,
        BACKING_OFF,
        /** Its first record is being written to the dead-letter topic. */
        GIVING_UP
    }

    private final class Partition {
        final TopicPartition id;
        final Queue<ConsumerRecord<K, V>> records = new ArrayDeque<>();
        long bytes;
        State state = State.EMPTY;

        /** When it began to run, or when its back-off ends. */
        long stateNanos;

        boolean isRevoked;

        /** To commit while it has no records. */
        long nextOffset = NO_OFFSET;

        /** Whether a record that cannot be read follows the fetched ones. */
        boolean endsUnreadable;

        long failedOffset = NO_OFFSET;
        int attempts;
        String cause = "";
        long deadOffset = NO_OFFSET;

        Partition(TopicPartition id) {
            this.id = id;
        }

        boolean isFull() {
            return records.isEmpty()
                    ? state != State.EMPTY
                    : endsUnreadable || records.size() >= mostRecords || bytes >= mostBytes;
        }

        boolean isBusy() {
            return state == State.RUNNING || state == State.GIVING_UP;
        }

        void goOn() {
            state = records.isEmpty() ? State.EMPTY : State.READY;
            if (state == State.READY && !isRevoked) {
                ready.add(this);
            }
        }

        void removeFirst() {
            ConsumerRecord<K, V> first = records.remove();
            bytes -= size(first);
            nextOffset = first.offset() + 1;
            attempts = 0;
        }

        void backOff(long untilNanos) {
            state = State.BACKING_OFF;
            stateNanos = untilNanos;
        }
    }

    private final Retries retries;
    private final int mostRecords;
    private final long mostBytes;
    private final long longestRunNanos;
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();

    /** A partition whose job has ended goes to the end, so that all get their turn. */
    private final Queue<Partition> ready = new ArrayDeque<>();

    private boolean hasLease;
    private long leaseEndNanos;
    private boolean isClosed;
    private boolean takesNoMore;

    FetchedRecords(ConsumerSettings settings, Retries retries) {
        this.retries = retries;
        this.mostRecords = settings.maxPollRecords();
        this.mostBytes = settings.maxPartitionFetchBytes();
        this.longestRunNanos = settings.maxPollInterval().toNanos();
    }

    /** Returns whether the partition had no record to run before. */
    synchronized boolean add(TopicPartition id, List<ConsumerRecord<K, V>> fetched) {
        Partition partition = partitions.computeIfAbsent(id, Partition::new);
        for (ConsumerRecord<K, V> record : fetched) {
            partition.records.add(record);
            partition.bytes += size(record);
        }
        partition.endsUnreadable = false;
        boolean wasEmpty = partition.state == State.EMPTY;
        if (wasEmpty) {
            partition.goOn();
        }
        return wasEmpty;
    }

    /** Everything before this offset was added. It may lie beyond the last record, past the markers of transactions. */
    synchronized void fetchedUpTo(TopicPartition id, long position) {
        partitions.computeIfAbsent(id, Partition::new).nextOffset = position;
    }

    /** Notes that the deserializer refused the next record. Returns whether it was given up, so that the consumer must skip it. */
    synchronized boolean unreadable(TopicPartition id, long offset, Throwable cause, long nowNanos) {
        Partition partition = partitions.computeIfAbsent(id, Partition::new);
        if (offset == partition.deadOffset) {
            return true;
        }
        if (partition.state == State.EMPTY) {
            fail(partition, offset, "cannot be read: " + Failures.rootCause(cause), nowNanos);
        } else {
            partition.endsUnreadable = true;
        }
        return false;
    }

    /** Records may begin until then. Later the partitions may have another owner, as after a long pause of this process. */
    synchronized void leaseUntil(long nanos) {
        hasLease = true;
        leaseEndNanos = nanos;
    }

    synchronized void endLease() {
        hasLease = false;
    }

    synchronized boolean hasLease(long nowNanos) {
        return hasLease && nowNanos - leaseEndNanos < 0;
    }

    /** A record that may run now, or null. */
    synchronized @Nullable ConsumerRecord<K, V> take(long nowNanos) {
        Partition partition = hasLease(nowNanos) && !takesNoMore ? ready.poll() : null;
        if (partition == null) {
            return null;
        }
        partition.state = State.RUNNING;
        partition.stateNanos = nowNanos;
        return partition.records.element();
    }

    synchronized void done(ConsumerRecord<K, V> record) {
        Partition partition = running(record);
        if (partition != null) {
            boolean wasFull = partition.isFull();
            partition.removeFirst();
            partition.goOn();
            if ((wasFull && !partition.isFull()) || partition.isRevoked) {
                notifyAll();
            }
        }
    }

    synchronized void failed(ConsumerRecord<K, V> record, Throwable cause, long nowNanos) {
        Partition partition = running(record);
        if (partition != null) {
            fail(partition, record.offset(), Failures.rootCause(cause), nowNanos);
            notifyAll();
        }
    }

    synchronized void release(ConsumerRecord<K, V> record) {
        Partition partition = running(record);
        if (partition != null) {
            partition.goOn();
            notifyAll();
        }
    }

    synchronized boolean isRunning(ConsumerRecord<K, V> record) {
        return running(record) != null;
    }

    synchronized boolean hasFailed(ConsumerRecord<K, V> record) {
        Partition partition = running(record);
        return partition != null && partition.attempts > 0 && partition.failedOffset == record.offset();
    }

    /** Null if the partition was lost while the job ran, even if it has come back since. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Partition running(ConsumerRecord<K, V> record) {
        Partition partition = partitions.get(new TopicPartition(record.topic(), record.partition()));
        return partition != null && partition.state == State.RUNNING && partition.records.peek() == record
                ? partition
                : null;
    }

    private void fail(Partition partition, long offset, String cause, long nowNanos) {
        partition.attempts = offset == partition.failedOffset ? partition.attempts + 1 : 1;
        partition.failedOffset = offset;
        long retryNanos = nowNanos + retries.backoff().after(partition.attempts).toNanos();
        DeadLetterSink sink = retries.sink();
        if (sink == null || partition.attempts < retries.attempts()) {
            partition.cause = cause;
            partition.backOff(retryNanos);
        } else {
            partition.state = State.GIVING_UP;
            var _ = sink.keep(partition.id, offset, cause)
                    .whenComplete(
                            (kept, failure) -> gaveUp(partition, failure, failure == null ? nowNanos : retryNanos));
        }
    }

    private synchronized void gaveUp(Partition partition, @Nullable Throwable failure, long goOnNanos) {
        if (failure != null) {
            partition.cause = "cannot be written to the dead-letter topic: " + Failures.rootCause(failure);
        } else if (partition.records.isEmpty()) {
            partition.deadOffset = partition.failedOffset;
            partition.attempts = 0;
        } else {
            partition.removeFirst();
        }
        partition.backOff(goOnNanos);
        notifyAll();
    }

    /** Ends the back-offs that are over, and returns whether there were any. */
    synchronized boolean endBackoffs(long nowNanos) {
        boolean hasEnded = false;
        for (Partition partition : partitions.values()) {
            if (partition.state == State.BACKING_OFF && nowNanos - partition.stateNanos >= 0) {
                partition.goOn();
                hasEnded = true;
            }
        }
        return hasEnded;
    }

    /** The partitions for which nothing more should be fetched. */
    synchronized Set<TopicPartition> full() {
        Set<TopicPartition> full = new HashSet<>();
        partitions.values().stream().filter(Partition::isFull).forEach(partition -> full.add(partition.id));
        return full;
    }

    /** Waits until fewer than so many partitions are full, or some other change. */
    @SuppressWarnings("WaitNotInLoop") // to return early does no harm
    synchronized void awaitRoom(int fullPartitions, long millis) throws InterruptedException {
        if (!isClosed && full().size() >= fullPartitions) {
            wait(millis);
        }
    }

    /** For each partition the offset of the first record that is not done, with a note if that is stuck. */
    synchronized Map<TopicPartition, OffsetAndMetadata> offsets(long nowNanos) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (Partition partition : partitions.values()) {
            ConsumerRecord<K, V> first = partition.records.peek();
            long offset = first == null ? partition.nextOffset : first.offset();
            if (offset != NO_OFFSET) {
                offsets.put(partition.id, StuckNote.at(offset, whyStuck(partition, offset, nowNanos)));
            }
        }
        return offsets;
    }

    private String whyStuck(Partition partition, long offset, long nowNanos) {
        if (partition.state == State.RUNNING && nowNanos - partition.stateNanos > longestRunNanos) {
            return "runs for longer than max.poll.interval.ms";
        }
        return partition.attempts >= STUCK_AFTER_ATTEMPTS
                        && offset <= partition.failedOffset
                        && !partition.cause.isEmpty()
                ? "failed " + partition.attempts + " times: " + partition.cause
                : "";
    }

    /** Begins no more jobs of these partitions, and waits until the running ones have ended, the time is over, or it is closed. */
    synchronized void finish(Collection<TopicPartition> revoked, long limitNanos) throws InterruptedException {
        List<Partition> affected =
                revoked.stream().map(partitions::get).filter(Objects::nonNull).toList();
        affected.forEach(partition -> partition.isRevoked = true);
        ready.removeIf(partition -> partition.isRevoked);
        long endNanos = System.nanoTime() + limitNanos;
        while (!isClosed && affected.stream().anyMatch(Partition::isBusy) && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
    }

    /** Forgets partitions, and returns their records that still run. */
    synchronized List<ConsumerRecord<K, V>> drop(Collection<TopicPartition> lost) {
        List<ConsumerRecord<K, V>> running = new ArrayList<>();
        for (TopicPartition id : lost) {
            Partition partition = partitions.remove(id);
            if (partition != null) {
                partition.isRevoked = true;
                if (partition.state == State.RUNNING) {
                    running.add(partition.records.element());
                }
            }
        }
        ready.removeIf(partition -> partition.isRevoked);
        return running;
    }

    synchronized Set<TopicPartition> partitions() {
        return Set.copyOf(partitions.keySet());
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
        return isClosed || (takesNoMore && partitions.values().stream().noneMatch(Partition::isBusy));
    }

    private static long size(ConsumerRecord<?, ?> record) {
        return (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }
}
