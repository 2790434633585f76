package io.swell.http.openapi;

import io.swell.JsonClient;
import io.swell.shared.protocol.service.JsonDescription;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Collects the schemas of deployments for {@code GET /openapi.json}. Thread-safe. */
public final class OpenApi {

    /** For a replica, which may have to start. The question counts as load, so a later request finds one. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A question wakes a deployment, so a tool that polls the document must not cause one each time. */
    private static final Duration KEPT = Duration.ofMinutes(5);

    private record Asked(CompletableFuture<Optional<JsonDescription>> answer, long nanos) {}

    private final boolean needsToken;
    private final Executor executor;
    private final Map<JsonClient, Asked> asked = new HashMap<>();

    /** @param executor for the work, which is too much for the thread of a connection */
    public OpenApi(boolean needsToken, Executor executor) {
        this.needsToken = needsToken;
        this.executor = executor;
    }

    /** A deployment that does not answer is listed without types. */
    public CompletionStage<String> document(CompletionStage<SortedMap<String, JsonClient>> served) {
        return served.thenComposeAsync(this::write, executor);
    }

    private CompletionStage<String> write(SortedMap<String, JsonClient> served) {
        SortedMap<String, CompletableFuture<Optional<JsonDescription>>> answers = ask(served);
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> {
                    SortedMap<String, Optional<JsonDescription>> described = new TreeMap<>();
                    answers.forEach((name, answer) -> described.put(name, answer.join()));
                    return Document.of(described, needsToken).toPrettyString();
                });
    }

    private synchronized SortedMap<String, CompletableFuture<Optional<JsonDescription>>> ask(
            SortedMap<String, JsonClient> served) {
        long now = System.nanoTime();
        asked.values()
                .removeIf(it -> now - it.nanos() > KEPT.toNanos() || it.answer().isCompletedExceptionally());
        SortedMap<String, CompletableFuture<Optional<JsonDescription>>> answers = new TreeMap<>();
        served.forEach((name, client) -> answers.put(
                name,
                asked.computeIfAbsent(
                                client, it -> new Asked(it.schemas(TIMEOUT).toCompletableFuture(), now))
                        .answer()
                        .exceptionally(failure -> Optional.empty())));
        return answers;
    }
}
