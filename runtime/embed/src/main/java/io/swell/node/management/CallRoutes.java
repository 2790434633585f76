package io.swell.node.management;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaType;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.handle.CallOptions;
import io.swell.handle.RequestFailure;
import io.swell.node.management.CallAnswers.CallAnswer;
import io.swell.node.management.access.Visitor;
import io.swell.service.outside.BadBody;
import io.swell.service.outside.BodyFormat;
import io.swell.service.outside.OutsideCalls;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.OutsideCaller;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Calls a deployment for an operator, in the same way as the HTTP port. {@code swell call} and the page use it.
 *
 * <pre>
 * POST /deployments/NAME/call?timeout=5s   the request as JSON, or as a form with files; answers {"response": …}
 * POST /deployments/NAME/example           answers {"request": …, "response": …}; no GET, since it may start a replica
 * </pre>
 *
 * <p>For a service, both take {@code ?method=NAME}. With {@code Accept: application/x-ndjson} the answer may be a stream.
 */
final class CallRoutes {

    static final Set<String> PATHS = Set.of("call", "example");

    /** Each keeps a connection of the endpoint, which probes and orders need too. */
    static final int MOST_CALLS = 16;

    private static final int DEEPEST = 64;
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(2);

    /** As much as nodes exchange in one request. */
    private static final int MOST_FORM_BYTES = 8 << 20;

    private static final Duration FORM_TIMEOUT = Duration.ofMinutes(1);
    private static final int MOST_CLIENTS = 64;
    private static final MediaType.WithFixedCharset LINES =
            MediaTypes.applicationWithFixedCharset("x-ndjson", HttpCharsets.UTF_8);

    private final ActorSystem<?> system;
    private final ControllerClient controller;
    private final Function<DeploymentId, OutsideCalls> newClient;
    private final Duration defaultTimeout;

    /** How long the status of a response waits for the result: less than the request timeout of the server. */
    private final Duration statusLimit;

    /** Kept, since a client learns keys from its answers. The one that was used last comes last. */
    private final Map<DeploymentId, OutsideCalls> clients = new LinkedHashMap<>(16, 0.75f, true);

    private final Semaphore freeCalls = new Semaphore(MOST_CALLS);

    CallRoutes(
            ActorSystem<?> system,
            SwellSettings settings,
            ControllerClient controller,
            Function<DeploymentId, OutsideCalls> newClient) {
        this.system = system;
        this.controller = controller;
        this.newClient = newClient;
        this.defaultTimeout = settings.handle().requestTimeout();
        this.statusLimit = settings.management().controllerTimeout().plusSeconds(5);
    }

    /** @param path one of {@link #PATHS} */
    CompletionStage<HttpResponse> answer(HttpRequest request, Visitor visitor, DeploymentId deployment, String path) {
        JsonNode query = QueryString.fields(request, Set.of("timeout", "method"));
        Duration timeout = timeout(query.path("timeout"));
        String method = query.path("method").asText("");
        if (!method.isEmpty() && !JsonMethodCall.isName(method)) {
            throw Refusal.badRequest("method", JsonMethodCall.RULE, method);
        }
        if (!freeCalls.tryAcquire()) {
            throw new Refusal(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    "this endpoint already has " + MOST_CALLS + " calls under way; try again, or use another node");
        }
        boolean isExample = path.equals("example");
        Permit permit = new Permit();
        return read(request, method, isExample)
                .thenCompose(input -> {
                    CompletableFuture<OutsideReply> call = call(visitor, deployment, method, input, timeout);
                    CompletableFuture<CallAnswer> answer = call.thenApply(reply -> CallAnswers.of(reply, isExample))
                            .exceptionallyCompose(failure -> failed(deployment, failure))
                            .thenApply(ended -> {
                                AuditLog.ordered(request, visitor, deployment, path, "", ended.status());
                                permit.answered(ended);
                                return ended;
                            });
                    HttpResponse streamed = streamed(answer, call, permit, readsStreams(request));
                    return answer.thenApply(ended -> ended.stream() != null
                                    ? streamed
                                    : HttpResponse.create()
                                            .withStatus(ended.status())
                                            .withEntity(ContentTypes.APPLICATION_JSON, ended.line()))
                            .completeOnTimeout(streamed, statusLimit.toMillis(), TimeUnit.MILLISECONDS);
                })
                .whenComplete((response, refused) -> {
                    if (refused != null) {
                        permit.release();
                    }
                });
    }

    /** One of {@link #MOST_CALLS}. A stream keeps it until its response ends. */
    private final class Permit {
        private final AtomicBoolean isHeld = new AtomicBoolean(true);
        private volatile boolean isResponseRead;

        void answered(CallAnswer answer) {
            if (answer.stream() == null) {
                release();
                return;
            }
            // The server drops the response of a client that has left, without a sign.
            CompletableFuture.delayedExecutor(statusLimit.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        if (!isResponseRead) {
                            release();
                        }
                    });
        }

        void release() {
            if (isHeld.getAndSet(false)) {
                freeCalls.release();
            }
        }
    }

    private CompletionStage<JsonCall> read(HttpRequest request, String method, boolean isExample) {
        ContentType type = request.entity().getContentType();
        if (type.mediaType().isMultipart() && type.mediaType().subType().equals("form-data") && !isExample) {
            return RequestBody.bytes(request, system, MOST_FORM_BYTES, FORM_TIMEOUT)
                    .thenApply(body -> {
                        try {
                            return new BodyFormat(type.toString())
                                    .form(body.toArray(), body.size())
                                    .lenient(readsStreams(request));
                        } catch (BadBody e) {
                            throw new Refusal(StatusCodes.get(e.status()), e.why());
                        }
                    });
        }
        return RequestBody.read(request, system, JsonCall.MOST_BYTES).thenApply(body -> {
            if (isExample) {
                return JsonCall.EXAMPLES;
            }
            String json = body.isBlank() && !method.isEmpty() ? "null" : body;
            RequestBody.requireJson(json, DEEPEST, "must be one JSON value, with text in double quotes");
            return JsonCall.of(json).lenient(readsStreams(request));
        });
    }

    private static boolean readsStreams(HttpRequest request) {
        return request.getHeader("Accept")
                .filter(it -> it.value().contains(LINES.toString()))
                .isPresent();
    }

    private Duration timeout(JsonNode parameter) {
        return parameter.isMissingNode()
                ? defaultTimeout
                : WrittenDuration.parse(parameter.asText())
                        .filter(duration -> !duration.isZero())
                        .orElseThrow(() -> Refusal.badRequest(
                                "timeout", "must be a duration above 0, such as 30s", parameter.asText()));
    }

    private synchronized CompletableFuture<OutsideReply> call(
            Visitor visitor, DeploymentId deployment, String method, JsonCall input, Duration timeout) {
        OutsideCalls client = clients.computeIfAbsent(deployment, newClient);
        if (clients.size() > MOST_CLIENTS) {
            Objects.requireNonNull(clients.remove(clients.keySet().iterator().next()))
                    .close();
        }
        OutsideCaller caller = new OutsideCaller(visitor.name().isEmpty() ? "" : visitor.toString(), Map.of());
        try {
            return CallContext.random()
                    .withCaller(caller)
                    .within(() -> client.call(CallOptions.defaults().withTimeout(timeout), method, input));
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized void forget(DeploymentId deployment) {
        Optional.ofNullable(clients.remove(deployment)).ifPresent(OutsideCalls::close);
    }

    /**
     * The response to a long call or a stream: spaces, which JSON allows, until the next line is there. They keep proxies from closing the
     * connection, and show when the client has gone, which cancels the call.
     */
    private static HttpResponse streamed(
            CompletionStage<CallAnswer> answer, CompletableFuture<?> call, Permit permit, boolean readsStreams) {
        Source<ByteString, ?> body = Source.completionStage(answer)
                .flatMapConcat(ended -> ended.lines().mapMaterializedValue(_ -> NotUsed.getInstance()))
                .keepAlive(KEEP_ALIVE_INTERVAL, () -> ByteString.fromString(" "))
                .watchTermination((notUsed, ended) -> {
                    permit.isResponseRead = true;
                    return ended.whenComplete((done, failure) -> {
                        call.cancel(false);
                        permit.release();
                    });
                });
        return HttpResponse.create()
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(
                        readsStreams ? LINES.toContentType() : ContentTypes.APPLICATION_JSON, body));
    }

    private CompletionStage<CallAnswer> failed(DeploymentId deployment, Throwable wrapped) {
        Throwable cause = Failures.unwrap(wrapped);
        if (cause instanceof CancellationException) {
            return CompletableFuture.completedFuture(new CallAnswer(
                    StatusCodes.REQUEST_TIMEOUT,
                    CallAnswers.error("the call was cancelled").toString()));
        }
        CompletionStage<StatusCode> status = cause instanceof RequestFailure failure
                ? status(deployment, failure)
                : CompletableFuture.completedFuture(StatusCodes.BAD_GATEWAY); // an interceptor has thrown
        return status.thenApply(it -> new CallAnswer(it, CallAnswers.failed(cause)));
    }

    private CompletionStage<StatusCode> status(DeploymentId deployment, RequestFailure failure) {
        if (failure.kind() == RequestFailure.Kind.NOT_RUNNING) {
            forget(deployment);
        }
        return switch (failure.kind()) {
            case NOT_RUNNING ->
                controller
                        .deployment(deployment)
                        .thenApply(found -> found.isEmpty() ? StatusCodes.NOT_FOUND : StatusCodes.SERVICE_UNAVAILABLE)
                        .exceptionally(silent -> StatusCodes.SERVICE_UNAVAILABLE);
            case QUEUE_FULL -> CompletableFuture.completedFuture(StatusCodes.SERVICE_UNAVAILABLE);
            case TIMEOUT -> CompletableFuture.completedFuture(StatusCodes.GATEWAY_TIMEOUT);
            default -> CompletableFuture.completedFuture(StatusCodes.BAD_GATEWAY);
        };
    }
}
