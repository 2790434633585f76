package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.awspring.cloud.sqs.annotation.SqsHandler;
import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.listener.MessageListenerContainerRegistry;
import io.awspring.cloud.sqs.listener.SqsHeaders;
import io.awspring.cloud.sqs.listener.Visibility;
import io.awspring.cloud.sqs.listener.acknowledgement.Acknowledgement;
import io.swell.spring.SwellDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.Message;

final class SqsListenersIT extends ListenerChecks<SqsServer> {

    @Override
    SqsServer startBroker(Path folder) throws IOException {
        return new SqsServer();
    }

    @Override
    String missing() {
        return "QueueDoesNotExist";
    }

    @Override
    Collection<? extends SmartLifecycle> containers(ApplicationContext context) {
        return context.getBean(MessageListenerContainerRegistry.class).getListenerContainers();
    }

    @Import(SqsServer.Setup.class)
    @SqsListener("${queue}")
    record WithHandlers(Work work) {

        @SqsHandler
        @SwellDeployment("invoices")
        void text(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    @Import({SqsServer.Setup.class, Postponed.class})
    record AcknowledgingLater(Work work, Postponed later) {
        @SwellDeployment("invoices")
        @SqsListener(value = "${queue}", acknowledgementMode = "MANUAL", messageVisibilitySeconds = "120")
        void send(String invoice, Acknowledgement acknowledgement) throws Exception {
            work.run(invoice);
            later.add(() -> acknowledgement.acknowledgeAsync().get());
        }
    }

    @Override
    Class<?> acknowledgingLater() {
        return AcknowledgingLater.class;
    }

    @Override
    Class<?> withHandlers() {
        return WithHandlers.class;
    }

    @Import(SqsServer.Setup.class)
    record Postponing(Work work) {

        @SwellDeployment("invoices")
        @SqsListener("${queue}")
        void send(Message<String> invoice) throws Exception {
            if (invoice.getPayload().equals("postponed")) {
                requireNonNull(invoice.getHeaders().get(SqsHeaders.SQS_VISIBILITY_TIMEOUT_HEADER, Visibility.class))
                        .changeTo(3_600);
            }
            work.run(invoice.getPayload());
        }
    }

    @Test
    void renewalEndsAtLongestJobAndAtTheApplicationsOwnChange() throws Exception {
        queue += "-short";
        broker().create(queue, Map.of("VisibilityTimeout", "3"));
        broker().send(queue, List.of("postponed", "hung"));
        try (ListenerNode node =
                node(Postponing.class, "swell.longest-job=4s", ListenerNode.SCALING + "max-replicas=1")) {
            await().until(() -> node.running() == 2);
            try (ListenerNode other = node("swell.enabled=false")) {
                other.letAllRun();
                await().during(A_WHILE)
                        .untilAsserted(() -> assertThat(other.ended).containsExactly("hung"));
            }
        }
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
    void aJobOutlastsTheVisibilityTimeoutAndTheDefaultOfLongestJob() throws Exception {
        queue += ".fifo";
        broker().create(
                        queue,
                        Map.of("VisibilityTimeout", "6", "FifoQueue", "true", "ContentBasedDeduplication", "true"));
        try (ListenerNode node = node()) {
            List<String> sent = send(1);
            await().during(Duration.ofSeconds(24)).until(() -> !node.begun.isEmpty());
            assertThat(node.begun).containsExactlyElementsOf(sent);
        }
    }

    @Test
    void aMessageThatWaitedBeforeSwellStartedIsLate() throws Exception {
        send(4);
        await().pollDelay(Duration.ofSeconds(11)).until(() -> true);
        try (ListenerNode node = node(ListenerNode.SCALING + "slo.wait=10s")) {
            node.letAllRun();
            node.awaitStatus(
                    status -> status.lateness().filter(it -> it.late() == 1).isPresent());
        }
    }
}
