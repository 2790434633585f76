package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.spring.SwellDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.TopicPartition;

final class KafkaListenersIT extends ListenerChecks<KafkaServer> {

    @Override
    KafkaServer startBroker(Path folder) throws IOException {
        return new KafkaServer(folder);
    }

    @Override
    String missing() {
        return "does not exist";
    }

    @Import(KafkaServer.Setup.class)
    record Batches(Work work) {

        @SwellDeployment("invoices")
        @KafkaListener(id = "${queue}", topics = "${queue}", batch = "true")
        void send(List<String> invoices) throws Exception {
            for (String invoice : invoices) {
                work.run(invoice);
            }
        }
    }

    @Test
    void runsBatches() throws Exception {
        List<String> sent = send(30);
        try (ListenerNode node = node(Batches.class)) {
            node.awaitStatus(status -> status.ongoing() > status.queued());
            node.letAllRun();
            await().untilAsserted(() -> assertThat(node.ended).containsExactlyInAnyOrderElementsOf(sent));
        }
    }

    @Test
    void aNewGroupThatSkipsOldRecordsGetsThoseThatWakeIt() throws Exception {
        broker().send(queue, List.of("old"));
        try (ListenerNode node = node("spring.kafka.consumer.auto-offset-reset=latest")) {
            await().until(() -> broker().hasOffsets(queue));
            node.letAllRun();
            List<String> sent = send(3);
            await().untilAsserted(() -> assertThat(node.ended).containsExactlyInAnyOrderElementsOf(sent));
        }
    }

    @Import(KafkaServer.Setup.class)
    static class Unshared {

        @SwellDeployment("invoices")
        @KafkaListener(id = "a", topicPartitions = @TopicPartition(topic = "${queue}", partitions = "0"))
        void assigned(String message) {}

        @SwellDeployment("events")
        @KafkaListener(id = "b", topics = "${queue}", properties = "group.instance.id=one")
        void fenced(String message) {}
    }

    @Test
    void refusesWhatReplicasCannotShare() {
        assertRefused(
                Unshared.class,
                "Unshared.assigned: it assigns partitions",
                "Unshared.fenced: replicas with the same group.instance.id");
    }
}
