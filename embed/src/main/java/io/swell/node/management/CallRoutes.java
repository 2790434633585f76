package io.swell.node.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RequestFailure;
import io.swell.node.management.access.Visitor;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.JsonMethodCall;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Calls a deployment for an operator, through a handle like any other caller.
 *
 * <pre>
 * POST /deployments/NAME/call?timeout=5s   the request as JSON; answers {"response": …}
 * POST /deployments/NAME/example           answers {"request": …, "response": …}; no GET, since it may start a replica
 * </pre>
 *
 * <p>For a service, both take {@code ?method=NAME}.
 */
final class CallRoutes {

    static final Set<String> PATHS = Set.of("call", "example");

    /** Each keeps a connection of the endpoint, which probes and orders need too. */
    static final int MOST_CALLS = 16;

    private static final int DEEPEST = 64;
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(2);

    private record Result(StatusCode status, String json) {

        static Result failure(StatusCode status, String sentence) {
            return new Result(status, error(sentence).toString());
        }

        ByteString line() {
            return ByteString.fromString(json + "\n");
        }
    }

    private final ActorSystem<?> system;
    private final ControllerClient controller;
    private final Function<DeploymentId, ActorRef<HandleCommand>> newHandle;
    private final Duration defaultTimeout;

    /** How long the status of a response waits for the result: less than the request timeout of the server. */
    private final Duration statusLimit;

    private final Semaphore freeCalls = new Semaphore(MOST_CALLS);

    CallRoutes(
            ActorSystem<?> system,
            SwellSettings settings,
            ControllerClient controller,
            Function<DeploymentId, ActorRef<HandleCommand>> newHandle) {
        this.system = system;
        this.controller = controller;
        this.newHandle = newHandle;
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
        return RequestBody.read(request, system, JsonCall.MOST_BYTES).thenCompose(body -> {
            boolean isExample = path.equals("example");
            String json = body.isBlank() && !method.isEmpty() ? "null" : body;
            if (!isExample) {
                RequestBody.requireJson(json, DEEPEST, "must be one JSON value, with text in double quotes");
            }
            CompletableFuture<JsonCall.Reply> call = call(
                    deployment, JsonMethodCall.of(method, isExample ? JsonCall.EXAMPLES : new JsonCall(json)), timeout);
            CompletableFuture<Result> result = call.whenComplete((reply, failure) -> freeCalls.release())
                    .thenApply(reply -> answered(reply, isExample))
                    .exceptionallyCompose(failure -> failed(deployment, failure))
                    .thenApply(ended -> {
                        AuditLog.ordered(request, visitor, deployment, path, "", ended.status());
                        return ended;
                    });
            return result.thenApply(ended -> HttpResponse.create()
                            .withStatus(ended.status())
                            .withEntity(ContentTypes.APPLICATION_JSON, ended.line()))
                    .completeOnTimeout(streamed(result, call), statusLimit.toMillis(), TimeUnit.MILLISECONDS);
        });
    }

    private Duration timeout(JsonNode parameter) {
        return parameter.isMissingNode()
                ? defaultTimeout
                : WrittenDuration.parse(parameter.asText())
                        .filter(duration -> !duration.isZero())
                        .orElseThrow(() -> Refusal.badRequest(
                                "timeout", "must be a duration above 0, such as 30s", parameter.asText()));
    }

    private CompletableFuture<JsonCall.Reply> call(DeploymentId deployment, Object call, Duration timeout) {
        if (!freeCalls.tryAcquire()) {
            throw new Refusal(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    "this endpoint already has " + MOST_CALLS + " calls under way; try again, or use another node");
        }
        try (DeploymentHandle<Object, JsonCall.Reply> handle = new DeploymentHandle<>(
                deployment, newHandle.apply(deployment), system, JsonCall.Reply.class, timeout)) {
            return handle.call(call).toCompletableFuture();
        }
    }

    /**
     * The response to a long call: spaces, which JSON allows, until the result is there. They keep proxies from closing the
     * connection, and show when the client has gone, which cancels the call.
     */
    private static HttpResponse streamed(CompletionStage<Result> result, CompletableFuture<?> call) {
        Source<ByteString, ?> body = Source.completionStage(result)
                .map(Result::line)
                .keepAlive(KEEP_ALIVE_INTERVAL, () -> ByteString.fromString(" "))
                .watchTermination((notUsed, ended) -> ended.whenComplete((done, failure) -> call.cancel(false)));
        return HttpResponse.create()
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(ContentTypes.APPLICATION_JSON, body));
    }

    private static Result answered(JsonCall.Reply reply, boolean isExample) {
        if (!reply.thrown().isEmpty()) {
            ObjectNode thrown = error(reply.thrown() + ": " + reply.refusal()).put("exception", reply.thrown());
            return new Result(
                    StatusCodes.UNPROCESSABLE_CONTENT,
                    thrown.putRawValue("fields", new RawValue(reply.json())).toString());
        }
        if (!reply.refusal().isEmpty()) {
            return Result.failure(StatusCodes.BAD_REQUEST, reply.refusal());
        }
        return new Result(StatusCodes.OK, isExample ? reply.json() : "{\"response\":" + reply.json() + "}");
    }

    private CompletionStage<Result> failed(DeploymentId deployment, Throwable wrapped) {
        if (!(wrapped.getCause() instanceof RequestFailure failure)) {
            return CompletableFuture.completedFuture(
                    Result.failure(StatusCodes.REQUEST_TIMEOUT, "the call was cancelled"));
        }
        String json =
                error(sentence(failure)).put("kind", failure.kind().name()).toString();
        return status(deployment, failure).thenApply(status -> new Result(status, json));
    }

    private CompletionStage<StatusCode> status(DeploymentId deployment, RequestFailure failure) {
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

    private static String sentence(RequestFailure failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains(JsonCall.class.getName() + " is not known")
                ? "the replica's node runs a version of Swell that cannot be called with JSON; upgrade it"
                : message;
    }

    private static ObjectNode error(String sentence) {
        return JsonNodeFactory.instance.objectNode().put("error", sentence);
    }
}
