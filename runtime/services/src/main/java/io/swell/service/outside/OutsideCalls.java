package io.swell.service.outside;

import akka.actor.typed.ActorSystem;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.service.client.KnownServices;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.JsonDescription;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.shared.protocol.service.StreamCall;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Calls one deployment for callers outside the cluster, with the keys and retries that a Java client would have. Thread-safe. */
public final class OutsideCalls implements AutoCloseable {

    private final DeploymentHandle<Object, Object> handle;
    private final LastingNode node;
    private final KnownServices services;
    private final String handlerClass;
    private final JsonRoutes routes;

    /** @param handlerClass as this process has configured it; blank for none */
    public OutsideCalls(
            DeploymentHandle<Object, Object> handle,
            ActorSystem<?> system,
            KnownServices services,
            String handlerClass) {
        this.handle = handle;
        this.node = LastingNode.get(system);
        this.services = services;
        this.handlerClass = handlerClass;
        this.routes = new JsonRoutes(() -> services.of(handle.deployment(), handlerClass), PayloadJson.get(system));
    }

    /**
     * Calls a method. Completing the future cancels the call.
     *
     * @param method empty for a handler, or for the only method of a service
     */
    public CompletableFuture<OutsideReply> call(CallOptions options, String method, JsonCall request) {
        if (!method.isEmpty() && !JsonMethodCall.isName(method)) {
            return CompletableFuture.completedFuture(new OutsideReply.NoSuchMethod("a method " + JsonMethodCall.RULE));
        }
        CompletableFuture<Object> call = handle.call(
                        routes.options(options, method, request), JsonMethodCall.of(method, request))
                .toCompletableFuture();
        CompletableFuture<OutsideReply> reply = new CompletableFuture<>();
        var _ = call.whenComplete((response, failure) -> {
            if (failure != null) {
                reply.completeExceptionally(failure);
            } else if (!reply.complete(reply(call, request, response, method))) {
                handle.discard(call);
            }
        });
        var unusedToo = reply.whenComplete((answer, failure) -> call.cancel(false));
        return reply;
    }

    private OutsideReply reply(CompletableFuture<Object> call, JsonCall request, Object response, String method) {
        if (response instanceof StreamCall.Opened opened) {
            routes.learn(method, opened.routing());
            BinaryKind kind = opened.routing() == null ? null : opened.routing().elements();
            return new JsonStream(handle, node.system(), call, Objects.requireNonNullElse(kind, BinaryKind.NONE));
        }
        if (!(response instanceof JsonCall.Reply reply)) {
            return new OutsideReply.WrongInput(400, "the deployment does not answer in JSON");
        } else if (reply.isUnknownMethod()) {
            return new OutsideReply.NoSuchMethod(reply.refusal());
        } else if (reply.thrown().isEmpty() && !reply.refusal().isEmpty()) {
            return new OutsideReply.WrongInput(reply.status(), reply.refusal());
        } else if (!request.equals(JsonCall.EXAMPLES)) {
            routes.learn(method, reply.routing());
        }
        return reply.thrown().isEmpty()
                ? new OutsideReply.Result(reply.value() != null ? reply.value() : SplitJson.of(reply.json()))
                : OutsideReply.ExpectedException.in(reply);
    }

    /** Counts a request as load until the result is run, although it is no call yet. */
    public Runnable countAsWaiting() {
        return handle.countAsWaiting();
    }

    /**
     * The schemas of requests and responses. If this process lacks the types, it calls a replica, which may have to start.
     *
     * @return empty if the handler declares no types
     */
    public CompletionStage<Optional<JsonDescription>> schemas(Duration timeout) {
        Optional<JsonDescription> own =
                services.inJson(handle.deployment(), handlerClass, PayloadJson.get(node.system()));
        return own.isPresent()
                ? CompletableFuture.completedFuture(own)
                : handle.call(CallOptions.idempotent().withTimeout(timeout), JsonCall.DESCRIPTION)
                        .thenApply(response -> response instanceof JsonCall.Reply reply
                                ? JsonDescription.in(reply)
                                : Optional.empty());
    }

    /** Accepts no more calls. Those under way are answered. */
    @Override
    public void close() {
        handle.close();
    }
}
