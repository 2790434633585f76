package io.swell.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.Done;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.health.NodeHealth;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The only node of a pool is told to end while callers use its port. */
class HandOverIT {

    private static final Duration LONG = Duration.ofMinutes(2);

    private static final String COMMON = """
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            akka.coordinated-shutdown.exit-jvm = off
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms, leader-actions-interval = 100ms }
            swell.longest-job = 5m
            swell.replica-host.replacement-timeout = 5m
            swell.deployments.jobs { http = true, replicas = 1 }
            swell.node-pools.general { provider = "io.swell.http.HandOverIT$Platform", resources.cpu = 1, min-nodes = 2, max-nodes = 2 }
            """;

    /** Lists both nodes; the test starts them. */
    public static final class Platform implements NodeProvider {

        public Platform(NodePoolConfig pool) {}

        @Override
        public NodeListing list() {
            return new NodeListing(2, List.of(new Node("old", State.RUNNING), new Node("new", State.STARTING)));
        }

        @Override
        public void growTo(int count) {}

        @Override
        public void remove(String id) {}
    }

    /** Names the node that runs it. */
    public interface Jobs {
        CompletionStage<String> run(String job);
    }

    private final CompletableFuture<Done> begun = new CompletableFuture<>();
    private final CompletableFuture<Done> finished = new CompletableFuture<>();
    private final Deque<Swell> nodes = new ArrayDeque<>();

    private Swell start(String name, String more) {
        Jobs jobs = job -> {
            if (job.equals("short")) {
                return CompletableFuture.completedFuture(name);
            }
            begun.complete(Done.getInstance());
            return finished.thenApply(done -> name);
        };
        Swell node = Swell.node(ConfigFactory.parseString(COMMON + more))
                .service("jobs", Jobs.class, replica -> jobs)
                .start();
        nodes.push(node);
        return node;
    }

    private Swell startInPool(String id, Swell controller) {
        return start(id, """
                akka.cluster { roles = [handle, replica], seed-nodes = ["%s"] }
                swell.http { enabled = true, port = 0 }
                swell.replica-host { pool = general, node-id = %s }
                """.formatted(controller.system().address(), id));
    }

    @AfterEach
    void stop() {
        finished.complete(Done.getInstance());
        nodes.forEach(node -> node.leave(Duration.ofSeconds(1)));
        nodes.forEach(Swell::close);
    }

    private static CompletableFuture<String> call(Swell node, String job) {
        HttpRequest request = HttpRequest.newBuilder(node.http().orElseThrow().resolve("/jobs"))
                .POST(HttpRequest.BodyPublishers.ofString('"' + job + '"'))
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> response.body().strip().replace("\"", ""));
    }

    @Test
    void itTakesCallsUntilAnotherIsReadyAndThenFinishesThoseThatItHas() {
        Swell controller = start("controller", "akka.cluster.roles = [controller]");
        Swell old = startInPool("old", controller);
        NodeHealth health = NodeHealth.get(old.system());
        await().atMost(LONG).until(() -> call(old, "short").join().equals("old"));
        await().atMost(LONG).until(() -> health.whyNotReady().isEmpty());

        CompletionStage<Done> left = old.leave(Duration.ofMinutes(10));

        await().atMost(LONG).until(() -> health.whyNotReady().isEmpty());
        CompletableFuture<String> longJob = call(old, "long");
        assertThat(begun).succeedsWithin(LONG);

        Swell successor = startInPool("new", controller);

        URI port = old.http().orElseThrow();
        await().atMost(LONG)
                .untilAsserted(() -> assertThatThrownBy(() -> new Socket(port.getHost(), port.getPort()).close())
                        .isInstanceOf(IOException.class));
        assertThat(health.whyNotReady()).contains("this node is leaving");
        await().atMost(LONG).until(() -> call(successor, "short").join().equals("new"));
        assertThat(left.toCompletableFuture()).isNotDone();
        finished.complete(Done.getInstance());
        assertThat(longJob).succeedsWithin(LONG).isEqualTo("old");
        assertThat(left).succeedsWithin(LONG);
    }
}
