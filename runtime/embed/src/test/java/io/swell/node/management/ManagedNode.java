package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.japi.function.Creator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.node.management.access.LocalTokenFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A real node with an HTTP endpoint at a free port, and a client for it. */
public final class ManagedNode implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final ActorSystem<Void> system;

    private ManagedNode(ActorSystem<Void> system) {
        this.system = system;
    }

    /** The status and the parsed JSON body of a response. */
    public record Answer(int status, JsonNode body) {
        String error() {
            return body.path("error").asText();
        }
    }

    /** Starts a node with this configuration. Ports that it does not set are free ones. */
    public static ManagedNode start(String... hocon) {
        return new ManagedNode(NodeMain.start(NodeMain.withDefaults(
                ConfigFactory.parseString(String.join("\n", hocon)).withFallback(ConfigFactory.parseString("""
                                        akka.remote.artery.canonical.port = 0
                                        swell.cluster.private-network = true
                                        akka.coordinated-shutdown.exit-jvm = off
                                        swell.management { enabled = true, port = 0 }
                                        """)))));
    }

    public ActorSystem<Void> system() {
        return system;
    }

    public Swell swell() {
        return Swell.get(system);
    }

    public URI url() throws Exception {
        return swell().management().orElseThrow().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** The token that the node has saved for its user. */
    public String token() throws Exception {
        return LocalTokenFiles.ofUser().find(url()).orElseThrow();
    }

    public Answer get(String path) throws Exception {
        return send(HttpRequest.newBuilder(url().resolve(path)));
    }

    public Answer post(String path, String body) throws Exception {
        return send(HttpRequest.newBuilder(url().resolve(path)).POST(BodyPublishers.ofString(body)));
    }

    public Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return answer(sendForText(request));
    }

    /** Returns the response as text, such as a page. A request without a token gets the node's own, if it has one. */
    public HttpResponse<String> sendForText(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpRequest given = request.build();
        HttpRequest.Builder signed = request.copy();
        if (given.headers().firstValue("Authorization").isEmpty()
                && given.headers().firstValue("Cookie").isEmpty()) {
            LocalTokenFiles.ofUser()
                    .find(given.uri())
                    .ifPresent(token -> signed.header("Authorization", "Bearer " + token));
        }
        return exchange(signed);
    }

    /** Sends a request without adding a token. */
    static Answer sendAsIs(HttpRequest.Builder request) throws IOException, InterruptedException {
        return answer(exchange(request));
    }

    private static Answer answer(HttpResponse<String> response) throws IOException {
        return new Answer(response.statusCode(), JSON.readTree(response.body()));
    }

    static HttpResponse<String> exchange(HttpRequest.Builder request) throws IOException, InterruptedException {
        return CLIENT.send(request.timeout(Duration.ofSeconds(20)).build(), BodyHandlers.ofString());
    }

    /** Repeats the request until the answer meets the condition. */
    public Answer await(String path, Predicate<Answer> reached) {
        return until(reached, () -> get(path));
    }

    /** Repeats the order until a controller accepts or refuses it. */
    public Answer order(String path, String body) {
        await("/deployments", it -> it.status() == 200);
        return until(it -> it.status() != 503, () -> post(path, body));
    }

    private Answer until(Predicate<Answer> reached, Creator<Answer> asked) {
        return TestProbe.create(system).awaitAssert(Duration.ofSeconds(30), Duration.ofMillis(50), () -> {
            Answer latest = asked.create();
            assertThat(latest).matches(reached);
            return latest;
        });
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
