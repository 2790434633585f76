package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.CoordinatedShutdown;
import akka.actor.DeadLetter;
import akka.actor.InternalActorRef;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.pattern.Patterns;
import akka.serialization.JSerializer;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.handle.RouterOptions;
import io.swell.replica.Routee;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.transport.PayloadChannel;
import io.swell.testsupport.FreePorts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Routers whose actors run on another node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RouterTest {

    interface Command {}

    record Split(String text, ActorRef<String> first, ActorRef<String> second) implements Command {}

    record Echo(String text, ActorRef<String> replyTo) implements Command {}

    record Note(int sender, int number, byte[] padding) implements Command {}

    record Bound(String text) implements Command {}

    record Unsendable(Thread thread) implements Command {}

    record Export(int number, ActorRef<String> replyTo) implements Command {}

    record Throw() implements Command {}

    record Block() implements Command {}

    record ReplyTwice() implements Command {}

    /** Leaves its mark on what it reads. */
    public static final class Marking extends JSerializer {
        @Override
        public int identifier() {
            return 90_119;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object bound) {
            return ((Bound) bound).text().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (text.equals("unreadable")) {
                throw new IllegalArgumentException(text);
            }
            return new Bound(text + " by Akka");
        }
    }

    static final class Classic extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Integer.class, number -> getSender().tell(600 / number, getSelf()))
                    .build();
        }
    }

    static final class Quick extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            Bound.class,
                            bound -> bound.text().startsWith("r"),
                            bound -> getSender().tell(bound.text(), getSelf()))
                    .match(Bound.class, bound -> {})
                    .match(Throw.class, bad -> {
                        throw new IllegalArgumentException("a bad message");
                    })
                    .build();
        }
    }

    /** Replies to a number's sender when it gets a zero. */
    static final class ClassicLater extends AbstractActor {
        private Runnable reply = () -> {};

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals(0, zero -> reply.run())
                    .match(Integer.class, number -> {
                        var sender = getSender();
                        reply = () -> sender.tell(number + 1, getSelf());
                    })
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "shared");

    private final int seed = FreePorts.one();
    private final AtomicInteger names = new AtomicInteger();
    private final Queue<Command> received = new ConcurrentLinkedQueue<>();
    private final Map<ActorRef<?>, Queue<Note>> notes = new ConcurrentHashMap<>();
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    private final Swell server = node(seed, "controller, replica, handle")
            .actor("plain", Command.class, this::actor)
            .actor("sleeping", Command.class, this::actor)
            .actor("narrow", Command.class, this::actor)
            .actor("quick", Command.class, akka.actor.Props.create(Quick.class, Quick::new))
            .actor("pair", Command.class, this::actor)
            .actor("full", Command.class, this::actor)
            .actor("moving", Command.class, this::actor)
            .actor("shared", Command.class, Routee.of(actor()).withServiceKey(KEY))
            .actor(
                    "later",
                    Command.class,
                    Routee.of(later()).withReplyTo(Echo.class, Echo::replyTo, (echo, to) -> new Echo(echo.text(), to)))
            .actor("classic", Integer.class, akka.actor.Props.create(Classic.class, Classic::new))
            .actor(
                    "classic-later",
                    Integer.class,
                    Routee.ofClassic(akka.actor.Props.create(ClassicLater.class, ClassicLater::new))
                            .withReplyToSender())
            .start();
    private final Swell swell = node(0, "handle").metrics(metrics).start();

    private NodeBuilder node(int port, String roles) {
        return node(port, roles, 10);
    }

    private NodeBuilder node(int port, String roles, int secondsToLeave) {
        return Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                akka.actor.serializers.marking = "io.swell.RouterTest$Marking"
                akka.actor.serialization-bindings { "io.swell.RouterTest$Bound" = marking }
                akka.coordinated-shutdown.phases.service-requests-done.timeout = %ds
                swell.cluster.state-folder = null
                swell.deployment-defaults { resources.cpu = 0.05, autoscaling.max-replicas = 1 }
                swell.deployments {
                  plain {}, later {}, classic {}, classic-later {}, quick {}
                  pair { max-ongoing-requests = 1, max-queued-requests = 2 }
                  sleeping.autoscaling.min-replicas = 0
                  full.max-ongoing-requests = 1
                  shared.max-ongoing-requests = 1
                  narrow { max-ongoing-requests = 1, max-queued-requests = 100 }
                  moving { max-ongoing-requests = 3, idempotent = true, autoscaling.max-replicas = 4 }
                }
                """.formatted(port, seed, roles, secondsToLeave)));
    }

    private Behavior<Command> actor() {
        return Behaviors.receive((context, message) -> {
            if (message instanceof Note note) {
                notes.computeIfAbsent(context.getSelf(), self -> new ConcurrentLinkedQueue<>())
                        .add(note);
                LockSupport.parkNanos(note.number() % 7 * 300_000L);
                return Behaviors.same();
            }
            received.add(message);
            if (message instanceof Split split) {
                split.first().tell(split.text().substring(0, 1));
                split.second().tell(split.text().substring(1));
            } else if (message instanceof Echo echo) {
                echo.replyTo().tell(echo.text());
            } else if (message instanceof Export export) {
                export.replyTo().tell(export.number() + " ".repeat(1 << 20));
                export.replyTo().tell("after " + export.number());
            } else if (message instanceof Block) {
                gate.await();
            } else if (message instanceof Throw) {
                throw new IllegalArgumentException("a bad message");
            }
            return Behaviors.same();
        });
    }

    private static Behavior<Command> later() {
        return Behaviors.setup(context -> {
            List<Echo> open = new ArrayList<>();
            return Behaviors.receiveMessage(message -> {
                if (message instanceof Echo echo) {
                    open.add(echo);
                } else {
                    open.forEach(echo ->
                            List.of(" 1", " 2").forEach(it -> echo.replyTo().tell(echo.text() + it)));
                    open.clear();
                }
                return Behaviors.same();
            });
        });
    }

    @AfterAll
    void stop() {
        gate.countDown();
        swell.close();
        server.close();
    }

    @Test
    void aMessageTravelsAsItIsWithAnyNumberOfReplyTos() {
        ActorRef<Command> router = router(swell, "plain");
        TestProbe<String> first = TestProbe.create(swell.system());
        TestProbe<String> second = TestProbe.create(swell.system());

        router.tell(new Bound("written"));
        router.tell(new Throw());
        router.tell(new Split("tea", first.getRef(), second.getRef()));

        first.expectMessage(PATIENCE, "t");
        second.expectMessage(PATIENCE, "ea");
        assertThat(received).containsOnlyOnce(new Bound("written by Akka"), new Throw());
    }

    @Test
    void anActorPausesWhileItsRepliesCannotLeaveAndTheyStayInOrder() {
        ActorRef<Command> router = router(swell, "plain");
        TestProbe<String> reader = TestProbe.create(swell.system());
        InternalActorRef relay = (InternalActorRef) Adapter.toClassic(ActorRefResolver.get(swell.system())
                .resolveActorRef(swell.system().address() + PayloadChannel.PATH));
        relay.suspend();
        try {
            IntStream.range(0, 40).forEach(number -> router.tell(new Export(number, reader.getRef())));
            await().atMost(PATIENCE)
                    .during(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(received)
                            .filteredOn(Export.class::isInstance)
                            .as("messages whose replies reach the limit of 16 MiB")
                            .hasSize(16));
        } finally {
            relay.resume(null);
        }

        for (int number = 0; number < 40; number++) {
            assertThat(reader.receiveMessage(PATIENCE).strip()).isEqualTo(String.valueOf(number));
            reader.expectMessage(PATIENCE, "after " + number);
        }
    }

    @Test
    void aMessageWakesItsDeploymentAndOutlivesItsRouter() {
        awaitStatus("sleeping", it -> it.running() == 0 && it.target() == 0);
        TestProbe<String> probe = TestProbe.create(swell.system());
        ActorRef<Command> router = router(swell, "sleeping");

        router.tell(new Echo("awake", probe.getRef()));
        Adapter.toClassic(router).tell(akka.actor.PoisonPill.getInstance(), akka.actor.ActorRef.noSender());

        probe.expectMessage(PATIENCE, "awake");
    }

    @Test
    void aMessageCountsUntilItsNamedReplyAndFurtherRepliesArriveToo() {
        ActorRef<Command> router = router(swell, "later");
        TestProbe<String> probe = TestProbe.create(swell.system());

        assertCountsUntilReleased("later", () -> router.tell(new Echo("reply", probe.getRef())), () -> {
            router.tell(new ReplyTwice());
            assertThat(probe.receiveSeveralMessages(2, PATIENCE)).containsExactly("reply 1", "reply 2");
        });
    }

    @Test
    void aClassicActorRepliesToTheSenderAndIsRestarted() {
        var router = Adapter.toClassic(spawn(swell, swell.router("classic", Integer.class)));

        router.tell(0, akka.actor.ActorRef.noSender());

        assertThat(Patterns.ask(router, 3, PATIENCE)).succeedsWithin(PATIENCE).isEqualTo(200);
    }

    @Test
    void aClassicActorsMessageCountsUntilItsReplyToTheSender() {
        var router = Adapter.toClassic(spawn(swell, swell.router("classic-later", Integer.class)));
        TestProbe<Integer> sender = TestProbe.create(swell.system());

        assertCountsUntilReleased("classic-later", () -> router.tell(41, Adapter.toClassic(sender.getRef())), () -> {
            router.tell(0, akka.actor.ActorRef.noSender());
            sender.expectMessage(PATIENCE, 42);
        });
    }

    /**
     * A first open reply counts for only a second, which can fall between two reports. Each round that misses it makes a longer wait usual.
     */
    private void assertCountsUntilReleased(String deployment, Runnable send, Runnable release) {
        await().atMost(PATIENCE)
                .ignoreException(ConditionTimeoutException.class)
                .until(() -> {
                    send.run();
                    try {
                        await().atMost(Duration.ofSeconds(3))
                                .ignoreExceptions()
                                .until(() -> hasStatus(
                                        deployment, it -> it.running() == 1 && it.ongoing() == 1 && it.queued() == 0));
                    } finally {
                        release.run();
                    }
                    return true;
                });
        awaitStatus(deployment, it -> it.ongoing() == 0);
    }

    @Test
    void whatIsGivenUpGoesToTheDeadLettersAndIsCounted() {
        ActorRef<Command> router = router(swell, "narrow");
        ActorRef<Command> impatient = spawn(
                swell,
                swell.router("narrow", Command.class, RouterOptions.defaults().withTimeout(Duration.ofMillis(1))));
        Queue<Object> dead = deadLettersOf(swell, List.of(router, impatient));
        Unsendable unsendable = new Unsendable(Thread.currentThread());
        router.tell(unsendable);
        await().atMost(PATIENCE).until(() -> dead.contains(unsendable));

        block(router);
        List<Command> sent = IntStream.range(0, 103)
                .<Command>mapToObj(number -> new Bound("n" + number))
                .toList();
        sent.forEach(router::tell);
        await().atMost(PATIENCE).until(() -> dead.size() == 4);
        impatient.tell(new Bound("late"));
        await().atMost(PATIENCE).until(() -> dead.size() == 5);
        awaitStatus("narrow", it -> it.queued() == 100);
        gate.countDown();

        await().atMost(PATIENCE).until(() -> received.contains(new Bound("n99 by Akka")));
        assertThat(dead).containsExactly(unsendable, sent.get(100), sent.get(101), sent.get(102), new Bound("late"));
        assertThat(List.of("queue_full", "timeout", "handler_failed"))
                .map(outcome -> metrics.get("swell.requests")
                        .tags("deployment", "narrow", "outcome", outcome)
                        .counter()
                        .count())
                .containsExactly(3.0, 1.0, 1.0);
        awaitStatus("narrow", it -> it.failed() == 5);
    }

    @Test
    void aMessageForAnUnknownDeploymentGoesToTheDeadLetters() {
        ActorRef<Command> router = router(swell, "misspelt");
        Queue<Object> dead = deadLettersOf(swell, List.of(router));

        router.tell(new Bound("lost"));

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(dead).containsExactly(new Bound("lost")));
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.release", matches = "true", disabledReason = "it waits for two shutdowns")
    void theBacklogOfANodeThatStopsStaysLoadAndSurvivesTheNextStop() {
        block(router(swell, "full"));
        List<Bound> sent = IntStream.range(0, 1_500)
                .mapToObj(number -> new Bound("h" + number + (number == 700 ? "x".repeat(100_000) : "")))
                .toList();
        Unsendable unsendable = new Unsendable(Thread.currentThread());

        try (Swell next = node(0, "handle").start()) {
            Queue<Object> dead;
            try (Swell leaving = node(0, "handle").start()) {
                ActorRef<Command> router = router(leaving, "full");
                dead = deadLettersOf(leaving, List.of(router));
                sent.forEach(router::tell);
                router.tell(unsendable);
                awaitStatus("full", it -> it.queued() == sent.size() + 1);
                await().atMost(PATIENCE)
                        .until(() ->
                                Cluster.get(next.system()).selfMember().status().equals(MemberStatus.up()));
            }
            assertThat(dead).containsExactly(unsendable);
            awaitStatus("full", it -> it.queued() >= sent.size() - 1 && it.queued() <= sent.size());
        }
        // Each node may have forced the one message that the replica had refused.
        awaitStatus("full", it -> it.queued() >= sent.size() - 2);
        gate.countDown();

        await().atMost(PATIENCE).until(() -> received.size() > sent.size());
        assertThat(received.stream().skip(1).toList())
                .isEqualTo(sent.stream()
                        .map(it -> new Bound(it.text() + " by Akka"))
                        .toList());
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.release", matches = "true", disabledReason = "it waits for two shutdowns")
    void aStoppingNodeFindsAnotherTakerWhenItsFirstHasStopped() {
        block(router(swell, "full"));
        List<Bound> sent = IntStream.range(0, 60)
                .mapToObj(number -> new Bound("t" + number))
                .toList();
        CompletableFuture<Done> flushed = new CompletableFuture<>();

        try (Swell leaving = node(0, "handle", 90).start()) {
            ActorRef<Command> router = router(leaving, "full");
            CoordinatedShutdown.get(leaving.system())
                    .addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "flush", () -> flushed);
            try (Swell taker = node(0, "handle").start()) {
                sent.subList(0, 30).forEach(router::tell);
                await().atMost(PATIENCE)
                        .until(() -> Cluster.get(leaving.system())
                                        .state()
                                        .members()
                                        .count(it -> it.status().equals(MemberStatus.up()))
                                == 4);
                leaving.system().terminate();
                awaitTakerAt(taker);
                sent.subList(30, 40).forEach(router::tell);
            }
            sent.subList(40, 60).forEach(router::tell);
            flushed.complete(Done.done());
            gate.countDown();

            await().atMost(PATIENCE).until(() -> received.size() > sent.size());
        }
        assertThat(received.stream().skip(1).toList())
                .isEqualTo(sent.stream()
                        .map(it -> new Bound(it.text() + " by Akka"))
                        .toList());
    }

    private static void awaitTakerAt(Swell node) {
        await().atMost(Duration.ofSeconds(20))
                .ignoreExceptions()
                .until(() -> node.system()
                                .classicSystem()
                                .actorSelection("/system/swell-backlog-takers/*")
                                .resolveOne(Duration.ofSeconds(1))
                                .toCompletableFuture()
                                .join()
                        != null);
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.release", matches = "true", disabledReason = "it waits for two shutdowns")
    void aStoppingNodePassesItsBacklogOnFirstAndStillGetsItsReplies() {
        block(router(swell, "full"));
        try (Swell next = node(0, "handle").start();
                Swell leaving = node(0, "handle").start()) {
            TestProbe<String> caller = TestProbe.create(leaving.system());
            ActorRef<Command> router = router(leaving, "full");
            IntStream.range(0, 50).forEach(number -> router.tell(new Echo("a" + number, caller.getRef())));
            awaitStatus("full", it -> it.queued() == 50);
            await().atMost(PATIENCE)
                    .until(() -> Cluster.get(leaving.system())
                            .state()
                            .members()
                            .forall(it -> it.status().equals(MemberStatus.up())));

            leaving.system().terminate();

            awaitTakerAt(next);
            caller.expectNoMessage(Duration.ofSeconds(3));
            assertThat(Cluster.get(leaving.system()).selfMember().status()).isEqualTo(MemberStatus.up());
            gate.countDown();
            IntStream.range(0, 50).forEach(number -> caller.expectMessage(PATIENCE, "a" + number));
            assertThat(leaving.system().getWhenTerminated()).succeedsWithin(Duration.ofSeconds(45));
        }
    }

    @Test
    void eachMessageOfARunHasItsOwnSenderFailureAndCount() {
        List<ActorRef<Command>> routers = List.of(router(swell, "quick"), router(swell, "quick"));
        Queue<Object> dead = deadLettersOf(swell, routers.subList(1, 2));
        List<TestProbe<String>> senders = List.of(
                TestProbe.create(swell.system()), TestProbe.create(swell.system()), TestProbe.create(swell.system()));
        int warmUp = 20_000; // only an actor that has proved quick gets runs
        IntStream.range(0, warmUp).forEach(any -> routers.get(0).tell(new Bound("")));
        await().atMost(PATIENCE).ignoreExceptions().until(() -> counted("quick", "completed") == warmUp);
        List<Command> bad = List.of(new Unsendable(Thread.currentThread()), new Bound("unreadable"), new Throw());

        for (int number = 0; number < 900; number++) {
            Adapter.toClassic(routers.get(1))
                    .tell(
                            new Bound("r" + number),
                            Adapter.toClassic(senders.get(number % 3).getRef()));
            if (number % 300 == 150) {
                routers.get(1).tell(bad.get(number / 300));
            }
        }

        IntStream.range(0, 900)
                .forEach(number -> senders.get(number % 3).expectMessage(PATIENCE, "r" + number + " by Akka"));
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(dead).containsExactlyElementsOf(bad.subList(0, 2));
            assertThat(counted("quick", "completed")).isEqualTo(warmUp + 900);
            assertThat(counted("quick", "handler_failed")).isEqualTo(3);
            assertThat(metrics.get("swell.request.wait")
                            .tag("deployment", "quick")
                            .timer()
                            .count())
                    .isBetween(warmUp + 902L, warmUp + 903L); // the unsendable one may fail without a wait
        });
        awaitStatus("quick", it -> it.ongoing() == 0 && it.failed() == 3);
    }

    @Test
    void routersShareAHandleUntilTheLastStopsAndEachHasItsOwnQueueLimit() {
        List<ActorRef<Command>> routers = List.of(router(swell, "pair"), router(swell, "pair"));
        Queue<Object> dead = deadLettersOf(swell, routers);
        block(routers.get(0));

        routers.forEach(router -> List.of("p1", "p2", "p3").forEach(text -> router.tell(new Bound(text))));

        awaitStatus("pair", it -> it.queued() == 4);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(dead).containsExactly(new Bound("p3"), new Bound("p3")));
        assertThat(swell.system().printTree()).containsOnlyOnce("swell-handle-pair-");
        routers.forEach(router ->
                Adapter.toClassic(router).tell(akka.actor.PoisonPill.getInstance(), akka.actor.ActorRef.noSender()));
        gate.countDown();
        await().atMost(PATIENCE).until(() -> !swell.system().printTree().contains("swell-handle-pair-"));
        assertThat(received).hasSize(5);
    }

    @Test
    void aNodeThatStopsAlsoHandsOverWhatIsStillInARoutersMailbox() {
        try (Swell leaving = node(0, "handle")
                .interceptCalls(slowly -> LockSupport.parkNanos(20_000_000))
                .start()) {
            ActorRef<Command> router = router(leaving, "plain");
            router.tell(new Bound("joined"));
            await().atMost(PATIENCE).until(() -> received.contains(new Bound("joined by Akka")));
            IntStream.rangeClosed(1, 50).forEach(number -> router.tell(new Bound("m" + number)));
        }

        await().atMost(PATIENCE).until(() -> received.contains(new Bound("m50 by Akka")));
    }

    @Test
    void oldRouteesGetWhatFindsNoReplicaUpToTheirShareAndOldRoutersFindTheReplica() {
        TestProbe<Command> old = TestProbe.create(swell.system());
        TestProbe<Receptionist.Listing> listings = TestProbe.create(swell.system());
        swell.system().receptionist().tell(Receptionist.register(KEY, old.getRef()));
        await().atMost(PATIENCE).until(() -> {
            swell.system().receptionist().tell(Receptionist.find(KEY, listings.getRef()));
            return listings.receiveMessage(PATIENCE).getServiceInstances(KEY).size() == 2;
        });
        block(router(swell, "shared"));
        ActorRef<Command> router = spawn(
                swell,
                swell.router("shared", Command.class, RouterOptions.defaults().withServiceKey(KEY)));
        router.tell(new Bound("first"));
        awaitStatus("shared", it -> it.queued() == 1);

        IntStream.range(0, 20).forEach(number -> router.tell(new Bound("s" + number)));

        old.receiveSeveralMessages(10, PATIENCE);
        awaitStatus("shared", it -> it.queued() == 11);
        gate.countDown();
        awaitStatus("shared", it -> it.ongoing() == 0);
    }

    /** Routers on both nodes compete for three slots a replica. Some messages are large enough for the other connection. */
    @Test
    void noMessageRunsTwiceOrOutOfOrderWhileFullReplicasComeAndGo() {
        long drawn = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + drawn);
        SplittableRandom random = new SplittableRandom(drawn);
        List<ActorRef<Command>> routers =
                List.of(router(swell, "moving"), router(swell, "moving"), router(server, "moving"));
        int sent = 0;

        for (int replicas : List.of(3, 1, 4, 2, 1)) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> server.orders()
                            .scale("moving", replicas, Optional.empty())
                            .toCompletableFuture()
                            .join());
            do {
                for (int burst = random.nextInt(300); burst > 0; burst--) {
                    int sender = random.nextInt(routers.size());
                    routers.get(sender)
                            .tell(new Note(sender, sent++, new byte[random.nextInt(100) == 0 ? 100_000 : 0]));
                }
                int caughtUp = sent - 100;
                await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> noted() >= caughtUp);
            } while (!hasStatus("moving", it -> it.running() == replicas && it.draining() == 0));
        }

        int all = sent;
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(noted()).isEqualTo(all));
        assertThat(notes).hasSizeGreaterThan(3);
        assertThat(notes.values().stream()
                        .flatMap(Queue::stream)
                        .map(Note::number)
                        .distinct()
                        .count())
                .isEqualTo(all);
        for (Queue<Note> ofActor : notes.values()) {
            IntStream.range(0, routers.size())
                    .forEach(sender -> assertThat(ofActor.stream()
                                    .filter(note -> note.sender() == sender)
                                    .map(Note::number))
                            .isSorted());
        }
    }

    private long counted(String deployment, String outcome) {
        return (long) metrics.get("swell.requests")
                .tags("deployment", deployment, "outcome", outcome)
                .counter()
                .count();
    }

    private int noted() {
        return notes.values().stream().mapToInt(Queue::size).sum();
    }

    private void block(ActorRef<Command> router) {
        gate = new CountDownLatch(1);
        received.clear();
        router.tell(new Block());
        await().atMost(PATIENCE).until(() -> received.contains(new Block()));
    }

    private ActorRef<Command> router(Swell node, String deployment) {
        return spawn(node, node.router(deployment, Command.class));
    }

    private <M> ActorRef<M> spawn(Swell node, Behavior<M> behavior) {
        return node.system().systemActorOf(behavior, "test-" + names.incrementAndGet(), Props.empty());
    }

    private Queue<Object> deadLettersOf(Swell node, List<ActorRef<Command>> routers) {
        Queue<Object> dead = new ConcurrentLinkedQueue<>();
        ActorRef<DeadLetter> listener = spawn(node, Behaviors.receiveMessage(letter -> {
            if (routers.contains(Adapter.<Command>toTyped(letter.recipient()))) {
                dead.add(letter.message());
            }
            return Behaviors.same();
        }));
        node.system().classicSystem().eventStream().subscribe(Adapter.toClassic(listener), DeadLetter.class);
        return dead;
    }

    private void awaitStatus(String deployment, Predicate<DeploymentStatus> condition) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> hasStatus(deployment, condition));
    }

    private boolean hasStatus(String deployment, Predicate<DeploymentStatus> condition) {
        return server.status(Duration.ofSeconds(10)).toCompletableFuture().join().deployments().stream()
                .anyMatch(it -> it.deployment().name().equals(deployment) && condition.test(it));
    }
}
