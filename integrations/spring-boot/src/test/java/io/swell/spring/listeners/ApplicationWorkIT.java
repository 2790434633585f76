package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.swell.Swell;
import io.swell.shared.config.LongestJob;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.junit.jupiter.api.Test;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The work of plain beans on a node that is removed. {@link ListenerChecks} has the listeners of the other brokers. */
final class ApplicationWorkIT {

    private static final ActiveMQConnectionFactory JMS = new ActiveMQConnectionFactory("vm://mails?create=false");

    @EnableJms
    record Mails(Work work) {

        @Bean
        static DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(JMS);
            return factory;
        }

        @JmsListener(destination = "mails")
        void send(String mail) throws Exception {
            work.run(mail);
        }
    }

    @EnableScheduling
    record Reports(Work work) {

        @Scheduled(fixedDelay = 1)
        void write() throws Exception {
            work.run("report");
        }
    }

    @EnableAsync
    @Import(Reports.class)
    static class Exports {

        @Async
        void export(Work work) throws Exception {
            work.run("export");
        }
    }

    @Test
    void aJmsListenerFinishesItsJobWithoutADeadlineAndReturnsTheRest() throws Exception {
        BrokerService broker = startBroker();
        try (ListenerNode node = new ListenerNode(Mails.class, List.of("swell.longest-job=0s"))) {
            JmsTemplate jms = new JmsTemplate(JMS);
            jms.setReceiveTimeout(TestBroker.PATIENCE.toMillis());
            jms.convertAndSend("mails", "first");
            jms.convertAndSend("mails", "second");
            await().until(() -> node.running() == 1);

            CompletableFuture<Void> finished = node.finishOwnWork();
            await().during(ListenerChecks.A_WHILE).until(() -> node.awaited().equals("the listener of mails"));
            node.letAllRun();
            await().until(finished::isDone);

            assertThat(node.ended).containsExactly("first");
            assertThat(jms.receiveAndConvert("mails")).isEqualTo("second");
        } finally {
            broker.stop();
        }
    }

    @Test
    void scheduledAndAsyncMethodsFinishAndNoScheduleBeginsAgain() throws Exception {
        try (ListenerNode node = new ListenerNode(Exports.class, List.of())) {
            node.context.getBean(Exports.class).export(node);
            await().until(() -> node.running() == 2);

            CompletableFuture<Void> finished = node.finishOwnWork();
            await().until(() -> node.awaited().matches("@Async .*Exports.export, @Scheduled .*Reports.write"));
            assertThat(finished).isNotDone();
            assertThat(LongestJob.written(node.context
                            .getBean(Swell.class)
                            .system()
                            .settings()
                            .config()))
                    .isEmpty();
            node.letAllRun();
            await().until(finished::isDone);

            assertThat(node.ended).containsExactlyInAnyOrder("report", "export");
        }
    }

    @Test
    void aMethodOutlastsLongestJobWithoutADeadline() {
        try (ListenerNode node = new ListenerNode(Reports.class, List.of())) {
            await().until(() -> node.running() == 1);
            AtomicInteger looks = new AtomicInteger();
            ApplicationWork work = node.context.getBean(ApplicationWork.class);

            assertThatNoException()
                    .isThrownBy(() -> work.finish(Duration.ZERO, () -> {
                        if (looks.incrementAndGet() == 3) {
                            node.letAllRun();
                        }
                        return false;
                    }));

            assertThat(node.ended).containsExactly("report");
        }
    }

    @Test
    void aMethodThatNeverEndsGetsLongestJob() {
        try (ListenerNode node = new ListenerNode(Reports.class, List.of("swell.longest-job=500ms"))) {
            await().until(() -> node.running() == 1);

            await().until(node.finishOwnWork()::isDone);

            assertThat(node.running()).isOne();
        }
    }

    /** Its first stop fails. */
    static final class FlakyListenerContainer implements Lifecycle {

        private final AtomicInteger stops = new AtomicInteger();

        @Override
        public void start() {}

        @Override
        public void stop() {
            if (stops.incrementAndGet() == 1) {
                throw new IllegalStateException("the broker does not answer");
            }
        }

        @Override
        public boolean isRunning() {
            return stops.get() < 2;
        }
    }

    @Test
    void aListenerWhoseStopFailsKeepsItsNodeUntilItHasStopped() {
        try (ListenerNode node = new ListenerNode(FlakyListenerContainer.class, List.of())) {
            await().until(node.finishOwnWork()::isDone);

            assertThat(node.context.getBean(FlakyListenerContainer.class).isRunning())
                    .isFalse();
        }
    }

    @Import({Mails.class, Reports.class})
    static class Office {}

    @Test
    void listenersAndSchedulesBeginAgainEachTimeARemovalIsCalledOff() throws Exception {
        BrokerService broker = startBroker();
        try (ListenerNode node = new ListenerNode(Office.class, List.of("swell.longest-job=1h"))) {
            ApplicationWork work = node.context.getBean(ApplicationWork.class);
            node.letAllRun();
            for (String mail : List.of("first", "second")) {
                work.finish(TestBroker.PATIENCE, () -> true);
                node.ended.clear();
                new JmsTemplate(JMS).convertAndSend("mails", mail);
                await().during(ListenerChecks.A_WHILE).until(node.ended::isEmpty);

                work.resume();
                await().until(() -> node.ended.containsAll(List.of(mail, "report")));
            }
        } finally {
            broker.stop();
        }
    }

    private static BrokerService startBroker() throws Exception {
        BrokerService broker = new BrokerService();
        broker.setBrokerName("mails");
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.start();
        return broker;
    }
}
