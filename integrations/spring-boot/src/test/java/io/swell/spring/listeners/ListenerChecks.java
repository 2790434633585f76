package io.swell.spring.listeners;

import static io.swell.spring.listeners.ListenerNode.SCALING;
import static io.swell.spring.listeners.TestBroker.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

/** What must hold for each broker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ListenerChecks<B extends TestBroker> {

    /** Far longer than the containers' own shutdown timeout. */
    static final Duration A_WHILE = Duration.ofMillis(1_500);

    private @Nullable B broker;
    String queue = "";

    abstract B startBroker(Path folder) throws IOException;

    /** A part of the status if the queue is missing. */
    abstract String missing();

    /** What Spring's registry lists. */
    abstract Collection<? extends SmartLifecycle> containers(ApplicationContext context);

    /** Has the deployment {@code invoices} as a listener on a class. */
    abstract Class<?> withHandlers();

    /** Has the deployment {@code invoices}, whose method leaves each acknowledgement to {@link Postponed}. */
    abstract Class<?> acknowledgingLater();

    /** The acknowledgements that a listener has left to the test's thread. */
    static final class Postponed {
        final BlockingQueue<Callable<?>> acknowledgements = new LinkedBlockingQueue<>();

        void add(Callable<?> acknowledgement) {
            acknowledgements.add(acknowledgement);
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        broker = startBroker(folder);
    }

    @BeforeEach
    void createQueue() throws Exception {
        queue = "invoices-" + UUID.randomUUID();
        broker().create(queue);
    }

    @AfterAll
    void stop() {
        if (broker != null) {
            broker.kill();
        }
    }

    B broker() {
        return requireNonNull(broker);
    }

    ListenerNode node(String... properties) {
        return node(broker().application(), properties);
    }

    ListenerNode node(Class<?> application, String... properties) {
        List<String> all = new ArrayList<>(broker().properties());
        all.addAll(scaling("invoices"));
        all.add("queue=" + queue);
        all.addAll(List.of(properties));
        return new ListenerNode(application, all);
    }

    static List<String> scaling(String deployment) {
        return Stream.of(
                        "min-replicas=0",
                        "initial-replicas=0",
                        "max-replicas=3",
                        "backlog.drain-within=1s",
                        "backlog.min-time-between-changes=0s",
                        "upscale-delay=0s",
                        "downscale-delay=0s",
                        "downscale-to-zero-delay=0s",
                        "look-back-period=2s")
                .map(setting -> "swell.deployments." + deployment + ".autoscaling." + setting)
                .toList();
    }

    List<String> send(int count) throws Exception {
        List<String> messages =
                IntStream.range(0, count).mapToObj(i -> "invoice " + i).toList();
        broker().send(queue, messages);
        return messages;
    }

    void assertRefused(Class<?> application, String... reasons) {
        assertThatThrownBy(() -> node(application).close()).rootCause().hasMessageContainingAll(reasons);
    }

    @Test
    void aDownscaleWaitsForLateAcknowledgements() throws Exception {
        try (ListenerNode node = node(acknowledgingLater())) {
            BlockingQueue<Callable<?>> due = node.context.getBean(Postponed.class).acknowledgements;
            node.letAllRun();
            node.scale(1);
            List<String> sent = send(2);
            await().until(() -> due.size() == 2);

            node.scale(0);
            node.awaitStatus(status -> status.running() == 0);
            await().during(A_WHILE.multipliedBy(2)).until(() -> node.status().draining() == 1);
            for (Callable<?> acknowledgement : due) {
                acknowledgement.call();
            }
            node.awaitReplicas(0);

            node.scale(1);
            broker().send(queue, List.of("last"));
            await().during(A_WHILE).until(() -> node.ended.contains("last"));
            assertThat(node.begun).containsOnlyOnceElementsOf(sent);
        }
    }

    @Test
    void scalesFromZeroAndBackAndRunsEachJobOnce() throws Exception {
        try (ListenerNode node = node()) {
            node.awaitStatus(status -> status.target() == 0);
            List<String> sent = send(90);
            node.awaitStatus(status -> status.running() == 3 && status.queued() >= 84);
            await().pollInterval(Duration.ofMillis(500)).until(() -> {
                boolean allSlotsWork = node.running() == 6;
                node.permits.release(); // Kafka's rebalance waits for the running jobs
                return allSlotsWork;
            });

            node.letAllRun();
            await().until(() -> node.ended.containsAll(sent));
            node.awaitStatus(status -> status.running() + status.draining() + status.ongoing() == 0);
            assertThat(node.begun).containsExactlyInAnyOrderElementsOf(sent);
        }
    }

    @Test
    void aDownscaleWaitsForRunningJobsAndLeavesTheRestInTheQueue() throws Exception {
        checkDownscale();
    }

    void checkDownscale(String... properties) throws Exception {
        try (ListenerNode node = node(properties)) {
            node.scale(1);
            List<String> sent = send(12);
            await().until(() -> node.running() > 0);

            node.scale(0);
            await().during(A_WHILE).until(() -> node.status().draining() == 1 && node.running() > 0);
            node.letAllRun();
            node.awaitStatus(status -> status.draining() == 0 && status.queued() == 12 - node.ended.size());
            assertThat(node.ended).hasSizeBetween(1, 2);

            node.scale(1);
            await().until(() -> node.ended.containsAll(sent));
            assertThat(node.begun).containsExactlyInAnyOrderElementsOf(sent);
        }
    }

    @Test
    void theRegistryStopsAndStartsAListenerOnAClass() throws Exception {
        try (ListenerNode node = node(withHandlers())) {
            node.letAllRun();
            SmartLifecycle container = containers(node.context).iterator().next();
            assertThat(container.isRunning()).isTrue();
            container.stop();
            node.awaitStatus(status -> status.reason().contains("the application has stopped"));
            send(2);
            await().until(() -> node.status().queued() == 2);
            await().during(A_WHILE).until(() -> node.status().target() == 0);

            node.scale(1);
            container.start();
            await().until(() -> node.ended.size() == 2);

            CompletableFuture<Void> stopped = new CompletableFuture<>();
            container.stop(() -> stopped.complete(null));
            await().until(stopped::isDone);
            assertThat(container.isRunning()).isFalse();
            send(3);
            node.awaitStatus(status -> status.queued() == 3 && status.detail().contains("the application has stopped"));
            assertThat(node.begun).hasSize(2);
            container.start();
            await().until(() -> node.ended.size() == 5);
        }
    }

    @Test
    void aNodeThatStopsLetsItsJobFinish() throws Exception {
        try (ListenerNode node = node("swell.longest-job=5m", SCALING + "max-replicas=1")) {
            List<String> sent = send(1);
            await().until(() -> node.running() == 1);

            CompletableFuture<Void> closed = CompletableFuture.runAsync(node.context::close);
            await().during(A_WHILE).until(() -> node.running() == 1 && !closed.isDone());
            node.letAllRun();
            await().until(closed::isDone);
            assertThat(node.ended).containsExactlyElementsOf(sent);
        }
    }

    @Test
    void aPlainListenerFinishesItsJobBeforeItsNodeIsRemoved() throws Exception {
        try (ListenerNode node = node("swell.enabled=false")) {
            List<String> sent = send(1);
            await().until(() -> node.running() == 1);
            ApplicationWork work =
                    new ApplicationWork(node.context.getBeanFactory(), new AsyncMethods(), new ScheduledMethods());
            work.startHasEnded();

            FutureTask<?> finished = new FutureTask<>(() -> {
                work.finish(Duration.ZERO, () -> true);
                return true;
            });
            new Thread(finished).start();
            await().during(A_WHILE)
                    .until(() -> node.running() == 1 && work.awaited().equals("the listener of " + queue));
            node.letAllRun();
            await().until(finished::isDone);
            finished.get();
            assertThat(node.ended).containsExactlyElementsOf(sent);
        }
    }

    @Test
    void aFailingMessageGoesTheSameWayAsWithAPlainListener() throws Exception {
        Set<List<Class<?>>> plain = failuresUntilDead("swell.enabled=false");
        createQueue();
        assertThat(failuresUntilDead("swell.enabled=true"))
                .isEqualTo(plain)
                .singleElement()
                .matches(causes -> causes.contains(IOException.class));
    }

    private Set<List<Class<?>>> failuresUntilDead(String property) throws Exception {
        List<String> dead = new CopyOnWriteArrayList<>();
        var reader = ListenerNode.builder(broker().application(), dead::add)
                .properties(broker().properties().toArray(String[]::new))
                .run("--swell.enabled=false", "--queue=" + queue + "-dead");
        try (reader;
                ListenerNode node = node(property)) {
            broker().send(queue, List.of("bad"));
            await().until(() -> dead.contains("bad"));
            return Set.copyOf(node.failures);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // kills the broker
    void aMissingQueueOrBrokerShowsInTheStatusAndRemovesNoReplica() throws Exception {
        try (ListenerNode node = node(SCALING + "max-replicas=1", "swell.longest-job=1s")) {
            send(1);
            await().until(() -> node.running() == 1);

            broker().delete(queue);
            node.awaitStatus(status -> status.degraded() && status.detail().contains(missing()));
            node.letAllRun();
            broker().kill();
            node.awaitStatus(status -> status.detail().contains("backlog cannot be read")
                    && !status.detail().contains(missing()));
            await().during(Duration.ofSeconds(4)).until(() -> node.status().running() == 1);
        }
    }
}
