package io.swell;

import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceMethod;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.JsonMethodCall;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Calls a service or a handler with JSON. The replica converts it by the declared types, so this process needs none of their
 * classes. Calls fail and are cancelled as those of a {@link DeploymentHandle}. Thread-safe.
 */
public final class JsonClient implements AutoCloseable {

    /** What a replica answered. */
    public sealed interface Reply {}

    /** The result; {@code null} as text if there is none. */
    public record Returned(String json) implements Reply {}

    /**
     * The method threw an exception of the application that it declares.
     *
     * @param type simple name of the declared class
     * @param fields a JSON object with the fields of that class
     */
    public record Threw(String type, String message, String fields) implements Reply {}

    /** The JSON does not fit the declared types; user code has not run. */
    public record Refused(String why) implements Reply {}

    /** The deployment has no such method, or needs the name of one; user code has not run. */
    public record UnknownMethod(String why) implements Reply {}

    private final DeploymentHandle<Object, JsonCall.Reply> handle;
    private final Supplier<Optional<ServiceDescription<?>>> description;

    JsonClient(DeploymentHandle<Object, JsonCall.Reply> handle, Supplier<Optional<ServiceDescription<?>>> description) {
        this.handle = handle;
        this.description = description;
    }

    /**
     * Calls a method. It is retried as {@code Idempotent} if this process {@linkplain Swell#describe knows the interface}.
     *
     * @param method empty for a handler, or for the only method of a service
     * @param json the only argument, or an object with the arguments by name, or an array of them; blank for none
     */
    public CompletionStage<Reply> call(CallOptions options, String method, String json) {
        if (!method.isEmpty() && !JsonMethodCall.isName(method)) {
            return CompletableFuture.completedFuture(new UnknownMethod("a method " + JsonMethodCall.RULE));
        }
        boolean isIdempotent = description
                .get()
                .flatMap(service -> service.method(method))
                .filter(ServiceMethod::isIdempotent)
                .isPresent();
        CompletableFuture<JsonCall.Reply> call = handle.call(
                        isIdempotent ? options.asIdempotent() : options,
                        JsonMethodCall.of(method, new JsonCall(json.isBlank() ? "null" : json)))
                .toCompletableFuture();
        CompletableFuture<Reply> reply = call.thenApply(JsonClient::reply);
        var unused = reply.whenComplete((answer, failure) -> call.cancel(false));
        return reply;
    }

    private static Reply reply(JsonCall.Reply reply) {
        if (!reply.thrown().isEmpty()) {
            return new Threw(reply.thrown(), reply.refusal(), reply.json());
        } else if (reply.isUnknownMethod()) {
            return new UnknownMethod(reply.refusal());
        }
        return reply.refusal().isEmpty() ? new Returned(reply.json()) : new Refused(reply.refusal());
    }

    /** Accepts no more calls. Those under way are answered. */
    @Override
    public void close() {
        handle.close();
    }
}
