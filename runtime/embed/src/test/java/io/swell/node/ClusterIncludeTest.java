package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that runs already, with Akka's defaults and {@code swell-cluster.conf}. */
class ClusterIncludeTest {

    record Print(String text, int replyLength) {}

    record Printed(int length, String text) {}

    static final class Printer extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            Print.class,
                            print -> getSender()
                                    .tell(
                                            new Printed(print.text().length(), "x".repeat(print.replyLength())),
                                            getSelf()))
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String CLUSTER = """
            akka { actor.provider = cluster, loggers = ["akka.event.slf4j.Slf4jLogger"], logger-startup-timeout = 2m }
            akka.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 2m }
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms, jmx.enabled = off }
            akka.cluster.roles = [backend]
            include "swell-cluster.conf"
            swell.replica-host.resources.cpu = 100
            swell.deployments { printer {}, echo.handler = "io.swell.node.PayloadsBetweenNodesTest$Echo" }
            """;

    private static final String LARGE_CONNECTION = """
            akka.remote.artery {
              large-message-destinations += "/system/swell-large-messages"
              advanced { maximum-large-frame-size = 8200 KiB, large-buffer-pool-size = 4, inbound-lanes = 1 }
            }
            """;

    private final List<ActorSystem> systems = new ArrayList<>();

    @AfterEach
    void endSystems() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE));
    }

    @Test
    void itAddsRolesAndTimeToLeaveButNothingAboutJoiningOrDowning() {
        assertThat(ConfigFactory.parseResources("swell-cluster.conf").resolve().entrySet())
                .map(Map.Entry::getKey)
                .filteredOn(key -> !key.endsWith("propagate-harmless-quarantine-events"))
                .containsOnly("akka.cluster.roles", "akka.coordinated-shutdown.phases.service-requests-done.timeout");
        assertThat(config(CLUSTER).getStringList("akka.cluster.roles"))
                .containsExactly("backend", "controller", "replica", "handle");
    }

    /** The mixed cases occur while a cluster adds or removes the settings for large messages. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void largeValuesAndRepliesTravel(boolean workerHasConnection, boolean callerHasConnection) {
        ActorSystem worker = system(CLUSTER + (workerHasConnection ? LARGE_CONNECTION : ""));
        ActorSystem caller =
                system(CLUSTER + (callerHasConnection ? LARGE_CONNECTION : "") + "akka.cluster.roles = [handle]");
        for (ActorSystem system : systems) {
            Swell.node(system)
                    .actor("printer", Print.class, Props.create(Printer.class))
                    .start();
            Cluster.get(system).join(Cluster.get(worker).selfAddress());
        }
        List<Integer> sizes = List.of(100_000, 10, 300_000, 20 << 20, 10, 5 << 20, 100_000);

        try (DeploymentHandle<String, String> echo = Swell.get(caller).handle("echo", String.class, String.class)) {
            for (int size : sizes) {
                assertThat(echo.call("x".repeat(size)).thenApply(String::length))
                        .succeedsWithin(PATIENCE)
                        .isEqualTo(size);
            }
        }

        ActorRef router = caller.actorOf(Swell.get(caller).routerProps("printer"));
        TestKit probe = new TestKit(caller);
        sizes.forEach(size -> probe.send(router, new Print("x".repeat(size), 0)));
        assertThat(probe.receiveN(sizes.size(), PATIENCE))
                .map(reply -> ((Printed) reply).length())
                .isEqualTo(sizes);

        ActorRef printer = probe.getLastSender();
        for (int size : List.of(100_000, 300_000, 8 << 20)) {
            probe.send(router, new Print("", size));
            assertThat(probe.expectMsgClass(PATIENCE, Printed.class).text().length())
                    .isEqualTo(size);
            assertThat(probe.getLastSender()).isEqualTo(printer);
        }
    }

    @Test
    void ifCodeReplacesTheRolesTheLogNamesTheLineToWrite() {
        try (LoggedLines log = new LoggedLines()) {
            Swell.node(system(CLUSTER + "akka.cluster.roles = [frontend]")).start();

            assertThat(log.all())
                    .contains(
                            "This node has no role of Swell, so it runs no replicas: write akka.cluster.roles ="
                                    + " [frontend, controller, replica, handle] where your code or command line sets the roles.");
        }
    }

    private static Config config(String settings) {
        return ConfigFactory.load(ConfigFactory.parseString(settings));
    }

    private ActorSystem system(String settings) {
        ActorSystem system = ActorSystem.create("shop", config(settings + "\nswell.cluster.state-folder = null"));
        systems.add(system);
        return system;
    }
}
