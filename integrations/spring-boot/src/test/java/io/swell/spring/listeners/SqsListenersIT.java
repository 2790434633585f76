package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.swell.spring.SwellDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Import;

final class SqsListenersIT extends ListenerChecks<SqsServer> {

    @Override
    SqsServer startBroker(Path folder) throws IOException {
        return new SqsServer();
    }

    @Override
    String missing() {
        return "QueueDoesNotExist";
    }

    @Import(SqsServer.Setup.class)
    record Batches(Work work) {

        @SwellDeployment("invoices")
        @SqsListener("${queue}")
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
    void aJobOutlastsTheVisibilityTimeout() throws Exception {
        queue += ".fifo";
        broker().create(
                        queue,
                        Map.of("VisibilityTimeout", "6", "FifoQueue", "true", "ContentBasedDeduplication", "true"));
        try (ListenerNode node = node()) {
            List<String> sent = send(1);
            await().during(Duration.ofSeconds(8)).until(() -> !node.begun.isEmpty());
            assertThat(node.begun).containsExactlyElementsOf(sent);
        }
    }
}
