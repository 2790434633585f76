package io.swell.bench.services;

import akka.actor.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.Materializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.bench.jvm.ChildCommands;
import java.io.IOException;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Main class of a JVM that serves {@link Words} over HTTP: with Swell, or with the argument {@code plain} with Akka HTTP alone. */
public final class HttpNode {

    public record Text(String language, String text) {}

    public record Count(String language, int words) {}

    /** The same work in both forms of a method. */
    public interface Words {
        Count blocking(Text text);

        CompletionStage<Count> async(Text text);
    }

    private static final class Counter implements Words {
        @Override
        public Count blocking(Text text) {
            return new Count(text.language(), new StringTokenizer(text.text()).countTokens());
        }

        @Override
        public CompletionStage<Count> async(Text text) {
            return CompletableFuture.completedFuture(blocking(text));
        }
    }

    private static final long BODY_TIMEOUT_MILLIS = 10_000;

    private HttpNode() {}

    public static void main(String[] arguments) {
        int port = arguments[0].equals("plain") ? startPlain() : startSwell();
        new ChildCommands().on("port", _ -> Map.of("port", port)).serve();
    }

    private static int startSwell() {
        String config = """
                akka.remote.artery.canonical.port = 0
                swell.http { enabled = true, port = 0 }
                swell.deployments.words { http = true, max-ongoing-requests = 64 }
                """;
        return Swell.node(ConfigFactory.parseString(config))
                .service("words", Words.class, replica -> new Counter())
                .start()
                .http()
                .orElseThrow()
                .getPort();
    }

    /** The cheapest way that Akka HTTP has: no routing directives, and the handler on the thread of the connection. */
    private static int startPlain() {
        ActorSystem system = ActorSystem.create(
                "plain", ConfigFactory.parseString("akka.http.server.backlog = 4096\nakka.loglevel = OFF"));
        Materializer materializer = Materializer.matFromSystem(system);
        ObjectMapper json = new ObjectMapper();
        Words words = new Counter();
        // On a future of Scala, thenApply would hand over to the common pool, which on two processors starts a thread
        // for each task.
        return Http.get(system)
                .newServerAt("127.0.0.1", 0)
                .bind((HttpRequest request) -> request.entity()
                        .toStrict(BODY_TIMEOUT_MILLIS, materializer)
                        .thenApplyAsync(
                                body -> answer(json, words, body.getData().toArray()), Runnable::run))
                .toCompletableFuture()
                .join()
                .localAddress()
                .getPort();
    }

    private static HttpResponse answer(ObjectMapper json, Words words, byte[] body) {
        try {
            Count count = words.blocking(json.readValue(body, Text.class));
            return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, json.writeValueAsBytes(count));
        } catch (IOException _) {
            return HttpResponse.create().withStatus(400);
        }
    }
}
