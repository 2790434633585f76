package io.swell.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import akka.management.javadsl.AkkaManagement;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.replica.host.ReplicaHostActor.Sealed;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The probes of an application that has Akka Management. */
class ManagementProbesTest {

    private static final String SETTINGS = """
            include "swell-discovery.conf"
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown { run-by-actor-system-terminate = off, exit-jvm = off }
            akka.management { http.port = %d, health-checks.check-timeout = 1m }
            swell.cluster.state-folder = null
            swell.replica-host { pool = general, node-id = one }
            """;

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port = FreePorts.one();

    @Test
    void readinessFailsOnlyWhileTheNodeDrains() throws Exception {
        Config config = NodeMain.withDefaults(ConfigFactory.parseString(SETTINGS.formatted(port)));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "carts", config);
        try {
            AkkaManagement.get(system).start().toCompletableFuture().join();
            assertThat(probe("ready")).as("before Swell starts").isEqualTo(200);
            Swell swell = Swell.node(system).start();
            assertThat(probe("ready")).as("before the node joins").isEqualTo(200);

            awaitReadiness(system, new Sealed(false), 500);
            assertThat(probe("alive")).isEqualTo(200);
            awaitReadiness(system, new Sealed(true), 200);

            swell.beginLeaving();
            assertThat(probe("ready")).as("while it leaves").isEqualTo(500);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }

    private void awaitReadiness(ActorSystem<?> system, Sealed event, int status) {
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            system.eventStream().tell(new EventStream.Publish<>(event));
            return probe("ready") == status;
        });
    }

    private int probe(String path) throws IOException, InterruptedException {
        URI url = URI.create("http://127.0.0.1:" + port + "/" + path);
        return client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
