package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.swell.spring.SwellDeployment;
import io.swell.spring.listeners.ListenerStory.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.TopicPartition;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.retrytopic.RetryTopicConfiguration;
import org.springframework.kafka.retrytopic.RetryTopicConfigurationBuilder;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.backoff.FixedBackOff;

final class KafkaListenersIT extends ListenerChecks<KafkaServer> {

    @Override
    KafkaServer startBroker(Path folder) throws IOException {
        return new KafkaServer(folder);
    }

    @Override
    String missing() {
        return "does not exist";
    }

    @Override
    Collection<MessageListenerContainer> containers(ApplicationContext context) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainers();
    }

    @Import(KafkaServer.Setup.class)
    @SwellDeployment("invoices")
    @KafkaListener(id = "${queue}", topics = "${queue}")
    record WithHandlers(Work work) {

        @KafkaHandler
        void text(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    @Import({BootSupport.class, Postponed.class})
    record AcknowledgingLater(Work work, Postponed later) {
        @Bean
        static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> mode() {
            return container -> container.getContainerProperties().setAckMode(AckMode.MANUAL_IMMEDIATE);
        }

        @SwellDeployment("invoices")
        @KafkaListener(id = "${queue}", topics = "${queue}")
        void send(String invoice, Acknowledgment acknowledgment) throws Exception {
            work.run(invoice);
            later.add(Executors.callable(() -> acknowledgment.acknowledge()));
        }
    }

    @Import(KafkaServer.Setup.class)
    static class Rewinding implements ConsumerSeekAware {
        @Override
        public void onPartitionsAssigned(
                Map<org.apache.kafka.common.TopicPartition, Long> offsets, ConsumerSeekCallback seeks) {
            seeks.seekToBeginning(offsets.keySet());
        }

        @SwellDeployment("invoices")
        @KafkaListener(id = "a", topics = "${queue}")
        void send(String invoice) {}

        @SwellDeployment(value = "prices", perReplicaCallbacks = true)
        @KafkaListener(id = "b", topics = "${queue}")
        void remember(String price) {}
    }

    @Test
    void aListenerThatSeeksAtEachAssignmentNeedsPermission() {
        assertThatThrownBy(() -> node(Rewinding.class).close())
                .rootCause()
                .hasMessageContainingAll("Rewinding.send: its onPartitionsAssigned", "perReplicaCallbacks = true")
                .hasMessageNotContaining("remember");
    }

    @Override
    Class<?> acknowledgingLater() {
        return AcknowledgingLater.class;
    }

    @Override
    Class<?> withHandlers() {
        return WithHandlers.class;
    }

    @Import({BootSupport.class, ListenerStory.Setup.class})
    record Story(Journal journal) {

        @Bean
        static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> modes() {
            return container -> {
                container
                        .getContainerProperties()
                        .setAckMode(container.getListenerId().equals("manual") ? AckMode.MANUAL : AckMode.BATCH);
                container.getContainerProperties().setPollTimeout(200);
            };
        }

        @Bean
        static DefaultErrorHandler errors(KafkaTemplate<?, ?> template) {
            var errors = new DefaultErrorHandler(
                    new DeadLetterPublishingRecoverer(
                            template,
                            (record, failure) ->
                                    new org.apache.kafka.common.TopicPartition(record.topic() + "-dead", 0)),
                    new FixedBackOff(0, 1));
            errors.setSeekAfterError(false); // each seek would wait for the fetch that is under way
            return errors;
        }

        @SwellDeployment("invoices")
        @KafkaListener(id = "automatic", groupId = "${queue}", topics = "${queue}")
        void automatic(String message) {
            if (!journal.attempt(message)) {
                throw new IllegalStateException(message);
            }
        }

        @SwellDeployment("manual")
        @KafkaListener(id = "manual", groupId = "${queue}-manual", topics = "${queue}-manual")
        void manual(String message, Acknowledgment acknowledgment) {
            automatic(message);
            acknowledgment.acknowledge();
        }

        @KafkaListener(
                id = "dead",
                groupId = "${queue}-dead",
                topics = {"${queue}-dead", "${queue}-manual-dead"},
                concurrency = "1")
        void dead(String message) {
            journal.dead.add(message);
        }
    }

    @Test
    void aStoryEndsAsWithAPlainListener() throws Exception {
        new ListenerStory(this).play(Story.class, "spring.kafka.listener");
    }

    @Import({KafkaServer.Setup.class, ListenerStory.Setup.class})
    record Observed(Work work) {

        @Bean
        @SuppressWarnings("deprecation") // its builder came with Micrometer 1.18, which Spring Boot 4.1 does not have
        static ObservationRegistry observations(MeterRegistry meters) {
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
            return registry;
        }

        @Bean
        static RecordFilterStrategy<Object, Object> skips() {
            return record -> record.value().equals("skipped");
        }

        @SwellDeployment("invoices")
        @KafkaListener(id = "${queue}", topics = "${queue}")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    @Test
    void observesEachRecordOnceAndWithItsOwnError() throws Exception {
        broker().send(queue, List.of("good", "skipped", "bad"));
        try (ListenerNode node = node(Observed.class, "spring.kafka.listener.observation-enabled=true")) {
            node.letAllRun();
            MeterRegistry meters = node.context.getBean(MeterRegistry.class);
            await().untilAsserted(() -> assertThat(meters.find("spring.kafka.listener").timers().stream()
                            .collect(Collectors.toMap(timer -> timer.getId().getTag("error"), Timer::count, Long::sum)))
                    .isEqualTo(Map.of("none", 2L, "IOException", 1L)));
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aPauseHoldsForNewReplicasAndIdlePollsKeepTheirSize(CapturedOutput log) throws Exception {
        try (ListenerNode node = node(
                "spring.kafka.listener.idle-between-polls=100ms",
                "spring.kafka.listener.poll-timeout=200ms",
                "logging.level.io.swell.spring.listeners=info")) {
            assertThat(log).contains("leaves max.poll.records as it is");
            node.letAllRun();
            MessageListenerContainer container =
                    containers(node.context).iterator().next();
            container.pause();
            node.scale(2);
            List<String> sent = send(6);
            await().untilAsserted(
                            () -> assertThat(container.getAssignedPartitions()).hasSize(6));
            node.awaitStatus(
                    status -> container.isContainerPaused() && status.detail().contains("stopped or paused"));
            assertThat(node.begun).isEmpty();
            container.resume();
            await().until(() -> node.ended.containsAll(sent));
        }
    }

    @Import(BootSupport.class)
    record Halting(Work work) implements ConsumerSeekAware {

        @Bean
        static CommonContainerStoppingErrorHandler errors() {
            return new CommonContainerStoppingErrorHandler();
        }

        @SwellDeployment("invoices")
        @KafkaListener(id = "${queue}", topics = "${queue}")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    @Test
    void aListenerThatSeeksKeepsAReplicaAndAnErrorHandlerCanStopIt() throws Exception {
        try (ListenerNode node = node(Halting.class, ListenerNode.SCALING + "max-replicas=1")) {
            node.awaitStatus(status -> status.running() == 1 && status.reason().contains("may seek"));
            broker().send(queue, List.of("bad"));
            node.awaitStatus(status -> status.detail().contains("the application has stopped"));
            MessageListenerContainer container =
                    containers(node.context).iterator().next();
            assertThat(container.isRunning()).isFalse();
            assertThat(container.isInExpectedState()).isFalse();
            assertThat(node.begun).containsExactly("bad");

            container.start();
            await().until(() -> node.begun.size() == 2);
        }
    }

    @Import(KafkaServer.Application.class)
    static class Retried {

        @Bean
        static RetryTopicConfiguration retries(KafkaTemplate<?, ?> template) {
            return RetryTopicConfigurationBuilder.newInstance()
                    .doNotAutoCreateRetryTopics()
                    .create(template);
        }
    }

    @Test
    void namesRetryTopicsAsTheReason() {
        assertRefused(Retried.class, "Application.send: a RetryTopicConfiguration");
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
