package io.swell.kafka;

import static io.swell.kafka.Topic.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.swell.kafka.Topic.Cluster;
import io.swell.worker.Backlog;
import io.swell.worker.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One class, since a broker takes long to start. */
public class KafkaQueueTest {

    private static final String ASSIGNOR = "partition.assignment.strategy=org.apache.kafka.clients.consumer.";
    private static final String PICKY = "value.deserializer=" + Picky.class.getName();
    private static final Backoff QUICK = new Backoff(Duration.ofMillis(10), Duration.ofMillis(50));

    private static Cluster cluster;

    private final List<AutoCloseable> open = new ArrayList<>();

    /** Refuses the value "garbled" until it is mended, and runs out of memory once at the value "huge". */
    public static final class Picky implements Deserializer<String> {
        static final AtomicBoolean IS_MENDED = new AtomicBoolean();
        static final AtomicBoolean HAS_MEMORY = new AtomicBoolean();

        @Override
        public String deserialize(String topic, byte[] data) {
            String text = new String(data, UTF_8);
            if (text.equals("garbled") && !IS_MENDED.get()) {
                throw new IllegalArgumentException("unknown schema");
            }
            if (text.equals("huge") && !HAS_MEMORY.getAndSet(true)) {
                throw new OutOfMemoryError("no room");
            }
            return text;
        }
    }

    /** Adds a record of a partition that the consumer does not own to each result, as older clients can after a rebalance. */
    public static final class Stale implements ConsumerInterceptor<String, String> {

        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> fetched) {
            Map<TopicPartition, List<ConsumerRecord<String, String>>> all = new LinkedHashMap<>();
            for (TopicPartition own : fetched.partitions()) {
                all.put(
                        new TopicPartition(own.topic(), 7),
                        List.of(new ConsumerRecord<>(own.topic(), 7, 0, "key", "stale")));
                all.put(own, fetched.records(own));
            }
            return new ConsumerRecords<>(all, fetched.nextOffsets());
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @BeforeAll
    static void startBroker(@TempDir Path folder) throws Exception {
        cluster = Cluster.start(folder);
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    @AfterEach
    void closeQueues() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        Picky.IS_MENDED.set(false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "group.protocol=consumer",
                "group.instance.id=one enable.auto.commit=true client.id=one " + ASSIGNOR + "RangeAssignor",
                "max.poll.records=1 max.partition.fetch.bytes=1 " + ASSIGNOR + "CooperativeStickyAssignor"
            })
    void eachRecordRunsOnceWhileReplicasComeAndGo(String settings) throws Exception {
        Topic topic = cluster.topic(2);
        topic.add(0, "a1", "a2", "a3");
        topic.add(1, "b1", "b2", "b3");
        Replica first = replica(topic.queue(settings));
        first.finish(first.next());
        ConsumerRecord<String, String> running = first.next();

        Replica second = replica(topic.queue(settings));
        eventually().until(() -> topic.shares().size() == 2);
        first.finish(running);
        eventually().until(() -> topic.shares().equals(List.of(1, 1)));
        assertThat(List.of(topic.committed(0), topic.committed(1)))
                .as("no record is committed before it has run")
                .allMatch(offset -> offset < 3);
        second.finish(second.next());
        first.queue.finish();
        eventually().until(() -> topic.shares().equals(List.of(2)));
        second.workUntil(4);

        assertThat(first.lost).isEmpty();
        assertThat(List.of(first.done, second.done).stream().flatMap(List::stream))
                .containsExactlyInAnyOrder("a1", "a2", "a3", "b1", "b2", "b3");
        eventually().until(() -> topic.committed(0) == 3 && topic.committed(1) == 3);
    }

    @Test
    void recordsOfAPartitionThatIsNotOwnedDoNotRun() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a1", "a2");
        Replica replica = replica(topic.queue("interceptor.classes=" + Stale.class.getName()));

        replica.workUntil(2);

        assertThat(replica.done).containsExactly("a1", "a2");
    }

    @Test
    void aReplayDoesNotMakeTheBacklogOld() throws Exception {
        Topic topic = cluster.topic(1);
        cluster.producer()
                .send(new ProducerRecord<>(topic.name(), 0, System.currentTimeMillis() - 3_600_000, "key", "a1"))
                .get();
        KafkaQueue<String, String> reader = opened(topic.queue(""));

        for (int reading = 0; reading < 6; reading++) {
            assertThat(reader.backlog().byPartition().get(0).oldest()).isEmpty();
        }
    }

    @Test
    void datesOnlyRecordsThatItDidNotSeeArrive() throws Exception {
        Topic topic = new Topic(cluster, "dated").create(2, Map.of("message.timestamp.type", "LogAppendTime"));
        topic.add(0, "a1", "a2", "a3");
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        eventually().until(() -> reader.backlog().byPartition().get(0).oldest().isPresent());
        topic.add(1, "b1");

        assertThat(reader.backlog().byPartition())
                .contains(new Backlog.Partition(topic.partition(1).toString(), 1, 1, Optional.empty()));
    }

    @Test
    void manyRecordsRunInOrderAndLeaveNoBacklogOrProblem() throws Exception {
        Topic topic = cluster.topic(3);
        String[] values = IntStream.range(0, 3_000).mapToObj(i -> "v" + i).toArray(String[]::new);
        topic.add(1, values);
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        assertThat(lag(reader)).isEqualTo(backlog(3_000, 1));
        assertThat(topic.committed(1)).isEqualTo(-1);

        assertThat(replica(topic.queue("")).workUntil(3_000)).containsExactly(values);
        eventually().until(() -> lag(reader), backlog(0, 0)::equals);
    }

    @Test
    void aReleasedRecordGoesToTheNextReplica() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a", "b");
        try (Replica leaving = new Replica(topic.queue(""))) {
            leaving.finish(leaving.next());
            leaving.queue.release(leaving.next());
        }

        assertThat(replica(topic.queue("")).next().value()).isEqualTo("b");
    }

    @Test
    void aJobIsToldWhenItsConsumerIsPutOutOfTheGroup() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a");
        Replica replica = replica(topic.queue(""));
        ConsumerRecord<String, String> running = replica.next();
        assertThat(replica.queue.renewLeases(List.of(running))).isEmpty();

        cluster.admin()
                .removeMembersFromConsumerGroup(topic.name(), new RemoveMembersFromConsumerGroupOptions())
                .all()
                .get();

        eventually().until(() -> replica.lost.equals(List.of(running)));
        assertThat(replica.queue.renewLeases(List.of(running))).containsExactly(running);
        replica.queue.done(running);
        assertThat(replica.next().value()).isEqualTo("a");
    }

    @Test
    void aJobThatHangsIsReportedAndIsInterruptedByARebalance() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a", "b");
        Replica hanging = replica(topic.queue("max.poll.interval.ms=1500"));
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        eventually().until(() -> {
            hanging.queue.take(1);
            return reader.backlog().problem().endsWith("offset 0, which runs for longer than max.poll.interval.ms");
        });

        replica(topic.queue("max.poll.interval.ms=1500"));

        eventually().until(() -> !hanging.lost.isEmpty());
    }

    @Test
    void recordsBehindOneThatKeepsFailingAreNoBacklog() throws Exception {
        Topic topic = cluster.topic(2);
        topic.add(0, "poison", "a", "b", "c");
        topic.add(1, "d");
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        Replica replica = replica(topic.queue("").withBackoff(QUICK));

        eventually().untilAsserted(() -> {
            assertThat(replica.work()).containsExactly("d");
            Backlog backlog = reader.backlog();
            assertThat(backlog.problem("").partitions(0).byPartition(List.of())).isEqualTo(backlog(1, 0));
            assertThat(backlog.problem())
                    .matches("partition topic\\d+-0 is stuck at offset 0, which failed \\d+ times: .*no such customer");
        });
        replica.close();

        Replica mended = replica(topic.queue(""));
        ConsumerRecord<String, String> poison = mended.next();
        assertThat(reader.backlog().problem()).contains("is stuck");
        mended.finish(poison);
        eventually().until(() -> lag(reader), backlog(3, 1)::equals);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "group.protocol=consumer"})
    void aRecordThatCannotBeReadHoldsUpOnlyItsPartition(String settings) throws Exception {
        Topic topic = cluster.topic(2);
        topic.add(0, "a", "garbled", "b");
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        Replica replica = replica(topic.queue(settings + " " + PICKY).withBackoff(QUICK));
        replica.workUntil(1);
        eventually().until(() -> reader.backlog().problem().matches(".*offset 1, .*cannot be read: .*unknown schema"));

        topic.add(1, "c");
        assertThat(replica.workUntil(2)).containsExactly("a", "c");

        Picky.IS_MENDED.set(true);
        assertThat(replica.workUntil(4)).containsExactly("a", "c", "garbled", "b");
        eventually().until(() -> lag(reader), backlog(0, 0)::equals);
    }

    @Test
    void recordsThatAreGivenUpAreKeptCountedAndRunAgain() throws Exception {
        Topic topic = cluster.topic(1);
        Topic dead = new Topic(cluster, topic.name() + "-dead");
        topic.add(0, "poison", "a", "garbled", "b");
        KafkaQueue<String, String> reader = opened(topic.queue(PICKY).withDeadLetters(dead.name(), 2));
        assertThat(reader.backlog().problem()).isEqualTo("topic " + dead.name() + " does not exist");
        dead.create(1);

        Replica replica = replica(topic.queue(PICKY).withBackoff(QUICK).withDeadLetters(dead.name(), 2));
        assertThat(replica.workUntil(2)).containsExactly("a", "b");
        eventually().until(() -> lag(reader), backlog(0, 0).dead(2)::equals);

        Picky.IS_MENDED.set(true);
        Replica again = replica(reader.deadRecords());
        ConsumerRecord<String, String> first = again.next();
        again.finish(first);
        assertThat(first.key()).isEqualTo("key");
        assertThat(first.headers())
                .extracting(header -> header.key() + ": " + new String(header.value(), UTF_8))
                .containsExactly(
                        "swell-origin: " + topic.name() + "-0@0",
                        "swell-error: IllegalStateException: no such customer");
        assertThat(again.workUntil(2)).containsExactly("poison", "garbled");
        eventually().until(() -> lag(reader), backlog(0, 0)::equals);
    }

    @Test
    void aConsumerThatDiesIsReportedAndReplacedWithoutLosingRecords() throws Exception {
        Topic topic = cluster.topic(2);
        topic.add(0, "a", "b");
        topic.add(1, "c", "huge");
        Replica replica = replica(topic.queue(PICKY));

        Throwable failure = eventually().until(() -> catchThrowable(replica::work), thrown -> thrown != null);

        assertThat(failure).hasRootCauseMessage("no room");
        assertThat(replica.workUntil(4)).containsExactlyInAnyOrder("a", "b", "c", "huge");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto.offset.reset=latest", "auto.offset.reset=by_duration:PT1H"})
    void recordsThatComeAfterTheFirstReadingRunAndOlderOnesDoNotCount(String settings) throws Exception {
        Topic topic = cluster.topic(1);
        long yesterday = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
        cluster.producer()
                .send(new ProducerRecord<>(topic.name(), 0, yesterday, "key", "old"))
                .get();
        KafkaQueue<String, String> reader = opened(topic.queue(settings));
        assertThat(lag(reader)).isEqualTo(backlog(0, 0));

        topic.add(0, "new");

        assertThat(lag(reader)).isEqualTo(backlog(1, 1));
        assertThat(replica(topic.queue(settings)).workUntil(1)).containsExactly("new");
    }

    @Test
    void aGroupWithMembersIsLeftToCommitForItself() throws Exception {
        Topic topic = cluster.topic(1);
        Topic unread = cluster.topic(1);
        replica(topic.queue("group.protocol=consumer"));
        eventually().until(() -> topic.shares().equals(List.of(1)));
        KafkaQueue<String, String> reader =
                opened(new KafkaQueue<>(topic.settings("auto.offset.reset=latest"), unread.name()));

        assertThat(lag(reader)).isEqualTo(backlog(0, 0));
    }

    /** This protocol is sticky, so the first member keeps the only partition. */
    @Test
    void aConsumerThatGetsNoPartitionCountsAsWorking() throws Exception {
        Topic topic = cluster.topic(1);
        Replica owner = replica(topic.queue("group.protocol=consumer"));
        eventually().until(() -> topic.committed(0) == 0);
        var settings = new ConsumerSettings(topic.settings("group.protocol=consumer"), List.of(topic.name()));
        var records = new FetchedRecords<String, String>(settings, new FetchedRecords.Retries(QUICK, 0, null));
        var surplus = new GroupMember<>(settings, records, owner, new Exception("of the consumer before"));
        open.add(records::close);

        surplus.start();

        eventually().until(() -> surplus.failure() == null);
    }

    @Test
    void aPartitionThatIsAddedAtZeroReplicasRunsFromItsStart() throws Exception {
        Topic topic = cluster.topic(1);
        KafkaQueue<String, String> reader = opened(topic.queue("auto.offset.reset=latest"));
        reader.backlog();
        cluster.admin()
                .createPartitions(Map.of(topic.name(), NewPartitions.increaseTo(2)))
                .all()
                .get();
        topic.add(1, "a");

        assertThat(reader.backlog().waiting()).isEqualTo(1);
        assertThat(topic.committed(1)).isZero();
    }

    /** When the offsets of an empty group expire, the broker deletes the group. */
    @Test
    void offsetsThatTheBrokerDropsAreRestored() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a", "b");
        try (Replica replica = new Replica(topic.queue(""))) {
            replica.workUntil(2);
        }
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        reader.backlog();

        cluster.admin().deleteConsumerGroups(List.of(topic.name())).all().get();

        assertThat(lag(reader)).isEqualTo(backlog(0, 0));
        assertThat(topic.committed(0)).isEqualTo(2);
    }

    @Test
    void anOperatorsResetStaysAndANewTopicOfTheSameNameBeginsAnew() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a", "b");
        KafkaQueue<String, String> reader = opened(topic.queue(""));
        commit(topic, 2);
        reader.backlog();
        commit(topic, 1);
        assertThat(reader.backlog().waiting()).isEqualTo(1);

        cluster.admin().deleteTopics(List.of(topic.name())).all().get();
        eventually().until(() -> topic.committed(0) == -1);
        topic.create(1);
        try (var producer = Cluster.newProducer(cluster.broker(), Map.of())) {
            producer.send(new ProducerRecord<>(topic.name(), "c")).get();
        }

        assertThat(reader.backlog().waiting()).isEqualTo(1);
    }

    @Test
    void anOffsetOutOfRangeCountsAsTheConsumerWouldResetIt() throws Exception {
        Topic topic = cluster.topic(1);
        topic.add(0, "a", "b", "c", "d", "e");
        cluster.admin()
                .deleteRecords(Map.of(topic.partition(0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        KafkaQueue<String, String> earliest = opened(topic.queue(""));
        KafkaQueue<String, String> none = opened(topic.queue("auto.offset.reset=none"));
        KafkaQueue<String, String> latest = opened(topic.queue("auto.offset.reset=latest"));

        for (long offset : new long[] {1, 99}) {
            commit(topic, offset);
            assertThat(earliest.backlog().waiting()).isEqualTo(3);
            assertThat(none.backlog().waiting()).isZero();
            assertThat(none.backlog().problem()).endsWith("auto.offset.reset is none");
            assertThat(latest.backlog().waiting()).isZero();
            assertThat(topic.committed(0)).isEqualTo(5);
        }
    }

    @Test
    void anOpenTransactionIsNoBacklogForAConsumerThatWaitsForItsCommit() throws Exception {
        Topic topic = cluster.topic(1);
        KafkaQueue<String, String> reader = opened(topic.queue("isolation.level=read_committed"));
        try (var producer = Cluster.newProducer(cluster.broker(), Map.of("transactional.id", topic.name()))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "aborted")).get();
            assertThat(reader.backlog().waiting()).isZero();
            assertThat(opened(topic.queue("")).backlog().waiting()).isEqualTo(1);

            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "committed")).get();
            producer.commitTransaction();
        }

        assertThat(replica(topic.queue("isolation.level=read_committed")).workUntil(1))
                .containsExactly("committed");
        eventually().until(() -> lag(reader), backlog(0, 0)::equals);
    }

    @Test
    void markersAndAbortedRecordsAreNoBacklog() throws Exception {
        Topic topic = cluster.topic(1);
        KafkaQueue<String, String> reader = opened(topic.queue("isolation.level=read_committed"));
        try (var producer = Cluster.newProducer(cluster.broker(), Map.of("transactional.id", topic.name()))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "committed")).get();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "aborted")).get();
            producer.abortTransaction();
        }
        eventually().until(() -> reader.backlog().waiting() == 4);

        commit(topic, 1); // as a consumer that commits only past records
        eventually().until(() -> reader.backlog().waiting() == 0);
        topic.add(0, "later");
        eventually().until(() -> reader.backlog().waiting() == 1);
    }

    @Test
    void aGroupThatAlsoReadsOtherTopicsNeedsAReplica() throws Exception {
        Topic topic = cluster.topic(2);
        Topic other = cluster.topic(1);
        KafkaQueue<String, String> reader = opened(topic.queue("auto.offset.reset=latest"));
        Replica stranger = replica(other.queue("group.id=" + topic.name()));
        eventually().until(() -> topic.shares().equals(List.of(1)));
        assertThat(reader.backlog().needsReplica()).contains("also reads other topics");
        assertThat(reader.backlog().partitions()).isEqualTo(2);

        stranger.queue.close();
        eventually().until(() -> reader.backlog().needsReplica().isEmpty());
        assertThat(topic.committed(1)).isZero();
    }

    /** Neither ranges nor turns would part them: they have the same number in their topics, and an even distance among all. */
    @Test
    void eachReplicaGetsOneOfThePartitionsWithLag() throws Exception {
        Topic one = cluster.topic(2);
        Topic other = cluster.topic(2);
        one.add(0, "a");
        other.add(0, "b");
        KafkaQueue<String, String> byRange =
                opened(new KafkaQueue<>(one.settings(ASSIGNOR + "RangeAssignor"), one.name(), other.name()));
        assertThat(lag(byRange)).isEqualTo(backlog(2, 1));

        Replica first = replica(new KafkaQueue<>(one.settings(""), one.name(), other.name()));
        Replica second = replica(new KafkaQueue<>(one.settings(""), one.name(), other.name()));
        assertThat(lag(first.queue)).isEqualTo(backlog(2, 2));
        eventually().until(() -> one.shares().equals(List.of(2, 2)));

        assertThat(List.of(first.next().value(), second.next().value())).containsExactlyInAnyOrder("a", "b");
    }

    /** The setting is the default of Kafka. */
    @Test
    void sharesAGroupWithConsumersThatLackItsAssignor() throws Exception {
        Topic topic = cluster.topic(2);
        replica(topic.queue(ASSIGNOR + "RangeAssignor,org.apache.kafka.clients.consumer.CooperativeStickyAssignor"));
        replica(topic.queue(""));

        eventually().until(() -> topic.shares().equals(List.of(1, 1)));
    }

    @Test
    void aSettingThatOnlyTheBrokerRefusesIsNamed() throws Exception {
        Topic topic = cluster.topic(1);
        Replica replica = replica(topic.queue("session.timeout.ms=1000"));

        eventually()
                .untilAsserted(
                        () -> assertThatThrownBy(replica::work).rootCause().hasMessageContaining("session.timeout.ms"));
    }

    private static void commit(Topic topic, long offset) throws Exception {
        cluster.admin()
                .alterConsumerGroupOffsets(topic.name(), Map.of(topic.partition(0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static Backlog lag(KafkaQueue<?, ?> queue) throws Exception {
        return queue.backlog().partitions(0).byPartition(List.of()).needsReplica("");
    }

    private static Backlog backlog(long waiting, int usefulReplicas) {
        return Backlog.of(waiting)
                .usefulReplicas(usefulReplicas)
                .minTimeBetweenChanges(Duration.ofSeconds(90))
                .traits(Set.of(Backlog.Trait.KEEPS_JOBS));
    }

    private KafkaQueue<String, String> opened(KafkaQueue<String, String> queue) {
        open.add(queue);
        return queue;
    }

    private Replica replica(KafkaQueue<String, String> queue) {
        return new Replica(opened(queue));
    }
}
