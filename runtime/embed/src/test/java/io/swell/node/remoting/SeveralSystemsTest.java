package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.pattern.Patterns;
import akka.remote.RemoteTransportException;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.Swell;
import io.swell.node.LoggedLines;
import io.swell.replica.Routee;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that includes {@code swell-node.conf} creates and ends actor systems, as its tests do. */
class SeveralSystemsTest {

    record Stop(CompletableFuture<String> received) {}

    static final class Clerk extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("ping", any -> getSender().tell("pong", getSelf()))
                    .matchEquals("slow", any -> {
                        Thread.sleep(300);
                        getSender().tell("done", getSelf());
                    })
                    .matchEquals("later", any -> {})
                    .match(Stop.class, stop -> {
                        stop.received().complete("stopped");
                        getContext().stop(getSelf());
                    })
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** What Akka's test kits wait for the end of an actor system. */
    private static final Duration END_LIMIT = Duration.ofSeconds(10);

    private static final String PORT = "akka.remote.artery.canonical.port";
    private static final String MANAGEMENT_PORT = "swell.management.port";

    /** In place of the default ports, which other tests may need. */
    private final List<Integer> usual = FreePorts.several(2);

    private final List<ActorSystem> systems = new CopyOnWriteArrayList<>();

    @AfterEach
    void endSystems() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE));
    }

    @Test
    void ofSystemsThatStartAtOnceOneGetsTheDefaultPortsAndAllServe() {
        List<CompletableFuture<ActorRef>> routers = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> router(system("swell.management.enabled = true")), task -> new Thread(task).start()))
                .limit(3)
                .toList();

        for (CompletableFuture<ActorRef> router : routers) {
            assertThat(Patterns.ask(router.join(), "ping", PATIENCE))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo("pong");
        }
        assertThat(systems).map(SeveralSystemsTest::portOf).containsOnlyOnce(usual.get(0));
    }

    @Test
    void theDefaultPortIsUsedAgainOnceItsSystemHasEnded() {
        ActorSystem first = system("");
        first.terminate();
        assertThat(first.getWhenTerminated()).succeedsWithin(PATIENCE);

        assertThat(portOf(system(""))).isEqualTo(usual.get(0));
    }

    @Test
    @SuppressWarnings("try")
    void aProgramWithItsOwnLoggingFilterAvoidsThePortOfAnyProcess() throws IOException {
        try (ServerSocket other = new ServerSocket(usual.get(0), 1, InetAddress.getLoopbackAddress())) {
            assertThat(portOf(system("akka.logging-filter = akka.event.DefaultLoggingFilter")))
                    .isNotEqualTo(usual.get(0));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PORT + " = 1", "akka.cluster.seed-nodes = [\"akka://test@127.0.0.1:%d\"]"})
    @SuppressWarnings("try")
    void aPortThatIsWrittenOrThatOthersNeedIsRefusedInOneLine(String settings) throws IOException {
        try (ServerSocket other = new ServerSocket(usual.get(0), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> system(settings.formatted(usual.get(0))))
                    .isInstanceOf(RemoteTransportException.class)
                    .hasMessageStartingWith("cannot listen at 127.0.0.1:" + usual.get(0))
                    .satisfies(refusal -> assertThat(refusal.getStackTrace()).isEmpty());
        }
    }

    @Test
    void aSystemWithUnfinishedMessagesEndsQuicklyAndWithoutAStackTrace() {
        ActorSystem system = system("");
        ActorRef router = router(system);
        TestKit probe = new TestKit(system);
        probe.send(router, "ping");
        probe.expectMsg(PATIENCE, "pong");
        probe.send(router, "later");
        for (int i = 0; i < 200; i++) {
            probe.send(router, "slow");
        }
        probe.expectMsg(PATIENCE, "done");

        try (LoggedLines log = new LoggedLines()) {
            system.terminate();

            assertThat(system.getWhenTerminated()).succeedsWithin(END_LIMIT);
            assertThat(log.withStackTrace()).isEmpty();
        }
    }

    @Test
    void soDoesOneThatJoinsOnlyAfterAkkaHasFoundNoClusterToLeave() {
        ActorSystem system = system("""
                swell.cluster.join-itself = false
                akka.coordinated-shutdown.phases { late-join.depends-on = [cluster-leave], cluster-exiting.depends-on = [late-join] }
                """);
        router(system);
        Cluster cluster = Cluster.get(system);
        CoordinatedShutdown.get(system).addTask("late-join", "join", () -> {
            CompletableFuture<Done> isUp = new CompletableFuture<>();
            cluster.registerOnMemberUp(() -> isUp.complete(Done.done()));
            cluster.join(cluster.selfAddress());
            return isUp;
        });

        system.terminate();

        assertThat(system.getWhenTerminated()).succeedsWithin(END_LIMIT);
    }

    @Test
    void soDoesOneThatHasOnlyJustStarted() {
        try (LoggedLines log = new LoggedLines()) {
            ActorSystem system = system("");
            router(system).tell("slow", ActorRef.noSender());

            system.terminate();

            assertThat(system.getWhenTerminated()).succeedsWithin(END_LIMIT);
            assertThat(log.withStackTrace()).isEmpty();
        }
    }

    @Test
    void anActorStillGetsItsStopMessage() {
        ActorSystem system = system("");
        CompletableFuture<String> stopped = new CompletableFuture<>();
        ActorRef router =
                router(system, Routee.ofClassic(Props.create(Clerk.class)).withStopMessage(new Stop(stopped)));
        assertThat(Patterns.ask(router, "ping", PATIENCE)).succeedsWithin(PATIENCE);

        system.terminate();

        assertThat(system.getWhenTerminated()).succeedsWithin(END_LIMIT);
        assertThat(stopped).isCompleted();
    }

    private static ActorRef router(ActorSystem system) {
        return router(system, Routee.ofClassic(Props.create(Clerk.class)));
    }

    private static ActorRef router(ActorSystem system, Routee<Object> clerk) {
        Swell swell = Swell.node(system).actor("clerks", Object.class, clerk).start();
        return system.actorOf(swell.routerProps("clerks"));
    }

    private static int portOf(ActorSystem system) {
        return Cluster.get(system).selfAddress().getPort().orElseThrow();
    }

    private ActorSystem system(String settings) {
        Config config = ConfigFactory.load(ConfigFactory.parseString(
                "include \"swell-node.conf\"\nswell { deployments.clerks {}, cluster.state-folder = null }\n"
                        + settings));
        ActorSystem system = ActorSystem.create(
                "test", withPort(withPort(config, PORT, usual.get(0)), MANAGEMENT_PORT, usual.get(1)));
        systems.add(system);
        return system;
    }

    /** Keeps the value's origin, which tells whether it is a default. */
    private static Config withPort(Config config, String key, int port) {
        return config.withValue(
                key,
                ConfigValueFactory.fromAnyRef(port)
                        .withOrigin(config.getValue(key).origin()));
    }
}
