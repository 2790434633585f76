package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.routing.FromConfig;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.replica.RequestHandler;
import io.swell.shared.config.NodePoolConfig;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts a node on the state folders in {@code src/test/resources/stored}. Each was written by a node of that version, with the settings
 * below, which was killed after these commands and two minutes of load:
 *
 * <ul>
 *   <li>{@code swell scale} for {@code scaled} and {@code pricers}, and {@code swell pause} for {@code paused}
 *   <li>{@code swell apply} for {@code applied}, {@code pricers}, the node pool and the interval of reports, which also removed {@code removed}
 *   <li>a crash of the node while {@code crashing} started
 * </ul>
 */
class StoredFoldersTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String SETTINGS = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = %s
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.actor.deployment."/pricers" { router = swell, nr-of-instances = 2 }
            swell {
              start-with-routers = false
              cluster { state-folder = "%s", exit-jvm = false }
              management { enabled = true, port = 0 }
              replica-host { resources.cpu = 64, serves-callers = true }
              node-pools.general {
                provider = "%s"
                resources.cpu = 8, min-nodes = 1, max-nodes = 1, price-per-hour = 1, version = "1", start-timeout = 1h
              }
              deployments {
                scaled.autoscaling { min-replicas = 1, max-replicas = 8 }
                paused.autoscaling { min-replicas = 2, max-replicas = 8 }
                applied.autoscaling { min-replicas = 1, max-replicas = 2 }
                removed.autoscaling { min-replicas = 1, max-replicas = 2 }
                crashing.autoscaling { min-replicas = 0, max-replicas = 1 }
                learned { max-ongoing-requests = auto, autoscaling { min-replicas = 1, max-replicas = 4, slo.wait = 500ms } }
                pricers.autoscaling { max-replicas = 4, slo.wait = 500ms }
                shop { server = true, autoscaling { max-replicas = 5, slo.wait = 1s, recommend-only = true } }
              }
            }
            """;

    /** Has one machine, which never joins. */
    public record OneMachine(NodePoolConfig pool) implements NodeProvider {
        @Override
        public NodeListing list() {
            return new NodeListing(1, List.of(new NodeListing.Node("i-1", NodeListing.State.STARTING)));
        }

        @Override
        public void growTo(int count) {}

        @Override
        public void remove(String id) {}
    }

    static final class Pricer extends AbstractActor {
        @Override
        public Receive createReceive() {
            return emptyBehavior();
        }
    }

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({"0.11, 25610, hs_err_pid26291.log, 1126, 7, 1m", "0.12, 25612, hs_err_pid19255.log, 1182, 10, auto"})
    void opensWithAllThatItHolds(
            String version, String storedPort, String crashReport, long requests, int slots, String startTime)
            throws Exception {
        long began = System.nanoTime();
        String port = String.valueOf(FreePorts.one());
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/stored", version))) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                Path copy = Files.copy(file, folder.resolve(name.replace(storedPort, port)));
                if (name.endsWith(".node")) {
                    Files.writeString(copy, Files.readString(copy).replace(storedPort, port));
                }
            }
        }
        String settings = SETTINGS.formatted(port, folder, OneMachine.class.getName());
        ActorSystem system = ActorSystem.create("swell", ConfigFactory.load(ConfigFactory.parseString(settings)));
        try {
            URI url = start(system);
            assertThat(Files.getPosixFilePermissions(folder.resolve("node-" + port + ".state.node")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertOrders(url);
                assertApplied(url, startTime);
                assertThat(deployment(url, "crashing").path("detail").asText())
                        .contains("suspected of crashing nodes", crashReport);
                assertThat(deployment(url, "shop")
                                .at("/server/verdict/totals/requests")
                                .asLong())
                        .isEqualTo(requests);
                ask(url, "POST", "/deployments/learned/call", "\"shows the slots\"");
                assertThat(deployment(url, "learned")
                                .at("/performance/sizing/slots")
                                .asInt())
                        .isEqualTo(slots);
                JsonNode pool = ask(url, "GET", "/deployments", "").at("/nodes/pools/0");
                assertThat(pool.at("/usage/seconds").asDouble() - (System.nanoTime() - began) / 1e9)
                        .as("seconds of the pool from before this node, in %s", pool)
                        .isGreaterThan(60);
            });
        } finally {
            system.terminate();
            assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE);
        }
    }

    private static URI start(ActorSystem system) {
        RequestHandler<String, String> echo = (request, _) -> CompletableFuture.completedFuture(request);
        NodeBuilder node = Swell.node(system);
        for (String deployment : List.of("scaled", "paused", "applied", "removed", "learned")) {
            node.handler(deployment, _ -> echo);
        }
        Swell swell = node.start();
        swell.server("shop");
        system.actorOf(FromConfig.getInstance().props(Props.create(Pricer.class)), "pricers");
        return swell.management().orElseThrow().toCompletableFuture().join();
    }

    private static void assertOrders(URI url) throws IOException, InterruptedException {
        assertOrder(deployment(url, "scaled"), "scaled", 4);
        assertOrder(deployment(url, "paused"), "paused", 2);
        assertOrder(deployment(url, "pricers"), "scaled", 5);
    }

    private static void assertOrder(JsonNode deployment, String kind, int replicas) {
        assertThat(deployment.at("/order/kind").asText()).as("%s", deployment).isEqualTo(kind);
        assertThat(deployment.at("/observed/running").asInt())
                .as("%s", deployment)
                .isEqualTo(replicas);
    }

    /** A dry run of the same change finds no difference. */
    private static void assertApplied(URI url, String startTime) throws IOException, InterruptedException {
        assertUnchanged(url, "/deployments/applied", """
                {"handler-config": {"threshold": 0.7}, "max-ongoing-requests": 7, "autoscaling": {"min-replicas": 3, "max-replicas": 9}}""");
        assertUnchanged(url, "/deployments/pricers", """
                {"autoscaling": {"max-replicas": 6, "slo": {"wait": "250ms"}}}""");
        assertUnchanged(url, "/pools/general", """
                {"resources": {"cpu": 8}, "min-nodes": 1, "max-nodes": 3, "price-per-hour": 2, "version": "1", "start-timeout": "1h",
                 "start-time": "%s"}""".formatted(startTime));
        JsonNode all = ask(url, "GET", "/deployments", "");
        assertThat(all.path("deployments"))
                .map(each -> each.path("name").asText())
                .contains("applied")
                .doesNotContain("removed");
        assertThat(all.at("/nodes/pools/0").has("roll"))
                .as("a roll, though the version is the same")
                .isFalse();
        assertThat(ask(url, "PUT", "/report-interval?dry-run=true", "{\"interval\": \"1s\"}")
                        .path("before")
                        .asText())
                .isEqualTo("500ms");
    }

    private static void assertUnchanged(URI url, String path, String settings)
            throws IOException, InterruptedException {
        JsonNode answer = ask(url, "PUT", path + "?dry-run=true", settings);
        assertThat(answer.path("outcome").asText()).as("%s", answer).isEqualTo("unchanged");
    }

    private static JsonNode deployment(URI url, String name) throws IOException, InterruptedException {
        return ask(url, "GET", "/deployments/" + name, "");
    }

    private static JsonNode ask(URI url, String method, String path, String body)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(url.resolve(path))
                    .header(
                            "Authorization",
                            "Bearer " + LocalTokenFiles.ofUser().find(url).orElseThrow())
                    .method(method, BodyPublishers.ofString(body))
                    .build();
            return new JsonMapper()
                    .readTree(client.send(request, BodyHandlers.ofString()).body());
        }
    }
}
