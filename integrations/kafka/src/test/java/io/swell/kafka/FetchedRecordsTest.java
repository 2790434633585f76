package io.swell.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class FetchedRecordsTest {

    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);

    private final FetchedRecords<String, String> records = new FetchedRecords<>();

    private ConsumerRecord<String, String> add(int partition, long offset) {
        var record = new ConsumerRecord<>("jobs", partition, offset, "key", "value");
        records.add(record);
        return record;
    }

    @Test
    void partitionsTakeTurnsWithOneRecordAtATime() {
        var first = add(0, 0);
        var second = add(0, 1);
        add(0, 2);
        var other = add(1, 0);

        assertThat(records.take(1, 0)).containsExactly(first);
        records.done(first);
        assertThat(records.take(5, 0)).containsExactly(other, second);
        assertThat(records.take(5, 0)).isEmpty();
    }

    @Test
    void aFailedRecordIsRepeatedLaterAndNotCommitted() {
        var record = add(0, 7);
        add(0, 8);
        records.repeat(records.take(1, 0).get(0), 100);

        assertThat(records.take(1, 99)).isEmpty();
        assertThat(records.firstOffsets()).containsEntry(FIRST, 7L);
        assertThat(records.take(1, 100)).containsExactly(record);
    }

    @Test
    void aJobOfALostPartitionDoesNotEndALaterRecord() {
        var old = add(0, 0);
        records.take(1, 0);
        records.drop(List.of(FIRST));
        add(0, 5);
        records.done(old);

        assertThat(records.firstOffsets()).containsEntry(FIRST, 5L);
    }

    @Test
    void aRebalanceWaitsForTheRunningJobAndLetsNoOtherBegin() throws Exception {
        var running = add(0, 0);
        add(0, 1);
        records.take(1, 0);
        FutureTask<Map<TopicPartition, Long>> toCommit = new FutureTask<>(() -> {
            records.finish(List.of(FIRST));
            return records.firstOffsets();
        });
        Thread rebalance = new Thread(toCommit);
        rebalance.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> rebalance.getState() == Thread.State.WAITING);
        records.done(running);

        assertThat(toCommit.get(1, TimeUnit.MINUTES)).containsEntry(FIRST, 1L);
        assertThat(records.take(1, 0)).isEmpty();
    }
}
