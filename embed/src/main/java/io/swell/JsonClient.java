package io.swell;

import akka.actor.typed.ActorSystem;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.service.ServiceDescription;
import io.swell.service.client.JsonRoutes;
import io.swell.service.client.JsonStream;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.JsonDescription;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.StreamCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/**
 * Calls a service or a handler with JSON. The replica converts it by the declared types, so this process needs none of their
 * classes. Calls fail and are cancelled as those of a {@link DeploymentHandle}. Thread-safe.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class JsonClient implements AutoCloseable {

    /** What a replica answered. */
    public sealed interface Reply {}

    /** The result; {@code null} as text if there is none. */
    public record Returned(String json) implements Reply {}

    /** The method or handler has answered with a stream. It keeps its slot until it ends, so read it or {@link #discard} it. */
    public static final class Streaming implements Reply {

        private final JsonStream stream;

        private Streaming(JsonStream stream) {
            this.stream = stream;
        }

        /**
         * The elements, each as one line of JSON, for one subscriber that comes within 30 seconds. Errors are {@link
         * ThrewInStream} or {@link io.swell.handle.RequestFailure}.
         */
        public Flow.Publisher<String> elements() {
            return stream;
        }

        /** Cancels the stream, unless it has a subscriber. */
        public void discard() {
            stream.discard();
        }
    }

    /** Ends a stream whose publisher has failed with an exception that is an answer. */
    public static final class ThrewInStream extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient Threw threw;

        private ThrewInStream(JsonCall.Reply reply) {
            super(reply.thrown() + ": " + reply.refusal(), null, false, false);
            this.threw = threwIn(reply);
        }

        public Threw threw() {
            return threw;
        }
    }

    /**
     * The method threw an exception that is an answer: one of the application that it declares, or one that is {@code Expected}.
     *
     * @param type simple name of the declared class
     * @param fields a JSON object with the fields of that class
     * @param status of HTTP, from 400 to 499
     */
    public record Threw(String type, String message, String fields, int status) implements Reply {

        /** With the status 422. */
        public Threw(String type, String message, String fields) {
            this(type, message, fields, JsonCall.Reply.DEFAULT_STATUS);
        }
    }

    /** The JSON does not fit the declared types; the method has not run. The reason is one line that names the place. */
    public record Refused(String why) implements Reply {}

    /** The deployment has no such method, or needs the name of one; user code has not run. */
    public record UnknownMethod(String why) implements Reply {}

    private final DeploymentHandle<Object, Object> handle;
    private final ActorSystem<?> system;
    private final JsonRoutes routes;
    private final Supplier<Optional<JsonDescription>> ownSchemas;

    JsonClient(
            DeploymentHandle<Object, Object> handle,
            ActorSystem<?> system,
            Supplier<Optional<ServiceDescription<?>>> description,
            Supplier<Optional<JsonDescription>> ownSchemas) {
        this.ownSchemas = ownSchemas;
        this.handle = handle;
        this.system = system;
        this.routes = new JsonRoutes(description, PayloadJson.get(system));
    }

    /**
     * Calls a method. {@code Key} and {@code Idempotent} apply; a key in the options comes first. If this process does not
     * {@linkplain Swell#describe know the interface}, they apply from the method's first answer on.
     *
     * @param method empty for a handler, or for the only method of a service
     * @param json the only argument, or an object with the arguments by name, or an array of them; blank for none
     */
    public CompletionStage<Reply> call(CallOptions options, String method, String json) {
        if (!method.isEmpty() && !JsonMethodCall.isName(method)) {
            return CompletableFuture.completedFuture(new UnknownMethod("a method " + JsonMethodCall.RULE));
        }
        String request = json.isBlank() ? "null" : json;
        CompletableFuture<Object> call = handle.call(
                        routes.options(options, method, request),
                        JsonMethodCall.of(method, new JsonCall(request, true, true)))
                .toCompletableFuture();
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        var unused = call.whenComplete((response, failure) -> {
            if (failure != null) {
                reply.completeExceptionally(failure);
            } else if (!reply.complete(reply(call, response, method))) {
                handle.discard(call);
            }
        });
        var unusedToo = reply.whenComplete((answer, failure) -> call.cancel(false));
        return reply;
    }

    private Reply reply(CompletableFuture<Object> call, Object response, String method) {
        if (response instanceof StreamCall.Opened opened) {
            routes.learn(method, opened.routing());
            return new Streaming(new JsonStream(handle, system, call, ThrewInStream::new));
        }
        if (!(response instanceof JsonCall.Reply reply)) {
            return new Refused("the deployment does not answer in JSON");
        }
        if (!reply.json().isEmpty()) {
            routes.learn(method, reply.routing());
        }
        if (!reply.thrown().isEmpty()) {
            return threwIn(reply);
        } else if (reply.isUnknownMethod()) {
            return new UnknownMethod(reply.refusal());
        }
        return reply.refusal().isEmpty() ? new Returned(reply.json()) : new Refused(reply.refusal());
    }

    private static Threw threwIn(JsonCall.Reply reply) {
        int status = reply.status() == 0 ? JsonCall.Reply.DEFAULT_STATUS : reply.status();
        return new Threw(reply.thrown(), reply.refusal(), reply.json(), status);
    }

    /**
     * The schemas of requests and responses. If this process lacks the types, it calls a replica, which may have to start.
     *
     * @return empty if the handler declares no types
     * @hidden
     */
    public CompletionStage<Optional<JsonDescription>> schemas(Duration timeout) {
        Optional<JsonDescription> own = ownSchemas.get();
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
