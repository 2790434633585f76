package io.swell.kafka;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.kafka.FetchedRecords.Retries;
import io.swell.worker.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class FetchedRecordsTest {

    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(4), Duration.ofMinutes(1));
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private FetchedRecords<String, String> records = records(new Retries(BACKOFF, 0, null));

    private static FetchedRecords<String, String> records(Retries retries) {
        var records = new FetchedRecords<String, String>(
                ConsumerSettingsTest.settings("max.poll.records", 3, "max.partition.fetch.bytes", 100), retries);
        records.leaseUntil(HOUR);
        return records;
    }

    private ConsumerRecord<String, String> add(int partition, long offset) {
        return add(partition, offset, 1);
    }

    private ConsumerRecord<String, String> add(int partition, long offset, int bytes) {
        var record = new ConsumerRecord<>(
                "jobs",
                partition,
                offset,
                0,
                TimestampType.CREATE_TIME,
                0,
                bytes,
                "",
                "value",
                new RecordHeaders(),
                Optional.empty());
        records.add(new TopicPartition("jobs", partition), List.of(record));
        return record;
    }

    private OffsetAndMetadata commit() {
        return requireNonNull(records.offsets(0).get(FIRST));
    }

    private void failNext() {
        records.failed(requireNonNull(records.take(0)), new IllegalStateException("no"), 0);
    }

    @Test
    void partitionsTakeTurnsWithOneRecordAtATime() {
        var first = add(0, 0);
        var second = add(0, 1);
        add(0, 2);
        var other = add(1, 0);

        assertThat(records.take(0)).isSameAs(first);
        records.done(first);
        assertThat(records.take(0)).isSameAs(other);
        assertThat(records.take(0)).isSameAs(second);
        assertThat(records.take(0)).isNull();
    }

    @Test
    void aFailedRecordBacksOffAndIsStuckAfterItsSecondFailure() {
        var record = add(0, 7);
        add(0, 8);
        failNext();
        assertThat(commit()).isEqualTo(new OffsetAndMetadata(7));
        assertThat(records.endBackoffs(SECONDS.toNanos(2))).isFalse();
        assertThat(records.take(0)).isNull();
        assertThat(records.endBackoffs(SECONDS.toNanos(4))).isTrue();

        failNext();
        assertThat(StuckNote.in(commit())).isEqualTo("failed 2 times: IllegalStateException: no");
        assertThat(records.endBackoffs(SECONDS.toNanos(5))).isFalse();
        assertThat(records.endBackoffs(SECONDS.toNanos(8))).isTrue();

        assertThat(records.take(0)).isSameAs(record);
        records.done(record);
        assertThat(commit()).isEqualTo(new OffsetAndMetadata(8));
    }

    @Test
    void aRecordThatCannotBeKeptAsADeadLetterIsNotCommitted() {
        records = records(new Retries(
                BACKOFF, 1, (partition, offset, cause) -> CompletableFuture.failedFuture(new Exception("too large"))));
        add(0, 7);
        for (int attempt = 1; attempt <= 2; attempt++) {
            failNext();
            records.endBackoffs(HOUR);
        }

        assertThat(commit().offset()).isEqualTo(7);
        assertThat(StuckNote.in(commit())).endsWith("cannot be written to the dead-letter topic: Exception: too large");
    }

    @Test
    void noRecordBeginsAfterTheLeaseUntilItIsRenewed() {
        var record = add(0, 0);
        assertThat(records.take(HOUR)).isNull();

        records.leaseUntil(2 * HOUR);
        assertThat(records.take(HOUR)).isSameAs(record);
    }

    @Test
    void aPartitionIsFullByNumberOrBySize() {
        add(0, 0);
        add(0, 1);
        assertThat(records.full()).isEmpty();
        add(0, 2);
        add(1, 0, 100);
        assertThat(records.full()).hasSize(2);

        records.done(requireNonNull(records.take(0)));
        records.done(requireNonNull(records.take(0)));
        assertThat(records.full()).isEmpty();
    }

    @Test
    void aJobOfALostPartitionDoesNotEndTheSameRecordFetchedAgain() {
        var old = add(0, 0);
        records.take(0);
        assertThat(records.drop(List.of(FIRST))).containsExactly(old);
        add(0, 0);
        records.take(0);
        records.done(old);

        assertThat(commit().offset()).isZero();
    }

    @Test
    void aRebalanceWaitsForTheRunningJobAndLetsNoOtherBegin() throws Exception {
        var running = add(0, 0);
        add(0, 1);
        records.take(0);
        FutureTask<OffsetAndMetadata> toCommit = new FutureTask<>(() -> {
            records.finish(List.of(FIRST), HOUR);
            return commit();
        });
        Thread rebalance = new Thread(toCommit);
        rebalance.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> rebalance.getState() == Thread.State.TIMED_WAITING);
        records.done(running);

        assertThat(toCommit.get(1, TimeUnit.MINUTES).offset()).isEqualTo(1);
        assertThat(records.take(0)).isNull();
    }
}
