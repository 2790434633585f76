package io.swell.node.checks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorSystem;
import io.swell.node.management.ManagedNode;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two nodes that may host the controller, with different deployments in their configurations. */
class DifferingFileTest {

    private final ManagedNode first = node("", "index { max-queued-requests = 7 }, archive {}");
    private final ManagedNode second =
            node("\"" + first.system().address() + "\"", "index { max-queued-requests = 8 }, billing {}");

    private static ManagedNode node(String seed, String deployments) {
        return ManagedNode.start(
                "akka.cluster.seed-nodes = [" + seed + "]",
                "akka.actor.testkit.typed.filter-leeway = 60s",
                "swell.deployments { " + deployments + " }");
    }

    @AfterEach
    void stop() {
        second.close();
        first.close();
    }

    @Test
    void aWarningNamesTheKeysAndWhoseConfigurationCounts() {
        ActorSystem<Void> system = second.system();
        LoggingTestKit.warn("index.max-queued-requests (8 here, 7 there). That of "
                        + first.system().address() + " takes precedence")
                .withMessageRegex(".*archive \\(only there\\), billing \\(only here.*")
                .expect(system, () -> null);
    }

    @Test
    void theStatusOfEachNodeNamesTheOneThatDiffers() {
        String address = second.system().address().toString();
        String expected = "[\"" + address.substring(address.indexOf('@') + 1) + "\"]";

        for (ManagedNode asked : new ManagedNode[] {second, first}) {
            asked.await(
                    "/deployments",
                    answer -> answer.body().path("differingNodes").toString().equals(expected));
        }
    }

    @Test
    void aCallOfADeploymentThatOnlyTheCallersNodeDeclaresSaysSo() {
        var billing = second.swell().handle("billing", String.class, String.class);

        assertThatThrownBy(() -> billing.call("x", Duration.ofSeconds(30))
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("no deployment has this name; this process's configuration declares it");
    }
}
