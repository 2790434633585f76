package io.swell.spring.listeners;

import static io.swell.spring.listeners.ListenerNode.SCALING;
import static io.swell.spring.listeners.TestBroker.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.invoices.Invoices;
import com.rabbitmq.client.Channel;
import io.swell.Swell;
import io.swell.spring.SwellDeployment;
import io.swell.spring.listeners.ListenerStory.Journal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.handler.annotation.Header;

final class RabbitListenersIT extends ListenerChecks<RabbitServer> {

    @Override
    RabbitServer startBroker(Path folder) throws IOException {
        return new RabbitServer(folder);
    }

    @Override
    String missing() {
        return "NOT_FOUND";
    }

    @Override
    Collection<? extends SmartLifecycle> containers(ApplicationContext context) {
        return context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainers();
    }

    @RabbitListener(queues = "${queue}")
    record Receiver(Work work) {

        @RabbitHandler
        void text(String invoice) throws Exception {
            work.run(invoice);
        }

        @RabbitHandler
        void bytes(byte[] invoice) {}
    }

    @Import(RabbitServer.Setup.class)
    static class WithHandlers {

        @Bean
        @SwellDeployment("invoices")
        Receiver receiver(Work work) {
            return new Receiver(work);
        }
    }

    @Import({RabbitServer.Setup.class, Postponed.class})
    record AcknowledgingLater(Work work, Postponed later) {
        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}", ackMode = "MANUAL")
        void send(String invoice, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag) throws Exception {
            work.run(invoice);
            later.add(() -> {
                channel.basicAck(tag, false);
                return tag;
            });
        }
    }

    @Test
    void aListenerThatAcknowledgesLaterDrainsBesideABacklogAndRepeatsNothing() throws Exception {
        try (ListenerNode node = node(AcknowledgingLater.class, "spring.rabbitmq.listener.simple.prefetch=4");
                ScheduledExecutorService acknowledging = Executors.newSingleThreadScheduledExecutor()) {
            var due = node.context.getBean(Postponed.class).acknowledgements;
            node.letAllRun();
            node.scale(1);
            List<String> sent = send(2_000);
            var _ = acknowledging.scheduleWithFixedDelay(
                    () -> Stream.ofNullable(due.poll()).forEach(each -> new FutureTask<>(each).run()),
                    0,
                    50,
                    TimeUnit.MILLISECONDS);
            await().until(() -> node.ended.size() > 20);

            node.scale(0);
            node.awaitReplicas(0);

            assertThat(due).isEmpty();
            assertThat(node.ended).doesNotHaveDuplicates().hasSizeLessThan(sent.size());
            // The type of QueueInformation's count differs between Spring Boot 3 and 4.
            await().until(() ->
                    requireNonNull(broker().admin().getQueueProperties(queue)).get(RabbitAdmin.QUEUE_MESSAGE_COUNT)
                                    instanceof Number waiting
                            && waiting.intValue() == sent.size() - node.ended.size());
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

    @Import({RabbitServer.Setup.class, ListenerStory.Setup.class})
    record Story(Journal journal) {

        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}", concurrency = "2")
        void automatic(String message) {
            if (!journal.attempt(message)) {
                throw message.startsWith("bad")
                        ? new IllegalStateException()
                        : new ImmediateRequeueAmqpException("later");
            }
        }

        @SwellDeployment("manual")
        @RabbitListener(queues = "${queue}-manual", ackMode = "MANUAL")
        void manual(String message, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag) throws IOException {
            if (journal.attempt(message)) {
                channel.basicAck(tag, false);
            } else {
                channel.basicReject(tag, !message.startsWith("bad"));
            }
        }

        @RabbitListener(
                id = "dead",
                queues = {"${queue}-dead", "${queue}-manual-dead"})
        void dead(String message) {
            journal.dead.add(message);
        }
    }

    @Test
    void aStoryEndsAsWithAPlainListener() throws Exception {
        new ListenerStory(this).play(Story.class, "spring.rabbitmq.listener");
    }

    @Test
    void messagesThatReturnAgainAndAgainLetOthersPass() throws Exception {
        broker().send(queue, Collections.nCopies(8, "bad")); // more than all replicas have slots
        List<String> sent = send(20);
        try (ListenerNode node = node("spring.rabbitmq.listener.simple.default-requeue-rejected=true")) {
            node.letAllRun();
            await().until(() -> node.ended.containsAll(sent));
        }
    }

    @Test
    void countsWhatAnotherProcessHoldsAndTimes() throws Exception {

        String goal = SCALING + "slo.wait=2s";
        try (ListenerNode reader =
                node(goal, "akka.cluster.roles=controller,handle", "swell.cluster.private-network=true")) {
            reader.awaitStatus(status -> status.oldestJobSeconds().isPresent());
            String seed = "akka.cluster.seed-nodes="
                    + reader.context.getBean(Swell.class).system().address();
            try (ListenerNode other = node(
                    seed, goal, "akka.cluster.roles=replica,handle", "spring.rabbitmq.listener.simple.prefetch=50")) {
                reader.scale(1);
                reader.awaitReplicas(1);
                for (int i = 0; i < 20; i++) {
                    broker().admin().getRabbitTemplate().convertAndSend("", queue, "invoice " + i, message -> {
                        message.getMessageProperties().setHeader("timestamp_in_ms", System.currentTimeMillis());
                        return message;
                    });
                }
                // With this prefetch, the first consumer gets all messages if the second one subscribes after them.
                reader.awaitStatus(status -> other.running() > 0
                        && status.queued() == 20 - other.running()
                        && status.oldestJobSeconds().orElse(0) > 3);

                other.letAllRun();
                reader.awaitStatus(status -> status.lateness()
                        .filter(it -> it.requests() == 20 && it.late() >= 0.9)
                        .isPresent());
            }
        }
    }

    @Import(RabbitServer.Application.class)
    static class Declaring {
        @Bean
        static org.springframework.amqp.core.Queue own(@Value("${queue}") String name) {
            QueueBuilder queue = QueueBuilder.durable(name);
            return (name.endsWith("-ranked") ? queue.maxPriority(5) : queue).build();
        }
    }

    /** One message with the first priority runs, and nine with the second follow it. */
    private void sendWithPriorities(ListenerNode node, int first, int second) {
        node.scale(1);
        node.awaitStatus(
                status -> status.running() == 1 && status.oldestJobSeconds().isPresent());
        await().until(() -> requireNonNull(broker().admin().getQueueInfo(queue)).getConsumerCount() == 2);
        for (int i = 0; i < 10; i++) {
            int priority = i == 0 ? first : second;
            broker().admin().getRabbitTemplate().convertAndSend("", queue, "invoice", message -> {
                message.getMessageProperties().setPriority(priority);
                return message;
            });
            await().until(() -> node.running() > 0);
        }
    }

    @Test
    void oneFixedPriorityKeepsWaitsMeasured() {
        queue += "-ranked";
        checkWaitsAreMeasured(5, 5);
    }

    @Test
    void prioritiesThatTheQueueIgnoresKeepWaitsMeasured() {
        queue += "-plain";
        checkWaitsAreMeasured(1, 5);
    }

    private void checkWaitsAreMeasured(int firstPriority, int secondPriority) {
        try (ListenerNode node = node(Declaring.class, SCALING + "slo.wait=1s", SCALING + "max-replicas=1")) {
            sendWithPriorities(node, firstPriority, secondPriority);
            node.awaitStatus(status -> status.oldestJobSeconds().orElse(0) > 5);
            var unmeasured = node.status().unmeasured();
            node.letAllRun();

            assertThat(unmeasured).isEmpty();
            node.awaitStatus(
                    status -> status.lateness().filter(it -> it.late() > 0.5).isPresent());
        }
    }

    @Test
    void givesNoShareWhileAJobMayBeOvertaken() {
        queue += "-ranked";
        try (ListenerNode node = node(Declaring.class, SCALING + "slo.wait=1s", SCALING + "max-replicas=1")) {
            sendWithPriorities(node, 1, 5);
            node.awaitStatus(status -> status.unmeasured().orElse("").endsWith("messages have priorities"));
            node.letAllRun();
            node.awaitStatus(status -> status.ongoing() == 0);

            assertThat(node.status().lateness()).isEmpty();
            assertThat(node.status().detail()).doesNotContain("%");
        }
    }

    @Import(RabbitServer.Setup.class)
    record TwoQueues(Work work) {

        @Bean
        static org.springframework.amqp.core.Queue own(@Value("${queue}-own") String name) {
            return QueueBuilder.durable(name).build();
        }

        @SwellDeployment("invoices")
        @RabbitListener(queues = {"${queue}", "${queue}-own"})
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    @Test
    void declaresItsQueueAgainAndKeepsAReplicaWhileAnotherIsMissing() throws Exception {
        try (ListenerNode node = node(TwoQueues.class, "swell.longest-job=1s")) {
            await().until(() -> broker().admin().getQueueInfo(queue + "-own") != null);
            broker().delete(queue + "-own");
            await().until(() -> broker().admin().getQueueInfo(queue + "-own") != null);

            broker().delete(queue);
            node.awaitStatus(status -> status.running() == 1 && status.detail().contains("a queue cannot be read"));
            broker().create(queue);
            node.awaitStatus(status -> status.target() == 0 && !status.degraded());
        }
    }

    @Import(RabbitServer.Setup.class)
    static class Later {
        final BlockingQueue<Callable<?>> acknowledgements = new LinkedBlockingQueue<>();

        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}", ackMode = "MANUAL")
        void collect(String message, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag) {
            acknowledgements.add(() -> {
                channel.basicAck(tag, true);
                return tag;
            });
        }
    }

    @Test
    void aListenerThatAcknowledgesLaterKeepsItsPrefetchAndItsReplica() throws Exception {
        try (ListenerNode node = node(Later.class, SCALING + "backlog.service-time=1ms")) {
            var due = node.context.getBean(Later.class).acknowledgements;
            send(5);
            node.awaitStatus(
                    status -> status.reason().contains("one replica stays, since the listener holds messages"));
            assertThat(due).hasSize(5);
            List.copyOf(due).get(4).call();
            node.awaitReplicas(0);
            assertThat(due).hasSize(5);
        }
    }

    @Import(RabbitServer.Application.class)
    static class Expiring {

        @Bean
        static org.springframework.amqp.core.Queue own(@Value("${queue}") String name) {
            return QueueBuilder.durable(name).ttl(100).build();
        }
    }

    @Test
    void aQueueThatDropsWaitingMessagesKeepsAReplica() {
        queue += "-expiring";
        try (ListenerNode node = node(Expiring.class)) {
            node.awaitStatus(status -> status.running() == 1 && status.reason().contains("has x-message-ttl"));
        }
    }

    @Import(RabbitServer.Application.class)
    static class Quorum {

        @Bean
        static org.springframework.amqp.core.Queue own(@Value("${queue}") String name) {
            return QueueBuilder.durable(name).quorum().deliveryLimit(0).build();
        }
    }

    @Test
    void aDownscaleReturnsNothingToAQuorumQueue() throws Exception {
        queue += "-quorum";
        try (ListenerNode node = node(Quorum.class, "spring.rabbitmq.listener.simple.prefetch=50")) {
            node.scale(1);
            await().until(() -> broker().admin().getQueueInfo(queue) != null);
            List<String> sent = send(20);
            await().until(() -> node.running() > 0 && node.status().ongoing() == 20);
            node.scale(0);
            await().during(A_WHILE).until(() -> node.status().draining() == 1);
            node.letAllRun();
            node.awaitReplicas(0);
            assertThat(node.ended).containsExactlyInAnyOrderElementsOf(sent);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void oneReplicaKeepsThePrefetchAndFollowsChangesOfItsQueues(CapturedOutput log) throws Exception {
        try (ListenerNode node = node(
                SCALING + "min-replicas=1",
                SCALING + "initial-replicas=1",
                SCALING + "max-replicas=1",
                "logging.level.io.swell.spring.listeners=info")) {
            assertThat(log).contains("does not scale", "leaves prefetch as it is");
            node.letAllRun();
            var container = (SimpleMessageListenerContainer)
                    containers(node.context).iterator().next();
            await().until(() -> container.getActiveConsumerCount() == 2);
            container.addQueueNames(queue + "-dead");
            broker().send(queue + "-dead", List.of("again"));
            await().until(() -> node.ended.contains("again"));
        }
    }

    @Test
    void aStopByTheApplicationReturnsWhatHasNotBegunInTime() throws Exception {
        try (ListenerNode node = node(SCALING + "max-replicas=1")) {
            send(12);
            await().until(() -> node.running() > 0);
            containers(node.context).forEach(SmartLifecycle::stop);
            node.letAllRun();
            node.awaitStatus(status -> status.queued() == 12 - node.ended.size() && status.queued() > 0);
            assertThat(node.begun).hasSizeBetween(1, 2);
        }
    }

    @Test
    void aDirectContainerReturnsWhatItHasPrefetched() throws Exception {
        checkDownscale("spring.rabbitmq.listener.type=direct", "spring.rabbitmq.listener.direct.prefetch=250");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void keepsTheApplicationsPrefetchAndWarnsOfIt(CapturedOutput log) throws Exception {
        try (ListenerNode node = node("spring.rabbitmq.listener.simple.prefetch=250", "swell.longest-job=1h")) {
            node.scale(1);
            send(150);
            await().during(A_WHILE)
                    .until(() -> node.running() > 0 && node.status().queued() == 150 - node.running());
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
