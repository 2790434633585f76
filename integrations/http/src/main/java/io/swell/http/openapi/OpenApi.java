package io.swell.http.openapi;

import io.swell.service.outside.OutsideCalls;
import io.swell.shared.protocol.service.JsonDescription;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Collects the schemas of deployments for {@code GET /openapi.json} and for the page at {@code /}. Thread-safe. */
public final class OpenApi {

    /** For a replica, which may have to start. The question counts as load, so a later request finds one. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A question wakes a deployment, so a tool that polls the document must not cause one each time. */
    private static final Duration KEPT = Duration.ofMinutes(5);

    private record Asked(CompletableFuture<Optional<JsonDescription>> answer, long nanos) {}

    private final boolean needsToken;
    private final List<String> passedHeaders;
    private final Executor executor;
    private final Map<OutsideCalls, Asked> asked = new HashMap<>();

    /** @param executor for the work, which is too much for the thread of a connection */
    public OpenApi(boolean needsToken, List<String> passedHeaders, Executor executor) {
        this.passedHeaders = passedHeaders;
        this.needsToken = needsToken;
        this.executor = executor;
    }

    /** A deployment that does not answer is listed without types. */
    public CompletionStage<String> document(CompletionStage<SortedMap<String, OutsideCalls>> served) {
        return served.thenComposeAsync(this::describe, executor)
                .thenApply(described ->
                        OpenApiDocument.of(described, needsToken, passedHeaders).toPrettyString());
    }

    /** The HTML of the page. Its commands begin with this URL, which has no path. */
    public CompletionStage<String> page(CompletionStage<SortedMap<String, OutsideCalls>> served, String url) {
        return served.thenComposeAsync(this::describe, executor)
                .thenApply(described -> MethodsPage.of(described, url, needsToken));
    }

    private CompletionStage<SortedMap<String, Optional<JsonDescription>>> describe(
            SortedMap<String, OutsideCalls> served) {
        SortedMap<String, CompletableFuture<Optional<JsonDescription>>> answers = ask(served);
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> {
                    SortedMap<String, Optional<JsonDescription>> described = new TreeMap<>();
                    answers.forEach((name, answer) -> described.put(name, answer.join()));
                    return described;
                });
    }

    private synchronized SortedMap<String, CompletableFuture<Optional<JsonDescription>>> ask(
            SortedMap<String, OutsideCalls> served) {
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
