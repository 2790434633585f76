package io.swell.node.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.shared.input.StrictText;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** Reads the body of a request. One that is too large or too slow is refused. */
public final class RequestBody {

    /** Older versions of the library have another name for it. */
    private static final StatusCode CONTENT_TOO_LARGE = StatusCodes.get(413);

    static final int MOST_BYTES = 16 * 1_024;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private RequestBody() {}

    /** Fails with a {@link Refusal} if the body is too large, too slow, incomplete or not UTF-8. */
    public static CompletionStage<String> read(HttpRequest request, ActorSystem<?> system) {
        return read(request, system, MOST_BYTES);
    }

    /** The same with another limit. */
    public static CompletionStage<String> read(HttpRequest request, ActorSystem<?> system, int mostBytes) {
        return bytes(request, system, mostBytes, TIMEOUT)
                .thenApply(bytes -> StrictText.of(bytes.asByteBuffer(), UTF_8)
                        .orElseThrow(() -> Refusal.badRequest("body", "must be text in UTF-8", "other bytes")));
    }

    static CompletionStage<ByteString> bytes(
            HttpRequest request, ActorSystem<?> system, int mostBytes, Duration timeout) {
        if (request.entity().getContentLengthOption().orElse(0) > mostBytes) {
            request.discardEntityBytes(system);
            return CompletableFuture.failedFuture(tooLarge(mostBytes));
        }
        return request.entity()
                .withSizeLimit(mostBytes)
                .toStrict(timeout.toMillis(), ManagementStreams.of(system))
                .thenApply(entity -> entity.getData())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(inWords(failure, mostBytes, timeout)));
    }

    /**
     * Checks that a body is one JSON value without duplicate fields. The depth is counted here, since Jackson has a limit only from
     * version 2.15 on.
     *
     * @param rule as the refusal names it
     * @throws Refusal if it is not
     */
    static void requireJson(String text, int deepest, String rule) {
        try (JsonParser parser = JSON.createParser(text)) {
            int depth = 0;
            int values = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isStructStart() && ++depth > deepest) {
                    throw Refusal.badRequest("body", rule + " (at most " + deepest + " levels)", text);
                }
                if (token.isStructEnd()) {
                    depth--;
                }
                if (depth == 0) {
                    values++;
                }
            }
            if (values != 1) {
                throw Refusal.badRequest("body", rule, text);
            }
        } catch (IOException e) {
            String place = e instanceof JsonProcessingException wrong && wrong.getLocation() != null
                    ? " (wrong at character " + (wrong.getLocation().getCharOffset() + 1) + ")"
                    : "";
            throw Refusal.badRequest("body", rule + place, text);
        }
    }

    private static Refusal tooLarge(int mostBytes) {
        return new Refusal(
                CONTENT_TOO_LARGE, BadInput.describe("body", "must have at most " + mostBytes + " bytes", "more"));
    }

    private static Refusal inWords(Throwable failure, int mostBytes, Duration timeout) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof EntityStreamSizeException) {
            return tooLarge(mostBytes);
        }
        return cause instanceof TimeoutException
                ? new Refusal(
                        StatusCodes.REQUEST_TIMEOUT,
                        BadInput.describe("body", "must come within " + DurationText.of(timeout), "incomplete"))
                : Refusal.badRequest("body", "must be complete", "broken off");
    }
}
