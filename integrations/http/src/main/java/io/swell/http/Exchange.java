package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.swell.JsonClient;
import io.swell.http.openapi.OpenApi;
import io.swell.node.health.NodeHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request and its response. It runs on its connection's thread; a {@link Problem} that it throws becomes the response. */
final class Exchange {

    /**
     * What all requests of a server share.
     *
     * @param timeout of a call, unless its caller asks for less
     */
    record Shared(
            Guard guard,
            ServedDeployments deployments,
            OpenApi openApi,
            BodyMemory memory,
            HttpMeters meters,
            NodeHealth health,
            Duration timeout) {}

    /** The header {@code Date} in one second. */
    private record Stamp(long second, String text) {}

    private static final String JSON = "application/json";
    private static volatile Stamp stamp = new Stamp(0, "");

    private final Connection connection;
    private final HttpRequest request;
    private final Shared shared;
    private final String requestId;

    private @Nullable Body body;

    /** What is done when the request is complete. */
    private Runnable answer = () -> {};

    private @Nullable CompletableFuture<?> awaited;
    private @Nullable StreamResponse stream;
    private boolean isOver;

    Exchange(Connection connection, HttpRequest request, Shared shared) {
        this.connection = connection;
        this.request = request;
        this.shared = shared;
        this.requestId = CallHeaders.requestId(request.headers());
    }

    /** Checks all that the head of the request tells, so that a refused body is not kept. */
    void begin() {
        answer = route(Target.path(request.uri()));
        if (HttpUtil.is100ContinueExpected(request)) {
            connection.sendContinue();
        }
    }

    private Runnable route(String path) {
        if (path.equals("/-/ready")) { // for load balancers, which have no token
            requireGet();
            return this::answerReady;
        }
        shared.guard().checkSite(request.headers());
        if (request.method().equals(HttpMethod.OPTIONS) && request.headers().contains(HttpHeaderNames.ORIGIN)) {
            return this::answerPreflight;
        }
        shared.guard().checkToken(request.headers());
        if (path.equals("/openapi.json")) {
            requireGet();
            return () ->
                    await(shared.openApi().document(shared.deployments().all()), json -> send(head(200, JSON), json));
        }
        Target target = Target.of(path);
        if (!request.method().equals(HttpMethod.POST)) {
            throw wrongMethod("POST");
        }
        CallHeaders headers = CallHeaders.read(request.headers(), requestId, shared.timeout());
        Body json = new Body(request, shared.memory());
        body = json;
        return () -> find(target, headers, json.text());
    }

    private void requireGet() {
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            throw wrongMethod("GET");
        }
    }

    private Problem wrongMethod(String allowed) {
        return Problem.refusal(405, "the method", "must be " + allowed, request.method())
                .with(HttpHeaderNames.ALLOW, allowed);
    }

    void add(ByteBuf piece) {
        if (body != null) {
            body.add(piece);
        }
    }

    void answer() {
        answer.run();
    }

    /** Netty could not parse the request. */
    void malformed(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            fail(Problem.refusal(414, "the request line must have at most " + Connection.LONGEST_LINE + " bytes"));
        } else if (cause instanceof TooLongHttpHeaderException) {
            fail(Problem.refusal(431, "the headers must have at most " + Connection.LONGEST_HEADERS + " bytes"));
        } else {
            fail(Problem.refusal(400, "the request", "must be HTTP/1.1", Objects.toString(cause.getMessage(), "?")));
        }
    }

    private void answerReady() {
        shared.health()
                .whyNotReady()
                .ifPresentOrElse(why -> fail(Problem.refusal(503, why)), () -> send(head(200, JSON), "\"ready\""));
    }

    private void answerPreflight() {
        HttpResponse head = head(200, JSON);
        Guard.allowPreflight(request.headers(), head.headers());
        send(head, "null");
    }

    private void find(Target target, CallHeaders headers, String json) {
        JsonClient known = shared.deployments().known(target.deployment());
        if (known != null) {
            call(known, target, headers, json, headers.timeout());
            return;
        }
        long began = System.nanoTime();
        await(
                shared.deployments()
                        .find(target.deployment())
                        .orTimeout(headers.timeout().toNanos(), NANOSECONDS),
                client -> {
                    long left = headers.timeout().toNanos() - (System.nanoTime() - began);
                    call(client, target, headers, json, Duration.ofNanos(Math.max(1, left)));
                });
    }

    private void call(JsonClient client, Target target, CallHeaders headers, String json, Duration timeout) {
        CompletionStage<JsonClient.Reply> reply;
        try {
            reply = headers.context()
                    .within(() -> client.call(headers.options().withTimeout(timeout), target.method(), json));
        } catch (Exception e) {
            throw Problem.of(e);
        }
        await(reply, arrived -> replied(target, arrived));
    }

    /** Goes on when the stage has completed, and cancels it if the client leaves first. */
    private <T> void await(CompletionStage<T> stage, Consumer<T> next) {
        awaited = stage.toCompletableFuture();
        stage.whenCompleteAsync(
                (value, failure) -> {
                    try {
                        if (isOver) {
                            if (value instanceof JsonClient.Streaming unread) {
                                unread.discard();
                            }
                        } else if (failure instanceof TimeoutException) {
                            fail(Problem.refusal(
                                    504, "the controller did not tell in time whether the deployment is served"));
                        } else if (failure != null) {
                            fail(Problem.of(failure));
                        } else {
                            next.accept(value);
                        }
                    } catch (RuntimeException | OutOfMemoryError e) {
                        fail(Problem.of(e));
                    }
                },
                connection);
    }

    private void replied(Target target, JsonClient.Reply reply) {
        if (reply instanceof JsonClient.Returned returned) {
            send(head(200, JSON), returned.json());
        } else if (reply instanceof JsonClient.Streaming streaming) {
            stream(streaming.elements());
        } else if (reply instanceof JsonClient.Threw threw) {
            fail(Problem.of(threw));
        } else if (reply instanceof JsonClient.Refused refused) {
            fail(Problem.refusal(400, refused.why()));
        } else {
            fail(Problem.refusal(404, target.deployment() + ": " + ((JsonClient.UnknownMethod) reply).why()));
        }
    }

    private void stream(Flow.Publisher<String> elements) {
        StreamResponse.Format format =
                StreamResponse.Format.of(request.headers().get(HttpHeaderNames.ACCEPT, ""));
        HttpResponse head = head(200, format.mediaType);
        head.headers()
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("X-Accel-Buffering", "no"); // nginx would hold elements back
        over(200);
        stream = new StreamResponse(connection, format, requestId);
        connection.beginStream(request, head);
        elements.subscribe(stream);
    }

    /** Called regularly during a stream, which ends if its token is no longer valid. */
    void checkStream(long silentNanos) {
        if (stream != null) {
            try {
                shared.guard().checkToken(request.headers());
                stream.waits(silentNanos);
            } catch (Problem revoked) {
                stream.fail(revoked);
            }
        }
    }

    void fail(Problem problem) {
        if (!isOver) {
            HttpResponse head = head(problem.status, Problem.MEDIA_TYPE);
            problem.headers.forEach(head.headers()::set);
            send(head, problem.json(requestId));
        }
    }

    /** The connection has closed. */
    void abandon() {
        if (!isOver) {
            over(HttpMeters.CLIENT_CLOSED);
        }
        if (awaited != null) {
            awaited.cancel(false);
        }
        if (stream != null) {
            stream.cancel();
        }
    }

    /** The line break at the end is for terminals. */
    private void send(HttpResponse head, String json) {
        byte[] bytes = (json + "\n").getBytes(UTF_8);
        if (connection.reserve(bytes)) {
            over(head.status().code());
            connection.send(request, head, bytes);
        } else {
            fail(Problem.failure(
                    503, "other responses take this node's memory for bodies (swell.http.max-buffered-size)"));
        }
    }

    private void over(int status) {
        isOver = true;
        shared.meters().responded(status);
        if (body != null) {
            body.release();
        }
    }

    private HttpResponse head(int status, String mediaType) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, mediaType)
                .set(HttpHeaderNames.DATE, date())
                .set(CallHeaders.REQUEST_ID, requestId)
                .set("X-Content-Type-Options", "nosniff");
        shared.guard().share(request.headers(), head.headers());
        return head;
    }

    private static String date() {
        Instant now = Instant.now();
        Stamp last = stamp;
        if (last.second() != now.getEpochSecond()) {
            last = new Stamp(now.getEpochSecond(), DateFormatter.format(Date.from(now)));
            stamp = last;
        }
        return last.text();
    }
}
