package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Clients;
import io.swell.JsonClient;
import io.swell.Swell;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueWorker;
import jakarta.annotation.PreDestroy;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class DeploymentBeansTest {

    static final class Events extends CopyOnWriteArrayList<String> implements AutoCloseable {
        private static final long serialVersionUID = 1L;

        @Override
        public void close() {
            add("singleton closed");
        }
    }

    public interface Greeter {
        String greet(String name);
    }

    @SwellDeployment("greeter")
    static class TransactionalGreeter implements Greeter {
        private final Events events;
        private final String greeting;

        TransactionalGreeter(Events events, ReplicaContext replica) {
            this.events = events;
            this.greeting = replica.config().getString("greeting");
            events.add("greeter created");
        }

        @Override
        @Transactional
        public String greet(String name) {
            return TransactionSynchronizationManager.isActualTransactionActive() ? greeting + ", " + name : "no advice";
        }

        @PreDestroy
        @SuppressWarnings("UnusedMethod") // Spring calls it
        private void destroy() {
            events.add("greeter destroyed");
        }
    }

    public record Word(String text) {}

    @SwellDeployment("lengths")
    static class Lengths implements RequestHandler<List<Word>, Integer>, AutoCloseable {
        private final Events events;

        Lengths(Events events) {
            this.events = events;
        }

        @Override
        @Transactional
        public CompletionStage<Integer> handle(List<Word> words, RequestContext request) {
            return completedFuture(
                    words.stream().mapToInt(word -> word.text().length()).sum());
        }

        @Override
        public void close() {
            events.add("handler destroyed");
        }
    }

    record Callers(
            @Qualifier("greeter") Greeter byType,
            @SwellClient("${other:greeter}") Greeter byName,
            @SwellClient("lengths") DeploymentHandle<List<Word>, Integer> handle,
            @SwellClient("lengths") JsonClient json) {}

    /** Its proxies are Java's, which hide most of a bean's class. */
    @EnableTransactionManagement
    @Import({Events.class, TransactionalGreeter.class, Lengths.class, Callers.class})
    static class Shop {
        @Bean
        PlatformTransactionManager transactions() {
            return new Transactions();
        }

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    private static ConfigurableApplicationContext shop(boolean isLazy) {
        return Applications.small(Shop.class)
                .lazyInitialization(isLazy)
                .run(
                        "--swell.http.enabled=true",
                        "--swell.deployments.lengths.http=true",
                        "--swell.deployments.greeter.replicas=2",
                        "--swell.deployments.greeter.handler-config.greeting=Hello");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachReplicaHasAnAdvisedInstanceThatIsDestroyedBeforeItsDependencies(boolean isLazy) throws Exception {
        Events events;
        try (ConfigurableApplicationContext context = shop(isLazy)) {
            events = context.getBean(Events.class);
            await().atMost(PATIENCE).until(() -> events.size() == 2);
            Callers callers = context.getBean(Callers.class);

            assertThat(Clients.withOptions(callers.byType(), CallOptions.defaults())
                            .greet("Ada"))
                    .isEqualTo("Hello, Ada");
            assertThat(callers.byName().greet("Bo")).isEqualTo("Hello, Bo");
            assertThat(context.getBean(Greeter.class)).isSameAs(callers.byType());
            assertThat(callers.handle().call(List.of(new Word("four"))))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(4);
            assertThat(callers.json().call(CallOptions.defaults(), "", "[{\"text\": \"ab\"}]"))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(new JsonClient.Returned("2"));
            assertThat(Applications.post(
                                    context.getBean(Swell.class).http().orElseThrow(),
                                    "/lengths",
                                    "[{\"text\": \"abc\"}]")
                            .body())
                    .isEqualToIgnoringNewLines("3");
            await().atMost(PATIENCE)
                    .until(() -> context.getBean(MeterRegistry.class).getMeters().stream()
                            .anyMatch(meter -> "lengths".equals(meter.getId().getTag("deployment"))));
        }

        assertThat(events)
                .endsWith("singleton closed")
                .containsExactlyInAnyOrder(
                        "greeter created",
                        "greeter created",
                        "greeter destroyed",
                        "greeter destroyed",
                        "handler destroyed",
                        "singleton closed");
    }

    @Import(Events.class)
    static class Mail {
        static final BlockingQueue<String> LETTERS = new LinkedBlockingQueue<>();

        @Bean
        @SwellDeployment("mail")
        QueueWorker<String> mailWorker(Events events) {
            return QueueWorker.of(new Letters(), letter -> events.add("sent " + letter));
        }

        @Bean
        static DestructionAwareBeanPostProcessor workerEvents(ObjectProvider<Events> events) {
            return new DestructionAwareBeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    note(bean, "created");
                    return bean;
                }

                @Override
                public void postProcessBeforeDestruction(Object bean, String name) {
                    note(bean, "destroyed");
                }

                private void note(Object bean, String event) {
                    if (bean instanceof QueueWorker) {
                        events.getObject().add(event);
                    }
                }
            };
        }
    }

    @Test
    void aWorkersInstancesAreDestroyedWhenItsReplicasEnd() {
        Events events;
        try (ConfigurableApplicationContext context =
                Applications.small(Mail.class).run()) {
            events = context.getBean(Events.class);
            Mail.LETTERS.add("invoice");
            await().atMost(PATIENCE).until(() -> events.contains("sent invoice"));

            context.getBean(Swell.class).leave(PATIENCE).toCompletableFuture().join();

            await().atMost(PATIENCE).until(() -> events.contains("destroyed"));
        }

        assertThat(Collections.frequency(events, "destroyed")).isEqualTo(Collections.frequency(events, "created"));
        assertThat(events).endsWith("singleton closed");
    }

    private static final class Letters implements JobQueue<String> {
        @Override
        public Backlog backlog() {
            return Backlog.of(Mail.LETTERS.size());
        }

        @Override
        public List<String> take(int most) throws InterruptedException {
            return Stream.ofNullable(Mail.LETTERS.poll(100, TimeUnit.MILLISECONDS))
                    .toList();
        }

        @Override
        public void done(String letter) {}

        @Override
        public void failed(String letter, Throwable cause) {}

        @Override
        public void release(String letter) {
            Mail.LETTERS.add(letter);
        }
    }

    /** Manages no resource. {@code TwoNodesIT} has a database. */
    private static final class Transactions extends AbstractPlatformTransactionManager {
        private static final long serialVersionUID = 1L;

        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }
}
