package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.management.ManagedNode;
import io.swell.shared.config.InvalidConfiguration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Deployments changed by the program that runs them. */
class DeploymentsTest {

    @Test
    void addsChangesAndRemovesADeploymentThatIsCalled() throws Exception {
        try (ManagedNode node = ManagedNode.start("swell.deployments.other.autoscaling.min-replicas = 0")) {
            node.order("/deployments/other/resume", ""); // waits until a controller runs
            Deployments deployments = node.swell().deployments();
            Config echo = ConfigFactory.parseString(
                    "handler = \"io.swell.node.SingleNodeTest$Echo\", resources.cpu = 0.1, autoscaling.max-replicas = 3");

            assertThat(answer(deployments.apply("echo", echo))).isEqualTo(1);
            assertThat(answer(node.swell()
                            .handle("echo", String.class, String.class)
                            .call("hello")))
                    .contains("hello");
            assertThat(answer(deployments.apply("echo", echo, 0)))
                    .as("the same configuration is already applied")
                    .isEqualTo(1);
            Config wider =
                    ConfigFactory.parseString("autoscaling.max-replicas = 4").withFallback(echo);
            assertThatThrownBy(() -> answer(deployments.apply("echo", wider, 0)))
                    .hasRootCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("echo has version 1 now: it was changed once since you looked (")
                    .hasMessageContaining("autoscaling.max-replicas: 100 → 3");
            assertThat(answer(deployments.apply("echo", wider, 1))).isEqualTo(2);
            assertThatThrownBy(() -> deployments.apply("echo", ConfigFactory.parseString("max-replicas = 4")))
                    .isInstanceOf(InvalidConfiguration.class);

            assertThat(answer(deployments.remove("echo"))).isEqualTo(3);
            assertThat(node.get("/deployments/echo").status()).isEqualTo(404);
        }
    }

    /** The node would end before the replicas have finished their requests. It was started for a timeout of 20 s. */
    @Test
    void warnsIfTheNodeShutsDownFasterThanTheNewGracefulShutdownTimeout() throws Exception {
        try (ManagedNode node = ManagedNode.start("swell.deployments.other.autoscaling.min-replicas = 0")) {
            node.order("/deployments/other/resume", ""); // waits until a controller runs
            Config slow = ConfigFactory.parseString(
                    "handler = \"io.swell.node.SingleNodeTest$Echo\", resources.cpu = 0.1, graceful-shutdown-timeout = 15m");

            LoggingTestKit.warn(
                            "it will end before replicas of slow have finished: they have 81 s, but replacement-timeout"
                                    + " and graceful-shutdown-timeout together are 960 s. Restart it with"
                                    + " akka.coordinated-shutdown.phases.service-requests-done.timeout = 1080s")
                    .expect(
                            node.system(),
                            () -> node.swell()
                                    .deployments()
                                    .apply("slow", slow)
                                    .toCompletableFuture()
                                    .join());
        }
    }

    private static <T> T answer(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
}
