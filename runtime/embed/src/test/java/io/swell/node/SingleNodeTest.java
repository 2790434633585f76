package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.protocol.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node without seed nodes forms its own cluster and has every role. */
class SingleNodeTest {

    /** Answers with the request and an exclamation mark. */
    public static final class Echo implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return CompletableFuture.completedFuture(request + "!");
        }
    }

    /** Passes every request on to the deployment {@code echo}. */
    public static final class Front implements RequestHandler<String, String> {
        private final DeploymentHandle<String, String> echo;

        public Front(ReplicaContext context) {
            echo = Swell.get(context.system()).handle("echo", String.class, String.class);
        }

        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return echo.call(request);
        }
    }

    private final ActorSystem<Void> system = NodeMain.start(config());

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    void theFirstRequestStartsAReplicaOfADeploymentScaledToZero() throws Exception {
        DeploymentHandle<String, String> echo = Swell.get(system).handle("echo", String.class, String.class);

        assertThat(echo.call("hello").toCompletableFuture().get(20, TimeUnit.SECONDS))
                .isEqualTo("hello!");

        List<CompletionStage<String>> more = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            more.add(echo.call("again"));
        }
        for (CompletionStage<String> answer : more) {
            assertThat(answer.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo("again!");
        }
        ClusterStatus status = Swell.get(system)
                .status(Duration.ofSeconds(20))
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS);
        assertThat(status.deployments()).hasSize(2);
        assertThat(status.deployments().get(0).decisions()).isNotEmpty();
        System.out.println(status);
    }

    @Test
    void aHandleOpenedByAReplicaClosesWithTheReplica() throws Exception {
        Swell swell = Swell.get(system);
        DeploymentHandle<String, String> front = swell.handle("front", String.class, String.class);
        assertThat(front.call("hello").toCompletableFuture().get(20, TimeUnit.SECONDS))
                .isEqualTo("hello!");

        swell.orders().scale("front", 0, Optional.empty()).toCompletableFuture().get(20, TimeUnit.SECONDS);

        TestProbe<Object> probe = TestProbe.create(system);
        probe.awaitAssert(Duration.ofSeconds(20), () -> {
            ClusterStatus status =
                    swell.status(Duration.ofSeconds(20)).toCompletableFuture().join();
            assertThat(status.processes())
                    .singleElement()
                    .extracting(ClusterStatus.ProcessStatus::handles)
                    .isEqualTo(1);
            return status;
        });
    }

    private static Config config() {
        return NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.deployments.echo {
                  handler = "io.swell.node.SingleNodeTest$Echo"
                  autoscaling { min-replicas = 0, max-replicas = 3 }
                }
                swell.deployments.front.handler = "io.swell.node.SingleNodeTest$Front"
                """));
    }
}
