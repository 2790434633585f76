package io.swell.node.routers;

import static io.swell.PoolNodes.PATIENCE;
import static io.swell.PoolNodes.actor;
import static io.swell.PoolNodes.ask;
import static io.swell.PoolNodes.reply;
import static io.swell.PoolNodes.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.DeadLetter;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import akka.routing.AdjustPoolSize;
import akka.routing.Broadcast;
import akka.routing.BroadcastPool;
import akka.routing.ConsistentHashingRouter.ConsistentHashable;
import akka.routing.ConsistentHashingRouter.ConsistentHashableEnvelope;
import akka.routing.FromConfig;
import akka.routing.GetRoutees;
import akka.routing.RoundRobinPool;
import akka.routing.Routees;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import io.swell.PoolNodes;
import io.swell.Swell;
import io.swell.node.LoggedLines;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What Swell adds to a local pool, and when it leaves one to Akka. {@code PoolEquivalenceTest} has what stays the same. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalPoolTest {

    private static final String POOLS = """
            akka.actor.deployment {
              /one { router = swell, nr-of-instances = 1 }
              /orders { router = swell, nr-of-instances = 2, pool-dispatcher { executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 2 } }
              /urgent { router = swell, nr-of-instances = 3 }
              "/urgent/*".mailbox = akka.actor.mailbox.unbounded-control-aware-queue-based
              /keyed { router = swell, nr-of-instances = 3, virtual-nodes-factor = 10 }
            }
            swell.values.copy-local = true
            swell.deployment-defaults.autoscaling.slo.wait = 50ms
            swell.deployments {
              orders {}, urgent {}, keyed {}, copies {}, passing {}, commands {}, mortal {}, pricers {}, workers {}, receipts {}
              one.autoscaling {}
              unwritten.autoscaling {}
              busy.autoscaling.max-replicas = 4
              unseen.autoscaling.max-replicas = 6
              failing {}
              typed.autoscaling.max-replicas = 4
              ordered.autoscaling.max-replicas = 4
              shared.autoscaling.max-replicas = 4
              held.autoscaling.max-replicas = 4
              hashed.autoscaling.max-replicas = 4
              in-order.autoscaling.max-replicas = 4
              typed-in-order.autoscaling.max-replicas = 4
              stateless { stateless-broadcasts = true, autoscaling.max-replicas = 4 }
              brief.autoscaling { max-replicas = 4, keep-after-peak = 1s }
              buffers.autoscaling.max-replicas = 2
            }
            """;

    @AutoClose
    private final LoggedLines log = new LoggedLines();

    @AutoClose
    private final PoolNodes cluster = new PoolNodes();

    private final ActorSystem node = cluster.startUp(POOLS);

    /** Answers each message with itself. A latch holds it up until enough actors have got that latch. */
    private static Props clerk() {
        return actor((self, message) -> {
            if (message instanceof CountDownLatch latch) {
                latch.countDown();
                latch.await();
            }
            reply(self, self.getSelf());
        });
    }

    private static final class Hourly extends AbstractActor {

        @Override
        public Receive createReceive() {
            getContext().setReceiveTimeout(Duration.ofHours(1));
            return emptyBehavior();
        }
    }

    private static int size(ActorRef pool) {
        return ((Routees) ask(pool, GetRoutees.getInstance())).getRoutees().size();
    }

    /** Completes only if so many actors work at once. One message of the class ends first, since its heap is not known before. */
    private void needActors(ActorRef pool, int actors) {
        needActors(pool, node, actors);
    }

    private static void needActors(ActorRef pool, ActorSystem node, int actors) {
        ask(pool, new CountDownLatch(1));
        TestKit caller = new TestKit(node);
        CountDownLatch together = new CountDownLatch(actors);
        IntStream.range(0, actors).forEach(_ -> caller.send(pool, together));
        caller.receiveN(actors, PATIENCE);
    }

    /** Keeps messages waiting until the status says so. */
    private void overload(ActorRef pool, String deployment, String reason) {
        CountDownLatch closed = new CountDownLatch(1_000);
        ask(pool, new CountDownLatch(1));
        IntStream.range(0, 20).forEach(_ -> pool.tell(closed, node.deadLetters()));
        try {
            await().atMost(PATIENCE).untilAsserted(() -> {
                DeploymentStatus status = status(node, deployment);
                assertThat(status.queued()).isPositive();
                assertThat(status.reason()).contains(reason);
            });
        } finally {
            LongStream.range(0, closed.getCount()).forEach(_ -> closed.countDown());
        }
    }

    @Test
    void eachPoolGrowsToTheMaximumForItsOwnMessages() {
        List<ActorRef> pools = Stream.generate(() -> node.actorOf(Swell.pool("busy", 1, clerk())))
                .limit(2)
                .toList();

        pools.forEach(pool -> needActors(pool, 4));

        assertThat(pools).map(LocalPoolTest::size).containsExactly(4, 4);
        await().atMost(PATIENCE).untilAsserted(() -> {
            DeploymentStatus status = status(node, "busy");
            assertThat(List.of(status.running(), status.target(), status.pending()))
                    .containsExactly(8, 4, 0);
            assertThat(status.health()).isEqualTo(Availability.DEPLOYED);
            assertThat(status.reason()).contains("2 local pools");
        });
    }

    @Test
    void aBurstOfUnseenWorkIsSpreadOverTheWrittenMaximum() {
        Map<ActorRef, Integer> got = new ConcurrentHashMap<>();
        ActorRef pool =
                node.actorOf(Swell.pool("unseen", 2, actor((self, _) -> got.merge(self.getSelf(), 1, Integer::sum))));

        IntStream.range(0, 600).forEach(number -> pool.tell(number, ActorRef.noSender()));

        await().atMost(PATIENCE)
                .until(() -> got.values().stream().mapToInt(it -> it).sum() == 600);
        assertThat(size(pool)).isEqualTo(6);
    }

    @Test
    void theBacklogOfALastingFailureEndsInDeadLetters() {
        TestKit letters = new TestKit(node);
        node.getEventStream().subscribe(letters.getRef(), DeadLetter.class);
        Props failing = actor((_, _) -> {
            throw new IllegalStateException("the partner is down");
        });
        ActorRef pool = node.actorOf(Swell.pool("failing", 2, failing));

        IntStream.range(0, 8).forEach(number -> pool.tell("doomed " + number, ActorRef.noSender()));

        letters.fishForMessage(
                PATIENCE, "the last message", it -> ((DeadLetter) it).message().equals("doomed 7"));
    }

    @Test
    void aTypedPoolGrowsToo() throws InterruptedException {
        var pool =
                Adapter.spawnAnonymous(node, Swell.pool("typed", 1, Behaviors.<CountDownLatch>receiveMessage(latch -> {
                    latch.countDown();
                    latch.await();
                    return Behaviors.same();
                })));
        CountDownLatch together = new CountDownLatch(3);

        Stream.of(new CountDownLatch(1), together, together, together).forEach(pool::tell);

        assertThat(together.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void theManualsPoolsInCodeAnswer() {
        TestKit caller = new TestKit(node);
        Props props = clerk();
        ActorRef classic = node.actorOf(Swell.pool("pricers", 4, props), "pricers");
        Behavior<Void> parent = Behaviors.setup(context -> {
            var workers = context.spawn(Swell.pool("workers", 4, worker()), "workers");
            workers.tell(Adapter.toTyped(caller.getRef()));
            return Behaviors.empty();
        });

        Adapter.spawnAnonymous(node, parent);

        caller.expectMsg(PATIENCE, "done");
        assertThat(((ActorRef) ask(classic, "who")).path().parent()).isEqualTo(classic.path());
    }

    private static Behavior<akka.actor.typed.ActorRef<String>> worker() {
        return Behaviors.receiveMessage(replyTo -> {
            replyTo.tell("done");
            return Behaviors.same();
        });
    }

    @Test
    void aPoolOfOneStaysOne() {
        ActorRef pool = node.actorOf(FromConfig.getInstance().props(clerk()), "one");

        overload(pool, "one", "a pool of one keeps its messages in order");

        assertThat(size(pool)).isOne();
    }

    @Test
    void aBroadcastStartsAWrittenMaximumFirst() {
        TestKit caller = new TestKit(node);

        caller.send(node.actorOf(Swell.pool("held", 2, clerk())), new Broadcast("who"));

        assertThat(caller.receiveN(4, PATIENCE)).doesNotHaveDuplicates();
    }

    @Test
    void withoutAWrittenMaximumABroadcastHoldsThePresentActors() {
        ActorRef pool = node.actorOf(Swell.pool("unwritten", 2, clerk()));
        ask(pool, new Broadcast("who"));

        overload(pool, "unwritten", "stateless-broadcasts");

        assertThat(size(pool)).isEqualTo(2);
    }

    @Test
    void aStatelessBroadcastNeitherStartsNorHoldsActors() {
        ActorRef pool = node.actorOf(Swell.pool("stateless", 2, clerk()));

        ask(pool, new Broadcast("who"));

        assertThat(size(pool)).isEqualTo(2);
        needActors(pool, 4);
    }

    @Test
    void anOperatorsNumberAppliesToEachPool() {
        List<ActorRef> pools = Stream.generate(() -> node.actorOf(Swell.pool("ordered", 3, clerk())))
                .limit(2)
                .toList();

        for (int number : List.of(6, 1)) {
            Swell.get(node)
                    .orders()
                    .scale("ordered", number, Optional.empty())
                    .toCompletableFuture()
                    .join();

            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(pools).map(LocalPoolTest::size).containsExactly(number, number);
                assertThat(status(node, "ordered").running()).isEqualTo(2 * number);
            });
        }
        assertThat(pools).allSatisfy(pool -> assertThat(ask(pool, "who")).isInstanceOf(ActorRef.class));
    }

    @Test
    void keepAfterPeakTakesThePoolBackToItsSize() {
        ActorRef pool = node.actorOf(Swell.pool("brief", 2, clerk()));

        needActors(pool, 4);

        await().atMost(PATIENCE)
                .until(() -> size(pool) == 2 && status(node, "brief").running() == 2);
    }

    @Test
    void anActorThatIsNoLongerNeededStaysForItsTimerButNotBeyondItsPool() {
        TestKit probe = new TestKit(node);
        ActorRef pool = node.actorOf(Swell.pool("buffers", 2, Props.create(Hourly.class, Hourly::new)));
        await().atMost(PATIENCE).until(() -> status(node, "buffers").running() == 2);

        Swell.get(node)
                .orders()
                .scale("buffers", 1, Optional.empty())
                .toCompletableFuture()
                .join();

        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(log.all()).anyMatch(line -> line.contains("its receive timeout has not fired")));

        pool.tell(new Broadcast(PoisonPill.getInstance()), ActorRef.noSender());
        probe.expectTerminated(PATIENCE, probe.watch(pool));
    }

    @Test
    void theProgramMayAdjustTheSize() {
        ActorRef pool = node.actorOf(Swell.pool("commands", 2, clerk()));

        pool.tell(new AdjustPoolSize(3), ActorRef.noSender());
        assertThat(size(pool)).isEqualTo(5);

        pool.tell(new AdjustPoolSize(-2), ActorRef.noSender());
        assertThat(size(pool)).isEqualTo(3);
    }

    @Test
    void theMessagesOfAStoppedPoolBecomeDeadLetters() {
        TestKit probe = new TestKit(node);
        probe.ignoreMsg(
                it -> it instanceof DeadLetter letter && !letter.message().equals("too late"));
        node.eventStream().subscribe(probe.getRef(), DeadLetter.class);
        CompletableFuture<Void> sent = new CompletableFuture<>();
        ActorRef pool = node.actorOf(Swell.pool("mortal", 1, actor((self, _) -> {
            sent.join();
            self.getContext().stop(self.getSelf());
        })));

        Stream.of("stop", "too late", "too late", "too late")
                .forEach(message -> pool.tell(message, ActorRef.noSender()));
        size(pool);
        sent.complete(null);

        assertThat(probe.receiveN(3, PATIENCE)).allMatch(DeadLetter.class::isInstance);
        probe.expectTerminated(PATIENCE, probe.watch(pool));
    }

    @Test
    void itsActorsRunOnThePoolsOwnDispatcher() {
        ActorRef pool = node.actorOf(
                FromConfig.getInstance()
                        .props(actor(
                                (self, _) -> reply(self, Thread.currentThread().getName()))),
                "orders");

        assertThat(ask(pool, "thread")).asString().contains("/orders.pool-dispatcher");
    }

    @Test
    void repliesNeedNoWayToAnotherNode() {
        record Receipt(Thread writer) {}
        int earlierLines = log.all().size(); // until now, the deployment has had no pool
        ActorRef pool = node.actorOf(Swell.pool(
                "receipts", 1, actor((self, _) -> reply(self, new Receipt(Thread.currentThread())))));

        assertThat(Stream.generate(() -> ask(pool, Thread.currentThread())).limit(3))
                .hasOnlyElementsOfType(Receipt.class);

        assertThat(log.all().stream().skip(earlierLines))
                .noneMatch(line -> line.contains("receipts") && line.matches("(?s).*(fail|another node).*"));
    }

    private record Entry(String account, int number) implements ConsistentHashable {
        @Override
        public Object consistentHashKey() {
            return account;
        }
    }

    /** Records which actor runs each entry, and which entries begin while their account's previous entry still runs. */
    private static final class Ledger {
        static final int ACCOUNTS = 12;
        static final List<Entry> ENTRIES = IntStream.range(0, 360)
                .mapToObj(it -> new Entry("account " + it % ACCOUNTS, it / ACCOUNTS))
                .toList();

        final Map<String, Set<Object>> actors = new ConcurrentHashMap<>();
        final Map<String, Integer> ended = new ConcurrentHashMap<>();
        final List<Entry> early = new CopyOnWriteArrayList<>();
        final CountDownLatch open = new CountDownLatch(ENTRIES.size());

        void book(Entry entry, Object actor) throws InterruptedException {
            actors.computeIfAbsent(entry.account(), _ -> ConcurrentHashMap.newKeySet())
                    .add(actor);
            if (ended.getOrDefault(entry.account(), 0) != entry.number()) {
                early.add(entry);
            }
            Thread.sleep(Math.floorMod(entry.hashCode(), 7));
            ended.merge(entry.account(), 1, Integer::sum);
            open.countDown();
        }

        void requireOrder() throws InterruptedException {
            assertThat(open.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(early).isEmpty();
            assertThat(actors.values().stream().flatMap(Set::stream).distinct()).hasSizeGreaterThan(1);
        }
    }

    @Test
    void aHashKeyStaysOnItsActorAndThePoolHoldsItsSize() throws InterruptedException {
        Ledger ledger = new Ledger();
        ActorRef pool = node.actorOf(
                Swell.pool("hashed", 2, actor((self, entry) -> ledger.book((Entry) entry, self.getSelf()))));

        Ledger.ENTRIES.forEach(it -> pool.tell(
                it.number() % 2 == 0 ? it : new ConsistentHashableEnvelope(it, it.account()), ActorRef.noSender()));

        ledger.requireOrder();
        assertThat(ledger.actors.values()).allMatch(ofAccount -> ofAccount.size() == 1);
        assertThat(size(pool)).isEqualTo(4);
    }

    @Test
    void anOrderKeyTakesAnyFreeActorAndThePoolEndsBehindItsMessages() throws InterruptedException {
        Ledger ledger = new Ledger();
        ActorRef pool = node.actorOf(Swell.pool(
                "in-order",
                new RoundRobinPool(3),
                actor((self, entry) -> ledger.book((Entry) entry, self.getSelf())),
                it -> ((Entry) it).account()));

        Ledger.ENTRIES.forEach(it -> pool.tell(it, node.deadLetters()));
        pool.tell(PoisonPill.getInstance(), ActorRef.noSender());

        ledger.requireOrder();
        assertThat(ledger.actors.values()).anyMatch(ofAccount -> ofAccount.size() > 1);
    }

    @Test
    void aTypedPoolKeepsTheOrderOfItsKeysAlsoWithoutACluster() throws InterruptedException {
        ActorSystem plain = ActorSystem.create("plain", ConfigFactory.parseString("akka.actor.provider = local"));
        try {
            for (ActorSystem system : List.of(node, plain)) {
                Ledger ledger = new Ledger();
                Behavior<Entry> clerk = Behaviors.receive((context, entry) -> {
                    ledger.book(entry, context.getSelf());
                    return Behaviors.same();
                });

                Ledger.ENTRIES.forEach(
                        Adapter.spawnAnonymous(system, Swell.pool("typed-in-order", 3, clerk, Entry::account))::tell);

                ledger.requireOrder();
            }
        } finally {
            plain.terminate();
        }
    }

    @Test
    void whatSwellCannotObeyLeavesAPoolToAkka() {
        TestKit caller = new TestKit(node);

        assertThat(size(node.actorOf(FromConfig.getInstance().props(clerk()), "urgent")))
                .isEqualTo(3);
        caller.send(node.actorOf(Swell.pool("copies", new BroadcastPool(3), clerk())), "who");
        ActorRef keyed = node.actorOf(FromConfig.getInstance().props(clerk()), "keyed");

        assertThat(caller.receiveN(3, PATIENCE)).doesNotHaveDuplicates();
        assertThat(Stream.generate(() -> ask(keyed, new ConsistentHashableEnvelope("who", "ann")))
                        .limit(5)
                        .distinct())
                .hasSize(1);
        assertThat(log.all())
                .filteredOn(line -> line.contains("stays a pool of Akka"))
                .anyMatch(line -> line.contains("/urgent") && line.contains("UnboundedControlAwareMailbox"))
                .anyMatch(line -> line.contains("BroadcastPool"))
                .anyMatch(line -> line.contains("/keyed") && line.contains("consistent-hashing-pool"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(List.of("urgent", "copies", "keyed"))
                        .allSatisfy(
                                name -> assertThat(status(node, name).detail()).contains("none of its pools")));
    }

    @Test
    void aRouterCannotReachThePoolsActors() {
        ask(node.actorOf(Swell.pool("shared", 2, clerk())), "who");

        node.actorOf(Swell.get(node).routerProps("shared")).tell("who", ActorRef.noSender());

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(log.all())
                        .anyMatch(line ->
                                line.contains("belong to local pools") && line.contains("cluster.enabled = on")));
    }

    @Test
    void anUndeclaredDeploymentEndsThePoolAndIsNamed() {
        TestKit probe = new TestKit(node);

        probe.expectTerminated(PATIENCE, probe.watch(node.actorOf(Swell.pool("bussy", 2, clerk()))));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(log.all())
                        .anyMatch(line -> line.contains("swell.deployments.bussy") && line.contains("nearest: busy")));
    }

    @Test
    void endedPoolsLeaveNothingBehind() {
        List<WeakReference<Object>> remains = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Object argument = new Object();
            ActorRef pool =
                    node.actorOf(Swell.pool("passing", 2, actor((self, _) -> reply(self, argument.hashCode()))));
            ask(pool, "hash");
            Patterns.gracefulStop(pool, PATIENCE).toCompletableFuture().join();
            remains.addAll(List.of(new WeakReference<>(argument), new WeakReference<>(pool)));
        }

        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            System.gc();
            assertThat(remains.stream().filter(it -> !it.refersTo(null)).count())
                    .isZero();
            DeploymentStatus status = status(node, "passing");
            assertThat(status.running()).isZero();
            assertThat(status.health()).isEqualTo(Availability.DEPLOYED);
        });
    }

    @Test
    void aPoolAnswersWithoutAController() {
        try (PoolNodes waiting = new PoolNodes()) {
            ActorSystem lone = waiting.start("akka.cluster.min-nr-of-members = 2\nswell.deployments.early {}");

            needActors(lone.actorOf(Swell.pool("early", 3, clerk())), lone, 3);
        }
    }

    @Test
    void aNodeThatShutsDownFinishesItsPoolsMessagesItself() {
        try (PoolNodes two = new PoolNodes()) {
            String settings =
                    "akka.actor.deployment./rows { router = swell, nr-of-instances = 1 }\nswell.deployments.rows {}";
            List<AtomicInteger> written = List.of(new AtomicInteger(), new AtomicInteger());
            List<ActorSystem> nodes = List.of(two.startUp(settings), two.startUp(settings));
            List<ActorRef> pools = IntStream.range(0, 2)
                    .mapToObj(i -> nodes.get(i)
                            .actorOf(
                                    FromConfig.getInstance().props(actor((_, _) -> {
                                        LockSupport.parkNanos(
                                                Duration.ofMillis(50).toNanos());
                                        written.get(i).incrementAndGet();
                                    })),
                                    "rows"))
                    .toList();
            IntStream.range(0, 100).forEach(row -> pools.getLast().tell(row, ActorRef.noSender()));

            CoordinatedShutdown.get(nodes.getLast())
                    .run(CoordinatedShutdown.unknownReason(), Optional.empty())
                    .toCompletableFuture()
                    .join();

            assertThat(written).map(AtomicInteger::get).containsExactly(0, 100);
        }
    }
}
