package io.swell.kafka;

import static io.swell.kafka.Topic.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.kafka.Topic.Cluster;
import io.swell.testsupport.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerOutageIT {

    @Test
    void aConsumerThatNeverGetsIntoItsGroupIsReported() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + FreePorts.one(),
                "group.id",
                "workers",
                "key.deserializer",
                StringDeserializer.class,
                "value.deserializer",
                StringDeserializer.class,
                "heartbeat.interval.ms",
                100,
                "session.timeout.ms",
                500,
                "max.poll.interval.ms",
                1_000);
        try (Replica replica = new Replica(new KafkaQueue<>(settings, "jobs"))) {
            eventually()
                    .untilAsserted(() -> assertThatThrownBy(replica::work)
                            .hasRootCauseMessage("no place in group workers within max.poll.interval.ms"));
        }
    }

    @Test
    void beginsNoRecordWhileTheBrokerIsAwayAndGoesOnAfterwards(@TempDir Path folder) throws Exception {
        try (Cluster cluster = Cluster.start(folder)) {
            Topic topic = cluster.topic(1);
            topic.add(0, "a", "b");
            try (Replica replica = new Replica(topic.queue("session.timeout.ms=6000"))) {
                ConsumerRecord<String, String> running = replica.next();

                cluster.broker().kill();
                assertThatThrownBy(replica.queue::backlog).isInstanceOf(ExecutionException.class);
                eventually()
                        .untilAsserted(() -> assertThatThrownBy(replica::work)
                                .hasRootCauseMessage("the broker does not confirm commits of group " + topic.name()));
                replica.finish(running);
                assertThat(replica.queue.next(running)).isEmpty();

                cluster.broker().restart();
                topic.add(0, "c");
                eventually().untilAsserted(() -> {
                    assertThat(replica.work()).endsWith("b", "c");
                    assertThat(replica.queue.backlog().waiting()).isZero();
                });
            }
        }
    }
}
