package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.context.annotation.Bean;

/**
 * Plays one random story against a plain and a scaled application, each with queues of its own. Their listeners {@code invoices} and
 * {@code manual} read {@code QUEUE} and {@code QUEUE-manual}, and differ in who acknowledges. {@code -Dseed} repeats a story.
 */
final class ListenerStory {

    private static final List<String> DEPLOYMENTS = List.of("invoices", "manual");

    /** The last messages of a chapter succeed, on each partition, since Kafka's manual mode commits only acknowledged records. */
    private static final int GOOD_ENDING = 6;

    private enum Event {
        SCALE_UP,
        SCALE_DOWN,
        ZERO_AND_BACK,
        RESTART_BROKER
    }

    /** The jobs of one application. A {@code bad} message always fails, and a {@code flaky} one fails once. */
    static final class Journal {
        final Set<String> succeeded = ConcurrentHashMap.newKeySet();
        final Set<String> dead = ConcurrentHashMap.newKeySet();
        final AtomicLong attempts = new AtomicLong();
        private final Set<String> tried = ConcurrentHashMap.newKeySet();

        /** Returns whether the job has succeeded. */
        boolean attempt(String message) {
            attempts.incrementAndGet();
            boolean fails = message.startsWith("bad") || (message.startsWith("flaky") && tried.add(message));
            if (!fails) {
                succeeded.add(message);
            }
            return !fails;
        }
    }

    static class Setup {

        @Bean
        Journal journal() {
            return new Journal();
        }

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    private record Side(String queue, ListenerNode node) implements AutoCloseable {

        Journal journal() {
            return node.context.getBean(Journal.class);
        }

        /** By result and exception, without the listener of the dead letters. */
        Map<String, Long> timed(String timer) {
            return node.context.getBean(MeterRegistry.class).find(timer).timers().stream()
                    .filter(each -> each.getId().getTags().stream()
                            .noneMatch(tag -> tag.getValue().startsWith("dead")))
                    .collect(groupingBy(
                            each -> each.getId().getTag("result") + " "
                                    + each.getId().getTag("exception"),
                            summingLong(Timer::count)));
        }

        @Override
        public void close() {
            node.close();
        }
    }

    private final ListenerChecks<?> test;
    private final Random random;
    private final List<String> sent = new ArrayList<>();

    ListenerStory(ListenerChecks<?> test) {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed of the story: " + seed);
        this.test = test;
        this.random = new Random(seed);
    }

    /** @param timer the name of Spring's timer */
    void play(Class<?> application, String timer) throws Exception {
        List<Event> events = new ArrayList<>(List.of(Event.values()));
        Collections.shuffle(events, random);
        try (Side plain = side(application, false);
                Side scaled = side(application, true)) {
            List<Side> both = List.of(plain, scaled);
            send(both);
            for (Event event : events) {
                awaitSettled(both);
                switch (event) {
                    case SCALE_UP -> {
                        send(both);
                        scale(scaled, 2 + random.nextInt(2));
                    }
                    case SCALE_DOWN -> {
                        scale(scaled, 2);
                        send(both);
                        scale(scaled, 1);
                    }
                    case ZERO_AND_BACK -> awaitZero(scaled);
                    case RESTART_BROKER -> test.broker().restart();
                }
                send(both);
            }
            awaitSettled(both);

            for (Side side : both) {
                assertThat(side.journal().dead)
                        .containsExactlyInAnyOrderElementsOf(
                                sent.stream().filter(it -> it.startsWith("bad")).toList());
                // A broker may repeat a job at its restart, so each timer is compared with its own application.
                await().untilAsserted(() -> assertThat(
                                side.timed(timer).values().stream().reduce(0L, Long::sum))
                        .isEqualTo(side.journal().attempts.get()));
            }
            assertThat(scaled.journal().succeeded).isEqualTo(plain.journal().succeeded);
            assertThat(scaled.timed(timer).keySet())
                    .isEqualTo(plain.timed(timer).keySet());
        }
    }

    private Side side(Class<?> application, boolean withSwell) throws Exception {
        test.createQueue();
        test.broker().create(test.queue + "-manual");
        List<String> all = new ArrayList<>(ListenerChecks.scaling("manual"));
        all.add("swell.enabled=" + withSwell);
        return new Side(test.queue, test.node(application, all.toArray(String[]::new)));
    }

    private void send(List<Side> sides) throws Exception {
        for (String suffix : List.of("", "-manual")) {
            List<String> messages = new ArrayList<>();
            for (int left = 20 + random.nextInt(60); left > 0; left--) {
                int draw = left <= GOOD_ENDING ? 2 : random.nextInt(15);
                messages.add((draw == 0 ? "bad " : draw == 1 ? "flaky " : "good ") + (sent.size() + messages.size()));
            }
            sent.addAll(messages);
            for (Side side : sides) {
                test.broker().send(side.queue() + suffix, messages);
            }
        }
    }

    private void awaitSettled(List<Side> sides) {
        for (Side side : sides) {
            await().untilAsserted(() -> assertThat(sent)
                    .allMatch(message -> side.journal().succeeded.contains(message)
                            || side.journal().dead.contains(message)));
        }
    }

    private static void scale(Side side, int replicas) {
        DEPLOYMENTS.forEach(deployment -> side.node().scale(deployment, replicas));
        awaitReplicas(side, replicas);
    }

    /** The policy must remove the last replica, and the next message must start one. */
    private static void awaitZero(Side side) {
        DEPLOYMENTS.forEach(deployment -> side.node()
                .context
                .getBean(Swell.class)
                .orders()
                .resume(deployment)
                .toCompletableFuture()
                .join());
        awaitReplicas(side, 0);
    }

    private static void awaitReplicas(Side side, int replicas) {
        await().until(() -> DEPLOYMENTS.stream()
                .map(side.node()::status)
                .allMatch(status -> status.running() == replicas && status.starting() + status.draining() == 0));
    }
}
