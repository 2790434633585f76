package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.ClusterActorRefProvider;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.shared.transport.PayloadChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Swell in a cluster that a program runs already, with less usual settings. */
class AkkaSettingsTest {

    public record Where(ActorRef<String> replyTo) {}

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String CLUSTER = """
            akka {
              actor.provider = cluster
              actor.testkit.typed.filter-leeway = 60s
              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              cluster { roles = [controller, replica, handle], jmx.enabled = off }
              cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 100ms }
              cluster.singleton-proxy.singleton-identification-interval = 100ms
              coordinated-shutdown.run-by-actor-system-terminate = off
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
            }
            swell.deployments.places.autoscaling { min-replicas = 2, max-replicas = 2 }
            """;

    private final List<ActorSystem<?>> systems = new ArrayList<>();

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE));
    }

    /** It joins the first one. */
    private ActorSystem<?> system(String settings) {
        ActorSystem<?> system = ActorSystem.create(
                Behaviors.empty(), "shop", ConfigFactory.load(ConfigFactory.parseString(CLUSTER + settings)));
        systems.add(system);
        Cluster.get(system).join(Cluster.get(systems.get(0)).selfAddress());
        return system;
    }

    private static ActorRef<Where> router(ActorSystem<?> system, String place) {
        Swell swell = Swell.node(system)
                .actor(
                        "places",
                        Where.class,
                        () -> Behaviors.receiveMessage(where -> {
                            where.replyTo().tell(place);
                            return Behaviors.same();
                        }))
                .start();
        return system.systemActorOf(swell.router("places", Where.class), "places", Props.empty());
    }

    private String ask(ActorRef<Where> router) {
        return AskPattern.<Where, String>ask(
                        router, Where::new, PATIENCE, systems.get(0).scheduler())
                .toCompletableFuture()
                .join();
    }

    @Test
    void eachDataCenterHasItsOwnControllerAndActors() {
        ActorSystem<?> first = system("akka.cluster.multi-data-center.self-data-center = north");
        ActorSystem<?> second = system("akka.cluster.multi-data-center.self-data-center = south");
        await().atMost(PATIENCE)
                .until(() -> systems.stream()
                        .allMatch(it -> Cluster.get(it).state().members().size() == 2));
        ActorRef<Where> north = router(first, "north");
        ActorRef<Where> south = router(second, "south");

        await().atMost(PATIENCE)
                .during(Duration.ofSeconds(2))
                .until(() -> !ask(north).isEmpty());
        for (int i = 0; i < 20; i++) {
            assertThat(List.of(ask(north), ask(south))).containsExactly("north", "south");
        }
        assertThat(ControllerHosts.inOrder(second))
                .containsExactly(Cluster.get(second).selfMember());
    }

    private static ActorRef<String> ownController(ActorSystem<?> system, Queue<String> received) {
        return ClusterSingleton.get(system)
                .init(SingletonActor.of(
                        Behaviors.receiveMessage(order -> {
                            received.add(order);
                            return Behaviors.same();
                        }),
                        "controller"));
    }

    @Test
    void aSingletonNamedControllerRunsIfSwellsHasAnotherName() {
        ActorSystem<?> system = system("swell.cluster.singleton-name = swell-controller");
        Queue<String> received = new ConcurrentLinkedQueue<>();
        ActorRef<Where> router = router(system, "here");

        ownController(system, received).tell("order");

        assertThat(ask(router)).isEqualTo("here");
        await().atMost(PATIENCE).until(() -> received.contains("order"));
    }

    @Test
    void swellDoesNotStartIfItsSingletonsNameIsTaken() {
        ActorSystem<?> system = system("");
        ownController(system, new ArrayDeque<>());

        assertThatThrownBy(() -> router(system, "here"))
                .hasMessageContainingAll("swell.cluster.singleton-name", "set it to swell-controller");
    }

    @Test
    void aLaterSingletonWithSwellsNameGetsAnErrorWithTheCure() {
        ActorSystem<?> system = system("");
        ask(router(system, "here"));

        LoggingTestKit.error("Set swell.cluster.singleton-name = swell-controller on all nodes")
                .expect(system, () -> {
                    ownController(system, new ArrayDeque<>()).tell("order");
                    return null;
                });
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.release", matches = "true", disabledReason = "the warning takes 10 s")
    void aNodeThatWaitsForMembersSaysSoAndAnswersOnceTheyCome() {
        ActorSystem<?> system = system("akka.cluster.role.replica.min-nr-of-members = 2");

        ActorRef<Where> router = LoggingTestKit.warn(
                        "until the cluster has akka.cluster.role.replica.min-nr-of-members = 2")
                .expect(system, () -> router(system, "here"));

        router(system(""), "here");
        assertThat(ask(router)).isEqualTo("here");
    }

    @Test
    void aProviderThatIsNamedByItsClassIsKnownAsAClusters() {
        ActorSystem<?> first = system("akka.actor.provider = \"" + ClusterActorRefProvider.class.getName() + "\"");
        akka.actor.ActorRef other = ((ExtendedActorSystem) first.classicSystem())
                .provider()
                .resolveActorRef(Cluster.get(system("")).selfAddress() + "/user");

        await().atMost(PATIENCE).until(() -> PayloadChannel.get(first).isAtCaller(other));
    }
}
