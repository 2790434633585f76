package io.swell.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.swell.http.openapi.OpenApi;
import io.swell.node.health.NodeHealth;
import io.swell.node.management.access.Visitor;
import io.swell.service.outside.JsonStream;
import io.swell.service.outside.OutsideCalls;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.json.PayloadJson;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request and its response. It runs on its connection's thread; a {@link Problem} that it throws becomes the response. */
final class Exchange {

    /**
     * What all requests of a server share.
     *
     * @param timeout of a call, unless its caller asks for less
     * @param executor for work that is too much for the thread of a connection
     */
    record Shared(
            HttpSettings settings,
            Guard guard,
            ServedDeployments deployments,
            OpenApi openApi,
            BodyMemory memory,
            HttpMeters meters,
            Optional<AccessLogFile> log,
            NodeHealth health,
            PayloadJson json,
            Duration timeout,
            Executor executor) {}

    private static final String READY = "/-/ready";

    private final Connection connection;
    private final HttpRequest request;
    private final Shared shared;
    private final String requestId;
    private final Responder responder;
    private final long beganNanos = System.nanoTime();

    private String path = "";
    private Visitor caller = Guard.ANYBODY;
    private @Nullable IncomingCall call;

    /** What is done when the request is complete. */
    private Runnable answer = () -> {};

    private @Nullable CompletableFuture<?> awaited;
    private @Nullable StreamResponse stream;
    private boolean hasEnded;

    Exchange(Connection connection, HttpRequest request, Shared shared) {
        this.connection = connection;
        this.request = request;
        this.shared = shared;
        this.requestId = CallHeaders.requestId(request.headers());
        this.responder = new Responder(connection, request, shared, requestId, this::releaseBody);
    }

    /** Checks all that the head of the request tells, so that a refused body is not kept. */
    void begin() {
        path = Target.path(request.uri());
        answer = route();
        if (HttpUtil.is100ContinueExpected(request)) {
            connection.sendContinue();
        }
    }

    private Runnable route() {
        if (path.equals(READY)) { // for load balancers, which have no token
            requireGet();
            return this::answerReady;
        }
        shared.guard().checkSite(request);
        if (request.method().equals(HttpMethod.OPTIONS) && request.headers().contains(HttpHeaderNames.ORIGIN)) {
            return this::answerPreflight;
        }
        boolean isPage = path.equals("/") && isGet();
        if (isPage || path.equals("/openapi.json")) {
            caller = shared.guard().readerOf(request.headers(), isPage);
            requireGet();
            return isPage ? this::answerPage : this::answerOpenApi;
        }
        caller = shared.guard().callerOf(request.headers());
        Target target = Target.of(path);
        Guard.checkDeployment(caller, target);
        if (!request.method().equals(HttpMethod.POST)) {
            throw wrongMethod("POST");
        }
        CallHeaders headers = CallHeaders.read(request.headers(), requestId, shared.timeout())
                .from(caller.name(), request.headers(), shared.settings().passedHeaders());
        IncomingCall incoming = new IncomingCall(connection, request, shared, target, headers);
        call = incoming;
        return () -> await(incoming.start(), reply -> replied(target, reply));
    }

    private boolean isGet() {
        return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    }

    private void requireGet() {
        if (!isGet()) {
            throw wrongMethod("GET");
        }
    }

    private Problem wrongMethod(String allowed) {
        return Problem.refusal(405, "the method", "must be " + allowed, request.method())
                .with(HttpHeaderNames.ALLOW, allowed);
    }

    /** Reads a piece of the body; false if it must be offered again when memory is free. */
    boolean add(ByteBuf piece, boolean isLast) {
        return call == null || call.add(piece, isLast);
    }

    /** Called regularly until the body is complete. */
    void checkBody(long now) {
        if (call != null) {
            call.checkBody(now);
        }
    }

    private void releaseBody() {
        if (call != null) {
            call.release();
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
        await(
                shared.health().probeReady().toCompletableFuture(),
                whyNot -> whyNot.ifPresentOrElse(why -> fail(Problem.refusal(503, why)), () -> sendJson("\"ready\"")));
    }

    private void answerPreflight() {
        HttpResponse head = responder.head(200, Accepted.JSON);
        Guard.allowPreflight(request.headers(), head.headers());
        responder.sendText(head, "null");
    }

    private void answerOpenApi() {
        await(shared.openApi().document(callable()), this::sendJson);
    }

    private void answerPage() {
        boolean isTls =
                shared.settings().tls().isPresent() || request.headers().contains("X-Forwarded-Proto", "https", true);
        String url = (isTls ? "https://" : "http://") + request.headers().get(HttpHeaderNames.HOST, "localhost");
        await(shared.openApi().page(callable(), url), html -> {
            HttpResponse head = responder.head(200, "text/html; charset=utf-8");
            head.headers()
                    .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, "default-src 'none'; style-src 'unsafe-inline'");
            responder.sendText(head, html);
        });
    }

    /** A token shows only the deployments that it may call. */
    private CompletionStage<SortedMap<String, OutsideCalls>> callable() {
        Visitor reader = caller;
        return shared.deployments().all().thenApply(all -> {
            SortedMap<String, OutsideCalls> own = new TreeMap<>(all);
            own.keySet().removeIf(name -> !reader.mayCall(name));
            return own;
        });
    }

    private void sendJson(String json) {
        responder.sendText(responder.head(200, Accepted.JSON), json);
    }

    /** Goes on when the stage has completed, and cancels it if the client leaves first. */
    private <T> void await(CompletionStage<T> stage, Consumer<T> next) {
        awaited = stage.toCompletableFuture();
        stage.whenCompleteAsync(
                (value, failure) -> {
                    awaited = null; // it would keep a second copy of the response until the client has read all
                    try {
                        if (responder.isOver()) {
                            if (value instanceof JsonStream unread) {
                                unread.discard();
                            }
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

    private void replied(Target target, OutsideReply reply) {
        switch (reply) {
            case OutsideReply.Result result -> responder.sendResult(result.value());
            case JsonStream elements -> {
                releaseBody();
                stream = StreamResponse.start(elements, connection, responder, requestId);
            }
            case OutsideReply.ExpectedException thrown -> fail(Problem.of(thrown));
            case OutsideReply.WrongInput wrong -> fail(Problem.refusal(wrong.status(), wrong.why()));
            case OutsideReply.NoSuchMethod unknown ->
                fail(Problem.refusal(404, target.deployment() + ": " + unknown.why()));
        }
    }

    /** Called regularly during a stream, which ends if its token is no longer valid for it. */
    void checkStream(long silentNanos) {
        if (stream != null && call != null) {
            try {
                Guard.checkDeployment(shared.guard().callerOf(request.headers()), call.target());
                stream.waits(silentNanos);
            } catch (Problem revoked) {
                stream.fail(revoked);
            }
        }
    }

    void fail(Problem problem) {
        responder.fail(problem);
    }

    /** The connection has closed. */
    void abandon() {
        responder.abandon();
        if (awaited != null) {
            awaited.cancel(false);
        }
        if (stream != null) {
            stream.cancel();
        }
    }

    /** The response has been sent, or never will be. */
    void ended(boolean isSent, long sentBytes) {
        if (!hasEnded && shared.log().isPresent() && !path.equals(READY)) {
            shared.log()
                    .get()
                    .add(new AccessLogFile.Entry(
                            Instant.now(),
                            System.nanoTime() - beganNanos,
                            connection.client(),
                            caller.name(),
                            request.method().name(),
                            path,
                            responder.status(),
                            call == null ? 0 : call.bodySize(),
                            sentBytes,
                            requestId,
                            isSent && (stream == null || !stream.hasFailed())));
        }
        hasEnded = true;
    }
}
