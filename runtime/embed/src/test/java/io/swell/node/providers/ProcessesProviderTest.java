package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.provider.NodeListing;
import io.swell.shared.id.DeploymentId;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Starts that fail. {@link ProcessesIT} has those that succeed. */
class ProcessesProviderTest {

    private static ActorSystem<Void> system;

    @BeforeAll
    static void start() {
        system = ActorSystem.create(
                Behaviors.empty(),
                "acme",
                Pools.root("", "akka.remote.artery.canonical.port = 0, akka.coordinated-shutdown.exit-jvm = off"));
        ProcessPools.connect(system, Set.of(new DeploymentId("echo")));
    }

    @AfterAll
    static void stop() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Test
    void asksForAMainClassIfHandlersAreRegisteredInCode() {
        ProcessesProvider provider = provider("");

        assertThatThrownBy(() -> provider.growTo(1))
                .hasMessageContainingAll("swell.node-pools.general.processes.main-class must name", "[echo]");
        assertThat(provider.list().nodes()).isEmpty();
    }

    @Test
    void aProcessThatCannotStartStaysOrderedAndHasItsCause() throws IOException {
        ProcessesProvider provider = provider("processes.main-class = com.acme.Missing");

        provider.growTo(1);
        provider.growTo(1);
        NodeListing listing = await().atMost(Duration.ofMinutes(2))
                .until(provider::list, it -> !it.nodes().get(0).problem().isEmpty());

        assertThat(listing.ordered()).isEqualTo(1);
        assertThat(listing.nodes().get(0).problem())
                .isEqualTo("the process ended with exit code 1: ClassNotFoundException: com.acme.Missing");
        provider.remove(listing.nodes().get(0).id());
        assertThat(provider.list().ordered()).isZero();
    }

    private static ProcessesProvider provider(String settings) {
        ProcessesProvider provider = new ProcessesProvider(Pools.of(settings));
        provider.attach(system);
        return provider;
    }
}
