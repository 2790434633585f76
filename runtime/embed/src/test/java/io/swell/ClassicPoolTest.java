package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.DeadLetter;
import akka.actor.Kill;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import akka.pattern.Patterns;
import akka.pattern.StatusReply;
import akka.routing.AdjustPoolSize;
import akka.routing.Broadcast;
import akka.routing.ConsistentHashingRouter.ConsistentHashableEnvelope;
import akka.testkit.javadsl.TestKit;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import io.swell.replica.Routee;
import io.swell.replica.factory.ActorProtocol;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What code that had a pool expects of a router. All actors are registered after the start. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClassicPoolTest {
    record Page(int number, String text) {}

    record Handle(Thread thread) {}

    /** With its library's field, no node finds it in the code. */
    static final class Secret {
        final @Nullable Config settings = null;
    }

    /** As a record it would be data, but for what it holds. */
    record Connected(List<ObjectMapper> mappers) {}

    static final class Jammed extends IllegalStateException {
        private static final long serialVersionUID = 1L;
        final int tray;

        Jammed(int tray) {
            super("tray " + tray);
            this.tray = tray;
        }
    }

    record Unprinted(int page, Throwable why) {}

    /** No record, so it cannot be copied. */
    static final class Fetch {
        final akka.actor.typed.ActorRef<Page> to;

        Fetch(akka.actor.typed.ActorRef<Page> to) {
            this.to = to;
        }
    }

    static final class Clerk extends AbstractActor {
        private final String name;

        Clerk(String name) {
            this.name = name;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("name", any -> reply(name))
                    .matchEquals("wrapped", any -> WRAPPED.forEach(this::reply))
                    .matchEquals("large", any -> reply(new Page(0, "x".repeat(1_000_000))))
                    .matchEquals("handle", any -> reply(new Handle(Thread.currentThread())))
                    .matchEquals("secret", any -> reply(new Secret()))
                    .matchEquals("connected", any -> reply(new Connected(List.of())))
                    .matchEquals("jam", any -> {
                        reply(new Unprinted(3, new Jammed(1)));
                        reply(new Status.Failure(new Jammed(2)));
                        reply(StatusReply.error(new Jammed(3)));
                    })
                    .matchEquals("slow", any -> {
                        Thread.sleep(50);
                        reply("done");
                    })
                    .match(Integer.class, pages -> {
                        IntStream.range(0, pages).forEach(number -> reply(new Page(number, "")));
                        reply("end");
                    })
                    .build();
        }

        private void reply(Object reply) {
            getSender().tell(reply, getSelf());
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Page PAGE = new Page(1, "text");
    private static final List<Object> WRAPPED =
            List.of(PAGE, StatusReply.success(PAGE), new Status.Success(PAGE), Optional.of(PAGE), List.of(PAGE), 0.5);

    private final NearAndFar nodes = new NearAndFar(
            "swell.deployments { pages {}, jams {}, plain {}, far {}, near {}, secret {}, owned {}, commands {}, stopping {},"
                    + " growing.autoscaling.max-replicas = 3, fixed.autoscaling { min-replicas = 1, max-replicas = 1 } }",
            it -> it,
            it -> it);
    private final ActorSystem far = nodes.far.system().classicSystem();

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Test
    void repliesWithoutASerializerArriveInOrderWithTheirSender() {
        ActorRef router = router(nodes.far, "pages", "a");
        TestKit probe = new TestKit(far);

        probe.send(router, "wrapped");
        assertThat(probe.receiveN(WRAPPED.size(), PATIENCE)).isEqualTo(WRAPPED);
        ActorRef clerk = probe.getLastSender();
        assertThat(clerk.path().address()).isEqualTo(nodes.near.system().address());

        probe.send(router, "large");
        assertThat(probe.expectMsgClass(PATIENCE, Page.class).text()).hasSize(1_000_000);
        assertThat(probe.getLastSender()).isEqualTo(clerk);

        probe.send(router, 10_000); // more than Akka's outbound queue holds
        IntStream.range(0, 10_000).forEach(number -> probe.expectMsg(PATIENCE, new Page(number, "")));
        probe.expectMsg(PATIENCE, "end");
    }

    @Test
    void anExceptionInAReplyKeepsItsClassAndFields() {
        TestKit probe = new TestKit(far);

        probe.send(router(nodes.far, "jams", "a"), "jam");

        assertThat(List.of(
                        probe.expectMsgClass(PATIENCE, Unprinted.class).why(),
                        probe.expectMsgClass(PATIENCE, Status.Failure.class).cause(),
                        probe.expectMsgClass(PATIENCE, StatusReply.class).getError()))
                .map(it -> ((Jammed) it).tray)
                .containsExactly(1, 2, 3);
    }

    @Test
    void aReferenceInAPlainClassTakesThemToo() {
        Swell.node(nodes.near.system())
                .actor("plain", Fetch.class, Behaviors.<Fetch>receiveMessage(fetch -> {
                    fetch.to.tell(PAGE);
                    return Behaviors.same();
                }))
                .start();
        TestKit probe = new TestKit(far);
        nodes.far
                .system()
                .systemActorOf(nodes.far.router("plain", Fetch.class), "plain", akka.actor.typed.Props.empty())
                .tell(new Fetch(Adapter.toTyped(probe.getRef())));
        probe.expectMsg(PATIENCE, PAGE);
    }

    @Test
    void aReplyThatCannotTravelIsCountedAndNamedAlreadyOnOneNode() {
        assertThat(Patterns.ask(router(nodes.near, "near", "a"), "handle", PATIENCE))
                .succeedsWithin(PATIENCE)
                .isInstanceOf(Handle.class);
        new TestKit(far).send(router(nodes.far, "far", "a"), "handle");

        for (String deployment : List.of("near", "far")) {
            awaitStatus(deployment, status -> {
                assertThat(status.failed()).isEqualTo(1);
                assertThat(status.toString())
                        .contains("the reply " + Handle.class.getName() + " cannot go to another node");
            });
        }
    }

    @Test
    void aReplyThatTheCallerCannotReadIsCounted() {
        new TestKit(far).send(router(nodes.far, "secret", "a"), "secret");
        awaitStatus("secret", status -> assertThat(status.failed()).isEqualTo(1));
    }

    @Test
    void theProtocolIsFoundBelowASupervisor() {
        ActorSystem fresh = ActorSystem.create("fresh");
        try {
            PayloadFormat format = PayloadFormat.get(fresh);
            ActorProtocol.declare(
                    BackoffSupervisor.props(
                            BackoffOpts.onFailure(Props.create(Clerk.class, "a"), "clerk", PATIENCE, PATIENCE, 0)),
                    format);

            assertThat(format.codecs().classes().find(Page.class.getName())).isNotNull();
            assertThat(List.of(Clerk.class, ClassicPoolTest.class, Secret.class, Connected.class, ObjectMapper.class))
                    .allMatch(it -> format.codecs().classes().find(it.getName()) == null);
        } finally {
            TestKit.shutdownActorSystem(fresh);
        }
    }

    @Test
    void anOwnerThatRegistersAgainGetsActorsWithItsNewArguments() {
        TestKit probe = new TestKit(far);
        probe.send(router(nodes.far, "owned", "first"), "name");
        probe.expectMsg(PATIENCE, "first");
        ActorRef first = probe.watch(probe.getLastSender());

        probe.send(router(nodes.far, "owned", "first"), "name");
        probe.expectMsg(PATIENCE, "first");
        assertThat(probe.getLastSender()).isEqualTo(first);

        assertThat(Patterns.ask(router(nodes.far, "owned", "second"), "name", PATIENCE))
                .succeedsWithin(PATIENCE)
                .isEqualTo("second");
        probe.expectTerminated(PATIENCE, first);
        assertThatThrownBy(() -> Swell.node(far)
                        .actor("owned", String.class, Props.empty())
                        .start())
                .hasMessageContaining("a deployment of its own");
    }

    @Test
    void onlyDeclaredActorsCanComeLate() {
        assertThatThrownBy(() -> router(nodes.far, "pagse", "a"))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("nearest: pages");
        assertThatThrownBy(() -> Swell.node(far)
                        .actor("pages", Object.class, Props.empty())
                        .values(types -> {})
                        .start())
                .hasMessageContaining("Only actors");
    }

    @Test
    void otherEnvelopesAndCommandsAreCountedDeadLetters() {
        ActorRef router = router(nodes.far, "commands", "a");
        TestKit dead = new TestKit(far);
        dead.ignoreMsg(letter -> !((DeadLetter) letter).recipient().equals(router));
        far.eventStream().subscribe(dead.getRef(), DeadLetter.class);
        List<Object> refused = List.of(
                new AdjustPoolSize(1),
                new ConsistentHashableEnvelope("name", null),
                new Broadcast(Kill.getInstance()),
                new Broadcast(new Broadcast("name")));

        refused.forEach(message -> router.tell(message, ActorRef.noSender()));

        assertThat(dead.receiveN(refused.size(), PATIENCE))
                .map(letter -> ((DeadLetter) letter).message())
                .isEqualTo(refused);
        awaitStatus("commands", status -> assertThat(status.failed()).isEqualTo(refused.size()));
    }

    @Test
    void aGracefulStopEndsTheRouterAfterItsMessages() {
        Routee<Object> clerk = Routee.ofClassic(Props.create(Clerk.class, "a")).withStopMessage("stop");
        nodes.both()
                .forEach(node -> Swell.node(node.system())
                        .actor("stopping", Object.class, clerk)
                        .start());
        for (Object stop :
                List.of(PoisonPill.getInstance(), new Broadcast(PoisonPill.getInstance()), new Broadcast("stop"))) {
            TestKit probe = new TestKit(far);
            ActorRef router = probe.watch(probe.childActorOf(nodes.far.routerProps("stopping")));

            List.of("slow", 1L, "slow", "slow", stop, "name").forEach(message -> probe.send(router, message));

            assertThat(probe.receiveN(3, PATIENCE)).containsOnly("done");
            probe.expectTerminated(PATIENCE, router);
        }
    }

    private ActorRef router(Swell caller, String deployment, String name) {
        nodes.both()
                .forEach(node -> Swell.node(node.system().classicSystem())
                        .actor(deployment, Object.class, Props.create(Clerk.class, name))
                        .start());
        return new TestKit(caller.system().classicSystem()).childActorOf(caller.routerProps(deployment));
    }

    private void awaitStatus(String deployment, Consumer<DeploymentStatus> check) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(nodes.near
                                .status(PATIENCE)
                                .toCompletableFuture()
                                .join()
                                .deployments())
                        .filteredOn(it -> it.deployment().name().equals(deployment))
                        .singleElement()
                        .satisfies(check));
    }
}
