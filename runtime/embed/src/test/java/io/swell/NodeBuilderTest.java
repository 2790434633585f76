package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.RemoteTransportException;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.config.InvalidConfiguration;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Starting Swell in a program's own actor system. */
class NodeBuilderTest {

    /** A handler with a constructor argument from the program, so the configuration cannot create it by class name. */
    private record Lookup(Map<String, String> pages) implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String word, RequestContext context) {
            return CompletableFuture.completedFuture(pages.getOrDefault(word, "?"));
        }
    }

    private ActorSystem<Void> system = system("");

    private static ActorSystem<Void> system(String config) {
        return ActorSystem.create(
                Behaviors.empty(), "any-name", ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
    }

    private void restartWith(String config) throws Exception {
        stop();
        system = system(config);
    }

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    void ordersGivenRightAfterTheStartWaitForTheControllerAndKeepTheirOrder() throws Exception {
        restartWith("""
                include "swell-node.conf"
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.deployments.lookup.autoscaling.min-replicas = 0
                """);
        Swell swell = Swell.node(system)
                .handler("lookup", context -> new Lookup(Map.of()))
                .start();

        CompletionStage<Integer> first = swell.orders().scale("lookup", 3, Optional.empty());
        CompletionStage<Integer> second = swell.orders().scale("lookup", 1, Optional.empty());

        assertThat(first.toCompletableFuture().get(60, TimeUnit.SECONDS)).isEqualTo(3);
        assertThat(second.toCompletableFuture().get(60, TimeUnit.SECONDS)).isEqualTo(1);
        assertThat(swell.status(Duration.ofSeconds(60))
                        .toCompletableFuture()
                        .get()
                        .deployments())
                .singleElement()
                .matches(status -> status.target() == 1);
    }

    /** One failed start would make the deployment unhealthy and fail the call. */
    @Test
    void registersHandlersBeforeTheFirstReplicaStartsAndFormsItsOwnCluster() throws Exception {
        restartWith("""
                include "swell-node.conf"
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.controller.max-start-failures = 1
                swell.deployments.lookup.autoscaling.min-replicas = 1
                """);

        Swell swell = Swell.node(system)
                .handler("lookup", context -> new Lookup(Map.of("swell", "a long wave")))
                .start();
        DeploymentHandle<String, String> lookup = swell.handle("lookup", String.class, String.class);

        assertThat(lookup.call("swell").toCompletableFuture().get(20, TimeUnit.SECONDS))
                .isEqualTo("a long wave");
        assertThat(Swell.get(system)).isSameAs(swell);
        assertThatThrownBy(() -> Swell.node(system).start())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("runs in this system already");
    }

    @Test
    void refusesASystemWithoutClusterAndNamesTheFileToInclude() {
        assertThatThrownBy(() -> Swell.node(system).start())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("Swell needs a node of an Akka cluster: begin application.conf with the line include"
                        + " \"swell-node.conf\"");
    }

    @Test
    void refusesAHandlerWithoutADeployment() {
        assertThatThrownBy(() -> Swell.node(system)
                        .handler("lokup", context -> new Lookup(Map.of()))
                        .start())
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessage("swell.deployments.lokup must be declared, since this program has a handler for it");
    }

    @Test
    void namesTheDeploymentThatAHandlerMayBeMeantFor() throws Exception {
        restartWith("swell.deployments { lookup {}, index {} }");

        assertThatThrownBy(() -> Swell.node(system)
                        .handler("lokup", context -> new Lookup(Map.of()))
                        .start())
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageEndingWith("(nearest: lookup)");
    }

    @Test
    void saysThatStartWasNotCalled() {
        Swell.node(system).handler("lookup", context -> new Lookup(Map.of()));

        assertThatThrownBy(() -> Swell.get(system))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("start() was not called");
    }

    @Test
    void refusesSeedNodesOfAnotherSystem() throws Exception {
        restartWith("akka.cluster.seed-nodes = [\"akka://shop@10.0.0.1:2551\"]");

        assertThatThrownBy(() -> Swell.node(system).start())
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessage(
                        "akka.cluster.seed-nodes must have the name of this actor system, any-name, as all nodes of a cluster"
                                + " do: write akka://any-name@10.0.0.1:2551 or rename the system, was: akka://shop@10.0.0.1:2551");
    }

    @Test
    void refusesASecondHandlerForADeployment() {
        NodeBuilder node = Swell.node(system).handler("lookup", context -> new Lookup(Map.of()));

        assertThatThrownBy(() -> node.handler("lookup", context -> new Lookup(Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a handler for lookup has already been given");
    }

    @Test
    void anActorSystemWithATakenPortFailsInOneLine() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String config = "include \"swell-node.conf\"\nakka.remote.artery.bind.port = " + other.getLocalPort();

            assertThatThrownBy(() -> system(config))
                    .isInstanceOf(RemoteTransportException.class)
                    .hasMessageContaining("set akka.remote.artery.bind.port to another one")
                    .hasNoCause()
                    .satisfies(failure -> assertThat(failure.getStackTrace()).isEmpty());
        }
    }

    @Test
    void warnsOfHandlersThatAreNeverStarted() throws Exception {
        restartWith(ManualTime.config().root().render());
        Swell.node(system).handler("lookup", context -> new Lookup(Map.of()));

        LoggingTestKit.warn("start() was not called").expect(system, () -> {
            ManualTime.get(system).timePasses(Duration.ofSeconds(11));
            return null;
        });
    }
}
