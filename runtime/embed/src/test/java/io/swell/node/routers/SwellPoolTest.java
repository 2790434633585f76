package io.swell.node.routers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.DeadLetter;
import akka.actor.OneForOneStrategy;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.Patterns;
import akka.routing.ActorRefRoutee;
import akka.routing.AdjustPoolSize;
import akka.routing.Broadcast;
import akka.routing.ConsistentHashingRouter.ConsistentHashableEnvelope;
import akka.routing.FromConfig;
import akka.routing.GetRoutees;
import akka.routing.Routees;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.PoolNodes;
import io.swell.Swell;
import io.swell.node.LoggedLines;
import io.swell.shared.config.InvalidConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Programs that create their pools with {@code FromConfig}, and do not name Swell. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SwellPoolTest {

    static final class Clerk extends AbstractActor {
        private final String name;

        Clerk(String name) {
            this.name = name;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("name", any -> getSender().tell(name, getSelf()))
                    .matchEquals(
                            "thread",
                            _ -> getSender().tell(Thread.currentThread().getName(), getSelf()))
                    .matchEquals("slow", any -> {
                        Thread.sleep(100);
                        getSender().tell("done", getSelf());
                    })
                    .build();
        }
    }

    /** Gives its clerks another name after each restart. */
    static final class Owner extends AbstractActor {
        private final ActorRef pool;

        Owner(AtomicInteger starts) {
            pool = getContext().actorOf(fromConfig("start " + starts.incrementAndGet()), "owned");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("fail", any -> {
                        throw new IllegalStateException("on purpose");
                    })
                    .matchAny(message -> pool.forward(message, getContext()))
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String NODE = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
            swell.replica-host.resources { cpu = 100, memory = 1TiB }
            """;

    private static final String POOLS = """
            akka.actor.deployment {
              /far { router = swell, cluster.enabled = on, nr-of-instances = 5 }
              "/spread/*".dispatcher = akka.actor.default-blocking-io-dispatcher
              /all { router = swell, deployment = three }
              /growing { router = swell, nr-of-instances = 1 }
              /sized { router = swell, nr-of-instances = 6 }
              /owner/owned.router = swell
              /commands { router = swell, cluster.enabled = on }
              /coded { router = swell, cluster.enabled = on }
              "/rivals/*" { router = swell, cluster.enabled = on, deployment = rivals }
              /group.router = swell
              /listed { router = swell, cluster.enabled = on }
              /single { router = swell, cluster { enabled = on, max-total-nr-of-instances = 1 } }
              /spread { router = swell, cluster { enabled = on, max-nr-of-instances-per-node = 4 } }
              "/stopping/*" { router = swell, deployment = stopping }
            }
            swell.deployments { far {}, three.replicas = 3, owned {}, commands {}, coded {}, group {}, spread {}, stopping {}, rivals {}, single.autoscaling.slo.wait = 500ms, listed.replicas = 2 }
            swell.deployments.growing.autoscaling { max-replicas = 4, slo.wait = 200ms }
            swell.deployments.sized.autoscaling { max-replicas = 10, slo.wait = 500ms }
            """;

    private static final String ONE_POOL =
            "akka.actor.deployment./clerks { router = swell, nr-of-instances = 2 }\nswell.deployments.clerks {}\n";

    @AutoClose
    private final LoggedLines log = new LoggedLines();

    private final List<ActorSystem> systems = new ArrayList<>();
    private final ActorSystem node = system(NODE + POOLS);

    @AfterAll
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join());
    }

    @Test
    void aNewPoolHasItsSizeForItsFirstBroadcast() {
        TestKit probe = new TestKit(node);
        ActorRef pool = node.actorOf(fromConfig("one of six"), "sized");
        pool.tell(new Broadcast("name"), probe.getRef());

        Set<ActorRef> clerks = new HashSet<>();
        for (int answers = 0; answers < 6; answers++) {
            probe.expectMsg(PATIENCE, "one of six");
            clerks.add(probe.getLastSender());
        }
        assertThat(clerks).hasSize(6);
    }

    @Test
    void anActorOnAnotherNodeAnswersTheSender() {
        ActorSystem caller = system(NODE
                + POOLS
                + "akka.cluster { roles = [handle], seed-nodes = [\"%s\"] }"
                        .formatted(Cluster.get(node).selfAddress()));
        node.actorOf(fromConfig("of the first node"), "far");
        TestKit probe = new TestKit(caller);

        probe.send(caller.actorOf(fromConfig("of the caller"), "far"), "name");

        probe.expectMsg(PATIENCE, "of the first node");
        assertThat(probe.getLastSender().path().address())
                .isEqualTo(Cluster.get(node).selfAddress());
    }

    @Test
    void aPoolOfOneThatMayGrowGetsAWarningAboutOrder() {
        assertThat(log.all())
                .filteredOn(line -> line.contains("order of its messages"))
                .isNotEmpty()
                .allMatch(line -> line.contains("/growing"));
    }

    @Test
    void waitingMessagesGetFurtherActors() {
        ActorRef pool = node.actorOf(fromConfig("a"), "growing");
        TestKit probe = new TestKit(node);
        Set<ActorRef> clerks = new HashSet<>();

        await().atMost(PATIENCE).until(() -> {
            clerks.addAll(answerers(probe, pool, "slow", 20));
            return clerks.size() > 1;
        });
    }

    @Test
    void aBroadcastReachesEachActorOfTheNamedDeployment() {
        ActorRef pool = node.actorOf(fromConfig("a"), "all");

        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            TestKit probe = new TestKit(node);
            probe.send(pool, new Broadcast("name"));
            Set<ActorRef> clerks = new HashSet<>();
            for (int i = 0; i < 3; i++) {
                probe.expectMsg(Duration.ofSeconds(3), "a");
                clerks.add(probe.getLastSender());
            }
            assertThat(clerks).hasSize(3);
        });
    }

    @Test
    void aGracefulStopEndsThePoolAfterItsMessages() {
        List<Object> stops = List.of(PoisonPill.getInstance(), new Broadcast(PoisonPill.getInstance()));
        ActorRef parent = node.actorOf(Props.create(Parent.class), "stopping");
        for (Object stop : stops) {
            TestKit probe = new TestKit(node);
            probe.send(parent, "pool");
            ActorRef pool = probe.watch(probe.expectMsgClass(PATIENCE, ActorRef.class));

            List.of("slow", "slow", "slow", stop, "name").forEach(message -> probe.send(pool, message));

            assertThat(probe.receiveN(3, PATIENCE)).containsOnly("done");
            probe.expectTerminated(PATIENCE, pool);
        }
    }

    static final class Parent extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(any -> getSender().tell(getContext().actorOf(fromConfig("a")), getSelf()))
                    .build();
        }
    }

    @Test
    void anOwnerThatRestartsGetsActorsWithItsNewArguments() {
        ActorRef owner = node.actorOf(Props.create(Owner.class, new AtomicInteger()), "owner");
        assertThat(ask(owner)).isEqualTo("start 1");

        owner.tell("fail", ActorRef.noSender());

        assertThat(ask(owner)).isEqualTo("start 2");
    }

    @Test
    void acrossNodesCommandsAndOtherEnvelopesAreDeadLetters() {
        ActorRef pool = node.actorOf(fromConfig("a"), "commands");
        TestKit dead = new TestKit(node);
        dead.ignoreMsg(
                letter -> !((DeadLetter) letter).recipient().path().parent().equals(pool.path()));
        node.eventStream().subscribe(dead.getRef(), DeadLetter.class);
        List<Object> refused = List.of(new AdjustPoolSize(-1), new ConsistentHashableEnvelope("name", null));

        refused.forEach(message -> pool.tell(message, ActorRef.noSender()));

        assertThat(dead.receiveN(refused.size(), PATIENCE))
                .map(letter -> ((DeadLetter) letter).message())
                .isEqualTo(refused);
        assertThat(ask(pool)).isEqualTo("a");
    }

    @Test
    void aPoolAcrossNodesWithATotalOfOneStaysOne() {
        ActorRef pool = node.actorOf(fromConfig("a"), "single");

        assertThat(ask(pool)).isEqualTo("a");
        assertThat(log.all()).anyMatch(line -> line.startsWith("The pool /user/single stays a pool of Akka"));
        assertThat(routeesOf(pool))
                .singleElement()
                .matches(it -> it.path().parent().equals(pool.path()));
    }

    private static List<ActorRef> routeesOf(ActorRef pool) {
        Routees all = (Routees) Patterns.ask(pool, GetRoutees.getInstance(), PATIENCE)
                .toCompletableFuture()
                .join();
        return all.getRoutees().stream().map(it -> ((ActorRefRoutee) it).ref()).toList();
    }

    @Test
    void aPoolAcrossNodesListsItsActorsAndReusesNoName() {
        ActorRef pool = node.actorOf(fromConfig("a"), "listed");
        List<ActorRef> first = await().atMost(PATIENCE).until(() -> routeesOf(pool), all -> all.size() == 2);
        assertThat(first).map(it -> it.path().name()).containsExactlyInAnyOrder("actor", "actor-2");
        assertThat(ask(first.getFirst())).isEqualTo("a");

        first.getFirst().tell(PoisonPill.getInstance(), ActorRef.noSender());

        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(routeesOf(pool)).map(it -> it.path().name()).contains("actor-3"));
    }

    @Test
    void theLogNamesWhatHasNoEffectAcrossNodes() {
        assertThat(log.all())
                .contains(
                        "The pool /far follows swell.deployments.far, so these settings have no effect: nr-of-instances.");
    }

    @Test
    void acrossNodesThePoolsStrategyAppliesAndItsParentIsThePool() {
        SupervisorStrategy resuming = new OneForOneStrategy(
                DeciderBuilder.matchAny(_ -> SupervisorStrategy.resume()).build());
        Props counting = PoolNodes.stateful(() -> {
            AtomicInteger count = new AtomicInteger();
            return (self, message) -> {
                count.incrementAndGet();
                if (message.equals("up")) {
                    self.getContext().getParent().forward("count", self.getContext());
                } else {
                    PoolNodes.reply(self, message.equals("count") ? count.get() : Integer.parseInt("no number"));
                }
            };
        });
        ActorRef pool = node.actorOf(
                FromConfig.getInstance().withSupervisorStrategy(resuming).props(counting), "coded");

        pool.tell("fail", ActorRef.noSender());

        assertThat(PoolNodes.ask(pool, "up")).isEqualTo(3);
    }

    @Test
    void acrossNodesASecondPoolWithOtherActorsStaysAkkas() {
        ActorRef parent = node.actorOf(
                PoolNodes.actor(
                        (self, name) -> PoolNodes.reply(self, self.getContext().actorOf(fromConfig((String) name)))),
                "rivals");
        ActorRef ann = (ActorRef) PoolNodes.ask(parent, "ann");
        assertThat(ask(ann)).isEqualTo("ann");

        assertThat(ask((ActorRef) PoolNodes.ask(parent, "bob"))).isEqualTo("bob");

        assertThat(ask(ann)).isEqualTo("ann");
    }

    @Test
    void aClusterPoolIsReplacedToo() {
        ActorRef pool = node.actorOf(fromConfig("a"), "spread");

        assertThat(PoolNodes.ask(pool, "thread")).asString().contains("blocking-io");
        assertThat(answerers(new TestKit(node), pool, "name", 8))
                .singleElement()
                .satisfies(clerk ->
                        assertThat(clerk.path().toStringWithoutAddress()).startsWith("/system/"));
    }

    @Test
    void aGroupEndsWithTheReason() {
        TestKit probe = new TestKit(node);

        probe.expectTerminated(
                PATIENCE, probe.watch(node.actorOf(FromConfig.getInstance().props(), "group")));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(log.all())
                        .anyMatch(line -> line.contains("is a group, but router = swell replaces a pool")));
    }

    @Test
    void aTypedProgramMayHaveSuchAPoolToo() {
        akka.actor.typed.ActorSystem<ActorRef> typed = akka.actor.typed.ActorSystem.create(
                Behaviors.setup(context -> {
                    ActorRef pool = Adapter.actorOf(context, fromConfig("a"), "clerks");
                    return Behaviors.receiveMessage(replyTo -> {
                        pool.tell("name", replyTo);
                        return Behaviors.same();
                    });
                }),
                "typed",
                config(NODE + ONE_POOL));
        systems.add(typed.classicSystem());
        TestKit probe = new TestKit(node);

        typed.tell(probe.getRef());

        probe.expectMsg(PATIENCE, "a");
    }

    @Test
    void aProgramThatStartsSwellItselfIsToldTheKeyForThat() {
        assertThatThrownBy(() -> Swell.node(node).values(types -> {}).start())
                .hasMessageContaining("set swell.start-with-routers = false");

        ActorSystem later = system(NODE + ONE_POOL + "swell.start-with-routers = false");
        Swell.node(later).values(types -> {}).start();
        assertThat(ask(later.actorOf(fromConfig("a"), "clerks"))).isEqualTo("a");
    }

    @Test
    void anotherWordOrASystemWithoutAClusterGivesAkkasPool() {
        for (String change :
                List.of("akka.actor.deployment./clerks.router = round-robin-pool", "akka.actor.provider = local")) {
            ActorSystem system = system(NODE + ONE_POOL + change);

            assertThat(answerers(new TestKit(system), system.actorOf(fromConfig("a"), "clerks"), "name", 4))
                    .map(clerk -> clerk.path().toStringWithoutAddress())
                    .containsExactlyInAnyOrder("/user/clerks/$a", "/user/clerks/$b");
        }
    }

    @Test
    void theWarningNamesTheLineThatKeepsSwellOff() {
        long line = (NODE + ONE_POOL).lines().count() + 1;
        try (LoggedLines log = new LoggedLines()) {
            system(NODE + ONE_POOL + "akka.actor.provider = local");

            assertThat(log.all())
                    .anyMatch(it ->
                            it.contains("write akka.actor.provider = cluster in place of local (String:" + line + ")"));
        }
    }

    @Test
    void missingSettingsFailTheSystemsCreationAndAreNamed() {
        assertThatThrownBy(() -> system(ONE_POOL)).hasMessageContaining("include \"swell-node.conf\"");
        assertThatThrownBy(() -> system(NODE + "akka.actor.deployment./clerks.router = swell"))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("write swell.deployments.clerks.autoscaling");
    }

    private static Props fromConfig(String name) {
        return FromConfig.getInstance().props(Props.create(Clerk.class, name));
    }

    private static Object ask(ActorRef actor) {
        return Patterns.ask(actor, "name", PATIENCE).toCompletableFuture().join();
    }

    private static Set<ActorRef> answerers(TestKit probe, ActorRef pool, String message, int times) {
        Set<ActorRef> clerks = new HashSet<>();
        for (int i = 0; i < times; i++) {
            probe.send(pool, message);
        }
        for (int i = 0; i < times; i++) {
            probe.expectMsgClass(PATIENCE, String.class);
            clerks.add(probe.getLastSender());
        }
        return clerks;
    }

    private static Config config(String settings) {
        return ConfigFactory.load(ConfigFactory.parseString(settings));
    }

    private ActorSystem system(String settings) {
        ActorSystem system = ActorSystem.create("office", config(settings));
        systems.add(system);
        return system;
    }
}
