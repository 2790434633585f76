package io.swell.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.KafkaBroker;
import io.swell.worker.Backlog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaQueueTest {

    private final Set<String> sent = new HashSet<>();
    private final Set<String> done = new HashSet<>();

    /** One test, since a broker takes long to start. */
    @Test
    void losesNoRecordWhenAConsumerLeavesOrTheBrokerDies(@TempDir Path folder) throws Exception {
        try (KafkaBroker broker = new KafkaBroker(folder, ForkedJvmCommand.testsClassPath(), "num.partitions=4");
                KafkaQueue<String, String> queue = queue(broker)) {
            send(broker, 3, 5);
            eventually().untilAsserted(() -> assertThat(queue.backlog())
                    .extracting(Backlog::waiting, Backlog::usefulReplicas)
                    .containsExactly(15L, 3));

            try (KafkaQueue<String, String> leaving = queue(broker)) {
                finish(leaving, next(leaving));
                leaving.release(next(leaving));
            }
            leaveDuringARebalance(broker, queue);
            broker.kill();
            assertThatThrownBy(queue::backlog).isInstanceOf(ExecutionException.class);
            broker.restart();
            send(broker, 4, 2);

            eventually().untilAsserted(() -> {
                queue.take(4).forEach(record -> finish(queue, record));
                assertThat(done).isEqualTo(sent);
                assertThat(queue.backlog())
                        .extracting(Backlog::waiting, Backlog::usefulReplicas)
                        .containsExactly(0L, 0);
            });
        }
    }

    /** The rebalance waits for the job of a consumer that drains. That consumer then leaves without being closed. */
    private void leaveDuringARebalance(KafkaBroker broker, KafkaQueue<String, String> joining) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()));
                KafkaQueue<String, String> draining = queue(broker)) {
            Callable<Integer> members = () -> admin.describeConsumerGroups(List.of("workers"))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .members()
                    .size();
            ConsumerRecord<String, String> last = next(draining);
            draining.finish();
            assertThat(joining.take(1)).isEmpty();
            eventually().until(members, count -> count == 2);

            finish(draining, last);
            finish(joining, next(joining));
            eventually().until(members, count -> count == 1);
        }
    }

    @Test
    void namesAMissingSetting() {
        assertThatThrownBy(() -> new KafkaQueue<>(Map.of(), "jobs")).hasMessageContaining("group.id");
        assertThatThrownBy(() -> new KafkaQueue<>(Map.of("group.id", "workers"), "jobs"))
                .hasMessageContaining("deserializer");
    }

    private static ConsumerRecord<String, String> next(KafkaQueue<String, String> queue) {
        return eventually()
                .until(() -> queue.take(1), taken -> !taken.isEmpty())
                .get(0);
    }

    private void finish(KafkaQueue<String, String> queue, ConsumerRecord<String, String> record) {
        done.add(record.value());
        queue.done(record);
    }

    private static KafkaQueue<String, String> queue(KafkaBroker broker) {
        return new KafkaQueue<>(
                Map.of(
                        "bootstrap.servers",
                        broker.address(),
                        "group.id",
                        "workers",
                        "key.deserializer",
                        StringDeserializer.class,
                        "value.deserializer",
                        StringDeserializer.class),
                "jobs");
    }

    /** Waits for the broker, which creates the topic. */
    private void send(KafkaBroker broker, int partitions, int each) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", broker.address(), "max.block.ms", 180_000);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < partitions * each; i++) {
                String value = "job " + sent.size();
                producer.send(new ProducerRecord<>("jobs", i % partitions, "key", value))
                        .get();
                sent.add(value);
            }
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInSameThread().ignoreExceptions();
    }
}
