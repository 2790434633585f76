package io.swell.replica.running;

import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.factory.HandlerTypes;
import io.swell.replica.streams.StreamTypes;
import io.swell.shared.input.BadInput;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.timer.SameThread;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers {@link JsonCall}s with a handler, which gets and returns its own types as in any other call. */
final class JsonCalls {

    private final ActorSystem<?> system;
    private final Function<RequestHandler<?, ?>, Optional<HandlerTypes>> typesOf;

    /** Found once, since it takes reflection. */
    private volatile @Nullable HandlerTypes known;

    JsonCalls(ActorSystem<?> system, Function<RequestHandler<?, ?>, Optional<HandlerTypes>> typesOf) {
        this.system = system;
        this.typesOf = typesOf;
    }

    ActorSystem<?> system() {
        return system;
    }

    /** Passes on a stage or response that is null, so that it fails as in other calls. */
    @Nullable
    CompletionStage<?> answer(JsonCall call, RequestHandler<Object, Object> handler, RequestContext context)
            throws Exception {
        HandlerTypes types = typesOf(handler);
        if (types == null) {
            // No guess: a request of the wrong class would end a handler's actor, and the replica with it.
            return refuse(
                    "the handler does not declare the type of its requests; write it as a class that implements"
                            + " RequestHandler<MyRequest, MyResponse>, or declare that as the result of create in a factory class");
        }
        PayloadJson json = PayloadJson.get(system);
        if (call.equals(JsonCall.DESCRIPTION)) {
            return CompletableFuture.completedFuture(types.describe(json).asReply());
        } else if (call.equals(JsonCall.EXAMPLES)) {
            ObjectNode examples = JsonNodeFactory.instance.objectNode();
            examples.set("request", json.example(types.request()));
            examples.set("response", json.example(types.result()));
            return CompletableFuture.completedFuture(new JsonCall.Reply(examples.toString(), ""));
        }
        if (types.isStream() && !call.readsStreams()) {
            return refuse("the handler answers with a stream, " + JsonCall.NO_STREAMS);
        }
        Object request;
        try {
            request = (call.isStrict() ? json.strict() : json).read(call.request(), types.request());
        } catch (BadInput e) {
            return CompletableFuture.completedFuture(JsonCall.Reply.refused(e));
        }
        CompletionStage<Object> answer = InterceptedRequest.handle(handler, request, context);
        return answer == null
                ? null
                : answer.thenApplyAsync(
                        response -> response == null ? null : reply(call, response, types), SameThread.INSTANCE);
    }

    private @Nullable HandlerTypes typesOf(RequestHandler<?, ?> handler) {
        HandlerTypes types = known;
        if (types == null) {
            types = typesOf.apply(handler).orElse(null);
            known = types;
        }
        return types;
    }

    private Object reply(JsonCall call, Object response, HandlerTypes types) {
        if (call.readsStreams() && StreamTypes.isStream(response.getClass())) {
            return new OutgoingStream(
                    StreamTypes.publisherOf(response, system),
                    OutgoingStream.inJson(types.result(), system),
                    Thrown::of,
                    null);
        }
        try {
            return new JsonCall.Reply(PayloadJson.get(system).write(response, types.response()), "");
        } catch (NotSerializableException e) {
            throw new CompletionException(e);
        }
    }

    /** An answer and not a failure: an operator's typing error must not count against a canary. */
    private static CompletionStage<JsonCall.Reply> refuse(String why) {
        return CompletableFuture.completedFuture(new JsonCall.Reply("", why));
    }
}
