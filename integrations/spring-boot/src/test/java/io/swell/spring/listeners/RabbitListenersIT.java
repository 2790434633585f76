package io.swell.spring.listeners;

import static io.swell.spring.listeners.ListenerNode.SCALING;
import static io.swell.spring.listeners.TestBroker.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.invoices.Invoices;
import io.swell.spring.SwellDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;

final class RabbitListenersIT extends ListenerChecks<RabbitServer> {

    @Override
    RabbitServer startBroker(Path folder) throws IOException {
        return new RabbitServer(folder);
    }

    @Override
    String missing() {
        return "NOT_FOUND";
    }

    @Test
    void aDirectContainerReturnsWhatItHasPrefetched() throws Exception {
        checkDownscale("spring.rabbitmq.listener.type=direct", "spring.rabbitmq.listener.direct.prefetch=250");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void keepsTheApplicationsPrefetchAndWarnsOfIt(CapturedOutput log) throws Exception {
        try (ListenerNode node = node(
                "spring.rabbitmq.listener.simple.prefetch=250", SCALING + "max-replicas=1", "swell.longest-job=1h")) {
            send(150);
            await().during(A_WHILE)
                    .until(() -> node.running() > 0 && node.status().queued() == 0);
            node.letAllRun();
            await().untilAsserted(() -> assertThat(log)
                    .containsOnlyOnce("with prefetch = 250, a consumer hides")
                    .containsOnlyOnce("jobs may run twice"));
        }
    }

    @Import({RabbitServer.Setup.class, Invoices.class})
    static class Example {}

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theManualsExampleRuns(CapturedOutput log) throws Exception {
        try (ListenerNode node = node(
                Example.class, "spring.profiles.active=invoices", "logging.level.io.swell.spring.listeners=info")) {
            node.context.getBean(RabbitTemplate.class).convertAndSend("invoices", "invoice-17");
            await().untilAsserted(() -> assertThat(log).contains("sent invoice-17"));
            assertThat(log)
                    .containsOnlyOnce(Files.readAllLines(Path.of("../../docs/workers/spring-listeners.md")).stream()
                            .filter(line -> line.startsWith("Invoices.send is"))
                            .findFirst()
                            .orElseThrow());
        }
    }

    @Test
    void aMissingRightShowsInTheStatus() throws Exception {
        queue = "secret";
        broker().create(queue);
        send(1);
        try (ListenerNode node = node()) {
            node.awaitStatus(
                    status -> status.degraded() && status.detail().contains("ACCESS_REFUSED") && status.running() > 0);
        }
    }

    @Import(RabbitServer.Setup.class)
    static class Unshared {

        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}", exclusive = true)
        void alone(String message) {}

        @SwellDeployment("events")
        @RabbitListener(queuesToDeclare = @Queue)
        void everyNode(String message) {}

        @SwellDeployment("clicks")
        @RabbitListener(queues = "${queue}", ackMode = "NONE")
        void unacknowledged(String message) {}
    }

    @Test
    void refusesWhatReplicasCannotShare() {
        assertRefused(
                Unshared.class,
                "Unshared.alone: an exclusive consumer",
                "Unshared.everyNode: the queue",
                "Unshared.unacknowledged: with the acknowledge mode NONE");
    }
}
