package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A real node with the page at a free port. */
final class PageNode implements AutoCloseable {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final ActorSystem<Void> system;

    PageNode(String hocon) {
        this.system = NodeMain.start(
                NodeMain.withDefaults(ConfigFactory.parseString(hocon).withFallback(ConfigFactory.parseString("""
                                akka.remote.artery.canonical.port = 0
                                akka.coordinated-shutdown.exit-jvm = off
                                swell.management { enabled = true, port = 0 }
                                """))));
    }

    URI url() throws Exception {
        return Swell.get(system)
                .management()
                .orElseThrow()
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS);
    }

    /** Without a controller, the page shows no deployments. */
    void awaitController() {
        TestProbe.create(system).awaitAssert(Duration.ofSeconds(50), Duration.ofMillis(50), () -> {
            assertThat(get("/deployments").statusCode()).isEqualTo(200);
            return null;
        });
    }

    /** Changes a deployment while the node runs. */
    void apply(String deployment, String hocon) throws Exception {
        Swell.get(system)
                .deployments()
                .apply(deployment, ConfigFactory.parseString(hocon))
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS);
    }

    HttpResponse<String> post(String path, String body) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(url().resolve(path))
                        .timeout(Duration.ofSeconds(20))
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    HttpResponse<String> get(String path) throws Exception {
        return CLIENT.send(request(path), BodyHandlers.ofString());
    }

    /** Server-sent events, one after another. */
    Events events(String path) throws Exception {
        HttpResponse<java.io.InputStream> response = CLIENT.send(request(path), BodyHandlers.ofInputStream());
        return new Events(new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8)));
    }

    private HttpRequest request(String path) throws Exception {
        return HttpRequest.newBuilder(url().resolve(path))
                .timeout(Duration.ofSeconds(20))
                .build();
    }

    /** A stream of events that ends when it is closed. */
    record Events(BufferedReader reader) implements AutoCloseable {

        /** The data of the next event; heartbeats are skipped. */
        String next() throws IOException {
            String line = reader.readLine();
            while (line != null && !line.startsWith("data: ")) {
                line = reader.readLine();
            }
            if (line == null) {
                throw new IOException("the stream has ended");
            }
            return line.substring("data: ".length());
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }
}
