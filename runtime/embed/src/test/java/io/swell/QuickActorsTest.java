package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import akka.routing.Broadcast;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.handle.RouterOptions;
import io.swell.shared.protocol.ClusterStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Actors that have been quick take their messages without requests, on Akka's threads. Each test then has them do something else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuickActorsTest {

    sealed interface Command {}

    /** All kinds of work are of this one class, so that Swell cannot tell them apart. It is answered with the name of its thread. */
    record Job(int number, Kind kind, ActorRef<String> replyTo) implements Command {}

    record Note(int number) implements Command {}

    record Report(ActorRef<String> replyTo) implements Command {}

    enum Kind {
        QUICK,
        BLOCKS,
        PAUSES,
        THROWS,
        REPLIES_LATER
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String LENT = "default-dispatcher";

    /** By deployment and actor, the numbers of its messages. */
    private final Map<String, Map<ActorRef<?>, List<Integer>>> received = new ConcurrentHashMap<>();

    private final Queue<Job> unanswered = new ConcurrentLinkedQueue<>();
    private final AtomicInteger blocked = new AtomicInteger();
    private final AtomicInteger names = new AtomicInteger();
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    private final ActorSystem<Void> system = NearAndFar.system("""
            swell.replica-host.user-code-dispatcher.thread-pool-executor.fixed-pool-size = 32
            swell.deployments { counted {}, blocking.replicas = 16, hanging.replicas = 2, throwing {}, later {}, spread.replicas = 3 }
            swell.deployments { shrinking.replicas = 3, told.replicas = 2, shared {}, pausing {}, own {}, starved {} }
            swell.management { enabled = true, port = 0 }
            own { type = PinnedDispatcher, executor = thread-pool-executor }
            """);

    private final Swell swell = register(Swell.node(system).metrics(metrics)).start();

    private NodeBuilder register(NodeBuilder node) {
        for (String name : List.of(
                "counted",
                "blocking",
                "hanging",
                "throwing",
                "later",
                "spread",
                "shrinking",
                "told",
                "shared",
                "pausing")) {
            node.actor(name, Command.class, actor(name));
        }
        return node;
    }

    private Behavior<Command> actor(String deployment) {
        return Behaviors.setup(context -> {
            List<Integer> numbers = received.computeIfAbsent(deployment, _ -> new ConcurrentHashMap<>())
                    .computeIfAbsent(context.getSelf(), _ -> Collections.synchronizedList(new ArrayList<>()));
            return Behaviors.receiveMessage(message -> {
                switch (message) {
                    case Note note -> numbers.add(note.number());
                    case Report report ->
                        report.replyTo().tell(context.getSelf().path().toString());
                    case Job job -> {
                        if (job.number() > 0) {
                            numbers.add(job.number());
                        }
                        work(job);
                    }
                }
                return Behaviors.same();
            });
        });
    }

    private void work(Job job) throws InterruptedException {
        switch (job.kind()) {
            case QUICK -> {}
            case PAUSES -> LockSupport.parkNanos(job.number() % 23 * 500_000L);
            case THROWS -> throw new IllegalArgumentException("job " + job.number() + " is bad");
            case BLOCKS -> {
                blocked.incrementAndGet();
                gate.await();
            }
            case REPLIES_LATER -> {
                unanswered.add(job);
                return;
            }
        }
        job.replyTo().tell(Thread.currentThread().getName());
    }

    @AfterEach
    void release() {
        gate.countDown();
        blocked.set(0);
    }

    @AfterAll
    void stop() {
        NearAndFar.terminate(List.of(system));
    }

    private <M> ActorRef<M> spawn(Behavior<M> behavior) {
        return system.systemActorOf(behavior, "actor-" + names.incrementAndGet(), Props.empty());
    }

    private CompletableFuture<String> ask(ActorRef<Command> router, int number, Kind kind) {
        return AskPattern.<Command, String>ask(router, to -> new Job(number, kind, to), PATIENCE, system.scheduler())
                .toCompletableFuture();
    }

    /** Returns how many jobs it has taken until so many actors in a row have run on Akka's threads. */
    private int warmUp(ActorRef<Command> router, int actors) {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        int sent = 0;
        for (int inARow = 0; inARow < 2 * actors || sent < 200 * actors; sent++) {
            assertThat(System.nanoTime() - endNanos).as("the warm-up is late").isNegative();
            inARow = ask(router, 0, Kind.QUICK).join().contains(LENT) ? inARow + 1 : 0;
        }
        return sent;
    }

    private ActorRef<Command> warmRouter(String deployment, int actors) {
        ActorRef<Command> router = spawn(swell.router(deployment, Command.class));
        await().atMost(PATIENCE).until(() -> status(deployment).running() == actors);
        warmUp(router, actors);
        return router;
    }

    private ClusterStatus.DeploymentStatus status(String deployment) {
        return swell.status(PATIENCE).toCompletableFuture().join().deployments().stream()
                .filter(it -> it.deployment().name().equals(deployment))
                .findFirst()
                .orElseThrow();
    }

    private double requests(String deployment, String outcome) {
        return metrics.find("swell.requests").tags("deployment", deployment, "outcome", outcome).counters().stream()
                .mapToDouble(it -> it.count())
                .sum();
    }

    private List<List<Integer>> numbersAt(String deployment) {
        return Objects.requireNonNull(received.get(deployment)).values().stream()
                .map(List::copyOf)
                .toList();
    }

    private void awaitEachOnceAndInOrder(String deployment, int messages) {
        await().atMost(PATIENCE)
                .until(() -> numbersAt(deployment).stream().mapToInt(List::size).sum() >= messages);
        assertThat(numbersAt(deployment))
                .allSatisfy(numbers -> assertThat(numbers).isSorted());
        assertThat(numbersAt(deployment).stream().flatMap(List::stream).sorted().toList())
                .isEqualTo(IntStream.rangeClosed(1, messages).boxed().toList());
    }

    @Test
    void metricsAndStatusCountEachQuickMessage() {
        ActorRef<Command> router = spawn(swell.router("counted", Command.class));
        int warmUp = warmUp(router, 1);

        IntStream.rangeClosed(1, 20_000)
                .forEach(number -> router.tell(new Job(number, Kind.QUICK, system.ignoreRef())));

        awaitEachOnceAndInOrder("counted", 20_000);
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(requests("counted", "completed")).isEqualTo(warmUp + 20_000);
            assertThat(metrics.get("swell.request.service")
                            .tag("deployment", "counted")
                            .timer()
                            .count())
                    .isEqualTo(warmUp + 20_000);
            assertThat(status("counted").ongoing()).isZero();
        });
    }

    @Test
    void actorsThatSuddenlyBlockAllRunAndLeaveTheDefaultDispatcherToOthers() {
        ActorRef<Command> router = warmRouter("blocking", 16);
        ActorRef<ActorRef<String>> bystander = spawn(Behaviors.receiveMessage(to -> {
            to.tell("here");
            return Behaviors.same();
        }));
        gate = new CountDownLatch(1);

        List<CompletableFuture<String>> jobs = IntStream.rangeClosed(1, 16)
                .mapToObj(number -> ask(router, number, Kind.BLOCKS))
                .toList();

        await().atMost(PATIENCE).until(() -> blocked.get() == 16);
        assertThat(AskPattern.<ActorRef<String>, String>ask(bystander, to -> to, PATIENCE, system.scheduler()))
                .succeedsWithin(PATIENCE);
        await().atMost(PATIENCE).until(() -> status("blocking").ongoing() == 16);
        gate.countDown();
        assertThat(jobs.stream().map(CompletableFuture::join).filter(it -> it.contains(LENT)))
                .hasSizeLessThanOrEqualTo(Math.max(2, Runtime.getRuntime().availableProcessors() / 4));
        await().atMost(PATIENCE).until(() -> status("blocking").ongoing() == 0);
    }

    @Test
    void messagesPassAnActorThatHangsInAQuickMessage() {
        ActorRef<Command> router = warmRouter("hanging", 2);
        gate = new CountDownLatch(1);

        CompletableFuture<String> hanging = ask(router, 1, Kind.BLOCKS);
        List<CompletableFuture<String>> others = IntStream.rangeClosed(2, 1_000)
                .mapToObj(number -> ask(router, number, Kind.QUICK))
                .toList();

        // A few may have joined its run, and then keep their order behind it.
        await().atMost(PATIENCE)
                .until(() -> others.stream().filter(CompletableFuture::isDone).count() >= 900);
        await().atMost(PATIENCE).until(() -> status("hanging").toString().contains("has not finished a message"));
        gate.countDown();
        assertThat(hanging).succeedsWithin(PATIENCE);
        awaitEachOnceAndInOrder("hanging", 1_000);
    }

    @Test
    void anExceptionFailsOnlyItsMessage() {
        ActorRef<Command> router = warmRouter("throwing", 1);

        IntStream.rangeClosed(1, 5_000)
                .forEach(number -> router.tell(
                        new Job(number, number % 1_000 == 1 ? Kind.THROWS : Kind.QUICK, system.ignoreRef())));

        awaitEachOnceAndInOrder("throwing", 5_000);
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(requests("throwing", "handler_failed")).isEqualTo(5));
    }

    /** Each pause may get its request before its turn, within it, or just after it. */
    @Test
    void anActorThatPausesNowAndThenEndsEachMessageAndComesToRest() {
        ActorRef<Command> router = spawn(swell.router("pausing", Command.class));
        int warmUp = warmUp(router, 1);

        IntStream.rangeClosed(1, 30_000)
                .forEach(number ->
                        router.tell(new Job(number, number % 500 == 0 ? Kind.PAUSES : Kind.QUICK, system.ignoreRef())));

        awaitEachOnceAndInOrder("pausing", 30_000);
        await().atMost(PATIENCE).until(() -> requests("pausing", "completed") == warmUp + 30_000);
        await().atMost(PATIENCE)
                .during(Duration.ofMillis(1_500))
                .untilAsserted(
                        () -> assertThat(status("pausing").toString()).doesNotContain("has not finished a message"));
        assertThat(ask(router, 0, Kind.QUICK)).succeedsWithin(PATIENCE);
    }

    @Test
    void aMessageCountsUntilItsLaterReply() {
        ActorRef<Command> router = spawn(swell.router("later", Command.class));
        CompletableFuture<String> first = ask(router, 0, Kind.REPLIES_LATER);
        await().atMost(PATIENCE).until(() -> !unanswered.isEmpty());
        unanswered.remove().replyTo().tell("late");
        first.join();
        int done = 1 + warmUp(router, 1);

        CompletableFuture<String> reply = ask(router, 1, Kind.REPLIES_LATER);

        await().atMost(PATIENCE).until(() -> !unanswered.isEmpty() && requests("later", "completed") == done);
        unanswered.remove().replyTo().tell("late");
        assertThat(reply).succeedsWithin(PATIENCE).isEqualTo("late");
        await().atMost(PATIENCE).until(() -> requests("later", "completed") == done + 1);
    }

    @Test
    void oneWayMessagesAreSpreadOverAllActors() {
        ActorRef<Command> router = warmRouter("spread", 3);

        IntStream.rangeClosed(1, 60_000).forEach(number -> router.tell(new Note(number)));

        awaitEachOnceAndInOrder("spread", 60_000);
        assertThat(numbersAt("spread"))
                .hasSize(3)
                .allSatisfy(numbers -> assertThat(numbers).hasSizeGreaterThan(10_000));
    }

    @Test
    void noMessageIsLostWhileActorsAreRemoved() {
        ActorRef<Command> router = warmRouter("shrinking", 3);

        swell.orders()
                .scale("shrinking", 1, Optional.empty())
                .toCompletableFuture()
                .join();
        int sent = 0;
        do {
            for (int burst = 0; burst < 200; burst++) {
                router.tell(new Job(++sent, Kind.QUICK, system.ignoreRef()));
            }
            ask(router, 0, Kind.QUICK).join();
        } while (status("shrinking").running() + status("shrinking").draining() > 1);

        awaitEachOnceAndInOrder("shrinking", sent);
    }

    @Test
    void eachActorGetsABroadcastAtItsPlaceAmongQuickMessages() {
        ActorRef<Command> router = warmRouter("told", 2);

        for (int number = 1; number <= 5_000; number++) {
            Job job = new Job(number, Kind.QUICK, system.ignoreRef());
            router.unsafeUpcast().tell(number % 1_000 == 0 ? new Broadcast(job) : job);
        }

        await().atMost(PATIENCE)
                .until(() -> numbersAt("told").stream().mapToInt(List::size).sum() >= 5_005);
        assertThat(numbersAt("told"))
                .hasSize(2)
                .allSatisfy(numbers -> assertThat(numbers)
                        .isSorted()
                        .doesNotHaveDuplicates()
                        .contains(1_000, 2_000, 3_000, 4_000, 5_000));
    }

    @Test
    void twoHandlesShareOneQuickActor() {
        ActorRef<Command> one = warmRouter("shared", 1);
        ActorRef<Command> other = spawn(
                swell.router("shared", Command.class, RouterOptions.defaults().withTimeout(PATIENCE)));

        for (int number = 1; number <= 20_000; number++) {
            (number % 2 == 0 ? one : other).tell(new Job(number, Kind.QUICK, system.ignoreRef()));
        }

        await().atMost(PATIENCE).until(() -> numbersAt("shared").getFirst().size() >= 20_000);
        assertThat(numbersAt("shared").getFirst().stream()
                        .collect(Collectors.partitioningBy(it -> it % 2 == 0))
                        .values())
                .allSatisfy(numbers -> assertThat(numbers).hasSize(10_000).isSorted());
    }

    @Test
    void anActorWithItsOwnDispatcherStaysThere() {
        ActorRef<Command> pool =
                spawn(Swell.pool("own", 1, actor("own")).withRouteeProps(DispatcherSelector.fromConfig("own")));

        assertThat(IntStream.range(0, 1_000)
                        .mapToObj(_ -> ask(pool, 0, Kind.QUICK).join()))
                .allMatch(it -> it.contains("-own-"));
    }

    @Test
    void aPoolAndTheStatusAnswerWhileOtherActorsFillTheDefaultDispatcher() throws Exception {
        URI management = swell.management().orElseThrow().toCompletableFuture().join();
        akka.actor.ActorRef pool = ((ExtendedActorSystem) system.classicSystem())
                .systemActorOf(
                        Swell.pool(
                                "starved",
                                2,
                                akka.actor.Props.create(RouterTest.Classic.class, RouterTest.Classic::new)),
                        "starved");
        gate = new CountDownLatch(1);
        int threads = Math.clamp(Runtime.getRuntime().availableProcessors(), 8, 64);
        for (int i = 0; i < threads; i++) {
            system.executionContext().execute(() -> {
                blocked.incrementAndGet();
                while (gate.getCount() > 0) {
                    LockSupport.parkNanos(1_000_000);
                }
            });
        }
        await().atMost(PATIENCE).until(() -> blocked.get() == threads);

        assertThat(Patterns.ask(pool, 200, PATIENCE)).succeedsWithin(PATIENCE).isEqualTo(3);
        await().atMost(PATIENCE).until(() -> status("starved").running() > 0);
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(management.resolve("/deployments/starved"))
                    .timeout(PATIENCE)
                    .build();
            assertThat(client.send(request, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
        }
    }
}
